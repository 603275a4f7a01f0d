//! A group's rules, and the forms that change them.

pub(crate) mod built_in_roles;
pub(crate) mod charter;
pub(crate) mod document;
pub(crate) mod editor;
pub(crate) mod forms;
pub(crate) mod keys;
pub(crate) mod low_shares;
mod part;
mod part_form;
mod role;
pub(crate) mod screen;
pub(crate) mod table;
pub(crate) mod updates;
