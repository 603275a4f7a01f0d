//! The pages that display groups and proposals, one per file, and the sections that they share.

mod budgets;
pub(crate) mod charter;
pub(crate) mod content;
pub(crate) mod delegations;
mod diff;
pub(crate) mod dues;
pub(crate) mod gallery;
pub(crate) mod group;
pub(crate) mod groups;
pub(crate) mod health;
pub(crate) mod home;
pub(crate) mod house;
mod joint;
mod landing;
pub(crate) mod playground;
pub(crate) mod preferences;
pub(crate) mod proposal;
pub(crate) mod proposals;
pub(crate) mod record;
pub(crate) mod roles;
pub(crate) mod seats;
mod tally;
pub(crate) mod treasury;
