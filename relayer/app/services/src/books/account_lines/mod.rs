//! Stores and indexes members' accounts. Charges and corrections are lines, and only a later row corrects one. A payment
//! is an item of the books, and counts while the books have it. `ledger` indexes both, and `load` keeps that index current.

pub(super) mod billing;
pub(super) mod directory;
pub mod dues_cache;
pub(super) mod effects;
pub(crate) mod item;
pub(crate) mod ledger;
pub(crate) mod line;
pub(super) mod listed_amounts;
pub(crate) mod load;
mod newcomers;
pub(crate) mod opening;
mod period;
pub(crate) mod rates;
pub(super) mod reading;
pub(super) mod received;
pub(crate) mod row;
pub(crate) mod store;
pub(crate) mod types;
pub(super) mod unconfirmed;
pub(super) mod wording;
