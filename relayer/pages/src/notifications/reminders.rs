//! Mails reminders, news and daily digests to confirmed subscribers.
//!
//! A mail is retried until a server accepts it, always with the same Message-ID so that mail clients can detect duplicates.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_journal::{Model, NewsKind};
use folkmoot_rules::Seconds;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::subscriptions::mailed::{self, Mailed};
use folkmoot_words::{Words, say};

use super::announcements::send_announcements;
use super::meetings::send_notices;
use crate::error::Refusal;
use crate::mail::Round;
use crate::request::RequestContext;
use crate::site::{Pages, Site};
use crate::token::random_token;
use crate::views::inbox::{self, Item, Kind};

const DAY: u64 = Seconds::days(1).0;
/// Older news is not mailed.
const MAX_NEWS_AGE: Seconds = Seconds::days(14);
/// A long round looks for new recoveries this often.
const RECOVERY_INTERVAL: Duration = Duration::from_secs(60);

/// Returns the key, sentence and path of each notification that is due. `is_new` receives the key and the time of
/// the event.
fn due(
    to: &Subscription,
    site: &Site,
    words: &Words,
    model: &Model,
    inbox: &[Item],
    is_new: impl Fn(&str, u64) -> bool,
) -> Vec<(String, (String, String))> {
    let now = model.now.at;
    let inbox = inbox.iter().filter(|item| item.kind != Kind::Booking);
    let inbox = inbox.filter(|item| super::covers(model, &to.groups, item));
    let line = |item: &Item| (item.headline.clone(), item.card.title.href.clone());
    if to.is_digest {
        let key = format!("digest/{}", now / DAY);
        // A member can't clear a meeting or an update, which would otherwise cause a mail every day.
        let is_near = |at: u64| (at / DAY).abs_diff(now / DAY) <= 1;
        let is_timely = |item: &Item| {
            !matches!(item.kind, Kind::Meeting | Kind::Update)
                || item.since.is_some_and(is_near)
                || is_near(item.until)
        };
        let lines = inbox.filter(|item| is_timely(item) && is_new(&key, 0));
        return lines.map(|item| (key.clone(), line(item))).collect();
    }
    // The news reports when a vote opens, and again before it closes.
    let tasks = inbox.filter(|item| item.kind != Kind::Vote && is_new(&item.key, 0));
    let since = to
        .since
        .map_or(now, i64::cast_unsigned)
        .max(now.saturating_sub(MAX_NEWS_AGE.0));
    let tasks = tasks.filter(|item| item.kind != Kind::Update || item.since >= Some(since));
    let news = super::news_for(model, &to.wallet, |_| since).into_iter();
    let fresh = news.filter(|news| {
        news.at > since || matches!(news.what, NewsKind::Closing(_) | NewsKind::OfficeEnding(..))
    });
    fresh
        .filter(|news| {
            is_new(&news.key(), news.at) && to.groups.covers(model, news.group.address())
        })
        .map(|news| {
            (
                news.key(),
                super::headline(site.commons(), model, words, &news),
            )
        })
        .chain(tasks.map(|item| (item.key.clone(), line(item))))
        .collect()
}

/// A step that fails must not keep other members from their mail. The next round tries it again.
fn log_failure(step: Result<(), impl Into<Refusal>>) {
    if let Err(error) = step {
        // The detail can quote a private text.
        let refusal: Refusal = error.into();
        tracing::warn!(
            problem = refusal.code(),
            "can't prepare an email; will retry"
        );
    }
}

impl Pages {
    /// Sends all mail that is due. Mail that fails is tried again by a later call, after a wait that doubles each time.
    pub async fn send_mail(&self) {
        if self.0.outbox.is_enabled() {
            // Errors have already been logged.
            drop(self.0.send_all().await);
            // The round may have deleted addresses.
            self.0.db.scrub().await;
        }
    }
}

impl Site {
    async fn send_all(self: &Arc<Self>) -> Result<(), Refusal> {
        let _only_round = self.mail_round.lock().await;
        let model = Arc::clone(&self.model.borrow());
        // Until the journal is loaded nothing appears to be due, so a pending mail would be marked as sent.
        if model.now.at == 0 || model.groups.is_empty() {
            return Ok(());
        }
        let mut round = Round::new(&self.outbox);
        log_failure(crate::recovery::warn_by_mail(self, &mut round).await);
        let mut warned_at = Instant::now();
        log_failure(crate::invitations::joined::send_unsent(self, &mut round).await);
        // An old task that is still open is then repeated with this round's news, and not in a mail of its own.
        let before = model.now.at.saturating_sub(2 * MAX_NEWS_AGE.0);
        log_failure(mailed::prune(&self.db, before).await);
        for to in mail::confirmed(&self.db).await? {
            if warned_at.elapsed() > RECOVERY_INTERVAL {
                log_failure(crate::recovery::warn_by_mail(self, &mut round).await);
                warned_at = Instant::now();
            }
            match to.has_left(&model) {
                true => log_failure(mail::unsubscribe(&self.db, &to.token).await),
                false => log_failure(self.send_due(&to, &mut round).await),
            }
        }
        round.finish();
        Ok(())
    }

    async fn send_due(
        self: &Arc<Self>,
        to: &Subscription,
        round: &mut Round<'_>,
    ) -> Result<(), Refusal> {
        let reader = RequestContext::on_behalf_of(self, &to.wallet, &to.words()).await?;
        if !send_announcements(&reader, to, round).await?
            || !Box::pin(send_notices(&reader, to, round)).await?
        {
            return Ok(());
        }
        let model = &reader.model;
        let inbox = inbox::all(&reader).await?;
        let earlier = Mailed::load(&self.db, &to.wallet).await?;
        // Finish a pending mail before sending news, because a retry must not add content under the same Message-ID.
        if let Some(id) = earlier.pending_id() {
            let is_included = |key: &str, _| earlier.is_pending_in(key, id);
            if !self
                .deliver(to, model, &inbox, id, is_included, round)
                .await?
            {
                return Ok(());
            }
            mailed::mark_sent(&self.db, &to.wallet, id).await?;
        }
        let is_new = |key: &str, happened_at| earlier.is_new(key, happened_at);
        self.deliver(to, model, &inbox, &random_token(), is_new, round)
            .await?;
        Ok(())
    }

    /// Sends one mail with the due notifications that `is_included` selects, if any. Returns false if it must be retried.
    async fn deliver(
        &self,
        to: &Subscription,
        model: &Model,
        inbox: &[Item],
        id: &str,
        is_included: impl Fn(&str, u64) -> bool,
        round: &mut Round<'_>,
    ) -> Result<bool, Refusal> {
        let words = to.words();
        let (keys, lines): (Vec<_>, Vec<_>) = due(to, self, &words, model, inbox, is_included)
            .into_iter()
            .unzip();
        let subject = match lines.as_slice() {
            [] => return Ok(true),
            _ if to.is_digest => say!(words, "table-needs"),
            [(only, _)] => only.clone(),
            several => say!(words, "mail-several", count = several.len()),
        };
        if !round.admits(&to.address) {
            return Ok(false);
        }
        // Record the mail before each attempt. Otherwise a database that can't be written would cause a duplicate every
        // minute.
        mailed::mark_pending(&self.db, &to.wallet, id, &keys, model.now.at).await?;
        let letter = self.letter_to(to, &words, subject, &lines).with_id(id);
        if !round.send(&letter).await {
            return Ok(false);
        }
        mailed::mark_sent(&self.db, &to.wallet, id).await?;
        Ok(true)
    }
}
