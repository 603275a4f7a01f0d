//! Checks members' receipts against a site's exported chain.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::Path;

use cosmwasm_std::Event;
use folkmoot_api::msg::{ExecuteMsg, SignedBallot};
use folkmoot_engine::intake::SignedReceipt;
use folkmoot_localnet::{Call, Checkpoint, Replay, ReplayError, ReplayedBlock};
use serde::Serialize;
use serde_json::Value;

use crate::CliError;

/// The report of `verify` on a valid export.
#[derive(Debug, Serialize)]
pub struct Replayed {
    chain_id: String,
    height: u64,
    transactions: u64,
    /// False if only the block hashes were checked, because the export is partial.
    replayed: bool,
    /// How many transactions the export has only as hashes.
    hidden_transactions: u64,
    /// The contracts' versions at the first block.
    first_versions: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    checkpoints: Vec<Checkpoint>,
}

impl Replayed {
    pub fn of(replay: &Replay) -> Self {
        Self {
            chain_id: replay.chain_id.clone(),
            height: replay.height,
            transactions: replay.transactions,
            replayed: replay.hidden_transactions.is_none(),
            hidden_transactions: replay.hidden_transactions.unwrap_or(0),
            first_versions: replay.first_versions.clone(),
            checkpoints: replay.checkpoints.clone(),
        }
    }

    pub fn words(&self) -> String {
        let Self {
            chain_id,
            height,
            transactions,
            hidden_transactions,
            ..
        } = self;
        if !self.replayed {
            return format!(
                "Checked the block hashes of chain {chain_id}: {height} blocks with {transactions} transactions. It was \
                 not replayed, because {hidden_transactions} of them are only hashes in this export. A replay needs the \
                 export of somebody who may read every group on the site."
            );
        }
        let mut lines = vec![format!(
            "Replayed chain {chain_id}: {height} blocks with {transactions} transactions, each validly signed and \
             with the recorded result. They lead to the state that the export reports."
        )];
        let current = folkmoot_embedded::group_code();
        let first = self.first_versions.get(&current.name);
        if let Some(first) = first.filter(|first| **first != current.version) {
            lines.push(format!(
                "The chain began with contract {first}. Each block was checked by the rules of its own release, which \
                 may allow steps that contract {} refuses.",
                current.version
            ));
        }
        lines.extend(self.checkpoints.iter().filter_map(|checkpoint| {
            Some(format!(
                "The site upgraded to contract {} after block {}. The state matches there too.",
                checkpoint.versions.get(&current.name)?,
                checkpoint.height
            ))
        }));
        lines.join("\n")
    }
}

/// Whether a file is gzipped, as an exported chain is and nothing else that `verify` reads.
pub fn is_export(path: &Path) -> bool {
    let mut start = [0; 2];
    let read = |mut file| Read::read_exact(&mut file, &mut start);
    std::fs::File::open(path).and_then(read).is_ok() && start == [0x1f, 0x8b]
}

/// Reads a receipt as the REST API answers it, or inside a command's JSON output. Returns `None` for any other file.
pub fn read_receipt(path: &Path) -> Option<Result<SignedReceipt, String>> {
    let mut file: Value =
        serde_json::from_slice(folkmoot_input::read_file(path).ok()?.as_bytes()).ok()?;
    if file.pointer("/receipt/receipt").is_some() {
        file = file.get_mut("receipt")?.take();
    }
    let is_vote_result = file.get("choice").is_some() && file.pointer("/proposal/tally").is_some();
    if is_vote_result && file.get("receipt").is_none() {
        let reason = "this vote has no receipt: only a vote that is sent through a site gets one. See the ballots with `folkmoot group show GROUP --proposal NUMBER`";
        return Some(Err(reason.to_owned()));
    }
    file.get("receipt")?.as_str()?;
    if file.get("proof").is_none() {
        let reason = "this receipt has no proof: save it again once it is counted. Only a site that runs its own chain signs receipts";
        return Some(Err(reason.to_owned()));
    }
    Some(serde_json::from_value(file).map_err(|error| error.to_string()))
}

/// Replays an export, keeping the blocks that the receipts among `files` name, and those at the `other` heights.
pub fn replay_for(
    export: &Path,
    files: &[impl AsRef<Path>],
    other: impl Iterator<Item = u64>,
) -> Result<Replay, CliError> {
    let receipts = files.iter();
    let receipts = receipts.filter_map(|file| read_receipt(file.as_ref())?.ok());
    let heights: BTreeSet<u64> = receipts
        .map(|receipt| receipt.height)
        .chain(other)
        .collect();
    let file = std::fs::File::open(export).map_err(CliError::file(export))?;
    replay(file, &heights)
        .map_err(|error| CliError::Failed(format!("{}: {error}", export.display())))
}

/// Replays an export with the contracts of each release, keeping the blocks at these heights.
pub fn replay(export: impl Read + Send, heights: &BTreeSet<u64>) -> Result<Replay, ReplayError> {
    let mut releases = vec![vec![
        folkmoot_embedded::group_code(),
        folkmoot_embedded::ballot_box_code(),
        folkmoot_embedded::proxy_code(),
    ]];
    releases.extend(folkmoot_embedded::earlier_releases());
    folkmoot_localnet::replay(export, &releases, heights)
}

