//! The loop that makes backups and mails copies.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_journal::Model;
use folkmoot_services::backups::Backups;
use folkmoot_services::health::{Check, Level};
use folkmoot_services::hosting::offsite;
use folkmoot_words::say;
use tracing::warn;

use super::download;
use crate::site::{Pages, Site};

const MAIL_INTERVAL: Duration = Duration::from_secs(60);
/// Short, so that a machine that was suspended at midnight soon catches up.
const BACKUP_INTERVAL: Duration = Duration::from_secs(600);
const RETRY_INTERVAL: Duration = Duration::from_secs(3_600);
/// A new group's drafts and lists are stored just after the chain has it.
const FOUNDING_TIME: Duration = Duration::from_secs(5);

impl Pages {
    /// Makes this web app responsible for backups. Only the first call has an effect.
    pub async fn set_backups(&self, backups: Arc<dyn Backups>) {
        if let Some(key) = backups.printed_key()
            && let Err(error) = offsite::adopt_printed_key(&self.0.db, &key).await
        {
            warn!(%error, "can't store the restore code's key");
        }
        self.0.backups.get_or_init(|| backups);
        let under_way = Check::ok("backups", |words| say!(words, "backups-under-way"));
        self.0.checks.set(under_way);
    }

    /// Makes the backups and mails the copies that are due, until the future is dropped.
    pub async fn keep_backups(&self) {
        let site = &self.0;
        let clock = site.intake.clock();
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
            download::discard_unclaimed(site);
            let founding = async {
                let changed = model.wait_for(|model| last_founding(model) != founded_at);
                changed.await.map(|model| last_founding(&model))
            };
            tokio::select! {
                () = clock.sleep(MAIL_INTERVAL) => {}
                Ok(latest) = founding => {
                    tokio::time::sleep(FOUNDING_TIME).await;
                    founded_at = latest;
                    backup_at = Instant::now();
                }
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
    /// Updates the health check, and returns false if a backup failed.
    pub(crate) async fn make_due_backups(&self, founded_at: Option<u64>) -> bool {
        let Some(backups) = self.backups.get() else {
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
