//! The hash-chained event log, and the in-memory state that is derived from it.
//!
//! A command passes through `store`, `limits`, `writer`, `log` and `commit`, in that order.

mod checkpoint;
mod commit;
mod eligibility;
mod entry;
mod index;
mod limits;
mod log;
mod store;
mod verify;
mod writer;

pub use checkpoint::Checkpoint;
pub(crate) use checkpoint::{COMMONS_LOG, Checkpoints};
pub use entry::Entry;
pub(crate) use entry::Tip;
pub(crate) use limits::{check_batch_size, check_idempotency_key};
pub(crate) use log::PAGE_SIZE;
pub(crate) use store::EventStore;
pub use verify::{Verified, VerifyError, verify};
