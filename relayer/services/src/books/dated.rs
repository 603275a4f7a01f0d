//! The dates and totals of a group's movements, by which a page skips the years that it doesn't show.

use std::collections::{HashMap, HashSet};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, Weak};

use folkmoot_journal::{Group, Movement};

use super::key::PaymentPosition;
use crate::register::{Reference, Register};

/// In Unix seconds.
pub(super) type Times = RangeInclusive<u64>;

pub(super) const ALL_TIMES: Times = 0..=u64::MAX;

/// By group, and by how much of its register the reader has: none, all, or a former partner's part.
pub(crate) type DatedLedgers = Mutex<HashMap<(String, Option<u64>), Arc<DatedLedger>>>;

/// Has no names or descriptions, so readers with different permissions can share it.
#[derive(Default)]
pub(crate) struct DatedLedger {
    pub(super) source: Weak<Vec<Movement>>,
    pub(super) register: Weak<Register>,
    pub(super) generation: Option<i64>,
    /// In the order of the group's movements.
    pub(super) movements: Vec<DatedMovement>,
    /// The entry and the place of each item that has been reversed.
    pub(super) reversed: HashSet<(Reference, usize)>,
}

pub(super) struct DatedMovement {
    pub(super) position: PaymentPosition,
    pub(super) times: Times,
    /// Negative for money that left the books. Reversed items and their reversals don't count.
    pub(super) amount: i64,
    pub(super) entry: Option<Arc<DatedEntry>>,
}

/// The figures in an entry's private record. The reference is the record's hash, so they never change.
pub(super) struct DatedEntry {
    pub(super) movement: Movement,
    pub(super) reference: Reference,
    pub(super) times: Times,
    /// The amount of each item, with the movement's sign.
    pub(super) amounts: Vec<i64>,
    pub(super) reverses: Option<(Reference, usize)>,
    pub(super) is_return: bool,
}

/// A payment for which nothing is left to do.
pub(super) struct Completed {
    pub(super) position: PaymentPosition,
    /// From its approval to its last transfer.
    pub(super) times: Times,
    /// The address of each side's account holder, and the amount on that group's statements.
    pub(super) moved: Vec<(String, i64)>,
    /// The reference of the payee's entry.
    pub(super) reference: String,
}

/// One group's payments to another, which stay sorted like this until either group or a transfer changes.
pub(super) struct PaymentsToGroup {
    /// The payer and the payee.
    pub(super) groups: [Weak<Group>; 2],
    pub(super) completed: Vec<Completed>,
    pub(super) others: Vec<PaymentPosition>,
}

/// Returns the range from the earliest time to the latest.
pub(super) fn spanning(first: u64, others: impl IntoIterator<Item = u64>) -> Times {
    others.into_iter().fold(first..=first, |span, at| {
        at.min(*span.start())..=at.max(*span.end())
    })
}
