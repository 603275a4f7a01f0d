//! Periodic housekeeping in the database.

pub(crate) mod orphaned_ballots;
pub(crate) mod retention;
