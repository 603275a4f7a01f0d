//! Mails the host an off-site copy once a week.

use std::io::Read;

use folkmoot_mail::offsite::{MAX_BYTES, letter};
use folkmoot_mail::{Failure, Priority};
use folkmoot_services::Error;
use folkmoot_services::backups::{Backups, Contents, OffsiteCopy};
use folkmoot_services::discussion::files::Download;
use folkmoot_services::hosting::attached_files;
use folkmoot_services::hosting::offsite::{MailOutcome, Offsite};
use folkmoot_services::restore_code::RestoreKey;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use tracing::{info, warn};

use crate::site::Site;

enum Attempt {
    /// With the fingerprint of the copy, unless none was made or the mail was refused.
    Ended(MailOutcome, String),
    /// All mail is waiting.
    Paused,
}

impl Attempt {
    const FAILED: Self = Self::Ended(MailOutcome::Failed, String::new());
}

impl Site {
    /// Returns the host's confirmed subscription, if the site sends mail.
    pub(super) async fn host_subscription(&self) -> Result<Option<Subscription>, Error> {
        let host = self.registers.restrictions.host();
        let Some(host) = host.filter(|_| self.outbox.is_enabled()) else {
            return Ok(None);
        };
        let subscription = mail::of_wallet(&self.db, &host).await?;
        Ok(subscription.filter(|subscription| subscription.since.is_some()))
    }

    pub(super) async fn mail_copy_if_due(&self) -> Result<(), Error> {
        let Some(backups) = self.backups.as_ref().filter(|_| self.has_groups()) else {
            return Ok(());
        };
        let now = self.outbox.now();
        let state = Offsite::load(&self.db).await?;
        let Some(state) = state.filter(|state| state.is_mail_due(now)) else {
            return Ok(());
        };
        let Some(to) = self.host_subscription().await? else {
            return Ok(());
        };
        if self.outbox.pause().is_some()
            || self.fingerprint(backups.as_ref(), &state).await? == state.mailed_fingerprint
            || !state.claim_mail(&self.db, now).await?
        {
            return Ok(());
        }
        let attempt = self.mail_copy(backups.as_ref(), &state.key(), &to).await;
        let attempt = attempt.unwrap_or_else(|error| {
            warn!(%error, "can't make an off-site copy");
            Attempt::FAILED
        });
        match attempt {
            Attempt::Paused => state.release_mail(&self.db).await,
            Attempt::Ended(outcome, fingerprint) => {
                info!(?outcome, "tried to mail an off-site copy to the host");
                (state.record_mail(&self.db, outcome, &fingerprint, now)).await
            }
        }
    }

    /// A mail server may have a lower limit than the site, so a refusal also leads to the smaller copy.
    async fn mail_copy(
        &self,
        backups: &dyn Backups,
        key: &RestoreKey,
        to: &Subscription,
    ) -> Result<Attempt, Error> {
        let complete = backups.make_copy(key, Contents::Complete).await?;
        let attempt = self.send_copy(complete, 0, key, to).await?;
        if let Attempt::Paused | Attempt::Ended(MailOutcome::Complete, _) = attempt {
            return Ok(attempt);
        }
        let files = attached_files(&self.db, &self.exchange.chain()).await?;
        let left_out = files.len();
        if left_out == 0 {
            return Ok(attempt);
        }
        let smaller = backups.make_copy(key, Contents::WithoutFiles(files));
        self.send_copy(smaller.await?, left_out, key, to).await
    }

    async fn send_copy(
        &self,
        mut copy: OffsiteCopy,
        left_out: usize,
        key: &RestoreKey,
        to: &Subscription,
    ) -> Result<Attempt, Error> {
        if copy.bytes > MAX_BYTES {
            return Ok(Attempt::Ended(MailOutcome::TooLarge, copy.fingerprint));
        }
        let mut content = Vec::new();
        let read = copy.file.read_to_end(&mut content);
        read.map_err(|error| Error::try_later().because(error))?;
        let file = Download {
            name: copy.name,
            content,
        };
        let letter = letter(&self.outbox.origin, to, key, file, left_out);
        let outcome = match self.outbox.send(&letter, Priority::Requested).await {
            Ok(()) if left_out == 0 => MailOutcome::Complete,
            Ok(()) => MailOutcome::WithoutFiles,
            Err(Failure::Paused(_)) => return Ok(Attempt::Paused),
            Err(_) => return Ok(Attempt::FAILED),
        };
        Ok(Attempt::Ended(outcome, copy.fingerprint))
    }
}
