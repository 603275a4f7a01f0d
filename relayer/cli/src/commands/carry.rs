//! `folkmoot carry`.

pub(crate) mod outcome;
mod secrecy;
mod via_relayer;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, WalletSignature};
use folkmoot_chain::{WriteError, execute};
use serde::Serialize;

use self::outcome::{Detail, FileOutcome, ValidFile};
use self::via_relayer::submit_all;
use crate::args::SignArgs;
use crate::chain::events::{is_cancelled, refusals};
use crate::chain::reader::Reader;
use crate::chain::secrecy::check_public;
use crate::chain::session::Session;
use crate::chain::transaction::{Sent, Transaction};
use crate::output::{Report, bad, good, warn};
use crate::signing::file::SignedFile;
use crate::signing::submit::CANCELLED;
use crate::{CliError, Output, display, parse};

/// Submit votes and actions that others signed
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
pub struct Carried {
    pub files: Vec<FileOutcome>,
    pub transactions: Vec<Transaction>,
    #[serde(skip)]
    pub dry_run: bool,
}

/// Files grouped by the message that can hold them: a group's orders, or its ballots on one proposal.
type Batches = BTreeMap<(String, Option<ProposalId>), Vec<ValidFile>>;

pub async fn run(args: CarryArgs, output: &mut Output) -> Result<(), CliError> {
    let (mut files, valid) = read(args.files);
    let transactions = match &args.relayer {
        _ if valid.is_empty() => Vec::new(),
        Some(relayer) => {
            submit_all(relayer, args.wait, valid, &mut files).await?;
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
    output.print(&Carried {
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
    files: &mut [FileOutcome],
) -> Result<Vec<Transaction>, CliError> {
    let mut transactions = Vec::new();
    let session = Session::open(sign).await?;
    let batches = batches(&session, valid, files).await?;
    for ((group, proposal), mut rest) in batches {
        while !rest.is_empty() {
            let batch = rest.drain(..rest.len().min(MAX_BATCH)).collect::<Vec<_>>();
            let message = message(proposal, &batch);
            let indices: Vec<usize> = batch.iter().map(|found| found.index).collect();
            match send(&session, &group, &message).await {
                Ok((sent, refused)) => {
                    transactions.push(Transaction::from(&sent));
                    record_results(files, &indices, &refused);
                    add_details(files, &batch, &sent);
                }
                // The whole message failed, for example on a closed proposal. Continue with the other batches.
                Err(error) => fail_all(files, &indices, &error),
            }
        }
    }
    Ok(transactions)
}

/// Returns an entry for each file, and the files that pass the offline checks.
fn read(paths: Vec<PathBuf>) -> (Vec<FileOutcome>, Vec<ValidFile>) {
    let (mut outcomes, mut valid) = (Vec::new(), Vec::new());
    for (index, path) in paths.into_iter().enumerate() {
        let read = SignedFile::read(&path).map_err(|error| error.chain());
        if let Ok(file) = &read {
            crate::private_texts::look_in(&file.group);
        }
        let what = read.as_ref().ok().map(SignedFile::words);
        let checked = read.and_then(|file| {
            let signed = file
                .verify_signatures()
                .map_err(|error| error.to_string())?;
            Ok((file, signed))
        });
        let reason = match checked {
            Ok((file, signed)) => {
                valid.push(ValidFile {
                    index,
                    file,
                    signed,
                });
                None
            }
            Err(reason) => Some(reason),
        };
        outcomes.push(FileOutcome {
            file: path,
            what,
            carried: false,
            reason,
            receipt: None,
            detail: None,
        });
    }
    (outcomes, valid)
}

/// Groups the files into messages. Rejects those that were signed for another chain, or with the wrong group name,
/// and those that would reveal a choice in a secret vote.
async fn batches(
    session: &Session,
    valid: Vec<ValidFile>,
    files: &mut [FileOutcome],
) -> Result<Batches, CliError> {
    let chain = session.client.chain_id();
    let mut batches = Batches::new();
    let mut names: BTreeMap<String, String> = BTreeMap::new();
    let mut public = BTreeSet::new();
    for found in valid {
        let (index, file) = (found.index, &found.file);
        if file.chain != chain {
            let reason = format!("it is for chain {}, but the node is on {chain}", file.chain);
            refuse(files, index, reason);
            continue;
        }
        if !names.contains_key(&file.group) {
            let reader = Reader::new(&session.client, &file.group);
            match reader.group().await {
                Ok(view) => names.insert(file.group.clone(), view.name),
                Err(
                    error @ (CliError::Refused(_)
                    | CliError::Contract { .. }
                    | CliError::Private { .. }),
                ) => {
                    refuse(files, index, error.to_string());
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
            refuse(files, index, reason);
            continue;
        }
        if let Some(id) = found
            .open_vote()
            .filter(|id| !public.contains(&(file.group.clone(), *id)))
        {
            if let Err(error) = check_public(&Reader::new(&session.client, &file.group), id).await {
                fail_all(files, &[index], &error);
                continue;
            }
            public.insert((file.group.clone(), id));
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

fn record_results(files: &mut [FileOutcome], indices: &[usize], refused: &BTreeMap<usize, String>) {
    for (position, index) in indices.iter().enumerate() {
        if let Some(outcome) = files.get_mut(*index) {
            outcome.reason = refused.get(&position).cloned();
            outcome.carried = outcome.reason.is_none();
        }
    }
}

/// Marks the payments that a transaction cancelled, and the ballots that a later ballot in it replaced.
fn add_details(files: &mut [FileOutcome], batch: &[ValidFile], sent: &Sent) {
    let is_carried = |found: &&ValidFile| {
        files
            .get(found.index)
            .is_some_and(|outcome| outcome.carried)
    };
    let carried: Vec<&ValidFile> = batch.iter().filter(is_carried).collect();
    for found in batch {
        let Some(outcome) = files.get_mut(found.index) else {
            continue;
        };
        if let Some(order) = &found.file.order {
            let cancelled =
                is_cancelled(sent.events(), &found.file.group, order.seat, order.number);
            outcome.detail = (cancelled && !outcome.carried).then_some(Detail::Cancelled);
        } else if outcome.carried && carried.iter().any(|later| replaces(later, found)) {
            outcome.detail = Some(Detail::Replaced);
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

fn fail_all(files: &mut [FileOutcome], indices: &[usize], error: &CliError) {
    let is_unconfirmed = matches!(
        error,
        CliError::Chain(_)
            | CliError::Write(
                WriteError::Chain(_) | WriteError::TimedOut { .. } | WriteError::Unknown { .. }
            )
    );
    for index in indices {
        if let Some(outcome) = files.get_mut(*index) {
            outcome.reason = Some(error.chain());
            outcome.detail = is_unconfirmed.then_some(Detail::Unconfirmed);
        }
    }
}

fn refuse(files: &mut [FileOutcome], index: usize, reason: String) {
    if let Some(outcome) = files.get_mut(index) {
        outcome.reason = Some(reason);
    }
}

impl Report for Carried {
    fn words(&self) -> String {
        let (did, not, replaced) = if self.dry_run {
            (
                "would be submitted",
                "would be refused",
                "would be replaced",
            )
        } else {
            ("submitted", "refused", "replaced")
        };
        let mut lines: Vec<String> = Vec::new();
        for outcome in &self.files {
            let path = outcome.file.display();
            let what = outcome
                .what
                .as_deref()
                .map(display::line)
                .unwrap_or_default();
            lines.push(match (&outcome.reason, &outcome.receipt) {
                (None, Some(receipt)) if !outcome.carried => {
                    let state = warn("the relayer has it and will submit it");
                    format!("{path}: {state}, receipt {receipt}. {what}")
                }
                (None, _) if outcome.detail == Some(Detail::Replaced) => {
                    format!(
                        "{path}: {} by a later ballot or a new round of voting. {what}",
                        warn(replaced)
                    )
                }
                (None, _) => format!("{path}: {}. {what}", good(did)),
                (Some(reason), _) if outcome.detail == Some(Detail::Unconfirmed) => {
                    let reason = display::line(reason);
                    format!("{path}: {}: {reason}. {what}", warn("not confirmed"))
                }
                (Some(reason), _) => {
                    let reason =
                        display::line(&display::plain_reason(&display::locale().reason(reason)));
                    format!("{path}: {}: {reason}. {what}", bad(not))
                }
            });
            match outcome.detail {
                Some(Detail::Cancelled) if self.dry_run => lines.push("  The payment would be cancelled.".to_owned()),
                Some(Detail::Cancelled) => lines.push(format!("  {CANCELLED}")),
                Some(Detail::ProbablyCancelled) => lines.push(format!(
                    "  The payment is probably cancelled. To be sure, run `folkmoot cancel {}` before you sign a new one.",
                    display::shell_word(&path)
                )),
                _ => {}
            }
        }
        // The chain accepts a transaction even if the group refuses every file in it.
        let any_refused = self.files.iter().any(|file| file.reason.is_some());
        lines.extend(self.transactions.iter().map(|sent| match sent {
            Transaction::DryRun { cost, .. } if any_refused => format!(
                "Nothing was sent. Sending would cost {} gas and a fee of {}.",
                cost.gas, cost.fee
            ),
            _ => sent.words(),
        }));
        lines.join("\n")
    }
}
