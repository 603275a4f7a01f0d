//! The dates and totals of a group's movements, by which a page skips the years that it doesn't show.

use std::collections::{HashMap, HashSet};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, Weak};

use folkmoot_journal::{Group, Movement};

use super::key::PaymentPosition;
use crate::base::register::{Reference, Register};

/// In Unix seconds.
pub(crate) type Times = RangeInclusive<u64>;

pub(crate) const ALL_TIMES: Times = 0..=u64::MAX;

/// By group, and by how much of its register the reader has: none, all, or a former partner's part.
pub(crate) type DatedLedgers = Mutex<HashMap<(String, Option<u64>), Arc<DatedLedger>>>;

/// Has no names or descriptions, so readers with different permissions can share it.
#[derive(Default)]
pub(crate) struct DatedLedger {
    pub(crate) source: Weak<Vec<Movement>>,
    pub(crate) register: Weak<Register>,
    pub(crate) generation: Option<i64>,
    /// In the order of the group's movements.
    pub(crate) movements: Vec<DatedMovement>,
    /// The movement's index and the item's place, for each reversed item and for its reversal.
    pub(crate) reversed: HashSet<(usize, usize)>,
}

pub(crate) struct DatedMovement {
    pub(crate) position: PaymentPosition,
    pub(crate) times: Times,
    /// Negative for money that left the books. Reversed items and their reversals don't count.
    pub(crate) amount: i64,
    pub(crate) entry: Option<Arc<DatedEntry>>,
}

/// The figures in an entry's private record. The reference is the record's hash, so they never change.
pub(crate) struct DatedEntry {
    pub(crate) movement: Movement,
    pub(crate) reference: Reference,
    pub(crate) times: Times,
    /// The amount of each item, with the movement's sign.
    pub(crate) amounts: Vec<i64>,
    pub(crate) reverses: Option<(Reference, usize)>,
    pub(crate) is_return: bool,
}

/// A payment for which nothing is left to do.
pub(crate) struct Completed {
    pub(crate) position: PaymentPosition,
    /// From its approval to its last transfer or entry.
    pub(crate) times: Times,
    /// The address of each side's account holder, and the amount on that group's statements.
    pub(crate) moved: Vec<(String, i64)>,
    /// The reference of the payee's entry.
    pub(crate) reference: String,
}

/// One group's payments to another, which stay sorted like this until either group or a transfer changes.
pub(crate) struct PaymentsToGroup {
    /// The payer and the payee.
    pub(crate) groups: [Weak<Group>; 2],
    pub(crate) completed: Vec<Completed>,
    pub(crate) others: Vec<PaymentPosition>,
}

/// Returns the range from the earliest time to the latest.
pub(crate) fn spanning(first: u64, others: impl IntoIterator<Item = u64>) -> Times {
    others.into_iter().fold(first..=first, |span, at| {
        at.min(*span.start())..=at.max(*span.end())
    })
}
