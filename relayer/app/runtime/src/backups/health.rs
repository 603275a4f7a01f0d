//! The health check that says whether the site would survive the loss of its server. It never fails, so it never stops
//! old backups from being deleted.

use std::sync::{Mutex, PoisonError};

use folkmoot_rules::Seconds;
use folkmoot_services::Error;
use folkmoot_services::backups::Backups;
use folkmoot_services::health::Check;
use folkmoot_services::hosting::offsite::{MailOutcome, Offsite};
use folkmoot_words::{Words, say};

use crate::site::Site;

/// The name of the check.
pub const CHECK: &str = "offsite";
/// How often a site without changes reads its data to look for one.
const FINGERPRINT_LIFETIME: Seconds = Seconds::minutes(10);

#[derive(Clone)]
struct Fingerprint {
    hash: String,
    taken_at: u64,
    /// The record of copies at that time.
    state: Offsite,
}

#[derive(Default)]
struct LastFingerprint(Mutex<Option<Fingerprint>>);

impl Site {
    /// Updates the check. If the database can't be read, the last result stays.
    pub async fn check_offsite(&self) {
        if let Some(backups) = &self.backups
            && let Ok(check) = self.examine_offsite(backups.as_ref()).await
        {
            self.checks.set(check);
        }
    }

    pub(super) fn has_groups(&self) -> bool {
        !self.model.borrow().groups.is_empty() || !self.registers.profiles().is_empty()
    }

    async fn examine_offsite(&self, backups: &dyn Backups) -> Result<Check, Error> {
        if !self.has_groups() {
            return Ok(Check::ok(CHECK, |words| say!(words, "offsite-no-groups")));
        }
        let Some(state) = Offsite::load(&self.db).await? else {
            return Ok(Check::warning(
                CHECK,
                |words| say!(words, "offsite-no-code"),
                |words| say!(words, "offsite-remedy-no-code"),
            ));
        };
        if !state.is_code_held(self.registers.restrictions.host().as_deref()) {
            return Ok(Check::warning(
                CHECK,
                |words| say!(words, "offsite-code-not-held"),
                |words| say!(words, "offsite-remedy-code-not-held"),
            ));
        }
        let (now, left_at) = (self.outbox.now(), state.complete_at);
        let last = move |words: &Words| match left_at {
            0 => say!(words, "offsite-none"),
            _ => say!(words, "offsite-last", time = words.instant(left_at)),
        };
        if state.has_recent_copy(now) {
            return Ok(Check::ok(CHECK, last));
        }
        if left_at > 0 && self.fingerprint(backups, &state).await? == state.complete_fingerprint {
            return Ok(Check::ok(CHECK, move |words| {
                format!("{} {}", last(words), say!(words, "offsite-unchanged"))
            }));
        }
        let has_address = self.host_subscription().await?.is_some();
        let can_send = has_address && self.outbox.pause().is_none();
        if can_send && state.expects_complete_mail(now) {
            return Ok(Check::ok(CHECK, |words| say!(words, "offsite-under-way")));
        }
        let remedy = match state.mail_outcome {
            _ if !has_address => "offsite-remedy-no-mail",
            MailOutcome::WithoutFiles => "offsite-remedy-without-files",
            MailOutcome::TooLarge => "offsite-remedy-too-large",
            _ => "offsite-remedy-not-sent",
        };
        Ok(Check::warning(CHECK, last, move |words| {
            say!(words, remedy)
        }))
    }

    /// Returns [`Backups::fingerprint`], or an earlier result that compares with the recorded copies in the same way.
    pub(super) async fn fingerprint(
        &self,
        backups: &dyn Backups,
        state: &Offsite,
    ) -> Result<String, Error> {
        let now = self.outbox.now();
        let LastFingerprint(last) = self.caches.get();
        let earlier = last.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some(earlier) = earlier.filter(|earlier| earlier.state == *state) {
            let copied = [&state.mailed_fingerprint, &state.complete_fingerprint];
            let is_fresh = earlier.taken_at.abs_diff(now) < FINGERPRINT_LIFETIME.0;
            if is_fresh || !copied.contains(&&earlier.hash) {
                return Ok(earlier.hash);
            }
        }
        let hash = backups.fingerprint().await?;
        *last.lock().unwrap_or_else(PoisonError::into_inner) = Some(Fingerprint {
            hash: hash.clone(),
            taken_at: now,
            state: state.clone(),
        });
        Ok(hash)
    }
}
