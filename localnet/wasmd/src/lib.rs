//! Builds wasmd from a pinned Go module, caches the binary, and runs local networks of it.
//!
//! ```no_run
//! # fn example() -> Result<(), folkmoot_wasmd::Error> {
//! use folkmoot_wasmd::{Network, Options};
//!
//! let mut network = Network::start(&Options::new("/tmp/four").validators(4))?;
//! network.kill(3)?; // the other three go on
//! network.restart(3)?;
//! println!("{}", network.nodes()[0].rpc);
//! # Ok(()) } // and here all four end; `detach` would leave them running
//! ```
//!
//! The nodes run real consensus, on loopback ports that the system chooses. The accounts' keys are public and governance
//! votes last seconds, so use these networks only for tests and experiments.
//!
//! The crate compiles everywhere, but nodes start only on Linux, because `/proc` identifies their processes.

mod accounts;
mod binary;
mod config;
mod control;
mod error;
mod folder;
mod genesis;
mod network;
mod ports;
mod process;
mod rpc;

pub use accounts::{Account, MNEMONIC};
pub use binary::wasmd;
pub use control::NodeStatus;
pub use error::Error;
pub use folder::{Description, NodeDescription};
pub use network::{Network, Options};
pub use rpc::Progress;
