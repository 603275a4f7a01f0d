//! Scenarios that use only the store's traits, so that each runs on every backend. `repositories.rs` runs them.

pub mod age;
pub mod ballot;
pub mod crash;
pub mod cursor;
pub mod group;
pub mod job;
pub mod payment;
