//! The entries and payments that the contract has recorded, with their private details.

pub(super) mod cancellable;
pub(super) mod cancellations;
pub(super) mod committee_returns;
pub(super) mod group_payment;
pub(super) mod index;
pub(super) mod lines;
pub mod opening_entry;
pub(super) mod payee_seat;
pub(super) mod position;
pub(super) mod purpose;
pub(super) mod records;
