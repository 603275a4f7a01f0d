//! A ballot signed off chain.

use std::time::Duration;

use clap::Args;
use cosmwasm_std::Binary;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_group::msg::{ProposalView, SignedBallot, WalletSignature};
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::{BallotFields, Choice, Status};

use crate::api::{self, Api, Receipt};
use crate::args::SignArgs;
use crate::{CliError, parse};

/// How a signed ballot gets to the chain.
#[derive(Args, Debug)]
pub struct CarryArgs {
    /// The relayer that carries an Ethereum key's ballot
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        hide_env_values = true
    )]
    relayer: Option<String>,
    /// How long to wait until the relayer has carried it
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = parse::duration)]
    wait: Duration,
}

/// A ballot before it is signed.
#[derive(Debug, Clone, Copy)]
pub struct Unsigned<'a> {
    /// The chain.
    pub chain_id: &'a str,
    /// The group.
    pub group: &'a str,
    /// The proposal as the chain has it.
    pub proposal: &'a ProposalView,
    /// The choice.
    pub choice: Choice,
    /// Why.
    pub reason: &'a str,
    /// The seat's next.
    pub revision: u32,
}

impl Unsigned<'_> {
    /// Signs it with the keystore's key, and waits until a relayer has carried it.
    pub async fn hand_in(&self, sign: &SignArgs, carry: &CarryArgs) -> Result<Receipt, CliError> {
        let key = sign.signer.key()?;
        let relayer = carry.relayer.as_deref().ok_or_else(|| CliError::refused(format!("key {} is an Ethereum wallet's: name the relayer that carries its ballot with --relayer", key.name)))?;
        let ballot = self.sign(&sign.signer.keys.open()?.load_ethereum(&key.name)?)?;
        let api = Api::at(relayer)?;
        let path = api::ballots(self.group, self.proposal.proposal);
        let receipt = api.hand_in(&path, &ballot).await?;
        let receipt = api.receipt(&receipt, carry.wait).await?;
        if let Some(reason) = receipt.refusal() {
            let text = format!("the ballot was refused: {reason}");
            return Err(CliError::refused(crate::words::here().reason(&text)));
        }
        Ok(receipt)
    }

    /// Signs it, good for as long as the proposal takes it.
    pub fn sign(&self, signer: &EthereumSigner) -> Result<SignedBallot, CliError> {
        let view = self.proposal;
        let expires = match view.status {
            Status::Resolving { until } => until,
            _ => view.deadline,
        };
        let content_hash = view.content_hash.to_array().map_err(|error| {
            CliError::other(
                "the proposal's content hash can't be read",
                error.to_string(),
            )
        })?;
        let digest = BallotFields {
            chain: self.chain_id,
            group: self.group,
            proposal: view.proposal,
            title: &view.title,
            content_hash,
            choice: self.choice.as_str(),
            reason: self.reason,
            revision: self.revision,
            expires,
        }
        .eip712_digest();
        let signature = signer.sign_digest(&digest)?;
        Ok(SignedBallot {
            choice: self.choice,
            reason: self.reason.to_owned(),
            revision: self.revision,
            expires,
            signatures: vec![WalletSignature {
                wallet: Wallet::Ethereum(signer.address()),
                signature: Binary::from(signature.as_slice()),
            }],
        })
    }
}
