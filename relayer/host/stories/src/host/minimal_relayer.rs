//! A minimal relayer for the in-memory host. It scans every proposal of every group, and runs the jobs that the planner
//! reports as due until none are left.

use folkmoot_api::msg::{
    AskView, ContentView, ExecuteMsg, GroupView, NoticeView, ProposalView, QueryMsg,
};
use folkmoot_engine::proposal_of;
use folkmoot_plan::{Job, due};
use folkmoot_rules::{ProposalId, SeatId, Status};
use serde::de::DeserializeOwned;

use super::{Account, Host, Message};
use crate::error::HostError;

/// A guard against endless loops. No story needs this many rounds.
const MAX_ROUNDS: usize = 100;

/// Runs every job that is due in these groups, each from the group's own account.
///
/// # Errors
/// Fails if the host fails, a job is refused, or jobs keep becoming due.
pub async fn settle(host: &dyn Host, served: &[(String, Account)]) -> Result<(), HostError> {
    for _ in 0..MAX_ROUNDS {
        let mut acted = false;
        for (group, account) in served {
            acted |= serve(host, group, account).await?;
        }
        if !acted {
            return Ok(());
        }
    }
    Err(HostError::Broken(format!(
        "jobs were still due after {MAX_ROUNDS} rounds"
    )))
}

/// Runs the jobs that are due in one group. Returns whether it made progress.
async fn serve(host: &dyn Host, group: &str, account: &Account) -> Result<bool, HostError> {
    let count = ask::<GroupView>(host, group, &QueryMsg::Group {})
        .await?
        .proposals;
    let mut acted = false;
    for proposal in 1..=count {
        let query = QueryMsg::ProposalView {
            proposal: ProposalId(proposal),
        };
        let view: ProposalView = ask(host, group, &query).await?;
        let Some(msg) = first_due(host, group, &view).await? else {
            continue;
        };
        let refers = matches!(msg, ExecuteMsg::Refer { .. });
        host.submit(account, vec![Message::call(group, msg)])
            .await?;
        // A referral that the house doesn't accept changes nothing, and must not keep the loop going.
        acted |= !refers || ask::<ProposalView>(host, group, &query).await? != view;
    }
    Ok(acted)
}

async fn ask<T: DeserializeOwned>(
    host: &dyn Host,
    group: &str,
    query: &QueryMsg,
) -> Result<T, HostError> {
    let answer = host.query(group, query).await?;
    serde_json::from_value(answer).map_err(|error| HostError::Broken(error.to_string()))
}

/// Returns the most urgent job for a proposal. A failed execution is not retried, because people need to look at it.
async fn first_due(
    host: &dyn Host,
    group: &str,
    view: &ProposalView,
) -> Result<Option<ExecuteMsg>, HostError> {
    let now = host.now().await?;
    let number = view.proposal;
    let mut proposal = proposal_of(view, 0, now);
    if view.asked.seats < view.group_electorate.seats {
        proposal.to_ask = to_ask(host, group, number).await?;
    }
    if view.status.is_final() && view.status != Status::Executed {
        proposal.holds = holds(host, group, number).await?;
    }
    let first = due(group, proposal, now).into_iter().next();
    Ok(first.and_then(|job| match job {
        Job::FanOut { proposal, .. } => Some(ExecuteMsg::FanOut {
            proposal,
            seats: None,
        }),
        Job::RollUp { mirror, .. } => Some(ExecuteMsg::RollUp { mirror }),
        Job::MoveOn { proposal, .. } => Some(ExecuteMsg::MoveOn { proposal }),
        Job::Refer { proposal, .. } => Some(ExecuteMsg::Refer { proposal }),
        Job::Execute { .. } if view.status == Status::ExecutionFailed => None,
        Job::Execute { proposal, .. } => Some(ExecuteMsg::Execute { proposal }),
        Job::ReportVeto { proposal, .. } => Some(ExecuteMsg::ReportVeto { proposal }),
        // This relayer receives no ballots, and doesn't track weights or departures.
        _ => None,
    }))
}

/// Returns the group seats that can be asked now.
async fn to_ask(
    host: &dyn Host,
    group: &str,
    proposal: ProposalId,
) -> Result<Vec<SeatId>, HostError> {
    let query = QueryMsg::Asks {
        proposal,
        start_after: None,
        limit: Some(100),
    };
    let asks: Vec<AskView> = ask(host, group, &query).await?;
    let waiting = asks.into_iter().filter(|ask| ask.state.may_be_asked());
    Ok(waiting.map(|ask| ask.seat).collect())
}

/// Returns whether the proposal is a veto that currently holds another group's decision.
async fn holds(host: &dyn Host, group: &str, proposal: ProposalId) -> Result<bool, HostError> {
    let content: ContentView = ask(host, group, &QueryMsg::Content { proposal }).await?;
    let Some((reviewed, about)) = content.veto() else {
        return Ok(false);
    };
    let query = QueryMsg::Notice {
        group: reviewed.to_owned(),
        proposal: about,
    };
    let notice: Option<NoticeView> = ask(host, group, &query).await?;
    Ok(notice.is_some_and(|notice| notice.is_held_by(proposal)))
}
