//! Signing with a wallet: a request is prepared, explained to the member, signed and submitted to the relayer.

pub(crate) mod advice;
pub(crate) mod author;
mod ballot;
pub(crate) mod bank_details;
mod browser_key;
pub(crate) mod buttons;
pub(crate) mod card;
pub(crate) mod challenge;
pub(crate) mod crossing;
pub(crate) mod deciders;
pub(crate) mod demo_key;
pub(crate) mod member_list;
pub(crate) mod own_vote;
pub(crate) mod passkeys;
pub(crate) mod prepare;
pub(crate) mod proposing;
pub(crate) mod request;
mod require;
pub(crate) mod screens;
pub(crate) mod session;
pub(crate) mod transaction;
mod wallet;

pub(crate) use advice::{BackupButton, has_synced_passkey, warn_if_unsynced};
pub(crate) use ballot::{ballot, has_signed_ballot, submit_signed_ballot};
pub(crate) use browser_key::public_point;
pub(crate) use buttons::wallet_buttons;
pub(crate) use prepare::{minutes, order};
pub(crate) use proposing::{MAX_TEXT, amend, propose, warn_unless_proposer};
pub(crate) use require::{
    ask_for_wallet, ask_if_groups_are_hidden, ask_member_to_sign_in, keep_form_and_ask_for_wallet,
    prompt, require_sign_in,
};
pub(crate) use session::{create_session, sign_out, start_session};
pub(crate) use transaction::{transaction, transaction_from};
pub(crate) use wallet::{NewPasskey, choose_wallet};
