//! The pages that span a visitor's groups: home and search.

mod landing;
pub(crate) mod screen;
pub(crate) mod search;
