//! Access to the chain: reading groups, and signing with their accounts.

mod accounts;
mod group_cache;
mod reader;
mod seal;

pub(crate) use accounts::GroupAccounts;
pub(crate) use group_cache::GroupCache;
pub(crate) use reader::ChainReader;
pub(crate) use seal::check_signature;
