//! The group itself, its contract's version, its subgroups, and whether it has ended.

pub(crate) mod ended;
pub(crate) mod group;
pub(crate) mod subgroups;
pub(crate) mod version;
