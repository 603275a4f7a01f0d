//! Makes a site's daily backups and those that its host asks for, and reports on them.

use std::convert::Infallible;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use folkmoot_backup::{BackupError, Layout, backup_if_due, backup_on_request, stored};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_pages::describe_size;
use folkmoot_services::Error;
use folkmoot_services::backups::{BackupFile, BackupState, Backups};
use folkmoot_services::health::{Check, Checks, Level};
use folkmoot_words::say;
use tokio::sync::Mutex;
use tracing::{error, info, warn};

/// Short, so that a machine that was suspended at midnight soon catches up.
const CHECK_INTERVAL: Duration = Duration::from_secs(600);
const RETRY_INTERVAL: Duration = Duration::from_secs(3_600);

#[derive(Clone)]
pub(crate) struct SiteBackups {
    layout: Layout,
    /// `None` if daily backups are off.
    keep: Option<NonZeroUsize>,
    checks: Checks,
    /// Held while a backup is made, so that two never compete for the disk.
    turn: Arc<Mutex<()>>,
}

impl SiteBackups {
    /// `setting` is `None` on a site whose host has never chosen, and 0 if the host has switched daily backups off.
    pub(crate) fn new(layout: Layout, setting: Option<usize>, checks: Checks) -> Self {
        checks.set(match setting {
            None => Check::warning(
                "backups",
                |words| say!(words, "backups-off"),
                |words| say!(words, "backups-off-remedy"),
            ),
            Some(0) => Check::ok("backups", |words| say!(words, "backups-off")),
            Some(_) => Check::ok("backups", |words| say!(words, "backups-under-way")),
        });
        Self {
            layout,
            keep: setting.and_then(NonZeroUsize::new),
            checks,
            turn: Arc::default(),
        }
    }

    pub(crate) async fn keep_daily(&self) -> Infallible {
        if self.keep.is_some() {
            match stored::recheck_last_daily(&self.layout).await {
                Ok(None) => {}
                Ok(Some(file)) => warn!(file = %file.display(), "the last daily backup is damaged"),
                Err(error) => warn!(%error, "can't check the last daily backup"),
            }
        }
        loop {
            let has_succeeded = self.make_daily_if_due().await;
            let wait = if has_succeeded {
                CHECK_INTERVAL
            } else {
                RETRY_INTERVAL
            };
            SystemClock.sleep(wait).await;
        }
    }

    /// Updates the health check, and returns false if the backup failed.
    async fn make_daily_if_due(&self) -> bool {
        let Some(mut keep) = self.keep else {
            return true;
        };
        let _turn = self.turn.lock().await;
        // The host may need a backup from before the trouble, such as a wrong clock.
        if self
            .checks
            .list()
            .iter()
            .any(|check| check.level == Level::Failing)
        {
            keep = NonZeroUsize::MAX;
        }
        let made = backup_if_due(&self.layout, keep, SystemClock.now()).await;
        if let Ok(Some(file)) = &made {
            info!(file = %file.display(), "made the daily backup");
        }
        match made.and_then(|_| stored::list(&self.layout)) {
            Ok(backups) => {
                let mut backups = backups.into_iter();
                if let Some(last) = backups.find(|backup| backup.state == BackupState::Checked) {
                    self.checks.set(success(&last));
                }
                true
            }
            Err(error) => {
                error!(%error, "the daily backup failed, and will be retried in an hour");
                self.checks.set(failure(&error));
                false
            }
        }
    }

    async fn make_on_request(self) -> Result<String, BackupError> {
        let turn = self.turn.lock().await;
        let made = backup_on_request(&self.layout, SystemClock.now()).await;
        drop(turn);
        // Whatever stopped the daily backup may have been fixed, and whatever stopped this one may affect it too.
        self.make_daily_if_due().await;
        made
    }
}

fn success(backup: &BackupFile) -> Check {
    let made_at = backup.made_at;
    let bytes = backup.bytes;
    Check::ok("backups", move |words| {
        let time = words.instant(made_at);
        let size = describe_size(words, bytes);
        say!(words, "backups-last", time = time, size = size)
    })
}

fn failure(error: &BackupError) -> Check {
    let detail = error.to_string();
    Check::warning(
        "backups",
        move |words| say!(words, "backups-failed", detail = detail),
        |words| say!(words, "backups-failed-remedy"),
    )
}

fn refusal(error: impl ToString) -> Error {
    Error::conflict("backup-not-made").because(error)
}

#[async_trait]
impl Backups for SiteBackups {
    async fn list(&self) -> Result<Vec<BackupFile>, Error> {
        stored::list(&self.layout).map_err(|error| Error::try_later().because(error))
    }

    async fn make_now(&self) -> Result<BackupFile, Error> {
        let made = tokio::spawn(self.clone().make_on_request()).await;
        let name = made.map_err(refusal)?.map_err(refusal)?;
        let mut backups = self.list().await?.into_iter();
        backups
            .find(|backup| backup.name == name)
            .ok_or_else(Error::try_later)
    }
}
