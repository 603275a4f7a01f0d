//! `folkmoot verify`.

mod download;
mod failure;
pub(crate) mod minutes;
mod partner_chain;
mod partner_vote;
mod receipt;
mod recount;
mod repeated_fields;
mod reported_vote;
mod vote_record;

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_wallets::signs_typed_data;
use serde::Serialize;

use self::download::Trusted;
use self::failure::Failure;
use self::partner_chain::PartnerArgs;
use self::receipt::Replayed;
use self::recount::{Recount, RecountArgs};
use crate::output::{Report, bad, good, indent, warn};
use crate::signing::file::SignedFile;
use crate::{CliError, Output, display, runtime};

/// Check signed votes, receipts and records, repeat a count, or replay a site's chain
#[derive(Args, Debug)]
#[command(
    after_help = "Files are checked offline, so this can't check that the wallets that signed an order belong to the member. Only a partner's vote is checked online, against the partner's chain.\n\nExample:\n  folkmoot verify order.json ballot.json\n  folkmoot verify --chain chain.jsonl.gz receipt.json\n  folkmoot verify --group wasm1… --proposal 4 --save record.json"
)]
pub struct VerifyArgs {
    /// The files to check
    #[arg(required_unless_present_any = ["chain", "group"], value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Check this export of a site's chain, and receipts against it. It is replayed unless it leaves out some groups
    #[arg(long, value_name = "FILE")]
    chain: Option<PathBuf>,
    /// The group account that must have signed each record, result and audit trail
    #[arg(long, value_name = "ADDRESS")]
    signed_by: Option<String>,
    #[command(flatten)]
    vote: RecountArgs,
    #[command(flatten)]
    partner: PartnerArgs,
}

#[derive(Debug, Serialize)]
struct Verified {
    #[serde(skip_serializing_if = "Option::is_none")]
    chain: Option<Replayed>,
    files: Vec<Verdict>,
}

/// The result of checking one file.
#[derive(Debug, Serialize)]
struct Verdict {
    file: PathBuf,
    good: bool,
    /// Set if a partner's chain was unavailable, so the file is neither valid nor invalid.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    not_checked: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expires: Option<u64>,
    signed_by: Vec<Signed>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<Recount>,
}

#[derive(Debug, Serialize)]
struct Signed {
    wallet: Wallet,
    format: &'static str,
}

pub fn run(args: VerifyArgs, output: &mut Output) -> Result<(), CliError> {
    let VerifyArgs {
        mut files,
        chain,
        signed_by,
        vote,
        partner,
    } = args;
    let tracking_code = vote.tracking_code.as_deref();
    if let (Some(group), Some(proposal)) = (&vote.group, vote.proposal) {
        let count = runtime::build()?.block_on(recount::from_chain(&vote, group, proposal))?;
        output.print(&count)?;
        return count.check_tracked(tracking_code);
    }
    let export = chain.or_else(|| {
        let index = files.iter().position(|file| receipt::is_export(file))?;
        Some(files.remove(index))
    });
    let votes = files
        .iter()
        .filter_map(|file| partner_vote::height(file).or_else(|| reported_vote::height(file)));
    let replay = export.map(|export| receipt::replay_for(&export, &files, votes));
    let replay = replay.transpose()?;
    let trusted = Trusted {
        account: signed_by.as_deref(),
        chain: replay.as_ref(),
    };
    let verdict = |file| verdict(file, trusted, tracking_code, &partner);
    let files: Vec<Verdict> = files.into_iter().map(verdict).collect();
    let not_checked = files.iter().filter(|file| file.not_checked).count();
    let bad = files.iter().filter(|file| !file.good).count() - not_checked;
    let all = files.len();
    let chain = replay.as_ref().map(Replayed::of);
    let tracked = files
        .iter()
        .flat_map(|file| &file.count)
        .try_for_each(|count| count.check_tracked(tracking_code));
    output.print(&Verified { chain, files })?;
    Err(CliError::Failed(match (bad, not_checked) {
        (0, 0) => return tracked,
        (0, _) => format!("{not_checked} of {all} files could not be checked"),
        (_, 0) => format!("{bad} of {all} files are not valid"),
        _ => format!("{bad} of {all} files are not valid, and {not_checked} could not be checked"),
    }))
}

