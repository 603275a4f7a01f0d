//! The forms of the rules editor. Each shows one part of the rules, and returns the edits that the member has made.

pub(super) mod draft;
pub(crate) mod elections;
pub(crate) mod fields;
pub(crate) mod meetings;
pub(super) mod members;
pub(super) mod powers;
mod vote;
