//! Assembles a relayer from a configuration, as a group of named tasks that run and stop together.

mod commons;
mod dry_run;
mod error;
mod hosted_groups;
mod hosting;
mod indexer;
mod journal_progress;
mod links;
mod listener;
mod reload;
mod running;
mod signers;
mod site;
mod start;
mod storage;
mod webhooks;

pub use commons::Serving;
pub use dry_run::survey;
pub use error::RelayError;
pub use hosting::Hosting;
pub(crate) use journal_progress::JournalProgress;
pub use links::PROXY_WASM;
pub use reload::Reloader;
pub use running::Relay;
pub use signers::Signers;
pub use start::{Environment, start};
pub use storage::effective_storage;
