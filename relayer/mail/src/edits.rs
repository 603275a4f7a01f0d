//! Collects the groups in which members have sent a form or a REST request since the last round of mail.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_services::database::Database;
use folkmoot_services::secret::random_token;
use folkmoot_services::sessions::{Expiring, TokenStore};
use folkmoot_services::{Context, Error};
use serde::{Deserialize, Serialize};

#[derive(Default)]
pub struct EditedGroups(Mutex<BTreeSet<String>>);

/// The groups that were edited through a process that doesn't send mail.
#[derive(Serialize, Deserialize)]
struct Shared(BTreeSet<String>);

impl Expiring for Shared {
    const KIND: &'static str = "edited-groups";
    const LIFETIME: Seconds = Seconds::days(1);
}

impl EditedGroups {
    fn addresses(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Call this after a request has stored its changes. If its path names no group, any of the caller's may have changed.
    pub fn note(&self, cx: Context<'_>, group: &str) {
        let Some(wallet) = cx.caller.wallet() else {
            return;
        };
        if let Some(group) = cx.model.group(group) {
            self.addresses().insert(group.address().to_owned());
        } else {
            self.note_groups_of(cx.chain, wallet);
        }
    }

    /// For a change by somebody who isn't signed in.
    pub fn note_address(&self, group: &str) {
        self.addresses().insert(group.to_owned());
    }

    /// Includes the groups that the wallet has left, which may still owe it money.
    pub(crate) fn note_groups_of(&self, chain: &Model, wallet: &str) {
        let addresses = chain
            .seats_of(wallet)
            .map(|(group, _)| group.address().to_owned());
        self.addresses().extend(addresses);
    }

    /// Returns and forgets the edited groups of all processes.
    pub(crate) async fn take(&self, db: &Database, clock: u64) -> Result<BTreeSet<String>, Error> {
        let tokens = TokenStore::new(db.clone());
        for (id, Shared(groups)) in tokens.all::<Shared>(clock).await? {
            self.addresses().extend(groups);
            tokens.remove(&id).await?;
        }
        Ok(std::mem::take(&mut *self.addresses()))
    }

    /// Passes the edited groups to the process that sends mail. If that fails, they are kept for the next call.
    pub(crate) async fn share(&self, db: &Database, clock: u64) {
        let shared = Shared(std::mem::take(&mut *self.addresses()));
        if shared.0.is_empty() {
            return;
        }
        let tokens = TokenStore::new(db.clone());
        let stored = tokens.put(&random_token(), &shared, None, clock).await;
        if stored.is_err() {
            self.addresses().extend(shared.0);
        }
    }
}
