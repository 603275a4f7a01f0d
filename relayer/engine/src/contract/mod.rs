//! Reads a group's contract, and caches its members.

mod roster;
mod venture;

use folkmoot_protocol::reader::GroupReader;

pub use folkmoot_protocol::reader::{Listed, Mismatch};
pub use roster::{Roster, Rosters};
pub(crate) use venture::VentureEnd;

/// A read-only client for one group's contract, whose queries fail with a [`folkmoot_chain::ChainError`].
pub type Contract<'a> = GroupReader<'a>;
