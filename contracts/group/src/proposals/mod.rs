//! The life cycle of a proposal: opening, amending, deciding and executing. Only this module writes a proposal's
//! fields. Other modules use the methods in [`accessors`], and open [`mirrors`] for other groups.
//!
//! - Storage: [`proposal_store`] stores each [`proposal`] and its changing [`state`], and [`versions`] stores its earlier
//!   versions.
//! - Messages: [`propose`], [`amend`], [`early_finish`] and [`execution`].
//! - Actions: [`actions`] validates and executes them. [`rescind`] cancels a decision, and [`newcomers`] resolves
//!   references to seats that the same proposal admits.
//! - Checks: [`action_checks`], [`action_list`], [`content`] and [`proposer`] validate a proposal, and [`preflight`] predicts obstacles.
//! - Bylaws: [`formalities`] and [`recusal`] apply them, and [`runoff`] repeats a tied election.
//! - Special rules: [`special`] replaces the vote, or hands it to an office.
//! - Meetings: [`motions`] holds a vote until a meeting, and lets the meeting amend it. [`voting_start`] brings it up
//!   to date when voting starts.
//! - Status: [`status`] computes it, and [`queries`] and [`cw3`] report it.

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
