//! An item of the books that can be credited to an account.

use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::types::Fund;

/// Why an item is thought to be a member's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Basis {
    None,
    /// A reference or the treasurer names the payer.
    Named,
    /// Release 0.1.1 credited it without a reference.
    NameAlone,
    /// It is credited to nobody until the treasurer has answered.
    Guess,
    /// A decision has repaid it.
    Repaid(Fund),
}

#[derive(Clone)]
pub(super) struct Item {
    /// It stays the same after a restore, and on another site.
    pub(super) id: String,
    /// The index of its movement, and its place in that entry.
    pub(super) position: (usize, usize),
    pub(super) date: Date,
    /// Negative for money that went out.
    pub(super) amount: i64,
    pub(super) payer: Option<SeatId>,
    pub(super) basis: Basis,
    pub(super) is_reversed: bool,
    /// For a returned payment, the index of the item that it returns.
    pub(super) returns: Option<usize>,
}
