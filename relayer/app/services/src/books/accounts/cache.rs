//! Each group's ledger in memory, with how far it is up to date.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::{Group, Movement, Seats};
use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::ledger::Ledger;
use crate::base::register::{Reference, Register};

#[derive(Default)]
pub(crate) struct AccountsCache(Mutex<HashMap<String, Arc<tokio::sync::Mutex<Cached>>>>);

impl AccountsCache {
    pub(super) fn of(&self, group: &Group) -> Arc<tokio::sync::Mutex<Cached>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(all.entry(group.address().to_owned()).or_default())
    }
}

#[derive(Default)]
pub(super) struct Cached {
    pub(super) ledger: Arc<Ledger>,
    pub(super) denom: String,
    /// The journal's position when the movements were last read.
    pub(super) position: u64,
    /// The number of movements that have been read, and the last of them.
    pub(super) read: (usize, Option<Movement>),
    /// The records that the register lacked.
    pub(super) missing: Vec<Reference>,
    pub(super) register: Weak<Register>,
    /// The members at the last billing.
    pub(super) seats: Weak<Seats>,
    /// The day of the last billing, and the number of the next member.
    pub(super) billed: Option<(Date, SeatId)>,
    /// The Unix time at which the waiting corrections are checked again.
    pub(super) next_check: u64,
}
