//! Threads, comments, drafts, sharing rounds, polls and files, which are all stored as posts. So are meetings.
//!
//! A group's members read and write its posts. In a joint group, so do the members of its partners at any depth. The
//! members of an oversight group take part only in the threads that the team shares with them.

mod access;
mod authors;
pub mod comments;
pub mod documents;
pub mod files;
pub mod logos;
pub mod polls;
pub mod recent;
pub mod routes;
mod search;
mod sharing;
mod store;
pub mod tasks;
pub(crate) mod text;
pub mod threads;
pub mod topics;

pub use crate::base::posts::anchors;
pub use crate::base::posts::post::{Author, Kind, Post};
pub(crate) use access::{LOGO_THREAD, add_post};
pub use access::{
    attendee, author_in, is_current, is_own, is_readable, participant, participant_in, read_thread,
};
pub(crate) use access::{new_post, read_post, require_own};
pub use authors::{PartnerAuthor, PartnerAuthors};
pub(crate) use sharing::as_overseer;
pub use sharing::{SHARED_MEETINGS, sharing_groups};
pub(crate) use store::{Posts, import_post};
