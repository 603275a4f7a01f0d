//! The pages that display groups and proposals, one per file, and the sections that they share.

pub(crate) mod account;
mod budgets;
mod cards;
pub(crate) mod charter;
pub(crate) mod content;
pub(crate) mod delegations;
mod diff;
pub(crate) mod dues;
mod federation;
pub(crate) mod gallery;
pub(crate) mod group;
pub(crate) mod groups;
pub(crate) mod health;
mod holdings;
pub(crate) mod home;
pub(crate) mod house;
pub(crate) mod inbox;
mod landing;
pub(crate) mod members;
pub(crate) mod playground;
pub(crate) mod preferences;
pub(crate) mod proposal;
pub(crate) mod proposals;
pub(crate) mod roles;
pub(crate) mod search;
pub(crate) mod seats;
pub(crate) mod treasury;
