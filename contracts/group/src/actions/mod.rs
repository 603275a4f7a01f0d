//! Proposing, validating, predicting and executing actions. These modules know every topic, so no topic imports them.
//!
//! [`propose`] opens a proposal after [`validation`], and [`preflight`] predicts what would stop its actions. [`amend`] and
//! [`motion_amendments`] give it a new version. [`execution`] checks the decision, and [`apply`] passes each action to its topic.

pub(crate) mod action_list;
pub(crate) mod amend;
pub(crate) mod amend_charter;
pub(crate) mod apply;
pub(crate) mod execution;
pub(crate) mod motion_amendments;
pub(crate) mod preflight;
pub(crate) mod propose;
pub(crate) mod validation;
