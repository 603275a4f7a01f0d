//! The group itself, its contract's version, its subgroups, its wait for its voters, and whether it has ended.

pub(crate) mod ended;
pub(crate) mod group;
pub(crate) mod subgroups;
pub(crate) mod version;
pub(crate) mod voters_wait;
