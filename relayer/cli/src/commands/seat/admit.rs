//! `folkmoot seat admit`.

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{ProposalSpec, SeatSpec, Text};
use folkmoot_journal::Seats;
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::group::read_members;
use crate::commands::propose;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// Propose admitting everyone on a list who isn't a member yet
#[derive(Args, Debug)]
#[command(
    after_help = "A long list is split into several proposals. Existing members and people in a pending proposal are skipped, so you\ncan run this again. Payout addresses aren't imported: members set their own with `folkmoot treasury pay-out`.\n\nExample:\n  folkmoot seat admit wasm1… --members-file members.csv"
)]
pub struct AdmitArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// A file with NAME=WALLET on each line, or CSV with the columns name and wallet, and optionally standing and fixed_weight
    #[arg(long, value_name = "FILE")]
    members_file: PathBuf,
    /// The proposal's title
    #[arg(long, default_value = "Admit new members", value_parser = parse::title)]
    title: String,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Debug, Serialize)]
struct Admitted {
    /// The names of the people who already have a seat or are proposed for one.
    left_out: Vec<String>,
    proposals: Vec<propose::Opened>,
}

pub async fn run(args: AdmitArgs, output: &mut Output) -> Result<(), CliError> {
    let members = read_members(&args.members_file, Some(&args.sign.sign.chain.prefix))?;
    if members.is_empty() {
        return Err(CliError::Content {
            path: args.members_file,
            what: "list of members",
            reason: "it is empty".to_owned(),
        });
    }
    let session = Session::acting(&args.sign).await?;
    let known_wallets = known_wallets(&Reader::new(&session.client, &args.group)).await?;
    let is_new = |seat: &SeatSpec| {
        seat.holder
            .keys()
            .iter()
            .all(|key| !known_wallets.contains(*key))
    };
    let (new, left_out): (Vec<_>, Vec<_>) = members.into_iter().partition(is_new);
    let parts = new.len().div_ceil(MAX_ACTIONS);
    let mut proposals = Vec::with_capacity(parts);
    for (part, seats) in (1..).zip(new.chunks(MAX_ACTIONS)) {
        let seats = seats.iter().cloned();
        let proposal = ProposalSpec {
            title: match parts {
                1 => args.title.clone(),
                _ => format!("{}, part {part} of {parts}", args.title),
            },
            text: Text::None,
            actions: seats.map(|seat| Action::AdmitSeat { seat }).collect(),
            parties: vec![],
        };
        let opened = propose::open(&session, &args.group, proposal).await;
        proposals.push(opened.map_err(|error| match part {
            1 => error,
            _ => CliError::other(format!("part {part} of {parts} was not opened"), error),
        })?);
    }
    if session.dry_run {
        // Each proposal was simulated as if it were the next one, so all got the same number.
        (0..)
            .zip(&mut proposals)
            .for_each(|(before, one)| one.proposal.0 += before);
    }
    output.print(&Admitted {
        left_out: left_out.into_iter().map(|seat| seat.name).collect(),
        proposals,
    })
}

/// Returns the wallets that hold a seat, or would get one through a live proposal.
async fn known_wallets(reader: &Reader<'_>) -> Result<BTreeSet<String>, CliError> {
    let seats = Seats::from(reader.seats().await?);
    let mut holders: Vec<_> = seats.held().map(|seat| seat.holder.clone()).collect();
    for view in reader.proposals(false).await? {
        for action in reader.content(view.proposal).await?.actions {
            if let Action::AdmitSeat { seat } = action {
                holders.push(seat.holder);
            }
        }
    }
    let keys = holders.iter().flat_map(|holder| holder.keys());
    Ok(keys.map(str::to_lowercase).collect())
}

impl Report for Admitted {
    fn words(&self) -> String {
        let mut lines: Vec<String> = self.proposals.iter().map(Report::words).collect();
        if lines.is_empty() {
            lines.push("Nobody is left to admit.".to_owned());
        }
        if !self.left_out.is_empty() {
            lines.push(format!(
                "Skipped because they are already members or proposed as members: {}.",
                display::line(&self.left_out.join(", "))
            ));
        }
        lines.join("\n")
    }
}
