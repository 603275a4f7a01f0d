//! The current charter and its earlier versions. [`folkmoot_api::charter`] defines what a charter can contain.
//!
//! `charter_store` stores the versions, `checked` validates them, `amending` has the action, `merging` applies named
//! changes, and `agreed` has the constraints.

pub(crate) mod agreed;
pub(crate) mod amending;
pub(crate) mod charter_store;
mod checked;
pub(crate) mod merging;

pub(crate) use checked::Charter;
pub use folkmoot_api::charter::*;
