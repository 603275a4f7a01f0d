//! The data types of commands, events and aggregates. Nothing here depends on the state or the rules.
//!
//! These types are stored, hashed and signed, so their serialized form must not change.

pub(crate) mod aggregate;
pub(crate) mod aid;
pub(crate) mod booking;
pub(crate) mod cooperative;
pub(crate) mod dispute;
pub(crate) mod event;
pub(crate) mod exchange;
pub(crate) mod fact;
pub(crate) mod investment;
pub(crate) mod labour;
pub(crate) mod member;
pub(crate) mod money;
pub(crate) mod motion;
pub(crate) mod report;
pub(crate) mod resource;
pub(crate) mod role;
