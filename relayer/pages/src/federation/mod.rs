//! A federation's member co-ops, and the forms that change its delegates and officers.

pub(crate) mod forms;
pub(crate) mod handover;
mod lost_votes;
mod pass_vote;
pub(crate) mod screen;
