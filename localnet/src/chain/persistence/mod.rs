//! Stores the chain in SQLite, and saves, exports and replays it.

pub mod chain_file;
pub mod checkpoint;
pub mod database;
mod export;
mod hash_check;
pub mod json_file;
pub mod ledger;
pub mod outages;
pub mod replay;
