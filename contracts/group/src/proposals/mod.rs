//! The life cycle of a proposal: opening, amending, deciding and executing. Only this module writes a proposal's
//! fields. Other modules use the methods in [`verbs`], and open [`mirrors`] for other groups.
//!
//! - Storage: [`book`] stores each [`proposal`] and its changing [`state`], and [`versions`] stores its earlier
//!   versions.
//! - Messages: [`propose`], [`amend`], [`decide`] and [`perform`].
//! - Actions: [`actions`] validates and executes them. [`rescind`] cancels a decision, and [`newcomers`] resolves
//!   references to seats that the same proposal admits.
//! - Checks: [`form`], [`action_list`], [`content`] and [`proposer`] validate a proposal, and [`foresight`] predicts obstacles.
//! - Bylaws: [`formalities`] and [`recusal`] apply them, and [`runoff`] repeats a tied election.
//! - Special rules: [`special`] replaces the vote, or hands it to an office.
//! - Meetings: [`motions`] holds a vote until a meeting, and lets the meeting amend it. [`voting_day`] brings it up
//!   to date when voting starts.
//! - Status: [`decision`] computes it, and [`queries`] and [`cw3`] report it.

mod action_list;
pub(crate) mod actions;
pub(crate) mod amend;
pub(crate) mod book;
mod calls;
pub(crate) mod content;
pub(crate) mod content_hash;
pub(crate) mod cutoff;
pub(crate) mod cw3;
pub(crate) mod decide;
pub(crate) mod decision;
pub(crate) mod equal_votes;
pub(crate) mod foresight;
pub(crate) mod form;
pub(crate) mod formalities;
mod found;
pub(crate) mod mirrors;
pub(crate) mod motions;
pub(crate) mod newcomers;
pub(crate) mod outdated;
pub(crate) mod perform;
pub(crate) mod proposal;
pub(crate) mod propose;
pub(crate) mod proposer;
pub(crate) mod queries;
mod recusal;
pub(crate) mod rescind;
pub(crate) mod runoff;
mod silent_removal;
pub(crate) mod special;
pub(crate) mod state;
pub(crate) mod unfinished;
mod validation;
mod verbs;
pub(crate) mod versions;
pub(crate) mod voting_day;
