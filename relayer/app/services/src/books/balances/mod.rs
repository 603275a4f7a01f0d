//! Each partner's balance with a joint venture, in which money counts by its date.
//!
//! The venture's site reads the `facts`, has `folkmoot_balance` divide the periods again, and turns the differences
//! into one debt for each partner in `netting`. Other sites get the result. `obligations` lists it on every site.

pub(super) mod advances;
pub(super) mod claims;
mod earlier_receipts;
mod facts;
pub mod former;
pub(crate) mod load;
mod netting;
pub(super) mod notes;
pub(super) mod obligations;
mod origins;
pub(super) mod parts;
pub(super) mod settlement_notes;
pub(super) mod sides;
pub(crate) mod types;
pub(super) mod unbooked;
pub(super) mod upgrade;

pub use super::history::timeline::has_balances;
pub use notes::path;
