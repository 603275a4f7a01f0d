//! Decides what the relayer should do next, as a pure function of chain state and the work in progress.
//!
//! [`plan`] takes a [`View`], a [`JobTracker`] and the time, and returns jobs with the most urgent first. It
//! uses no network, storage or clock. It calls the same rule functions as the contract, so it never has to guess
//! whether a proposal is ready.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

mod assessment;
mod ballots;
mod context;
mod job;
mod overdue;
mod planner;
mod time;
mod tracker;
mod view;

pub use assessment::{Assessment, assess, assess_with, outcome_with};
pub use ballots::MAX_BALLOTS_PER_BATCH;
pub use ballots::accepts_ballots;
pub use job::{Job, Key, KeyError, Kind, Refused};
pub use overdue::overdue_jobs;
pub use planner::{URGENT_BEFORE, URGENT_WAIT, due, plan};
pub use time::Now;
pub use tracker::{JobTracker, Progress};
pub use view::{
    Announced, Ballot, DelegatedSeat, Group, GroupSeat, Hold, Mirror, Proposal, View, WaitingBallot,
};
