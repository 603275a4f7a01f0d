//! Code that all parts of the books share: access, amounts, names, input checks and settings.

pub(super) mod access;
pub(super) mod amounts;
pub(super) mod category;
pub(super) mod custody;
pub(super) mod decisions;
mod iban;
pub(super) mod input;
pub(super) mod names;
pub(crate) mod second_member;
pub(super) mod store;
pub(super) mod types;
pub mod unreadable;
