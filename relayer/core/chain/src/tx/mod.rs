//! Builds and signs transactions, and looks up their outcome. [`crate::Writer`] sends and retries them.

mod draft;
mod messages;
mod outcome;

pub use draft::{Draft, Signed};
pub use messages::{coin, execute, gzipped, instantiate, instantiate2, migrate, send, store_code};
pub(crate) use outcome::search;
pub use outcome::{TxOutcome, tx_outcome};
