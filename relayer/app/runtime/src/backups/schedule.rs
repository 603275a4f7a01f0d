//! The loop that makes backups and mails copies.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_journal::Model;
use folkmoot_services::health::{Check, Level};
use folkmoot_services::hosting::offsite;
use folkmoot_words::say;
use tracing::warn;

use crate::site::Site;

const MAIL_INTERVAL: Duration = Duration::from_secs(60);
/// Short, so that a machine that was suspended at midnight soon catches up.
const BACKUP_INTERVAL: Duration = Duration::from_secs(600);
const RETRY_INTERVAL: Duration = Duration::from_secs(3_600);
/// A new group's drafts and lists are stored just after the chain has it.
const FOUNDING_TIME: Duration = Duration::from_secs(5);

/// Makes the backups and mails the copies that are due.
pub(crate) async fn keep(site: Arc<Site>) {
    let mut model = site.model.clone();
    let mut founded_at = None;
    let mut backup_at = Instant::now();
    loop {
        if Instant::now() >= backup_at {
            let wait = if site.make_due_backups(founded_at).await {
                BACKUP_INTERVAL
            } else {
                RETRY_INTERVAL
            };
            backup_at = Instant::now() + wait;
        }
        if let Err(error) = site.mail_copy_if_due().await {
            warn!(%error, "can't mail an off-site copy");
        }
        site.check_offsite().await;
        site.discard_unclaimed_download();
        let founding = async {
            let changed = model.wait_for(|model| last_founding(model) != founded_at);
            changed.await.map(|model| last_founding(&model))
        };
        tokio::select! {
            () = site.clock.sleep(MAIL_INTERVAL) => {}
            Ok(latest) = founding => {
                tokio::time::sleep(FOUNDING_TIME).await;
                founded_at = latest;
                backup_at = Instant::now();
            }
        }
    }
}

fn last_founding(model: &Model) -> Option<u64> {
    let groups = model.groups.values();
    let times = groups.filter_map(|group| group.state.about.group.founded_at);
    times.max()
}

impl Site {
    /// Stores the key of a restore code that a command has printed, and reports that the first backup is due.
    pub(crate) async fn prepare_backups(&self) {
        let Some(backups) = &self.backups else {
            return;
        };
        if let Some(key) = backups.printed_key()
            && let Err(error) = offsite::adopt_printed_key(&self.db, &key).await
        {
            warn!(%error, "can't store the restore code's key");
        }
        self.checks.set(Check::ok("backups", |words| {
            say!(words, "backups-under-way")
        }));
    }

    /// Updates the health check, and returns false if a backup failed.
    pub async fn make_due_backups(&self, founded_at: Option<u64>) -> bool {
        let Some(backups) = &self.backups else {
            return true;
        };
        // The host may need a backup from before the trouble, such as a wrong clock.
        let checks = self.checks.list();
        let may_prune = checks.iter().all(|check| check.level != Level::Failing);
        let check = backups.make_due(founded_at, may_prune).await;
        let has_succeeded = check.level == Level::Ok;
        self.checks.set(check);
        has_succeeded
    }
}
