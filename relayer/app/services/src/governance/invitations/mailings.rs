//! Records whose secrets are in a process's memory, waiting to be mailed. Any other unmailed link is lost, and shows as not
//! sent.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use folkmoot_database::Dialect;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use super::keys::Seed;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::mail::Pause;
use crate::base::secret::random_token;
use crate::base::sessions::{Expiring, TokenStore};

/// The mailings that are going out, by the [tag](Seed::sheet) of their seed, and why each is waiting.
pub(super) type Running = HashMap<u64, Option<Pause>>;

/// This process's mailings. Clones share them.
#[derive(Clone, Default)]
pub struct Mailings(Arc<Mutex<Running>>);

/// Marks the links of one seed as going out, until it is dropped.
pub struct Registration {
    mailings: Mailings,
    tag: u64,
}

/// Tells the other processes on a shared database that a mailing is still running.
#[derive(Serialize, Deserialize)]
struct Heartbeat {
    tag: u64,
    pause: Option<Pause>,
}

impl Expiring for Heartbeat {
    const KIND: &'static str = "mailing";
    const LIFETIME: Seconds = Seconds(30);
}

impl Mailings {
    pub fn register(&self, seed: &Seed) -> Registration {
        let tag = seed.sheet();
        self.lock().insert(tag, None);
        Registration {
            mailings: self.clone(),
            tag,
        }
    }

    /// Returns the mailings of every process. `clock` is the wall clock.
    pub(super) async fn running(&self, db: &Database, clock: u64) -> Result<Running, Error> {
        let mut running = Running::new();
        if db.dialect() == Dialect::Postgres {
            let newest_first = TokenStore::new(db.clone()).all::<Heartbeat>(clock).await?;
            for (_, heartbeat) in newest_first {
                running.entry(heartbeat.tag).or_insert(heartbeat.pause);
            }
        }
        running.extend(self.lock().iter());
        Ok(running)
    }

    fn lock(&self) -> MutexGuard<'_, Running> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Registration {
    /// How often to call [`Self::announce`].
    pub const ANNOUNCE_EVERY: Duration = Duration::from_secs(10);

    pub fn set_pause(&self, pause: Option<Pause>) {
        self.mailings.lock().insert(self.tag, pause);
    }

    /// Informs other processes. Only PostgreSQL can have any.
    pub async fn announce(&self, db: &Database, clock: u64) -> Result<(), Error> {
        if db.dialect() != Dialect::Postgres {
            return Ok(());
        }
        let pause = self.mailings.lock().get(&self.tag).copied().flatten();
        let heartbeat = Heartbeat {
            tag: self.tag,
            pause,
        };
        let store = TokenStore::new(db.clone());
        store.put(&random_token(), &heartbeat, None, clock).await?;
        Ok(())
    }
}

impl Drop for Registration {
    fn drop(&mut self) {
        self.mailings.lock().remove(&self.tag);
    }
}
