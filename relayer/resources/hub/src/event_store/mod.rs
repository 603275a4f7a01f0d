//! The hash-chained event log, and the state that is derived from it. `memory` holds the open and recent part of that
//! state, and `archive` reads the rest.
//!
//! A command passes through `store`, `limits`, `writer`, `log` and `commit`, in that order.

mod archive;
mod checkpoint;
mod commit;
mod draft;
mod eligibility;
mod entry;
pub(crate) mod id_filter;
mod index;
mod limits;
mod log;
mod memory;
mod store;
mod verify;
mod writer;

pub use archive::Filter;
pub(crate) use archive::Start;
pub use checkpoint::Checkpoint;
pub(crate) use checkpoint::{COMMONS_LOG, Checkpoints};
pub use entry::Entry;
pub(crate) use entry::Tip;
pub(crate) use limits::{check_batch_size, check_idempotency_key};
pub(crate) use log::PAGE_SIZE;
pub(crate) use store::EventStore;
pub use verify::{Verified, VerifyError, verify};
