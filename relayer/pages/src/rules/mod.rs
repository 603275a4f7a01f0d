//! A group's rules, and the forms that change them.

pub(crate) mod charter;
pub(crate) mod document;
pub(crate) mod joint_rule;
pub(crate) mod keys;
pub(crate) mod role;
pub(crate) mod rule;
pub(crate) mod screen;
pub(crate) mod updates;