/// Returns what a receipt shows, or what is wrong with it or with the chain.
pub fn check(receipt: &SignedReceipt, chain: Option<&Replay>) -> Result<String, String> {
    receipt.check().map_err(|error| error.to_string())?;
    let SignedReceipt {
        group,
        seat,
        height,
        proof,
        ..
    } = receipt;
    let signer = proof.signed.wallet.key();
    let what = match receipt.proposal {
        Some(id) => format!("the ballot of member {seat} on proposal {id} of group {group}"),
        None => format!("an order of member {seat} in group {group}"),
    };
    let claim = format!("{signer} signed that {what} is in block {height}");
    let Some(chain) = chain else {
        return Ok(format!(
            "{claim}.\nTo check that it still is, add the site's export (/chain/export) with --chain."
        ));
    };
    if proof.chain_id != chain.chain_id {
        let (own, other) = (&proof.chain_id, &chain.chain_id);
        return Err(format!(
            "it is for chain {own}, but the export is for {other}"
        ));
    }
    if !chain.operators.iter().any(|operator| operator == signer) {
        return Err(format!(
            "{claim}, but the signer is not one of this site's accounts"
        ));
    }
    let Some(block) = chain.blocks.get(height) else {
        let last = chain.height;
        return Err(format!(
            "{claim}, but the export ends at block {last}. If the export is newer than the receipt, history was cut off"
        ));
    };
    if hex::encode_upper(block.hash) != proof.block_hash {
        return Err(format!(
            "history was rewritten: {claim} with hash {}, but that block now has hash {}",
            proof.block_hash,
            hex::encode_upper(block.hash)
        ));
    }
    find_in(block, receipt, &claim)
}

/// Continues [`check`] in a block that is known to be unchanged.
fn find_in(block: &ReplayedBlock, receipt: &SignedReceipt, claim: &str) -> Result<String, String> {
    if let Some(event) = block.events.iter().find(|event| records(event, receipt)) {
        let mut attributes = event.attributes.iter();
        let choice = attributes.find(|attribute| attribute.key == "choice");
        return Ok(found(claim, choice.map(|choice| choice.value.as_str())));
    }
    let ballots: Vec<_> = block
        .calls
        .iter()
        .flat_map(|call| ballots_in(call, receipt))
        .collect();
    if let Some(ballot) = ballots
        .iter()
        .find(|ballot| is_signed_by(ballot, &receipt.wallet))
    {
        return Ok(found(claim, Some(ballot.choice.as_str())));
    }
    if block.calls.iter().any(|call| has_order(call, receipt)) {
        return Ok(found(claim, None));
    }
    if receipt.wallet.is_empty() && !ballots.is_empty() {
        return Ok(format!(
            "{claim}. That block is unchanged, and has a ballot on that proposal. To check that it is this member's, \
             save the receipt again from /api/v1/receipts/{}, because this file doesn't name its wallet.",
            receipt.receipt
        ));
    }
    let is_named = |hash: &[u8; 32]| Some(hex::encode_upper(hash)) == receipt.tx;
    if block.hidden.iter().any(is_named) {
        return Ok(format!(
            "{claim}. That block is unchanged, and has the receipt's transaction. The export has only the hash of that \
             transaction, because it touches a group that you may not read."
        ));
    }
    Err(format!("{claim}, but that block does not contain it"))
}

/// A receipt doesn't say how its member voted, so the choice comes from the chain.
fn found(claim: &str, choice: Option<&str>) -> String {
    match choice {
        Some(choice) => format!("{claim}, and it is.\nThe chain records the choice `{choice}`."),
        None => format!("{claim}, and it is."),
    }
}

/// Returns a call's ballots on the receipt's proposal.
fn ballots_in(call: &Call, receipt: &SignedReceipt) -> Vec<SignedBallot> {
    match serde_json::from_slice(&call.message) {
        Ok(ExecuteMsg::CastBallots { proposal, ballots })
            if call.contract == receipt.group && Some(proposal.0) == receipt.proposal =>
        {
            ballots
        }
        _ => Vec::new(),
    }
}

/// `wallets` are separated by commas.
fn is_signed_by(ballot: &SignedBallot, wallets: &str) -> bool {
    let mut signers = ballot.signatures.iter().map(|signed| signed.wallet.key());
    signers.any(|signer| {
        wallets
            .split(',')
            .any(|wallet| wallet.eq_ignore_ascii_case(signer))
    })
}

/// Reads plain JSON, because an order can have an action that `ExecuteMsg` lacks.
fn has_order(call: &Call, receipt: &SignedReceipt) -> bool {
    let message: Value = serde_json::from_slice(&call.message).unwrap_or_default();
    let mut orders = message["carry_orders"]["orders"]
        .as_array()
        .into_iter()
        .flatten();
    receipt.proposal.is_none()
        && call.contract == receipt.group
        && orders.any(|order| order["seat"] == receipt.seat)
}

fn records(event: &Event, receipt: &SignedReceipt) -> bool {
    let has = |key: &str, value: &str| {
        let mut attributes = event.attributes.iter();
        attributes.any(|attribute| attribute.key == key && attribute.value == value)
    };
    let is_subject = match receipt.proposal {
        Some(id) => event.ty == "wasm-ballot_cast" && has("proposal", &id.to_string()),
        None => event.ty == "wasm-order_carried",
    };
    is_subject && has("_contract_address", &receipt.group) && has("seat", &receipt.seat.to_string())
}
