//! Makes a complete off-site copy for the host to download.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_services::Error;
use folkmoot_services::backups::{Backups, Contents, OffsiteCopy};
use folkmoot_services::hosting::offsite;
use folkmoot_services::restore_code::RestoreKey;
use tokio::sync::Mutex;
use tokio::task::JoinHandle;

use crate::site::Site;

/// Less than a request's timeout.
const PATIENCE: Duration = Duration::from_secs(20);
/// How long a copy that took longer waits for the host to ask again.
const LIFETIME: Duration = Duration::from_secs(3_600);

struct Preparation {
    key: RestoreKey,
    started_at: Instant,
    copy: JoinHandle<Result<OffsiteCopy, Error>>,
}

#[derive(Default)]
struct Pending(Mutex<Option<Preparation>>);

impl Site {
    /// Returns `None` if the copy isn't ready yet. The next call then waits for the same copy.
    pub async fn prepare_download(
        &self,
        backups: &Arc<dyn Backups>,
        key: RestoreKey,
    ) -> Result<Option<OffsiteCopy>, Error> {
        let Pending(pending) = self.caches.get();
        let mut pending = pending.lock().await;
        pending.take_if(|earlier| earlier.key != key);
        let preparation = pending.get_or_insert_with(|| {
            let (backups, own_key) = (Arc::clone(backups), key.clone());
            let making = async move { backups.make_copy(&own_key, Contents::Complete).await };
            Preparation {
                key: key.clone(),
                started_at: Instant::now(),
                copy: tokio::spawn(making),
            }
        });
        let Ok(made) = tokio::time::timeout(PATIENCE, &mut preparation.copy).await else {
            return Ok(None);
        };
        *pending = None;
        let copy = made.map_err(|error| Error::try_later().because(error))??;
        Ok(Some(copy))
    }

    /// Records that the host has received a whole copy.
    pub async fn record_download(&self, copy: &OffsiteCopy) {
        // If this fails, the host is asked for another download.
        drop(
            offsite::record_complete_copy(&self.db, &copy.key, &copy.fingerprint, self.now()).await,
        );
        self.check_offsite().await;
    }

    pub(super) fn discard_unclaimed_download(&self) {
        let Pending(pending) = self.caches.get();
        if let Ok(mut pending) = pending.try_lock() {
            pending.take_if(|preparation| preparation.started_at.elapsed() > LIFETIME);
        }
    }
}
