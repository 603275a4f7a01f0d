//! The commons server, for one cooperative or many. The web app, REST, GraphQL and gRPC all use it through [`Hub`].
//!
//! ```text
//! members ───► commands ───┐                ┌─► federation ─► peers
//! the chain ─► reconciler ─┼─► event store ─┼─► projections
//! peers ─────► federation ─┘                └─► topics
//! ```
//!
//! `Hub` only wires the components together and delegates to them. Each component owns its state, and its constructor lists
//! the collaborators that it needs.

mod audit;
mod blocking;
mod chain;
mod commands;
mod database;
mod disputes;
mod downloads;
mod event_store;
mod federation;
mod governance;
mod hash;
mod hub;
mod identity;
pub mod internal;
mod metrics;
mod on_demand;
mod opaque;
mod permissions;
mod projections;
mod queries;
mod reconciler;
mod relayer;
mod reports;
mod settings;
mod time;

pub use audit::{RefusalQuery, Refused};
pub use chain::Audience;
pub use database::{DatabaseError, migrate, schema};
pub use downloads::{Download, DownloadSignature};
pub use event_store::{Checkpoint, Entry, Filter, Verified, VerifyError, verify};
pub use federation::{Feed, FeedEntry, FeedRequest, is_loopback, refusal_for_peer};
pub use folkmoot_journal::Location;
pub use governance::{SettledCost, Settlement};
pub use governance::{cited, proposal_id};
pub use hub::{Hub, OpenError};
pub use identity::Claims;
pub use metrics::Metrics;
pub use on_demand::{OnDemand, is_used};
pub use relayer::Relayer;
pub use settings::{Provider, Settings};
