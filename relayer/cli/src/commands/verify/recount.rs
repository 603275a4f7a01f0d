//! Repeats the count of an election or a secret vote.

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_api::msg::{ProposalId, ProposalView, SeatId};
use folkmoot_booth::{Record, Verified};
use folkmoot_chain::Client;
use folkmoot_protocol::election::blank_ballots;
use folkmoot_protocol::reference::Reference;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::args::ChainArgs;
use crate::ballot_box::progress::Progress;
use crate::ballot_box::results;
use crate::chain::reader::Reader;
use crate::output::{Report, indent, save_new};
use crate::{CliError, display, parse};

/// The vote to count again.
#[derive(Args, Debug)]
#[command(next_help_heading = "Elections and secret votes")]
pub struct RecountArgs {
    /// Read a vote of this group from a node, and repeat its count
    #[arg(long, value_parser = parse::address, requires = "proposal", conflicts_with_all = ["files", "chain", "signed_by"])]
    pub group: Option<String>,
    /// The vote's number
    #[arg(long, value_name = "NUMBER", requires = "group", conflicts_with_all = ["files", "chain"])]
    pub proposal: Option<ProposalId>,
    /// Save the vote's record, which anyone can then check offline
    #[arg(long, value_name = "FILE", requires = "group", conflicts_with_all = ["files", "chain"])]
    save: Option<PathBuf>,
    /// Check that the vote includes the ballot with this tracking code
    #[arg(long, value_name = "CODE", conflicts_with = "chain")]
    pub tracking_code: Option<String>,
    #[command(flatten)]
    node: ChainArgs,
}

/// The figures of a vote that has passed every check.
#[derive(Debug, Serialize)]
pub struct Recount {
    group: String,
    proposal: ProposalId,
    #[serde(flatten)]
    verified: Verified,
    /// The seat whose ballot has the tracking code.
    tracked: Option<SeatId>,
    #[serde(skip)]
    lines: Vec<String>,
}

/// Reads a vote from a node and checks it. The record is saved first, so that a faulty one is kept as evidence.
pub async fn from_chain(
    args: &RecountArgs,
    group: &str,
    id: ProposalId,
) -> Result<Recount, CliError> {
    let client = Client::connect(&args.node.node).await?;
    let reader = Reader::new(&client, group);
    let progress = Progress::read(&reader, id).await?;
    let progress = progress.ok_or(folkmoot_audit::AuditError::NotInBox(id))?;
    let record = folkmoot_audit::read_record(&client, group, id).await?;
    if let Some(path) = &args.save {
        save_new(
            path,
            &serde_json::to_string(&record).map_err(CliError::Json)?,
        )?;
    }
    let mut recount = Recount::of(&record, args.tracking_code.as_deref())?;
    let view = reader.proposal(id).await?;
    check_tally(&view, &record, &recount.verified)?;
    recount
        .lines
        .push(format!("Status in the group: {}.", progress.status(&view)));
    recount.lines.extend(
        args.save
            .iter()
            .map(|path| format!("Saved the record to {}.", path.display())),
    );
    Ok(recount)
}

/// Checks a saved record. Returns `None` for any other file.
pub fn from_file(path: &Path, tracking_code: Option<&str>) -> Option<Result<Recount, CliError>> {
    #[derive(Deserialize)]
    struct Outline {
        vote: Option<IgnoredAny>,
        electorate: Option<IgnoredAny>,
    }
    let text = folkmoot_input::read_file(path).ok()?;
    let outline: Outline = serde_json::from_slice(text.as_bytes())
        .ok()
        .filter(|_| text.trim_start().starts_with('{'))?;
    outline.vote.and(outline.electorate).map(|_| {
        let mut recount = Recount::of(&Record::from_json(text.as_bytes())?, tracking_code)?;
        recount.lines.push("Only a node can confirm that the group has these members and ballots, and that the result took effect.".to_owned());
        Ok(recount)
    })
}

