//! Discussion: threads, comments, sharing rounds, drafts, meetings, files and polls. Only signed-in members can read them, and
//! they are never written to the chain or to a log. Groups' logos are stored with them, but are public.

mod audience;
mod comments;
pub(crate) mod documents;
pub(crate) mod files;
mod kinds;
pub(crate) mod logo;
pub(crate) mod mentions;
mod my_posts;
pub(crate) mod polls;
pub(crate) mod tasks;
pub(crate) mod thread;
mod thread_pages;
pub(crate) mod threads;
pub(crate) mod topics;

pub(crate) use my_posts::own;
pub(crate) use thread::{Discussion, show as thread};
pub(crate) use topics::{index, share_draft, topic};