fn verdict(
    path: PathBuf,
    trusted: Trusted<'_>,
    tracking_code: Option<&str>,
    partner: &PartnerArgs,
) -> Verdict {
    let mut verdict = Verdict {
        file: path,
        good: false,
        not_checked: false,
        text: None,
        expires: None,
        signed_by: Vec::new(),
        reason: None,
        count: None,
    };
    let count = match recount::from_file(&verdict.file, tracking_code) {
        Some(_) if trusted.account.is_some() => Some(Err(CliError::refused(
            "no account signs a vote's record: leave out --signed-by",
        ))),
        None => tracking_code.map(|_| {
            folkmoot_input::read_file(&verdict.file).map_err(CliError::file(&verdict.file))?;
            Err(CliError::refused(
                "--tracking-code needs the record of a secret vote",
            ))
        }),
        count => count,
    };
    if let Some(count) = count {
        verdict.good = count.is_ok();
        verdict.text = count.as_ref().ok().map(Recount::words);
        verdict.reason = count.as_ref().err().map(CliError::chain);
        verdict.count = count.ok();
        return verdict;
    }
    if let Some(checked) = check_download(&verdict.file, trusted, partner) {
        verdict.good = checked.is_ok();
        verdict.not_checked = matches!(checked, Err(Failure::NotChecked(_)));
        match checked {
            Ok(text) => verdict.text = Some(text),
            Err(Failure::Invalid(reason) | Failure::NotChecked(reason)) => {
                verdict.reason = Some(reason);
            }
        }
        return verdict;
    }
    let file = match SignedFile::read(&verdict.file) {
        Ok(file) => file,
        Err(error) => {
            verdict.reason = Some(error.chain());
            return verdict;
        }
    };
    verdict.text = file.signable().ok().map(|signable| signable.text);
    verdict.expires = Some(file.expires());
    match file.verify_signatures() {
        Ok(signed) => {
            verdict.good = true;
            verdict.signed_by = signed.iter().map(format_of).collect();
        }
        Err(error) => verdict.reason = Some(error.to_string()),
    }
    verdict
}

/// Checks a file that a site offers. Returns `None` for any other file.
fn check_download(
    path: &Path,
    trusted: Trusted<'_>,
    partner: &PartnerArgs,
) -> Option<Result<String, Failure>> {
    if let Some(receipt) = receipt::read_receipt(path) {
        let checked = receipt.and_then(|receipt| receipt::check(&receipt, trusted.chain));
        return Some(checked.map_err(Failure::Invalid));
    }
    if let Some(file) = partner_vote::read(path) {
        let file = file.map_err(Failure::Invalid);
        return Some(file.and_then(|file| partner_vote::check(&file, partner, trusted.chain)));
    }
    if let Some(vote) = reported_vote::read(path) {
        let vote = vote.map_err(Failure::Invalid);
        return Some(vote.and_then(|vote| reported_vote::check(&vote, partner, trusted.chain)));
    }
    let checked = download::check(path, trusted)
        .or_else(|| minutes::check(path, trusted.account))
        .or_else(|| vote_record::check(path, trusted.account))?;
    Some(checked.map_err(Failure::Invalid))
}

fn format_of(signed: &WalletSignature) -> Signed {
    let is_typed = signs_typed_data(signed).unwrap_or(false);
    let format = match &signed.wallet {
        Wallet::Ethereum(_) if is_typed => "eip712",
        Wallet::Ethereum(_) => "eip191",
        Wallet::Cosmos(_) => "adr036",
        Wallet::Passkey(_) => "passkey",
    };
    Signed {
        wallet: signed.wallet.clone(),
        format,
    }
}

impl Report for Verified {
    fn words(&self) -> String {
        let chain = self.chain.iter().map(Replayed::words);
        let parts: Vec<String> = chain.chain(self.files.iter().map(Verdict::words)).collect();
        parts.join("\n\n")
    }
}

impl Verdict {
    fn words(&self) -> String {
        let path = self.file.display();
        let mut lines = vec![match &self.reason {
            None => format!("{path}: {}", good("valid")),
            Some(reason) if self.not_checked => {
                format!("{path}: {}: {}", warn("not checked"), display::line(reason))
            }
            Some(reason) => format!("{path}: {}: {}", bad("invalid"), display::line(reason)),
        }];
        lines.extend(self.text.as_deref().map(indent));
        let signers = self.signed_by.iter();
        lines.extend(signers.map(|one| format!("Signed by {} ({}).", one.wallet, one.format)));
        lines.join("\n")
    }
}
