//! Helpers for any test or benchmark. This crate depends on no other in the workspace, so the contracts' tests can use it.

pub mod dice;
pub mod effort;
pub mod program;
