//! The stored results of checking partners' votes.

pub(crate) mod consents;
pub(crate) mod env;
pub mod findings;
pub(crate) mod index;
pub mod items;
pub mod signed;
pub(crate) mod store;
