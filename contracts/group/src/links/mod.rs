//! Links between groups: a member group with its parent, and an overseer with the group that it reviews.
//!
//! A link exists only once both groups have decided on the same terms, which they compare in a [`handshake`]. Each must run
//! code that the other [`trust`](crate::state::links::trust)s. [`member_groups`] and [`overseers`] create the two kinds. [`unlink`] ends a link, and
//! [`cleanup`] lets anybody finish what an ended group can't.
//!
//! [`uplinks`](crate::state::links::uplinks) stores the links to parent groups, and [`admission`] checks a group against the conditions for joining.

pub(crate) mod admission;
pub(crate) mod cleanup;
pub(crate) mod handshake;
pub(crate) mod member_groups;
pub(crate) mod overseers;
pub(crate) mod unlink;
