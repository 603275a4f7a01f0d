//! `folkmoot carry`.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use folkmoot_chain::{WriteError, execute};
use folkmoot_group::limits::MAX_BATCH;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, WalletSignature};
use serde::Serialize;

use super::file::SignedFile;
use super::hand_in::hand_in;
use crate::args::SignArgs;
use crate::output::{Report, bad, good, warn};
use crate::reader::Reader;
use crate::session::{Sent, Session};
use crate::transaction::{Transaction, is_cancelled, refusals};
use crate::{CliError, Output, parse, words};

pub(super) const CANCELLED: &str = "The payment is cancelled. To pay, sign a new one.";

/// Submit votes and actions that others signed. You pay the fee, and each counts as its signer's
#[derive(Args, Debug)]
#[command(
    after_help = "Each file is first checked locally, as by `folkmoot verify`. A rejected file doesn't affect the others. A signature\ncan be in the form that the wallet returned: hexadecimal, base64, DER, high-s or JSON.\n\nExample:\n  folkmoot carry order.json\n  folkmoot carry ballots/*.json --key carrier\n  folkmoot carry order.json --relayer https://relay.example.org"
)]
pub struct CarryArgs {
    /// The files that `folkmoot sign` wrote
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Send the files to this relayer, which pays the fees. You then need no node or key
    #[arg(long, value_name = "URL", conflicts_with = "dry_run")]
    relayer: Option<String>,
    /// How long to wait for the relayer to submit them
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = parse::duration)]
    wait: Duration,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Serialize)]
struct Carried {
    files: Vec<Fate>,
    transactions: Vec<Transaction>,
    #[serde(skip)]
    dry_run: bool,
}

/// The outcome for one file.
#[derive(Debug, Serialize)]
pub(super) struct Fate {
    file: PathBuf,
    #[serde(skip_serializing_if = "Option::is_none")]
    what: Option<String>,
    pub carried: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The ID of the relayer's receipt, for checking the status later.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub receipt: Option<String>,
    #[serde(skip)]
    pub detail: Option<Detail>,
}

/// An outcome that "carried" or "refused" alone would misstate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    /// The relayer or the node failed, so the file may or may not have arrived.
    Unconfirmed,
    /// The ballot was carried, but the seat has voted again or a fallback vote has begun.
    Replaced,
    /// The group refused the payment and cancelled it.
    Cancelled,
    /// A relayer reports that the group refused the payment in a block.
    ProbablyCancelled,
}

/// A file whose signatures are valid, and its index among the files.
pub(super) struct ValidFile {
    pub place: usize,
    pub file: SignedFile,
    pub signed: Vec<WalletSignature>,
}

/// Files grouped by the message that can hold them: a group's orders, or its ballots on one proposal.
type Batches = BTreeMap<(String, Option<ProposalId>), Vec<ValidFile>>;

pub async fn run(args: CarryArgs, output: &mut Output) -> Result<(), CliError> {
    let (mut files, valid) = read(args.files);
    let transactions = match &args.relayer {
        _ if valid.is_empty() => Vec::new(),
        Some(relayer) => {
            hand_in(relayer, args.wait, valid, &mut files).await?;
            Vec::new()
        }
        None => send_all(&args.sign, valid, &mut files).await?,
    };
    let failed = files.iter().filter(|file| file.reason.is_some()).count();
    let unconfirmed = files
        .iter()
        .filter(|file| file.detail == Some(Detail::Unconfirmed))
        .count();
    let all = files.len();
    output.tell(&Carried {
        files,
        transactions,
        dry_run: args.sign.dry_run,
    })?;
    let retry = format!(
        "{unconfirmed} of {all} were not confirmed. Run the command again: no file counts twice"
    );
    Err(CliError::Failed(
        match (failed - unconfirmed, unconfirmed) {
            (0, 0) => return Ok(()),
            (0, _) => retry,
            (refused, 0) => format!("{refused} of {all} were refused"),
            (refused, _) => format!("{refused} of {all} were refused, and {retry}"),
        },
    ))
}

