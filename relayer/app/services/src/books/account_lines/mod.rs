//! Stores and indexes members' accounts. Charges and corrections are lines, and only a later row corrects one. A payment
//! is an item of the books, and counts while the books have it. `ledger` indexes both, and `load` keeps that index current.

pub(super) mod billing;
pub(super) mod directory;
pub mod dues_cache;
pub(super) mod effects;
pub(super) mod item;
pub(super) mod ledger;
pub(super) mod line;
pub(super) mod listed_amounts;
pub(super) mod load;
mod newcomers;
mod opening;
mod period;
mod rates;
pub(super) mod reading;
pub(super) mod received;
mod row;
pub(super) mod store;
pub(super) mod types;
pub(super) mod unconfirmed;
pub(super) mod wording;
