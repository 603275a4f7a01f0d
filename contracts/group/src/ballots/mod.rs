//! Ballots, sent by transaction or signed off chain, and the objections that they raise.
//!
//! [`vote`] handles the messages, and [`signatures`] verifies signed ballots. [`objections`] stores objections; the
//! ballots themselves are stored with their proposal. [`queries`] lists objections and earlier versions.

pub(crate) mod objections;
pub(crate) mod queries;
pub(crate) mod signatures;
pub(crate) mod vote;
