//! The year's report, and the files for a bookkeeper.

pub mod bank_ledger;
pub(super) mod bank_position;
mod classification;
pub(super) mod ledger;
mod outstanding;
pub(super) mod position;
mod rows;
mod side_on_day;
mod venture_share;
pub(super) mod year;
