//! The commons of a site that has no configured network. It has no database and no jobs until a group takes part.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Client;
use folkmoot_chain::clock::Clock;
use folkmoot_journal::{Location, Model};
use tokio::sync::{Notify, OnceCell, watch};
use tracing::warn;

use crate::database::DatabaseError;
use crate::hub::{Hub, OpenError};
use crate::relayer::Relayer;
use crate::settings::Settings;

/// How often a process checks whether another one has created the tables in PostgreSQL.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// A hub that is opened when it is first needed.
pub struct OnDemand {
    settings: Settings,
    client: Client,
    model: watch::Receiver<Arc<Model>>,
    relayer: Arc<dyn Relayer>,
    clock: Arc<dyn Clock>,
    hub: OnceCell<Arc<Hub>>,
    opened: Notify,
}

impl OnDemand {
    /// Takes the arguments of [`Hub::open`].
    pub fn new(
        settings: Settings,
        client: Client,
        model: watch::Receiver<Arc<Model>>,
        relayer: Arc<dyn Relayer>,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self {
            settings,
            client,
            model,
            relayer,
            clock,
            hub: OnceCell::new(),
            opened: Notify::new(),
        }
    }

    /// Returns the hub if it is open.
    pub fn get(&self) -> Option<&Arc<Hub>> {
        self.hub.get()
    }

    /// Opens the hub, and creates its database if necessary.
    ///
    /// # Errors
    /// As [`Hub::open`].
    pub async fn open(&self) -> Result<&Arc<Hub>, OpenError> {
        let open = || {
            Box::pin(Hub::open(
                self.settings.clone(),
                self.client.clone(),
                self.model.clone(),
                Arc::clone(&self.relayer),
                Arc::clone(&self.clock),
            ))
        };
        let hub = self.hub.get_or_try_init(open).await?;
        self.opened.notify_one();
        Ok(hub)
    }

    /// Opens the hub only if its database exists.
    ///
    /// # Errors
    /// As [`Hub::open`].
    pub async fn open_if_used(&self) -> Result<(), OpenError> {
        if self.get().is_none() && is_used(&self.settings.database).await? {
            self.open().await?;
        }
        Ok(())
    }

    /// Waits until this or another process has opened the hub. Only one task may wait.
    pub async fn wait(&self) -> &Arc<Hub> {
        let is_shared = matches!(self.settings.database, Location::Postgres(_));
        loop {
            if let Some(hub) = self.get() {
                return hub;
            }
            if !is_shared {
                self.opened.notified().await;
                continue;
            }
            tokio::select! {
                () = self.opened.notified() => {}
                () = self.clock.sleep(CHECK_INTERVAL) => {}
            }
            if let Err(error) = self.open_if_used().await {
                warn!(%error, "can't check for shared resources; will retry");
            }
        }
    }
}

/// Whether the commons' database has been created.
///
/// # Errors
/// PostgreSQL is unreachable.
pub async fn is_used(database: &Location) -> Result<bool, DatabaseError> {
    match database {
        Location::Sqlite(path) => Ok(path.exists()),
        Location::Postgres(_) => Ok(database.source().has_rows("commons_migrations").await?),
    }
}
