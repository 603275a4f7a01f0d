//! The forms of the rules editor. Each shows one part of the rules, and returns the edits that the member has made.

pub(super) mod draft;
pub(crate) mod elections;
mod fields;
pub(crate) mod meetings;
pub(super) mod members;
pub(super) mod office;
pub(super) mod powers;
mod vote;
