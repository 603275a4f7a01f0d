//! Proposals, from opening to execution.
//!
//! **Rule.** A proposal is decided by the charter and the voters that the group had at the start of the block in which it
//! opened. If it passes every stage, anybody can execute it.
//!
//! **Steps.**
//!
//! 1. [`propose`] selects the [`procedure`], applies any [`special`] rule and the bylaws' [`formalities`], and validates the
//!    actions. [`preflight`] refuses actions that could never run, and warns of those that would fail today.
//! 2. Members vote in [`crate::ballots`]. If the vote had a notice period, [`voting_start`] first brings it up to date.
//! 3. The vote ends at its deadline, or by an [`early_finish`]. A blocked proposal can get a new version in [`amend`].
//! 4. The procedure's delays and [reviews](crate::optimistic_approval) follow. Until execution, members can [`rescind`] it.
//! 5. [`execution`] checks that the decision isn't [`outdated`], and runs its [`actions`].
//!
//! **Invariants.**
//!
//! - The [`status`] is computed from the ballots and the block time, so no deadline needs a transaction.
//! - A proposal is executed at most once. Either all of its actions take effect, or none does.
//! - A ballot counts only for the version and the round in which it was cast.
//! - Only this folder writes a [`proposal`]'s fields. Other folders use its [`accessors`], and [`proposal_store`] stores it.
//!
//! [`motions`] hold a vote until a meeting, and [`mirrors`] are opened for other groups. [`queries`] and [`cw3`] answer
//! queries.

mod accessors;
pub(crate) mod action_checks;
mod action_list;
pub(crate) mod actions;
pub(crate) mod amend;
mod calls;
pub(crate) mod content;
pub(crate) mod content_hash;
pub(crate) mod cutoff;
pub(crate) mod cw3;
pub(crate) mod early_finish;
pub(crate) mod equal_votes;
pub(crate) mod execution;
pub(crate) mod formalities;
pub(crate) mod mirrors;
pub(crate) mod motions;
pub(crate) mod newcomers;
pub(crate) mod outdated;
pub(crate) mod preflight;
mod procedure;
pub(crate) mod proposal;
pub(crate) mod proposal_store;
pub(crate) mod propose;
pub(crate) mod proposer;
pub(crate) mod queries;
mod recusal;
pub(crate) mod rescind;
pub(crate) mod runoff;
mod silent_removal;
pub(crate) mod special;
pub(crate) mod state;
pub(crate) mod status;
pub(crate) mod unfinished;
mod validation;
pub(crate) mod versions;
pub(crate) mod voting_start;
pub(crate) mod withdraw;
