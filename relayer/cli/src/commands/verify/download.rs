//! Checks the files that members download: decision records, results and audit trails.

use std::path::Path;

use folkmoot_commons::wire::{Logged, Results};
use folkmoot_hub::{Download, DownloadSignature};
use folkmoot_journal::Record;
use folkmoot_localnet::Replay;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::repeated_fields;
use crate::display;

const CONSISTENT: &str = "The content hash, tally and outcome match the rest of the file.";
const OFFLINE_LIMIT: &str = "This offline check can't confirm that the receipt, rule, ballots and any link are on the chain.";

/// The signers that a download is checked against: `--signed-by`, and the operators of a replayed chain.
#[derive(Clone, Copy)]
pub struct Trusted<'a> {
    pub account: Option<&'a str>,
    pub chain: Option<&'a Replay>,
}

/// Returns what a download says and who signed it, or what is wrong with it. Returns `None` for any other file.
pub fn check(path: &Path, trusted: Trusted<'_>) -> Option<Result<String, String>> {
    let text = folkmoot_input::read_file(path).ok()?;
    let mut file: Value = serde_json::from_slice(text.as_bytes()).ok()?;
    let marks = [
        ("/receipt", Download::Record),
        ("/voting_rules", Download::Results),
        ("/0/event", Download::Trail),
    ];
    let (_, kind) = marks
        .into_iter()
        .find(|(field, _)| file.pointer(field).is_some())?;
    let signature = DownloadSignature::take(&mut file);
    let signature = signature.map_err(|error| format!("its signature can't be read: {error}"));
    Some(signature.and_then(|signature| {
        repeated_fields::check(&text)?;
        let summary = summarise(kind, &file)?;
        let origin = match signature {
            Some(signature) => check_signature(&signature, kind, &file, trusted)?,
            None if kind == Download::Record && trusted.account.is_none() => {
                return Ok(format!("{summary} {OFFLINE_LIMIT}"));
            }
            None => {
                return Err("it is not signed: download it again from a current server".to_owned());
            }
        };
        Ok(format!("{summary}\n{origin}"))
    }))
}

fn read<T: DeserializeOwned>(file: &Value) -> Result<T, String> {
    T::deserialize(file).map_err(|error| error.to_string())
}

fn summarise(kind: Download, file: &Value) -> Result<String, String> {
    match kind {
        Download::Record => summarise_record(&read(file)?),
        Download::Results => {
            let results: Results = read(file)?;
            Ok(display::line(&format!(
                "#{} {}, of group {}: {}, with {}.",
                results.proposal,
                results.title,
                results.group,
                results.outcome,
                display::count(results.votes.len() as u64, "vote")
            )))
        }
        _ => {
            let trail: Vec<Logged> = read(file)?;
            let last = &trail.last().ok_or("it has no events")?.event;
            Ok(format!(
                "The audit trail of {}: {}, up to {}.",
                last.aggregate_id,
                display::count(trail.len() as u64, "event"),
                last.fact.name()
            ))
        }
    }
}

fn summarise_record(record: &Record) -> Result<String, String> {
    let (receipt, title) = (
        display::sanitized(&record.receipt),
        display::line(&record.title),
    );
    if record.is_from_ballot_box() {
        record.check_result().map_err(|error| error.to_string())?;
        return Err(format!(
            "it has no ballots, so its tally can't be checked. For an election or a secret ballot, run \
             `folkmoot verify --group {} --proposal {}`",
            receipt.group, receipt.proposal
        ));
    }
    record.check().map_err(|error| error.to_string())?;
    let tally = display::tally(&record.rule, &receipt.electorate, &receipt.tally);
    Ok(format!(
        "#{} {title}, of group {} on {}: {} on {}.\n{tally}\n{CONSISTENT}",
        receipt.proposal,
        receipt.group,
        receipt.chain_id,
        display::outcome(receipt.outcome),
        display::instant(receipt.decided_at),
    ))
}

fn check_signature(
    signature: &DownloadSignature,
    kind: Download,
    file: &Value,
    trusted: Trusted<'_>,
) -> Result<String, String> {
    if signature.kind != kind || !signature.covers(file) {
        return Err(
            "its signature does not match: the file was changed after it was signed".to_owned(),
        );
    }
    let (account, group) = (&signature.account, display::line(&signature.group));
    if let Some(expected) = trusted.account.filter(|expected| expected != account) {
        return Err(format!("it is signed by {account}, not by {expected}"));
    }
    if trusted
        .chain
        .is_some_and(|chain| !chain.operators.contains(account))
    {
        return Err(format!(
            "it is signed by {account}, which is not one of this site's accounts"
        ));
    }
    let signed = format!("Signed by {account} for group {group}.");
    Ok(if trusted.account.is_some() || trusted.chain.is_some() {
        signed
    } else {
        format!(
            "{signed} Anyone can claim to sign for a group: check that version {} of its rules names this account.",
            signature.charter_version
        )
    })
}
