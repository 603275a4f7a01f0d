//! Collects the groups and members that forms and REST requests have affected since the last round of mail.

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
pub struct EditedGroups(Mutex<Edits>);

/// A process that doesn't send mail passes these on through the database.
#[derive(Default, Serialize, Deserialize)]
pub struct Edits {
    /// The groups in which anybody's notices may have changed.
    pub groups: BTreeSet<String>,
    /// The keys of single members whose notices may have.
    pub wallets: BTreeSet<String>,
}

impl Expiring for Edits {
    const KIND: &'static str = "edited-groups";
    const LIFETIME: Seconds = Seconds::days(1);
}

impl Edits {
    fn add(&mut self, other: Self) {
        self.groups.extend(other.groups);
        self.wallets.extend(other.wallets);
    }
}

impl EditedGroups {
    fn edits(&self) -> MutexGuard<'_, Edits> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Call this after a request has stored its changes. If its path names no group, any of the caller's may have changed.
    pub fn note(&self, cx: Context<'_>, group: &str) {
        let Some(wallet) = cx.caller.wallet() else {
            return;
        };
        if let Some(others) = cx.mail_hints.others() {
            let seats = cx.chain.seats_of(wallet);
            let own_keys = seats.flat_map(|(_, seat)| seat.holder.keys());
            let mut edits = self.edits();
            edits.wallets.extend(own_keys.map(str::to_owned));
            edits.wallets.extend(others);
        } else if let Some(group) = cx.model.group(group) {
            self.note_address(group.address());
        } else {
            self.note_groups_of(cx.chain, wallet);
        }
    }

    /// For a change by somebody who isn't signed in.
    pub fn note_address(&self, group: &str) {
        self.edits().groups.insert(group.to_owned());
    }

    /// Includes the groups that the wallet has left, which may still owe it money.
    fn note_groups_of(&self, chain: &Model, wallet: &str) {
        let addresses = chain
            .seats_of(wallet)
            .map(|(group, _)| group.address().to_owned());
        self.edits().groups.extend(addresses);
    }

    /// Returns and forgets the edits of all processes.
    pub async fn take(&self, db: &Database, clock: u64) -> Result<Edits, Error> {
        let tokens = TokenStore::new(db.clone());
        for (id, shared) in tokens.all::<Edits>(clock).await? {
            self.edits().add(shared);
            tokens.remove(&id).await?;
        }
        Ok(std::mem::take(&mut *self.edits()))
    }

    /// Passes the edits to the process that sends mail. If that fails, they are kept for the next call.
    pub async fn share(&self, db: &Database, clock: u64) {
        let edits = std::mem::take(&mut *self.edits());
        if edits.groups.is_empty() && edits.wallets.is_empty() {
            return;
        }
        let tokens = TokenStore::new(db.clone());
        let stored = tokens.put(&random_token(), &edits, None, clock).await;
        if stored.is_err() {
            self.edits().add(edits);
        }
    }
}
