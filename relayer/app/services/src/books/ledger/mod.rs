//! The entries and payments that the contract has recorded, with their private details.

pub mod cache;
pub(super) mod dated;
pub(super) mod discards;
pub(super) mod entries;
pub(super) mod income;
pub(super) mod index;
pub(crate) mod key;
pub(super) mod lines;
pub(crate) mod movements;
pub mod opening;
pub mod opening_entry;
pub(super) mod position;
pub(super) mod records;
