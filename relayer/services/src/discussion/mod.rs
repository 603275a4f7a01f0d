//! Comments, drafts, polls, meetings and files, which are all stored as posts.
//!
//! A group's members read and write its posts. In a joint group, so do the members of its partners at any depth.

mod access;
pub mod anchors;
mod authors;
pub mod comments;
mod post;
mod store;

pub use access::{author_in, is_readable, new_post, read_post, read_thread};
pub use authors::{PartnerAuthor, PartnerAuthors};
pub use post::{Author, Kind, Post};
pub use store::{FileUsage, PollAnswer, Posts, REPEAT_SECONDS, import_post};
