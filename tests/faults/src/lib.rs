//! Fault injection for tests: a [`Proxy`] that makes a real node misbehave, and a [`Disk`] that can be filled.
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
//! Each [`Fault`] reproduces a failure that has been seen on a real node, and a [`Rule`] limits it to some requests.
//! Only delays and rate limits depend on the wall clock. Random faults come from a seed, which is printed.

mod answer;
mod cache;
mod call;
mod disk;
mod fault;
mod gate;
mod heights;
mod postgres;
mod proxy;
mod rule;
mod server;
mod socket;
mod state;

pub use disk::Disk;
pub use fault::Fault;
pub use gate::Gate;
pub use postgres::{copy_postgres_database, new_postgres_database};
pub use proxy::{Proxy, ProxyError};
pub use rule::Rule;
