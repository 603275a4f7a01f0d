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

pub use changes::{answer, may_end, request, waiting};
pub use checks::{allows, require_reader};
pub(crate) use ended::drop_routine_notices;
pub use ended::{Removal, pending_removal};
pub(crate) use erasure::erase_entry;
pub(crate) use notices::notices;
pub use views::{
    LogLine, counts, export, log, log_page, lost_names, namesakes_address, page, person,
};
