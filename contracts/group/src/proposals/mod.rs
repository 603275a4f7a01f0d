//! Proposals, from opening to execution.
//!
//! **Rule.** A proposal is decided by the charter and the voters that the group had at the start of the block in which it
//! opened. If it passes every stage, anybody can execute it.
//!
//! **Steps.**
//!
//! 1. [`propose`](crate::actions::propose) selects the [`procedure`], applies any [`special`] rule and the bylaws' [`formalities`], and validates the
//!    actions. [`preflight`](crate::actions::preflight) refuses actions that could never run, and warns of those that would fail today.
//! 2. Members vote in [`crate::ballots`]. If the vote had a notice period, [`voting_start`](crate::state::proposals::voting_start) first brings it up to date.
//! 3. The vote ends at its deadline, or by an [`early_finish`]. A blocked proposal can get a new version in [`amend`](crate::actions::amend).
//! 4. The procedure's delays and [reviews](crate::optimistic_approval) follow. Until execution, members can [`rescind`] it.
//! 5. [`execution`](crate::actions::execution) checks that the decision isn't [`outdated`], and runs its [`apply`](crate::actions::apply).
//!
//! **Invariants.**
//!
//! - The [`status`](crate::state::proposals::status) is computed from the ballots and the block time, so no deadline needs a transaction.
//! - A proposal is executed at most once. Either all of its actions take effect, or none does.
//! - A ballot counts only for the version and the round in which it was cast.
//! - Only this folder writes a [`proposal`](crate::state::proposals::proposal)'s fields. Other folders use its [`accessors`](crate::state::proposals::accessors), and [`proposal_store`](crate::state::proposals::proposal_store) stores it.
//!
//! [`motions`] hold a vote until a meeting, and [`mirrors`] are opened for other groups. [`queries`] and [`cw3`] answer
//! queries.

pub(crate) mod action_checks;
pub(crate) mod calls;
pub(crate) mod cw3;
pub(crate) mod early_finish;
pub(crate) mod formalities;
pub(crate) mod mirrors;
pub(crate) mod newcomers;
pub(crate) mod outdated;
pub(crate) mod procedure;
pub(crate) mod proposer;
pub(crate) mod queries;
pub(crate) mod rescind;
pub(crate) mod runoff;
pub(crate) mod silent_removal;
pub(crate) mod special_rule;
pub(crate) mod withdraw;
