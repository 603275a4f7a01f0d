//! Assembles a relayer from a configuration, as a group of named tasks that run and stop together.

mod commons;
mod dry_run;
mod error;
mod hosting;
mod reload;
mod running;
mod site;
mod start;
mod storage;
mod webhooks;

pub use commons::Serving;
pub use dry_run::survey;
pub use error::RelayError;
pub use folkmoot_engine::Signers;
pub use folkmoot_server::PROXY_WASM;
pub use hosting::Hosting;
pub use reload::Reloader;
pub use running::Relay;
pub use start::{Environment, start};
pub use storage::effective_storage;
