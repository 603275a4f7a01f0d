//! The loop that mails notices to confirmed subscribers.
//!
//! A mail is retried until a server accepts it, always with the same Message-ID so that mail clients can detect duplicates.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_services::notices::changes::Snapshot;
use folkmoot_services::notices::{mailing, money_titles, news};
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::subscriptions::mailed::{self, Mailed, RETENTION};
use folkmoot_services::subscriptions::{devices, offers};
use folkmoot_words::Words;
use tokio::sync::Mutex;

use crate::edits::EditedGroups;
use crate::round::Round;
use crate::site::Site;
use crate::up_to_date::{Checked, UpToDate, Visit};
use crate::{absent, joined, list_changes, listed, recovery, writing};

/// A long round looks for new recoveries this often.
const RECOVERY_INTERVAL: Duration = Duration::from_secs(60);
/// One statement reads the records of this many subscribers.
const SUBSCRIBERS_PER_READ: usize = 100;

#[derive(Default)]
pub struct Mailer {
    pub edited_groups: EditedGroups,
    /// Locked for a whole round, so that rounds never overlap.
    up_to_date: Mutex<UpToDate>,
    /// Whether this process sent the mail in the last round. It is false before the first.
    is_leader: AtomicBool,
    visits: AtomicU64,
    list_visits: AtomicU64,
}

/// A step that fails must not keep other members from their mail. The next round tries it again.
fn logged<T>(step: Result<T, impl Into<Problem>>) -> Option<T> {
    match step {
        Ok(value) => Some(value),
        Err(error) => {
            // The detail can quote a private text.
            let problem: Problem = error.into();
            tracing::warn!(
                problem = problem.code.as_str(),
                "can't prepare an email; will retry"
            );
            None
        }
    }
}

impl Mailer {
    /// Returns how often the rounds so far have worked out a subscriber's notices.
    pub fn visits(&self) -> u64 {
        self.visits.load(Ordering::Relaxed)
    }

    /// Returns how often the rounds so far have checked a group for mail to people who haven't signed in.
    pub fn list_visits(&self) -> u64 {
        self.list_visits.load(Ordering::Relaxed)
    }

    /// Sends all mail that is due. Errors are logged.
    pub async fn send_due(&self, site: Arc<dyn Site>) {
        self.is_leader.store(true, Ordering::Relaxed);
        let mut up_to_date = self.up_to_date.lock().await;
        let chain = Arc::clone(&site.chain().borrow());
        let now = chain.now.at;
        if now == 0 || !site.outbox().is_enabled() {
            return;
        }
        let mut round = Round::new(site.outbox());
        logged(warn_host(&site, &mut up_to_date, &mut round).await);
        if chain.groups.is_empty() {
            round.finish();
            return;
        }
        logged(recovery::warn(&*site, &mut round).await);
        logged(joined::send_unsent(&site, &mut round).await);
        logged(list_changes::report(&*site, &mut round).await);
        if logged(self.follow_changes(&site, &mut up_to_date).await).is_none() {
            *up_to_date = UpToDate::default();
        }
        if up_to_date.start_day(now) {
            logged(mailed::prune(site.db(), now.saturating_sub(RETENTION.0)).await);
        }
        if let Some(subscribers) = logged(up_to_date.others(site.db(), now).await) {
            self.visit_all(&site, &subscribers, &mut up_to_date, &mut round)
                .await;
        }
        let lists = mail_absent(&site, &mut up_to_date, &mut round).await;
        self.list_visits.fetch_add(lists, Ordering::Relaxed);
        for wallet in &round.rejected {
            up_to_date.follow_rejection(&chain, wallet);
        }
        round.finish();
        // The round may have deleted addresses.
        site.db().scrub().await;
    }

    /// A process that doesn't lead calls this instead of [`Self::send_due`].
    pub async fn leave_to_leader(&self, site: &dyn Site) {
        self.is_leader.store(false, Ordering::Relaxed);
        *self.up_to_date.lock().await = UpToDate::default();
        self.share_edits(site).await;
    }

    /// Passes a standby's edits to the leader. Call this before a request is answered, so that stopping the process
    /// holds back no mail.
    pub async fn share_edits(&self, site: &dyn Site) {
        let can_have_standby = site.db().dialect().pick(false, true);
        let is_standby = can_have_standby && !self.is_leader.load(Ordering::Relaxed);
        if is_standby && site.outbox().is_enabled() {
            self.edited_groups
                .share(site.db(), site.outbox().now())
                .await;
        }
    }

    async fn visit_all(
        &self,
        site: &Arc<dyn Site>,
        subscribers: &[Subscription],
        up_to_date: &mut UpToDate,
        round: &mut Round<'_>,
    ) {
        let mut warned_at = Instant::now();
        for batch in subscribers.chunks(SUBSCRIBERS_PER_READ) {
            let wallets: Vec<_> = batch.iter().map(|to| to.wallet.as_str()).collect();
            let Some(mut records) = logged(Mailed::load_each(site.db(), &wallets).await) else {
                continue;
            };
            for to in batch {
                if warned_at.elapsed() > RECOVERY_INTERVAL {
                    logged(recovery::warn(&**site, round).await);
                    warned_at = Instant::now();
                }
                self.visits.fetch_add(1, Ordering::Relaxed);
                let earlier = records.remove(&to.wallet).unwrap_or_default();
                if let Some(checked) = logged(visit(site, to, earlier, round).await).flatten() {
                    up_to_date.insert(to.wallet.clone(), checked);
                }
            }
        }
    }

