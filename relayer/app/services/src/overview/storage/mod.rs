//! Shows a group how much room its files take, warns before it runs out, and frees the room that former members took.

pub mod routes;
mod unused;
mod usage;

pub use unused::{delete_unused, unused, unused_page};
pub(crate) use usage::notice;
pub use usage::{check, usage};