/// Checks that the group acts on the figures that were recounted. In an election, a blank ballot is a No.
fn check_tally(view: &ProposalView, record: &Record, verified: &Verified) -> Result<(), CliError> {
    let ballots = u64::from(verified.ballots);
    let counted = match (&verified.election, verified.totals.as_deref()) {
        // The first counting rules, and a ranked run-off, count every ballot as a Yes.
        (Some(_), _) if view.tally.seats.no == 0 => [ballots, 0, 0],
        (Some(count), _) => {
            let marked = if record.vote.formalities.secret {
                ballots.min(count.result.support.iter().sum())
            } else {
                let open = record
                    .ballots
                    .iter()
                    .filter_map(|ballot| results::open_marks(&ballot.content));
                ballots - blank_ballots(&record.vote, open)
            };
            [marked, ballots - marked, 0]
        }
        (None, Some(&[yes, no])) => [yes, no, ballots.saturating_sub(yes + no)],
        _ => return Ok(()),
    };
    let tally = view.tally.seats;
    let stated = [tally.yes, tally.no, tally.abstain];
    if stated != counted.map(u128::from) {
        return Err(CliError::refused(format!(
            "the group's tally of yes, no and abstain is {stated:?}, but the recount gives {counted:?}"
        )));
    }
    Ok(())
}

impl Recount {
    /// Fails if no ballot has the code. The record is still valid, because voting again replaces a ballot.
    pub fn check_tracked(&self, tracking_code: Option<&str>) -> Result<(), CliError> {
        match (tracking_code, self.tracked) {
            (Some(code), None) => Err(CliError::Failed(format!(
                "the record of proposal {} is valid, but no ballot has the tracking code {}: if you voted again, use \
                 your latest code; otherwise check the code, and report a missing ballot to your group",
                self.proposal,
                display::line(code)
            ))),
            _ => Ok(()),
        }
    }

    fn of(record: &Record, tracking_code: Option<&str>) -> Result<Self, CliError> {
        let verified = folkmoot_booth::verify(record)?;
        let ballot = tracking_code.and_then(|code| record.find_ballot(code));
        let tracked = ballot.map(|ballot| ballot.seat);
        Ok(Self {
            group: record.group.clone(),
            proposal: record.proposal,
            lines: describe(record, &verified, tracked),
            verified,
            tracked,
        })
    }
}

fn describe(record: &Record, verified: &Verified, tracked: Option<SeatId>) -> Vec<String> {
    let name = |seat: SeatId| {
        let member = record.electorate.iter().find(|member| member.seat == seat);
        let name = member.map(|member| crate::private_texts::reveal(&member.name));
        match name.filter(|name| Reference::parse(name).is_none()) {
            Some(name) => format!("{} (member {seat})", display::line(&name)),
            None => format!("member {seat}"),
        }
    };
    let title = record.display_title.as_ref().unwrap_or(&record.title);
    let mut lines = vec![
        display::line(&format!(
            "#{} {title}, of group {} on {}",
            record.proposal, record.group, record.chain
        )),
        format!(
            "{} of {} voted. Every ballot is valid.",
            verified.ballots,
            display::count(record.vote.voters, "member")
        ),
    ];
    match (&verified.election, verified.totals.as_deref()) {
        (Some(count), _) => {
            lines.push("The recount matches the published result:".to_owned());
            let ballots = record.ballots.iter();
            let open = ballots.filter_map(|one| results::open_marks(&one.content));
            let blank = blank_ballots(&record.vote, open);
            let result = [
                results::figures(&record.vote, count, blank, &name),
                results::winners(&count.result, &name),
            ];
            lines.push(indent(&result.concat().join("\n")));
        }
        (None, Some(&[yes, no])) => {
            let abstain = u64::from(verified.ballots).saturating_sub(yes + no);
            lines.push(format!(
                "The recount matches the published result: {yes} yes, {no} no, {abstain} abstain."
            ));
        }
        _ => {
            lines.push("The vote has not been counted, so there is no result to check.".to_owned())
        }
    }
    let state = verified
        .totals
        .as_ref()
        .map_or("is in the box", |_| "was counted");
    lines.extend(tracked.map(|seat| {
        format!(
            "The ballot with this tracking code {state}, for {}.",
            name(seat)
        )
    }));
    lines.extend(
        verified
            .fingerprint
            .iter()
            .map(|key| format!("The tellers' key has the fingerprint {key}.")),
    );
    lines.extend(
        verified
            .warnings
            .iter()
            .map(|warning| display::line(&format!("Warning: {warning}."))),
    );
    lines
}

impl Report for Recount {
    fn words(&self) -> String {
        self.lines.join("\n")
    }
}
