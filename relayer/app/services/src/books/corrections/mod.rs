//! Corrections to members' accounts, including the shares and arrears on a list of people.

pub(super) mod listed;
pub(super) mod listed_differences;
pub(super) mod listed_dues;
mod preview;
pub(super) mod steps;
pub(super) mod waiting;
