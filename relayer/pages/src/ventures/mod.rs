//! The pages that form a joint venture or start oversight: the terms, a partner's invitation, and the plan's progress.

mod components;
pub(crate) mod invitation;
mod link_offers;
pub(crate) mod linked_groups;
pub(crate) mod new;
pub(crate) mod other_site;
pub(crate) mod oversight;
pub(crate) mod overview;
pub(crate) mod silent_partners;
pub(crate) mod status;
mod terms_form;
