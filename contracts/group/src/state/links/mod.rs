//! Links to parent groups, and the code that this group trusts.

pub(crate) mod trust;
pub(crate) mod uplinks;
