//! Access to the chain: queries to a group, sending transactions, and interpreting their results.

pub mod code;
pub mod conflicts;
pub mod errors;
pub mod events;
pub mod example_wallets;
mod fees;
pub mod nodes;
pub mod open_payments;
pub mod permissions;
mod preflight;
pub mod reader;
pub mod secrecy;
pub mod session;
pub mod test_account;
pub mod transaction;
