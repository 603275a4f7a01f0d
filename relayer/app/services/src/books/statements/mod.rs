//! Imports a bank statement, and compares it with the books.

pub(super) mod bank_balances;
pub(super) mod bank_dates;
pub(super) mod doubts;
pub(super) mod expected;
pub(super) mod import;
pub(super) mod matched_dates;
mod matching;
mod opening_day;
pub(super) mod reconcile;
pub(super) mod recorded_rows;
pub(super) mod review;
pub(super) mod statement;
mod suggestions;
pub(super) mod types;
