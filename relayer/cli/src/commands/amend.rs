//! `folkmoot amend`.

use clap::Args;
use folkmoot_api::msg::{ExecuteMsg, ProposalId};
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::events;
use crate::chain::events::ProposalWarning;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose::{ContentArgs, upstream};
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// Replace a blocked proposal with a new version
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot amend wasm1… 4 --title 'Combined BBQ, on Sunday' --spend wasm1…:400ustake"
)]
pub struct AmendArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    /// Amend a proposal that a representative opened in this joint group. You must be a representative
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    upstream: Option<String>,
    #[command(flatten)]
    content: ContentArgs,
    #[command(flatten, next_help_heading = None)]
    sign: ActingArgs,
}

/// The report for an amended proposal.
#[derive(Debug, Serialize)]
struct Amended {
    group: String,
    group_name: String,
    proposal: ProposalId,
    version: u32,
    title: String,
    /// Actions that would fail if the proposal were executed today.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<ProposalWarning>,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: AmendArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let target = args.upstream.as_deref().unwrap_or(&args.group);
    let reader = Reader::new(&session.client, target);
    let (proposal, before) = (args.proposal, reader.proposal(args.proposal).await?);
    let spec = args.content.spec(&reader).await?;
    let title = spec.title.clone();
    let member_group = match args.upstream {
        Some(_) => Some(args.group.clone()),
        None => upstream::proposing_group(&reader, &before, &session.address).await?,
    };
    let message = match member_group {
        None => ExecuteMsg::Amend { proposal, spec },
        Some(_) => ExecuteMsg::AmendUpstream {
            group: target.to_owned(),
            proposal,
            spec,
        },
    };
    let own = member_group.as_deref().unwrap_or(target);
    let sent = session.act(own, message).await?;
    output.print(&Amended {
        group: target.to_owned(),
        group_name: reader.group().await?.name,
        proposal,
        version: before.version.saturating_add(1),
        title,
        warnings: events::warnings(sent.events(), target),
        transaction: Transaction::from(&sent),
    })
}

impl Report for Amended {
    fn words(&self) -> String {
        let did = self.transaction.tense("would be", "is");
        let title = bold(&display::numbered_title(self.proposal, &self.title));
        let mut lines = vec![format!(
            "{title} {did} version {} in {}. Earlier ballots no longer count: everyone votes again, for a full voting \
             period.",
            self.version,
            display::line(&self.group_name)
        )];
        lines.extend(self.warnings.iter().map(ProposalWarning::words));
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
