//! Carries statements between this chain's proxies and their partners on other sites.
//!
//! Each link has its own task, so a slow or flooding partner delays no other. The task does three things at once:
//!
//! | File | Job |
//! |---|---|
//! | `upkeep` | Sends the transactions that a proxy needs, and signs its new statements |
//! | `calling` | Sends a request on every change and each minute |
//! | `calling` | Keeps a request waiting at a partner that can't reach this site |
//!
//! `answering` handles the partner's requests. In both directions, `outbox` writes a message and `inbox` acts on one.

mod allowance;
mod answering;
mod calling;
mod creation;
mod error;
mod inbox;
mod keys;
mod link;
mod outbox;
pub(crate) mod proxy;
mod service;
mod shared;
pub(crate) mod signals;
mod sites;
mod state;
mod transport;
mod upkeep;

pub use self::sites::{ALL_SITES, site_name};
pub use self::transport::{Transport, TransportSettings};
