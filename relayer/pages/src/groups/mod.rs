//! The list of groups, and the pages that sum up one group.

pub(crate) mod about;
mod activity;
mod features;
pub(crate) mod health;
pub(crate) mod list;
pub(crate) mod overview;
pub(crate) mod rename;
