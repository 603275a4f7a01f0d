//! A whole relayer: [`folkmoot_engine`] with its REST server, health probes and metrics.
//!
//! [`start`] runs a relayer alone. A site uses [`Server`] instead, and adds its own routes, checks and tasks.

pub mod api;
mod client_addr;
mod client_queue;
mod config;
mod error;
mod extension;
pub mod internal;
mod listener;
mod relayer;
mod server;
mod transfer_progress;

pub use client_addr::{ClientAddr, KnownMember};
pub use client_queue::{ClientQueues, ClientTurn, QueueFull};
pub use config::{Config, Limits, Links, ProxyHeader};
pub use error::ServerError;
pub use extension::{Extension, FillForm, FormRequest};
pub use listener::{Listening, listen};
pub use relayer::Relayer;
pub use server::{PROXY_WASM, Server, lock, start};
pub use transfer_progress::{MAX_TRANSFER_PAUSE, TransferProgress};