/// Submits the files in the signer's own transactions.
async fn send_all(
    sign: &SignArgs,
    valid: Vec<ValidFile>,
    files: &mut [Fate],
) -> Result<Vec<Transaction>, CliError> {
    let mut transactions = Vec::new();
    let session = Session::open(sign).await?;
    let batches = batches(&session, valid, files).await?;
    for ((group, proposal), mut rest) in batches {
        while !rest.is_empty() {
            let batch = rest.drain(..rest.len().min(MAX_BATCH)).collect::<Vec<_>>();
            let message = message(proposal, &batch);
            let places: Vec<usize> = batch.iter().map(|found| found.place).collect();
            match send(&session, &group, &message).await {
                Ok((sent, refused)) => {
                    transactions.push(Transaction::from(&sent));
                    settle(files, &places, &refused);
                    add_details(files, &batch, &sent);
                }
                // The whole message failed, for example because the proposal is closed. Continue with the other
                // batches.
                Err(error) => fail_all(files, &places, &error),
            }
        }
    }
    Ok(transactions)
}

/// Returns an entry for each file, and the files that pass the offline checks.
fn read(paths: Vec<PathBuf>) -> (Vec<Fate>, Vec<ValidFile>) {
    let (mut fates, mut valid) = (Vec::new(), Vec::new());
    for (place, path) in paths.into_iter().enumerate() {
        let read = SignedFile::read(&path).map_err(|error| error.chain());
        let what = read.as_ref().ok().map(SignedFile::words);
        let checked = read.and_then(|file| {
            let signed = file.checked().map_err(|error| error.to_string())?;
            Ok((file, signed))
        });
        let reason = match checked {
            Ok((file, signed)) => {
                valid.push(ValidFile {
                    place,
                    file,
                    signed,
                });
                None
            }
            Err(reason) => Some(reason),
        };
        fates.push(Fate {
            file: path,
            what,
            carried: false,
            reason,
            receipt: None,
            detail: None,
        });
    }
    (fates, valid)
}

/// Groups the files into messages. Rejects those that were signed for another chain, or with the wrong group name.
async fn batches(
    session: &Session,
    valid: Vec<ValidFile>,
    files: &mut [Fate],
) -> Result<Batches, CliError> {
    let chain = session.client.chain_id();
    let mut batches = Batches::new();
    let mut names: BTreeMap<String, String> = BTreeMap::new();
    for found in valid {
        let (place, file) = (found.place, &found.file);
        if file.chain != chain {
            let reason = format!("it is for chain {}, the node's is {chain}", file.chain);
            refuse(files, place, reason);
            continue;
        }
        if !names.contains_key(&file.group) {
            let reader = Reader::new(&session.client, &file.group);
            match reader.group().await {
                Ok(view) => names.insert(file.group.clone(), view.name),
                Err(CliError::Refused(reason)) => {
                    refuse(files, place, reason);
                    continue;
                }
                Err(error) => return Err(error),
            };
        }
        let name = names.get(&file.group).map_or("", String::as_str);
        if name != file.group_name {
            let reason = format!(
                "it is for a group called {}, but that one is called {name}",
                file.group_name
            );
            refuse(files, place, reason);
            continue;
        }
        let proposal = file.ballot.as_ref().map(|ballot| ballot.proposal);
        let batch = batches.entry((file.group.clone(), proposal)).or_default();
        batch.push(found);
    }
    Ok(batches)
}

fn message(proposal: Option<ProposalId>, batch: &[ValidFile]) -> ExecuteMsg {
    let signed_ballot =
        |found: &ValidFile| Some(found.file.ballot.as_ref()?.signed(found.signed.clone()));
    let signed_order =
        |found: &ValidFile| Some(found.file.order.as_ref()?.signed(found.signed.clone()));
    match proposal {
        Some(proposal) => ExecuteMsg::CastBallots {
            proposal,
            ballots: batch.iter().filter_map(signed_ballot).collect(),
        },
        None => ExecuteMsg::CarryOrders {
            orders: batch.iter().filter_map(signed_order).collect(),
        },
    }
}

async fn send(
    session: &Session,
    group: &str,
    message: &ExecuteMsg,
) -> Result<(Sent, BTreeMap<usize, String>), CliError> {
    let call = execute(&session.address, group, message, Vec::new())?;
    let sent = session.send(vec![call]).await?;
    let event = match message {
        ExecuteMsg::CastBallots { .. } => "ballot_refused",
        _ => "order_refused",
    };
    let refused = refusals(sent.events(), group, event);
    Ok((sent, refused))
}

fn settle(files: &mut [Fate], places: &[usize], refused: &BTreeMap<usize, String>) {
    for (index, place) in places.iter().enumerate() {
        if let Some(fate) = files.get_mut(*place) {
            fate.reason = refused.get(&index).cloned();
            fate.carried = fate.reason.is_none();
        }
    }
}

