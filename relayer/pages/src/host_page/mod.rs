//! The pages for the person who runs the site.

mod access;
mod founders;
mod groups;
mod overview;

pub(crate) use access::{admit, use_link};
pub(crate) use groups::manage as manage_group;
pub(crate) use overview::show;
