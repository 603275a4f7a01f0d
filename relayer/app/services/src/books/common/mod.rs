//! Code that all parts of the books share: access, amounts, names, input checks and settings.

pub(super) mod access;
pub(super) mod bodies;
pub(super) mod category;
pub(super) mod custody;
pub(super) mod decisions;
pub(super) mod dues_reference;
mod iban;
pub(super) mod input;
pub(super) mod names;
pub(super) mod payer;
pub(crate) mod second_member;
pub(crate) mod store;
pub(crate) mod time_zone;
pub(super) mod types;
pub mod unreadable;