/// Marks the payments that a transaction cancelled, and the ballots that a later ballot in it replaced.
fn add_details(files: &mut [Fate], batch: &[ValidFile], sent: &Sent) {
    let is_carried = |found: &&ValidFile| files.get(found.place).is_some_and(|fate| fate.carried);
    let carried: Vec<&ValidFile> = batch.iter().filter(is_carried).collect();
    for found in batch {
        let Some(fate) = files.get_mut(found.place) else {
            continue;
        };
        if let Some(order) = &found.file.order {
            let cancelled =
                is_cancelled(sent.events(), &found.file.group, order.seat, order.number);
            fate.detail = (cancelled && !fate.carried).then_some(Detail::Cancelled);
        } else if fate.carried && carried.iter().any(|later| replaces(later, found)) {
            fate.detail = Some(Detail::Replaced);
        }
    }
}

/// Compares two ballots on the same proposal.
fn replaces(later: &ValidFile, earlier: &ValidFile) -> bool {
    let revision = |found: &ValidFile| found.file.ballot.as_ref().map(|ballot| ballot.revision);
    let signed_earlier = |one: &WalletSignature| {
        earlier
            .signed
            .iter()
            .any(|other| other.wallet == one.wallet)
    };
    revision(later) > revision(earlier) && later.signed.iter().any(signed_earlier)
}

fn fail_all(files: &mut [Fate], places: &[usize], error: &CliError) {
    let is_unconfirmed = matches!(
        error,
        CliError::Chain(_)
            | CliError::Write(
                WriteError::Chain(_) | WriteError::TimedOut { .. } | WriteError::Unknown { .. }
            )
    );
    for place in places {
        if let Some(fate) = files.get_mut(*place) {
            fate.reason = Some(error.chain());
            fate.detail = is_unconfirmed.then_some(Detail::Unconfirmed);
        }
    }
}

fn refuse(files: &mut [Fate], place: usize, reason: String) {
    if let Some(fate) = files.get_mut(place) {
        fate.reason = Some(reason);
    }
}

impl Report for Carried {
    fn words(&self) -> String {
        let (did, not, replaced) = match self.dry_run {
            true => ("would be carried", "would be refused", "would be replaced"),
            false => ("carried", "refused", "replaced"),
        };
        let mut lines: Vec<String> = Vec::new();
        for fate in &self.files {
            let path = fate.file.display();
            let what = fate.what.as_deref().map(words::line).unwrap_or_default();
            lines.push(match (&fate.reason, &fate.receipt) {
                (None, Some(receipt)) if !fate.carried => {
                    let state = warn("the relayer has it and will carry it");
                    format!("{path}: {state}, receipt {receipt}. {what}")
                }
                (None, _) if fate.detail == Some(Detail::Replaced) => {
                    format!(
                        "{path}: {} by a later ballot or a new round of voting. {what}",
                        warn(replaced)
                    )
                }
                (None, _) => format!("{path}: {}. {what}", good(did)),
                (Some(reason), _) if fate.detail == Some(Detail::Unconfirmed) => {
                    let reason = words::line(reason);
                    format!("{path}: {}: {reason}. {what}", warn("not confirmed"))
                }
                (Some(reason), _) => {
                    let reason = words::line(&words::here().reason(reason));
                    format!("{path}: {}: {reason}. {what}", bad(not))
                }
            });
            match fate.detail {
                Some(Detail::Cancelled) if self.dry_run => lines.push("  The payment would be cancelled.".to_owned()),
                Some(Detail::Cancelled) => lines.push(format!("  {CANCELLED}")),
                Some(Detail::ProbablyCancelled) => lines.push(format!(
                    "  The payment is probably cancelled. To be sure, run `folkmoot cancel {path}` before you sign a new one."
                )),
                _ => {}
            }
        }
        lines.extend(self.transactions.iter().map(Transaction::words));
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_that_the_bank_refuses_says_that_funds_are_short() {
        let fate = Fate {
            file: "pay.json".into(),
            what: None,
            carried: false,
            reason: Some("codespace: sdk, code: 5".to_owned()),
            receipt: None,
            detail: None,
        };
        let report = Carried {
            files: vec![fate],
            transactions: Vec::new(),
            dry_run: false,
        };
        let said = report.words();
        assert!(said.contains("not enough funds"), "{said}");
    }
}
