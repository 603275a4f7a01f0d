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
mod running;
mod signers;
mod site;
mod start;
mod storage;

pub use commons::Serving;
pub use dry_run::survey;
pub use error::RelayError;
pub use folkmoot_engine::accounts::Accounts;
pub use folkmoot_engine::contract::{Contract, Mismatch};
pub use folkmoot_engine::orders::order_events;
pub use folkmoot_engine::{Survey, heard, next_ballot, proposal_of};
pub use hosting::Hosting;
pub(crate) use journal_progress::JournalProgress;
pub use links::PROXY_WASM;
pub use running::Relay;
pub use signers::Signers;
pub use start::{start, start_hosted, start_with, start_with_options};
pub use storage::effective_storage;

// The released names of types that now live in the engine.
pub use folkmoot_engine::{
    BlockHistory as Trail,
    accounts::FeePayers as Payers,
    contract::{Roster as Roll, Rosters as Rolls},
    status::{
        ChainPosition as Moment, ChainStatus as Heartbeat, Rollback as SetBack,
        SharedStatus as Pulse,
    },
};
