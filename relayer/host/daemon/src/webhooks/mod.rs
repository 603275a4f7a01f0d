//! Sends a public group's events to its chat, or to any other receiver. docs/hosting/webhooks.md describes them.
//!
//! The events are derived from the journal's model and queued in the database, in a task that no job waits for.

pub(crate) mod chat_text;
mod delivery;
mod endpoint;
mod events;
mod payload;
mod task;

pub use endpoint::{Endpoint, client};
pub(crate) use task::{Sources, Urls, Webhooks, urls_of};
