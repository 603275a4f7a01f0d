//! Signing with a wallet: a request is prepared, explained to the member, signed and submitted to the relayer.

mod advice;
mod prepare;
mod receipt;
mod request;
mod sign;
mod transaction;
mod wallet;

pub(crate) use advice::warn_if_unsynced;
pub(crate) use prepare::{ballot, order};
pub(crate) use receipt::receipt;
pub(crate) use sign::sign;
pub(crate) use transaction::transaction;
pub(crate) use wallet::{ask_for_wallet, choose_wallet, island, require_sign_in};
