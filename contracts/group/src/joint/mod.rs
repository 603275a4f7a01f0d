//! Joint decisions between groups: links, fan-out, mirrors and roll-up.
//!
//! [`links`] creates links with a [`handshake`], and [`parting`] cleans up ended ones. [`upstream`] acts in a parent
//! group. [`fan_out`] asks member groups and opens mirrors, and [`roll_up`] casts a mirror's result in the parent
//! group. [`trust`] decides which contracts may be linked, and [`parties`] covers proposals between some member groups.
//!
//! [`asks`], [`uplinks`], [`decided`] and [`farewells`] hold the records. [`admission`] answers the admission query.
//! [`silence`] tracks the member groups that have stopped voting.

pub(crate) mod admission;
pub(crate) mod asks;
pub(crate) mod decided;
pub(crate) mod fan_out;
pub(crate) mod farewells;
pub(crate) mod handshake;
pub(crate) mod links;
pub(crate) mod parties;
pub(crate) mod parting;
pub(crate) mod roll_up;
pub(crate) mod silence;
pub(crate) mod trust;
pub(crate) mod uplinks;
pub(crate) mod upstream;
