//! Stored facts about the links between groups: their plans, their status and the checks of partners' votes.

pub(crate) mod acts;
pub(crate) mod addresses;
pub(crate) mod json;
pub(crate) mod minimum_release;
pub(crate) mod overseers;
pub(crate) mod oversight_rules;
pub(crate) mod releases;
pub(crate) mod status;
pub(crate) mod trust;
pub(crate) mod ventures;
