//! `folkmoot withdraw`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalId};
use folkmoot_rules::Status;
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose::open_with_action;
use crate::commands::propose::upstream::{is_representative, proposing_group};
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// Withdraw your proposal before it is decided. After it has passed, use `propose --rescind`
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot withdraw wasm1… 4\n  folkmoot withdraw wasm1swimbuddies… 4 --upstream wasm1committee…"
)]
pub struct WithdrawArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    /// Withdraw the proposal from this joint group, through GROUP. Unless you represent GROUP, it first votes on that
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    upstream: Option<String>,
    /// With --upstream, ask your group to vote on the withdrawal instead, whoever in the group opened the proposal
    #[arg(long, requires = "upstream")]
    by_decision: bool,
    #[command(flatten)]
    sign: ActingArgs,
}

/// The report for a withdrawn proposal.
#[derive(Debug, Serialize)]
struct Withdrawn {
    group: String,
    group_name: String,
    proposal: ProposalId,
    title: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: WithdrawArgs, output: &mut Output) -> Result<(), CliError> {
    let WithdrawArgs {
        group,
        proposal,
        upstream,
        by_decision,
        sign,
    } = args;
    let session = Session::acting(&sign).await?;
    let target = upstream.clone().unwrap_or_else(|| group.clone());
    let reader = Reader::new(&session.client, &target);
    let view = reader.proposal(proposal).await?;
    let member_group = match upstream {
        Some(_) => Some(group),
        None => proposing_group(&reader, &view, &session.address).await?,
    };
    let can_rescind = member_group.is_none()
        && !view.origin.is_mirror()
        && matches!(view.status, Status::Passed | Status::ExecutionFailed);
    let title = view.title;
    let group = member_group.as_deref().unwrap_or(&target);
    let message = if member_group.is_none() {
        ExecuteMsg::Withdraw { proposal }
    } else if by_decision || !is_representative(&reader.of(group), &session.address).await? {
        let action = Action::WithdrawUpstream {
            group: target.clone(),
            proposal,
        };
        let title = display::title_with(format!("Take back #{proposal}"), " ", &title);
        return output.print(&open_with_action(&session, group, title, action).await?);
    } else {
        ExecuteMsg::WithdrawUpstream {
            group: target.clone(),
            proposal,
        }
    };
    let sent = match session.act(group, message).await {
        Err(
            reason @ (CliError::Refused(_)
            | CliError::Contract { .. }
            | CliError::RelayerRefused { .. }),
        ) if can_rescind => {
            return Err(CliError::refused(format!(
                "{reason}. It has passed, so cancelling it takes a new vote: \
                 `folkmoot propose {group} --title 'Cancel proposal {proposal}' --rescind {proposal}`"
            )));
        }
        result => result?,
    };
    output.print(&Withdrawn {
        group_name: reader.group().await?.name,
        group: target.clone(),
        proposal,
        title,
        transaction: Transaction::from(&sent),
    })
}

impl Report for Withdrawn {
    fn words(&self) -> String {
        let did = self.transaction.tense("would be", "is");
        let title = bold(&display::numbered_title(self.proposal, &self.title));
        format!(
            "{title} {did} withdrawn in {}: none of its actions will be executed.\n{}",
            display::line(&self.group_name),
            self.transaction.words()
        )
    }
}
