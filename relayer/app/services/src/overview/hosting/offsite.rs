//! Records the restore code's public half, and the copies that have left the server. Times are the server's wall clock,
//! in Unix seconds.

use folkmoot_database::internal::from_row;
use folkmoot_rules::Seconds;

use crate::base::admin::Admin;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::restore_code::RestoreKey;

/// How often a copy is mailed, and for how long one counts as recent.
pub const PERIOD: Seconds = Seconds::days(7);
/// How long other processes leave the mail to the one that is sending it.
const SENDING_TIME: Seconds = Seconds::hours(1);
/// Each attempt makes a copy and uploads it, and a refusal delays the host's other mail.
const WAIT_AFTER_FAILURE: Seconds = Seconds::hours(6);

/// How the last attempt to mail a copy ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MailOutcome {
    Untried,
    Complete,
    WithoutFiles,
    /// The copy was too large even without the attached files.
    TooLarge,
    /// The copy couldn't be made, or the mail server refused it.
    Failed,
}

impl MailOutcome {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Untried => "",
            Self::Complete => "complete",
            Self::WithoutFiles => "without_files",
            Self::TooLarge => "too_large",
            Self::Failed => "failed",
        }
    }
}

impl From<String> for MailOutcome {
    fn from(stored: String) -> Self {
        let tried = [
            Self::Complete,
            Self::WithoutFiles,
            Self::TooLarge,
            Self::Failed,
        ];
        let found = tried.into_iter().find(|outcome| outcome.as_str() == stored);
        found.unwrap_or(Self::Untried)
    }
}

/// The state of a site that has a restore code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offsite {
    recipient: String,
    code_ending: String,
    code_saved_at: u64,
    holder: Option<String>,
    next_mail_at: u64,
    pub mail_outcome: MailOutcome,
    pub mailed_fingerprint: String,
    /// When the last complete copy left, or 0.
    pub complete_at: u64,
    pub complete_fingerprint: String,
}

from_row!(Offsite {
    recipient,
    code_ending,
    code_saved_at as i64,
    holder,
    next_mail_at as i64,
    mail_outcome as String,
    mailed_fingerprint,
    complete_at as i64,
    complete_fingerprint,
});

impl Offsite {
    pub async fn load(db: &Database) -> Result<Option<Self>, Error> {
        let select = sqlx::query_as("SELECT * FROM offsite_copies");
        Ok(select.fetch_optional(db.readers()).await?)
    }

    pub fn key(&self) -> RestoreKey {
        RestoreKey {
            recipient: self.recipient.clone(),
            ending: self.code_ending.clone(),
            saved_at: self.code_saved_at,
        }
    }

    /// False after a change of host, or a restore without the code, until the host has entered it.
    pub fn is_code_held(&self, host: Option<&str>) -> bool {
        let holder = self.holder.as_deref();
        holder.is_some_and(|holder| holder.is_empty() || host.is_none_or(|host| host == holder))
    }

    /// A time that a wrong clock has recorded doesn't count.
    pub fn has_recent_copy(&self, now: u64) -> bool {
        self.complete_at.abs_diff(now) < PERIOD.0
    }

    /// Whether a copy is mailed now if anything has changed.
    pub fn is_mail_due(&self, now: u64) -> bool {
        self.next_mail_at <= now || self.next_mail_at > PERIOD.after(SENDING_TIME.after(now))
    }

    /// Whether a complete copy is being mailed or is about to be, provided that mail works.
    pub fn expects_complete_mail(&self, now: u64) -> bool {
        let has_worked = matches!(
            self.mail_outcome,
            MailOutcome::Untried | MailOutcome::Complete
        );
        has_worked && (self.is_mail_due(now) || self.next_mail_at <= SENDING_TIME.after(now))
    }

    /// Returns false if another process is mailing the copy, or the code has been replaced.
    pub async fn claim_mail(&self, db: &Database, now: u64) -> Result<bool, Error> {
        let update = sqlx::query(
            "UPDATE offsite_copies SET next_mail_at = $1 WHERE next_mail_at = $2 AND recipient = $3",
        )
        .bind(SENDING_TIME.after(now).cast_signed())
        .bind(self.next_mail_at.cast_signed())
        .bind(&self.recipient);
        Ok(update.execute(db.writer()).await?.rows_affected() > 0)
    }

