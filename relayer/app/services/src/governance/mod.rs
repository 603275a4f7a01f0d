//! Founds groups, admits their members, changes their rules and joins them into ventures and federations.

pub mod blocks;
pub mod borrowers;
pub mod delegations;
pub mod federation;
pub mod founding;
pub mod groups;
pub mod invitations;
pub mod members;
pub mod oversight;
pub mod rules;
pub mod updates;
pub mod ventures;
