//! Adds the copies of remote groups to the journal's model, and caches them.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_journal::{Group, Model, Proxy};
use folkmoot_protocol::links::Stage;

use super::copy;
use super::receive::is_summary;
use crate::base::database::Database;

#[derive(Default)]
pub struct Copies {
    cache: Mutex<Cache>,
    /// Held while summaries are read, so that an older result can't replace a newer one.
    refreshing: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Cache {
    /// Each link's summaries in JSON, with their version.
    received: HashMap<String, (i64, Vec<String>)>,
    built: HashMap<String, (Inputs, Vec<Arc<Group>>)>,
    /// The latest model from the journal, and the same with the copies.
    latest: Option<(Arc<Model>, Arc<Model>)>,
}

/// A link's copies are built again when any of these values changes.
#[derive(PartialEq)]
struct Inputs {
    version: i64,
    name: String,
    stage: Stage,
    local_groups: usize,
}

impl Copies {
    fn cache(&self) -> MutexGuard<'_, Cache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the summaries that have changed, also through another process.
    pub async fn refresh(&self, db: &Database) -> sqlx::Result<()> {
        let _turn = self.refreshing.lock().await;
        let query = sqlx::query_as("SELECT proxy, version FROM link_cursors");
        let versions: Vec<(String, i64)> = query.fetch_all(db.readers()).await?;
        for (proxy, version) in versions {
            if self.version(&proxy) == Some(version) {
                continue;
            }
            let query = sqlx::query_as(
                "SELECT item, body FROM received_items WHERE proxy = $1 AND body != '' ORDER BY item",
            );
            let rows: Vec<(String, String)> = query.bind(&proxy).fetch_all(db.readers()).await?;
            let summaries = rows.into_iter().filter(|(key, _)| is_summary(key));
            self.replace(proxy, version, summaries.map(|(_, json)| json).collect());
        }
        Ok(())
    }

    fn version(&self, proxy: &str) -> Option<i64> {
        self.cache()
            .received
            .get(proxy)
            .map(|(version, _)| *version)
    }

    fn replace(&self, proxy: String, version: i64, summaries: Vec<String>) {
        let mut cache = self.cache();
        cache.received.insert(proxy, (version, summaries));
        cache.latest = None;
    }

    /// Returns the model with a copy at each proxy's address. A model without proxies is returned as it is.
    pub fn add_to(&self, journal: Arc<Model>) -> Arc<Model> {
        let mut groups = journal.groups.values();
        if groups.all(|group| group.proxies().is_empty()) {
            return journal;
        }
        let mut cache = self.cache();
        if let Some((source, combined)) = &cache.latest
            && Arc::ptr_eq(source, &journal)
        {
            return Arc::clone(combined);
        }
        let mut model = Model::clone(&journal);
        for local in journal.groups.values() {
            for proxy in local.proxies() {
                for copy in cache.copies(&journal, local, proxy) {
                    let address = copy.address().to_owned();
                    model.groups.entry(address).or_insert(copy);
                }
            }
        }
        let combined = Arc::new(model);
        cache.latest = Some((journal, Arc::clone(&combined)));
        combined
    }
}

impl Cache {
    fn copies(&mut self, journal: &Model, local: &Group, proxy: &Proxy) -> Vec<Arc<Group>> {
        let received = self.received.get(proxy.address());
        let inputs = Inputs {
            version: received.map_or(0, |(version, _)| *version),
            name: proxy.name.clone(),
            stage: proxy.stage,
            local_groups: journal.groups.len(),
        };
        if let Some((known, copies)) = self.built.get(proxy.address())
            && *known == inputs
        {
            return copies.clone();
        }
        let summaries = received.map_or(&[][..], |(_, summaries)| summaries);
        let copies = copy::build(journal, local, proxy, summaries);
        let address = proxy.address().to_owned();
        self.built.insert(address, (inputs, copies.clone()));
        copies
    }
}
