//! The operations on the [list of members](crate::register::members). Its keeper asks for a change, and a second member
//! confirms it. Adding somebody is an admission, which [`crate::invitations`] handles.

mod applying;
mod changes;
mod checks;
mod ended;
mod erasure;
pub mod mail;
mod notices;
pub mod routes;
mod views;
mod wording;

pub use changes::{answer, request, waiting};
pub use checks::{allows, require_reader};
pub use ended::{Removal, drop_routine_mail, pending_removal};
pub(crate) use erasure::erase_entry;
pub(crate) use notices::notices;
pub use views::{LogLine, counts, export, log, log_page, lost_names, page, person};
