//! Versioned documents that a group adopts.
//!
//! [`archive`] stores them, [`adopting`] has the action, and [`queries`] answers queries.

pub(crate) mod adopting;
pub(crate) mod archive;
pub(crate) mod queries;
