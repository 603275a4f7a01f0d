//! Links between groups.

pub(crate) mod admission;
pub(crate) mod cleanup;
pub(crate) mod handshake;
pub(crate) mod member_groups;
pub(crate) mod overseers;
pub(crate) mod trust;
pub(crate) mod unlink;
pub(crate) mod uplinks;
