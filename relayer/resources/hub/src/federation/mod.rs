//! Replication between servers.
//!
//! Each aggregate is written by one home server. Other servers forward commands to it, and read its events from its feed.

mod client;
mod importer;
mod protocol;
mod server;
mod transport;

pub(crate) use client::FederationClient;
pub(crate) use importer::Importer;
pub use protocol::{Feed, FeedEntry, FeedRequest};
pub(crate) use server::FederationServer;
pub(crate) use transport::Peers;
pub use transport::{is_loopback, refusal_for_peer};
