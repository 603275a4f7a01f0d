//! The action that amends the charter. [`folkmoot_api::charter`] defines what a charter can contain.

pub(crate) mod amending;

pub use folkmoot_api::charter::*;
