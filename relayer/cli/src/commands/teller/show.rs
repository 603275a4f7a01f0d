//! `folkmoot teller show`.

use clap::Args;
use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_chain::Client;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// List the tellers, and how far they are with their key
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot teller show wasm1…")]
pub struct ShowArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Shown {
    appointed_by: ProposalId,
    threshold: u8,
    tellers: Vec<Teller>,
    /// `None` once the key is ready.
    next_step: Option<u8>,
    fingerprint: Option<String>,
}

#[derive(Serialize)]
struct Teller {
    seat: SeatId,
    /// `None` for a teller who has left the group.
    name: Option<String>,
    steps: usize,
}

pub async fn run(args: ShowArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    Reader::new(&client, &args.group).require_bylaws().await?;
    let ceremony = folkmoot_audit::read_ceremony(&client, &args.group).await?;
    let view = &ceremony.view;
    let tellers = view
        .tellers
        .seats
        .iter()
        .zip(&view.steps)
        .map(|(&seat, taken)| {
            let member = ceremony.members.iter().find(|member| member.seat == seat);
            Teller {
                seat,
                name: member.map(|member| member.name.clone()),
                steps: taken.len(),
            }
        });
    output.print(&Shown {
        appointed_by: ceremony.proposal,
        threshold: view.tellers.threshold,
        tellers: tellers.collect(),
        next_step: view.next_step(),
        fingerprint: ceremony.fingerprint(),
    })
}

impl Report for Shown {
    fn words(&self) -> String {
        let mut lines = vec![format!(
            "Proposal {} appointed these tellers, any {} of whom can count:",
            self.appointed_by, self.threshold
        )];
        for Teller { seat, name, steps } in &self.tellers {
            lines.push(match (name.as_deref().map(display::line), self.next_step) {
                (None, _) => format!("  {seat} has left the group"),
                (Some(name), Some(step)) if *steps < step.into() => {
                    format!("  {seat} ({name}) needs to run `folkmoot teller step`")
                }
                (Some(name), _) => format!("  {seat} ({name})"),
            });
        }
        lines.push(match self.next_step {
            Some(step) => format!("They are at step {step} of 3 in setting up their key."),
            None => "Their key is ready.".to_owned(),
        });
        lines.extend(
            self.fingerprint
                .iter()
                .map(|fingerprint| format!("Its fingerprint is {fingerprint}.")),
        );
        lines.join("\n")
    }
}
