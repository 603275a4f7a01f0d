//! A federation's member co-ops, and the forms that change its delegates and officers.

pub(crate) mod forms;
mod pass_vote;
pub(crate) mod screen;
