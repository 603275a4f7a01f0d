//! A typed client for the group contract, which the stories use to act and to check results.

pub mod ballot_box;
pub mod group;
mod oversight;
pub mod proposal;
mod proposing;
pub mod subgroups;
pub mod treasury;
