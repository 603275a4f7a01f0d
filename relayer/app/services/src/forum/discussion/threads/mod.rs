//! Discussions that need no proposal, announcements and tasks.
//!
//! The opening post is a comment whose first line is the title, so it is searched, exported and erased like any other.
//! Its replies are in the thread that is named after its ID.

mod announcement;
mod proposing;
pub mod routes;
mod task;
mod thread;
mod views;

pub use announcement::may_announce_to_list;
pub use proposing::{discussion_of, note_proposal, origin_of, proposals_from};
pub use task::{Assignee, Task, TaskState};
pub use thread::{Activity, MAX_TEXT, Thread, by_activity, current, list, read, start};
pub(super) use thread::{THREADS, opening_post};
pub use views::{add_comment, comments, page, show};