    async fn follow_changes(
        &self,
        site: &Arc<dyn Site>,
        up_to_date: &mut UpToDate,
    ) -> Result<(), Error> {
        let view = Arc::clone(site).visitors_view(&Words::default());
        let cx = view.reader().cx;
        let snapshot = Snapshot::take(cx).await?;
        let edits = self.edited_groups.take(cx.db, cx.clock).await?;
        up_to_date.follow_groups(cx, snapshot, &edits).await?;
        up_to_date.follow_commons(&**site);
        Ok(())
    }
}

/// No change in a group announces a health warning, so each round compares the warnings with those already mailed.
async fn warn_host(
    site: &Arc<dyn Site>,
    up_to_date: &mut UpToDate,
    round: &mut Round<'_>,
) -> Result<(), Problem> {
    let warnings = site.host_warnings();
    let Some(host) = site.host_wallet().filter(|_| !warnings.is_empty()) else {
        return Ok(());
    };
    let subscription = mail::of_wallet(site.db(), &host).await?;
    let Some(to) = subscription.filter(|to| to.since.is_some()) else {
        return Ok(());
    };
    if up_to_date.has_warned(&to, &warnings) {
        return Ok(());
    }
    let earlier = Mailed::load(site.db(), &host).await?;
    let outcome = visit(site, &to, earlier, round).await?;
    // A warning that ended during the visit may not have been mailed.
    if outcome.is_some() && site.host_warnings() == warnings {
        up_to_date.insert_warnings(to, warnings);
    }
    Ok(())
}

/// Returns the number of groups that it has checked.
async fn mail_absent(
    site: &Arc<dyn Site>,
    up_to_date: &mut UpToDate,
    round: &mut Round<'_>,
) -> u64 {
    // The model must be at least as new as the changes that `up_to_date` has followed.
    let chain = Arc::clone(&site.chain().borrow());
    let now = chain.now.at;
    let mut count = 0;
    for address in up_to_date.groups_due(now) {
        count += 1;
        let outcome = match chain.group(&address) {
            Some(group) => {
                let news = logged(absent::send_news(site, group, now, round).await);
                let letters = logged(Box::pin(listed::send_due(site, group, round)).await);
                news.zip(letters).map(|(news, letters)| news.and(letters))
            }
            None => Some(Visit::Done {
                next_deadline: None,
            }),
        };
        if let Some(Visit::Done { next_deadline }) = outcome {
            up_to_date.insert_group(address, next_deadline);
        }
    }
    count
}

/// Returns `None` if the next round must visit the subscriber again. `earlier` may be from any time in this round.
async fn visit(
    site: &Arc<dyn Site>,
    to: &Subscription,
    mut earlier: Mailed,
    round: &mut Round<'_>,
) -> Result<Option<Checked>, Problem> {
    let cached_db = round.begin_visit(site.db());
    let view = Arc::clone(site)
        .members_view(&to.wallet, &to.words(), cached_db)
        .await?;
    let cx = view.reader().cx;
    // This uses the same model as the notices below, which would report that the mail has stopped.
    if devices::pass_on(cx, to).await? {
        return Ok(None);
    }
    let now = cx.now();
    let mut reader = view.reader();
    reader.cx.db = cached_db;
    let horizon = mailing::horizon(to, now);
    let mut notices = Box::pin(news::of_member(reader, move |_| horizon)).await?;
    notices.extend(view.notices(cached_db).await?);
    notices.extend(offers::notices(cx, to).await?);
    for notice in &mut notices {
        money_titles::hide(view.reader(), notice);
    }
    let mut due = mailing::due(cx.model, to, &notices, &earlier);
    if !due.mails.is_empty() {
        // Another of the member's devices may have passed on its records since they were read.
        earlier = Mailed::load(cx.db, &to.wallet).await?;
        due = mailing::due(cx.model, to, &notices, &earlier);
    }
    let mut is_done = true;
    for mail in &due.mails {
        // The member may have changed or stopped their mail since the round began.
        if !round.admits(&to.address)
            || mail::of_wallet(cx.db, &to.wallet).await?.as_ref() != Some(to)
        {
            return Ok(None);
        }
        let Some(letter) = logged(writing::write(&*view, &site.outbox().origin, to, mail).await)
        else {
            is_done = false;
            continue;
        };
        let sending = round.send_and_record(cx.db, &letter, &to.wallet, &mail.keys, now);
        if !sending.await? {
            return Ok(None);
        }
    }
    if !is_done {
        return Ok(None);
    }
    earlier.prune(cx.db, &to.wallet, &notices, now).await?;
    if to.has_left(cx.chain) && !cx.is_host().await? {
        to.delete(cx.db).await?;
    }
    for notice in &notices {
        cx.note_deadline(notice.until);
    }
    cx.note_deadline(due.next_mail);
    // A last visit deletes the records once all of them have expired.
    let has_mailed = !due.mails.is_empty();
    let mailed_at = has_mailed.then_some(now).or_else(|| earlier.latest());
    cx.note_deadline(mailed_at.map(|at| RETENTION.after(at) + 1));
    Ok(Some(Checked {
        groups: to.groups.clone(),
        next_deadline: cx.mail_hints.next_deadline(),
        has_duties: cx.mail_hints.has_duties(),
    }))
}
