//! How proposals, their effects and partner groups are shown, on the pages of every feature.

pub(crate) mod authors;
pub(crate) mod cards;
mod conflicts;
pub(crate) mod deciders;
pub(crate) mod description;
pub(crate) mod diff;
pub(crate) mod effects;
pub(crate) mod ended_seats;
pub(crate) mod holders;
pub(crate) mod invited_names;
mod new_members;
pub(crate) mod offers;
mod open_payments;
pub(crate) mod other_sites;
pub(crate) mod own_votes;
pub(crate) mod partners;
pub(crate) mod preview;
pub(crate) mod receipts;
pub(crate) mod recovery;
pub(crate) mod review_state;
pub(crate) mod spending;
pub(crate) mod status;
pub(crate) mod tasks;
pub(crate) mod titles;
