//! The stored form of comments, drafts, meetings and other posts.

pub mod anchors;
pub(crate) mod post;
