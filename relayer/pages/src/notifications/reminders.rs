//! The loop that mails notices to confirmed subscribers.
//!
//! A mail is retried until a server accepts it, always with the same Message-ID so that mail clients can detect duplicates.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_mail::Round;
use folkmoot_services::notices::changes::Snapshot;
use folkmoot_services::notices::mailing::{self, MAX_NEWS_AGE};
use folkmoot_services::notices::news;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::subscriptions::mailed::{self, Mailed};
use folkmoot_words::Words;

use super::up_to_date::UpToDate;
use super::{inbox, letters};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::{Pages, Site};

/// A long round looks for new recoveries this often.
const RECOVERY_INTERVAL: Duration = Duration::from_secs(60);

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

    /// Internal. A process that doesn't lead calls this instead of [`Self::send_mail`].
    #[doc(hidden)]
    pub async fn leave_mail_to_leader(&self) {
        let site = &self.0;
        *site.mail_round.lock().await = UpToDate::default();
        if site.outbox.is_enabled() {
            site.edited_groups.share(&site.db, site.intake.now()).await;
        }
    }
}

impl Site {
    async fn send_all(self: &Arc<Self>) -> Result<(), Refusal> {
        let mut up_to_date = self.mail_round.lock().await;
        let model = Arc::clone(&self.model.borrow());
        // The journal hasn't been loaded yet.
        if model.now.at == 0 || model.groups.is_empty() {
            return Ok(());
        }
        let mut round = Round::new(&self.outbox);
        log_failure(crate::recovery::warn_by_mail(self, &mut round).await);
        let mut warned_at = Instant::now();
        log_failure(crate::invitations::joined::send_unsent(self, &mut round).await);
        if let Err(error) = self.follow_changes(&mut up_to_date).await {
            log_failure(Err(error));
            *up_to_date = UpToDate::default();
        }
        if up_to_date.start_sweep(model.now.at) {
            // An old task that is still open is then repeated in this round.
            let before = model.now.at.saturating_sub(2 * MAX_NEWS_AGE.0);
            log_failure(mailed::prune(&self.db, before).await);
        }
        for to in mail::confirmed(&self.db).await? {
            if up_to_date.contains(&to) {
                continue;
            }
            if warned_at.elapsed() > RECOVERY_INTERVAL {
                log_failure(crate::recovery::warn_by_mail(self, &mut round).await);
                warned_at = Instant::now();
            }
            if to.has_left(&model) {
                log_failure(mail::unsubscribe(&self.db, &to.token).await);
                continue;
            }
            let sent = self.send_due(&to, &mut round).await;
            match sent {
                Ok(true) => up_to_date.insert(to),
                Ok(false) => {}
                Err(error) => log_failure(Err(error)),
            }
        }
        round.finish();
        Ok(())
    }

    async fn follow_changes(self: &Arc<Self>, up_to_date: &mut UpToDate) -> Result<(), Refusal> {
        let req = RequestContext::about_wallet(self, "", &Words::default());
        let snapshot = Snapshot::take(req.services()).await?;
        let edited = self.edited_groups.take(&self.db, req.clock()).await?;
        up_to_date.follow_groups(snapshot, &edited);
        if let Some(hub) = self.commons() {
            up_to_date.follow_commons(hub);
        }
        Ok(())
    }

    /// Returns false if a mail must be retried.
    async fn send_due(
        self: &Arc<Self>,
        to: &Subscription,
        round: &mut Round<'_>,
    ) -> Result<bool, Refusal> {
        let req = RequestContext::on_behalf_of(self, &to.wallet, &to.words()).await?;
        let now = req.now();
        let mut notices = news::of_member(req.reader(), |_| mailing::horizon(to, now));
        notices.extend(inbox::all(&req).await?);
        let earlier = Mailed::load(&self.db, &to.wallet).await?;
        for mail in mailing::due(&req.model, to, &notices, &earlier) {
            if !round.admits(&to.address) {
                return Ok(false);
            }
            let letter = Box::pin(letters::write(&req, to, &mail)).await?;
            let sending = round.send_and_record(&self.db, &letter, &to.wallet, &mail.keys, now);
            if !sending.await? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
