//! A node that misbehaves: a proxy before a real node, with faults that a test switches on and off. And a disk that can be
//! filled.
//!
//! ```no_run
//! use faults::{Fault, Proxy, Rule};
//!
//! # async fn example() -> Result<(), faults::ProxyError> {
//! let proxy = Proxy::before("http://127.0.0.1:26657").await?;
//! proxy.set(Fault::Status(429));
//! proxy.clear();
//! proxy.set(Rule::of(Fault::Cut).only(&["broadcast_tx_sync"]).odds(0.2));
//! println!("{:?} by {}", proxy.requests(), proxy.url());
//! # Ok(()) }
//! ```
//!
//! Every fault is one that somebody met on a real node; [`Fault`] says where. Nothing waits by the clock unless it is told
//! to ([`Fault::Late`]), and chance is drawn from a seed that is printed.

mod answer;
mod cache;
mod call;
mod disk;
mod fault;
mod gate;
mod heights;
mod proxy;
mod rule;
mod server;
mod socket;
mod state;

pub use disk::Disk;
pub use fault::Fault;
pub use gate::Gate;
pub use proxy::{Proxy, ProxyError};
pub use rule::Rule;
