//! Access to the chain: reading groups, and signing with their accounts.

mod accounts;
mod reader;
mod seal;

pub(crate) use accounts::GroupAccounts;
pub(crate) use reader::ChainReader;
pub(crate) use seal::check_signature;