    /// Undoes [`Self::claim_mail`], because all mail is waiting.
    pub async fn release_mail(&self, db: &Database) -> Result<(), Error> {
        let update = sqlx::query("UPDATE offsite_copies SET next_mail_at = 0");
        update.execute(db.writer()).await?;
        Ok(())
    }

    /// Schedules the next mail. `fingerprint` is that of the copy, unless the outcome is a failure.
    pub async fn record_mail(
        &self,
        db: &Database,
        outcome: MailOutcome,
        fingerprint: &str,
        now: u64,
    ) -> Result<(), Error> {
        if outcome == MailOutcome::Complete {
            record_complete_copy(db, &self.key(), fingerprint, now).await?;
        }
        let wait = match outcome {
            MailOutcome::Failed => WAIT_AFTER_FAILURE,
            _ => PERIOD,
        };
        let update = sqlx::query(
            "UPDATE offsite_copies SET next_mail_at = $1, mail_outcome = $2, mailed_fingerprint = $3 WHERE recipient = $4",
        )
        .bind(wait.after(now).cast_signed())
        .bind(outcome.as_str())
        .bind(fingerprint)
        .bind(&self.recipient);
        update.execute(db.writer()).await?;
        Ok(())
    }
}

/// Records that a complete copy has left the server. A copy for a code that has since been replaced doesn't count.
pub async fn record_complete_copy(
    db: &Database,
    key: &RestoreKey,
    fingerprint: &str,
    now: u64,
) -> Result<(), Error> {
    let update = sqlx::query(
        "UPDATE offsite_copies SET complete_at = $1, complete_fingerprint = $2 WHERE recipient = $3",
    )
    .bind(now.cast_signed())
    .bind(fingerprint)
    .bind(&key.recipient);
    update.execute(db.writer()).await?;
    Ok(())
}

/// Makes a new copy due at once, because the earlier ones must no longer be restored.
pub async fn forget_copies(db: &Database) -> Result<(), Error> {
    let update = sqlx::query(
        "UPDATE offsite_copies SET next_mail_at = 0, mailed_fingerprint = '', complete_at = 0, complete_fingerprint = ''",
    );
    update.execute(db.writer()).await?;
    Ok(())
}

/// Uses the code that a command has printed, unless a later one has replaced it.
pub async fn adopt_printed_key(db: &Database, key: &RestoreKey) -> Result<(), Error> {
    let stored = Offsite::load(db).await?;
    if stored.is_none_or(|stored| stored.code_saved_at < key.saved_at) {
        replace_key(db, key, "").await?;
    }
    Ok(())
}

/// A person who could run commands on the server has just become the host.
pub(super) async fn pass_code_to(db: &Database, host: &str) -> Result<(), Error> {
    let update = sqlx::query("UPDATE offsite_copies SET holder = $1 WHERE holder = ''");
    update.bind(host).execute(db.writer()).await?;
    Ok(())
}

/// Earlier copies no longer count, because the code that opens them may be lost.
async fn replace_key(db: &Database, key: &RestoreKey, holder: &str) -> Result<(), Error> {
    let replace = sqlx::query(
        "INSERT INTO offsite_copies (id, recipient, code_ending, code_saved_at, holder) VALUES (1, $1, $2, $3, $4) \
         ON CONFLICT (id) DO UPDATE SET recipient = $1, code_ending = $2, code_saved_at = $3, holder = $4, \
         next_mail_at = 0, mail_outcome = '', mailed_fingerprint = '', complete_at = 0, complete_fingerprint = ''",
    )
    .bind(&key.recipient)
    .bind(&key.ending)
    .bind(key.saved_at.cast_signed())
    .bind(holder);
    replace.execute(db.writer()).await?;
    Ok(())
}

impl Admin<'_> {
    /// Records that the host has entered this code. If it is a new one, it replaces the site's code.
    pub async fn save_restore_key(self, key: &RestoreKey, host: &str) -> Result<(), Error> {
        let update = sqlx::query("UPDATE offsite_copies SET holder = $1 WHERE recipient = $2");
        let update = update.bind(host).bind(&key.recipient);
        if update.execute(self.db.writer()).await?.rows_affected() == 0 {
            replace_key(self.db, key, host).await?;
        }
        Ok(())
    }
}
