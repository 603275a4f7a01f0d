//! Joint decisions between groups: links, fan-out, mirrors and roll-up.
//!
//! [`member_groups`] creates links with a [`handshake`], and [`cleanup`] cleans up ended ones. [`upstream`] acts in a parent
//! group. [`fan_out`] asks member groups and opens mirrors, and [`roll_up`] casts a mirror's result in the parent
//! group. [`trust`] decides which contracts may be linked, and [`parties`] covers proposals between some member groups.
//!
//! [`ask_results`], [`uplinks`], [`upstream_proposals`] and [`unlink`] hold the records. [`admission`] answers the admission query.
//! [`silence`] tracks the member groups that have stopped voting.

pub(crate) mod ask_results;
pub(crate) mod fan_out;
pub(crate) mod parties;
pub(crate) mod roll_up;
pub(crate) mod silence;
pub(crate) mod upstream;
pub(crate) mod upstream_proposals;
