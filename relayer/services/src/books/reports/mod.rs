//! The year's report, and the files for a bookkeeper.

pub mod bank_ledger;
pub(super) mod bank_position;
pub(super) mod ledger;
pub(super) mod year;
