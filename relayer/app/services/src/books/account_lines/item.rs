//! An item of the books that can be credited to an account.

use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::types::Fund;

/// Why an item is thought to be a member's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Basis {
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
pub(crate) struct Item {
    /// It stays the same after a restore, and on another site.
    pub(crate) id: String,
    /// The index of its movement, and its place in that entry.
    pub(crate) position: (usize, usize),
    pub(crate) date: Date,
    /// Negative for money that went out.
    pub(crate) amount: i64,
    pub(crate) payer: Option<SeatId>,
    pub(crate) basis: Basis,
    pub(crate) is_reversed: bool,
    /// For a returned payment, the index of the item that it returns.
    pub(crate) returns: Option<usize>,
}
