//! Access to the chain: reading groups, and signing with their accounts.

mod accounts;
mod partners;
mod reader;
mod seal;

pub(crate) use accounts::GroupAccounts;
pub use partners::Audience;
pub(crate) use partners::Tenure;
pub(crate) use reader::ChainReader;
pub(crate) use seal::check_signature;
