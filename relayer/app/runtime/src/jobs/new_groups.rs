//! Gives a site's new groups their default level of privacy.

use std::sync::Arc;

use folkmoot_services::register::{default_to_members, store_default_levels};

use crate::site::Pages;
use crate::site::database::DatabaseError;

impl Pages {
    /// Makes the groups that are created from now on members-only by default. `existing` lists the chain's groups.
    ///
    /// # Errors
    /// The database can't be written.
    pub async fn default_to_members(&self, existing: &[String]) -> Result<(), DatabaseError> {
        let stored = default_to_members(&self.0.registers, &self.0.db, existing).await;
        stored.map_err(DatabaseError::at(self.0.db.source()))
    }

    /// Stores the default level of each new group, until the future is dropped.
    pub async fn watch_new_groups(&self) {
        let (site, mut model) = (&self.0, self.0.model.clone());
        let mut stored_count = 0;
        loop {
            let chain = Arc::clone(&model.borrow_and_update());
            if chain.groups.len() != stored_count {
                match store_default_levels(&site.registers, &site.db, &chain).await {
                    Ok(()) => stored_count = chain.groups.len(),
                    Err(error) => {
                        tracing::warn!(%error, "can't store a new group's level of privacy")
                    }
                }
            }
            drop(chain);
            if model.changed().await.is_err() {
                return std::future::pending().await;
            }
        }
    }
}
