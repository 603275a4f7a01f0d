//! Reads what the contract has recorded: movements with their keys and dates, and a joint group's periods.

pub(super) mod amounts;
pub mod cache;
pub(super) mod dated;
pub(crate) mod key;
pub(crate) mod movements;
pub(super) mod periods;
pub(super) mod timeline;
