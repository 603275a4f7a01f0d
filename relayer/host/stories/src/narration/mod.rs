//! The steps that a story reports, and the narrator that builds them.

pub mod narrator;
pub mod step;
