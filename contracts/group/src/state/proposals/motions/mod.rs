//! Motions: proposals whose vote is held until a meeting. The voting times are fixed with the notice, and only ever move
//! later. The list of members who can vote is fixed then too, as for any proposal.

pub(crate) mod adoption;
pub(crate) mod amendment_round;
pub(crate) mod records;
pub(crate) mod schedule;
