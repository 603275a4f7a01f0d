//! Makes the backups and off-site copies that a running site or relayer asks for.

use std::num::NonZeroUsize;
use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_services::Error;
use folkmoot_services::backups::{BackupFile, BackupState, Backups, Contents, OffsiteCopy};
use folkmoot_services::health::Check;
use folkmoot_services::restore_code::RestoreKey;
use folkmoot_words::say;
use secrecy::SecretString;
use tokio::sync::{Mutex, OnceCell};
use tracing::{error, info, warn};

use crate::daily::backup_after_founding;
use crate::{
    BackupError, Layout, backup_if_due, backup_on_request, fingerprint, offsite_copy, printed_key,
    stored,
};

/// Clones share their turn, so that two backups never compete for the disk.
#[derive(Clone)]
pub struct BackupService {
    layout: Layout,
    /// `None` if daily backups are off.
    keep: Option<NonZeroUsize>,
    passphrase: SecretString,
    turn: Arc<Mutex<()>>,
    /// Set once the daily backup from before the start has been read again.
    rechecked: Arc<OnceCell<()>>,
}

impl BackupService {
    /// `keep` is the number of daily backups, and `passphrase` opens the keystore.
    pub fn new(layout: Layout, keep: usize, passphrase: SecretString) -> Self {
        Self {
            layout,
            keep: NonZeroUsize::new(keep),
            passphrase,
            turn: Arc::default(),
            rechecked: Arc::default(),
        }
    }

    /// Runs `work` in its own task, which keeps its turn even if the caller stops waiting.
    async fn in_turn<T: Send + 'static>(
        &self,
        work: impl Future<Output = Result<T, BackupError>> + Send + 'static,
    ) -> Result<T, BackupError> {
        let turn = Arc::clone(&self.turn);
        let task = tokio::spawn(async move {
            let _turn = turn.lock().await;
            work.await
        });
        task.await?
    }

    async fn recheck(&self) {
        match stored::recheck_last_daily(&self.layout).await {
            Ok(None) => {}
            Ok(Some(file)) => warn!(file = %file.display(), "the last daily backup is damaged"),
            Err(error) => warn!(%error, "can't check the last daily backup"),
        }
    }

    /// Returns the newest backup.
    async fn make_missing(
        self,
        keep: NonZeroUsize,
        founded_at: Option<u64>,
    ) -> Result<Option<BackupFile>, BackupError> {
        self.rechecked.get_or_init(|| self.recheck()).await;
        let now = SystemClock.now();
        if let Some(file) = backup_if_due(&self.layout, keep, now).await? {
            info!(file = %file.display(), "made the daily backup");
        }
        if let Some(founded_at) = founded_at {
            backup_after_founding(&self.layout, founded_at, now).await?;
        }
        let mut backups = stored::list(&self.layout)?.into_iter();
        Ok(backups.find(|backup| backup.state == BackupState::Checked))
    }
}

fn success(backup: &BackupFile) -> Check {
    let made_at = backup.made_at;
    let bytes = backup.bytes;
    Check::ok("backups", move |words| {
        let time = words.instant(made_at);
        let size = words.size(bytes);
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

fn refusal(error: BackupError) -> Error {
    Error::conflict("backup-not-made").because(error)
}

#[async_trait]
impl Backups for BackupService {
    async fn list(&self) -> Result<Vec<BackupFile>, Error> {
        stored::list(&self.layout).map_err(|error| Error::try_later().because(error))
    }

    async fn make_now(&self) -> Result<BackupFile, Error> {
        let layout = self.layout.clone();
        let making = async move { backup_on_request(&layout, SystemClock.now()).await };
        let name = self.in_turn(Box::pin(making)).await.map_err(refusal)?;
        let mut backups = self.list().await?.into_iter();
        backups
            .find(|backup| backup.name == name)
            .ok_or_else(Error::try_later)
    }

    async fn make_due(&self, founded_at: Option<u64>, may_prune: bool) -> Check {
        let Some(keep) = self.keep else {
            return Check::ok("backups", |words| say!(words, "backups-off"));
        };
        let keep = if may_prune { keep } else { NonZeroUsize::MAX };
        let making = self.clone().make_missing(keep, founded_at);
        match self.in_turn(Box::pin(making)).await {
            Ok(Some(newest)) => success(&newest),
            Ok(None) => Check::ok("backups", |words| say!(words, "backups-under-way")),
            Err(error) => {
                error!(%error, "a backup failed, and will be retried in an hour");
                failure(&error)
            }
        }
    }

    async fn fingerprint(&self) -> Result<String, Error> {
        let found = fingerprint::of(&self.layout).await;
        found.map_err(|error| Error::try_later().because(error))
    }

    async fn make_copy(&self, key: &RestoreKey, contents: Contents) -> Result<OffsiteCopy, Error> {
        let (own, key) = (self.clone(), key.clone());
        let making = async move {
            let now = SystemClock.now();
            offsite_copy::make(&own.layout, &key, own.passphrase, contents, now).await
        };
        self.in_turn(Box::pin(making)).await.map_err(refusal)
    }

    fn printed_key(&self) -> Option<RestoreKey> {
        printed_key::read(&self.layout.config)
    }
}
