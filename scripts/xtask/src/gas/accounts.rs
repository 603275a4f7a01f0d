//! Deterministic member keys, so that every run uses the same addresses and signature formats.

use anyhow::Result;
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::bank::v1beta1::{Input, MsgMultiSend, Output};
use folkmoot_api::msg::{ProposalView, SeatSpec, SignedBallot, Standing, WalletSignature};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{LocalSigner, Signer, coin, send};
use folkmoot_rules::{BallotFields, Choice};
use k256::ecdsa::SigningKey;
use prost::Name;
use sha2::{Digest, Sha256};

use super::chain::{Chain, Sender};

/// Enough to pay the fees of all of an account's transactions.
const INITIAL_BALANCE: u128 = 1_000_000;

/// Derives a key from a group's name and a member's number.
fn key(group: &str, number: usize) -> Result<SigningKey> {
    let seed = Sha256::digest(format!("folkmoot gas, {group} {number}"));
    Ok(SigningKey::from_slice(&seed)?)
}

/// The key of a member's account.
pub fn account(group: &str, number: usize) -> Result<LocalSigner> {
    Ok(LocalSigner::from_key(key(group, number)?))
}

/// The key of a member's Ethereum wallet.
pub fn ethereum(group: &str, number: usize) -> Result<EthereumSigner> {
    Ok(EthereumSigner::from_key(key(
        &format!("{group}, ethereum"),
        number,
    )?))
}

/// A core seat for these wallets.
pub fn seat(number: usize, wallets: Vec<Wallet>) -> SeatSpec {
    SeatSpec {
        name: format!("member {number}"),
        holder: Holder::person(wallets),
        standing: Standing::Core,
        weight: None,
    }
}

/// Funds accounts and has each send one transaction. An account's first transaction stores its public key, and that
/// cost must not appear in any measurement.
pub async fn set_up(
    chain: &Chain,
    funder: &Sender,
    signers: Vec<LocalSigner>,
) -> Result<Vec<Sender>> {
    let mut outputs = vec![];
    for signer in &signers {
        outputs.push(Output {
            address: signer.address(&chain.prefix)?,
            coins: vec![coin(INITIAL_BALANCE, &chain.denom)],
        });
    }
    let total = INITIAL_BALANCE * u128::try_from(signers.len())?;
    let funding = MsgMultiSend {
        inputs: vec![Input {
            address: funder.address.clone(),
            coins: vec![coin(total, &chain.denom)],
        }],
        outputs,
    };
    let funding = Any {
        type_url: MsgMultiSend::type_url(),
        value: prost::Message::encode_to_vec(&funding),
    };
    let sent = chain
        .send(funder, "giving accounts coins", vec![funding])
        .await?;
    chain.included(&sent).await?;
    let mut senders = vec![];
    let mut first = vec![];
    for signer in signers {
        let sender = chain.sender(signer).await?;
        let own = send(
            &sender.address,
            &sender.address,
            vec![coin(1, &chain.denom)],
        );
        first.push(
            chain
                .send(&sender, "a first transaction", vec![own])
                .await?,
        );
        senders.push(sender);
    }
    chain.all(&first).await?;
    Ok(senders)
}

/// Signs a yes ballot for the relayer to submit.
pub fn ballot(
    signer: &EthereumSigner,
    chain_id: &str,
    group: &str,
    proposal_view: &ProposalView,
) -> Result<SignedBallot> {
    let (choice, revision, expires) = (Choice::Yes, 1, proposal_view.deadline);
    let fields = BallotFields {
        chain: chain_id,
        group,
        proposal: proposal_view.proposal,
        title: &proposal_view.title,
        content_hash: proposal_view.content_hash.as_slice().try_into()?,
        choice: choice.as_str(),
        reason: "",
        revision,
        expires,
    };
    let signature = signer.sign_digest(&fields.eip712_digest())?;
    Ok(SignedBallot {
        choice,
        reason: String::new(),
        revision,
        expires,
        signatures: vec![WalletSignature {
            wallet: Wallet::Ethereum(signer.address()),
            signature: signature.to_vec().into(),
        }],
    })
}
