//! Prepares, confirms and discards the entries of the books.

pub(super) mod differences;
pub(super) mod discards;
pub(super) mod entries;
mod group_payments;
pub(super) mod income;
pub mod opening;
mod similar;
