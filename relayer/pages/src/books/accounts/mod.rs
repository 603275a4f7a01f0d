//! The pages of members' accounts: their dues and their share capital.

pub(crate) mod account;
pub(crate) mod card;
mod corrections;
pub(crate) mod fields;
mod group_payment;
pub(crate) mod lists;
pub(crate) mod overview;
pub(crate) mod payments;
