//! A group's private register: the names, texts and records that stay off the chain.
//!
//! The chain holds a salted hash of each, as a [`Reference`]. [`crate::signing::seal`] replaces texts with references before a member signs.
//! [`Registers`] builds the model that a request reads, so no page needs a check of its own: a group that the visitor
//! may not read is missing from it, and references are already resolved.
//!
//! A text is hidden from everybody but its author until it is signed: see [`unsigned`].

mod access;
mod allowances;
mod author;
pub(crate) mod cache;
mod corrections;
mod drafts;
mod expiry;
mod hidden;
mod levels;
pub mod members;
mod mentions;
mod missing;
mod privacy;
mod private_text;
mod publishing;
mod resolver;
pub(crate) mod snapshot;
mod store;
mod subgroups;
pub mod unsigned;

pub(crate) use access::{ReadableGroups, quoted_by};
pub use allowances::AllowanceReasons;
pub use cache::{Readable, Registers};
pub(crate) use drafts::Withdrawal;
pub use folkmoot_protocol::reference::Reference;
pub use levels::{default_to_members, store_default_levels};
pub(crate) use mentions::in_text as references_in;
pub use privacy::Privacy;
pub use private_text::{PrivateText, TextKind};
pub use resolver::Resolver;
pub use snapshot::Register;
pub(crate) use store::verifiable_texts;
pub use store::{Profile, add_texts, is_erased};
pub use subgroups::inherit_privacy;
