//! Looks up the group and proposal that a request refers to, querying each at most once per block.

use std::sync::Arc;

use axum::http::StatusCode;
use folkmoot_chain::ChainError;
use folkmoot_group::msg::ProposalView;
use folkmoot_rules::ProposalId;

use super::{Problem, Shared};
use crate::relay::Roll;

/// How far beyond the newest known proposal to query, because more may have been opened since.
const AHEAD: u64 = 16;

/// Returns a followed group's roster.
pub(super) async fn followed(shared: &Shared, group: &str) -> Result<Arc<Roll>, Problem> {
    if shared.context.pulse.follows(group) {
        return match shared.context.rolls.of(group) {
            Some(roll) => Ok(roll),
            None => first_roll(shared, group).await,
        };
    }
    let now = shared.context.pulse.now();
    if !now.started {
        return Err(Problem::starting());
    }
    if now.unread.contains_key(group) {
        return Err(Problem::unreadable(group));
    }
    let detail = format!("this relayer does not follow a group {group}");
    let title = "The group is not followed here";
    Err(missing("group-not-followed", title, detail).with("group", group))
}

/// Queries the roster of a group that the engine hasn't read yet.
async fn first_roll(shared: &Shared, group: &str) -> Result<Arc<Roll>, Problem> {
    let roll = async {
        let contract = shared.context.contract(group);
        let (view, seats) = tokio::try_join!(contract.group(), contract.seats())?;
        Ok(Arc::new(Roll::of(&view, seats)))
    };
    let height = shared.context.pulse.moment().next_height;
    let question = format!("roll {group}");
    Ok(shared.recent.ask(height, question, roll).await?)
}

pub(super) async fn proposal(
    shared: &Shared,
    roll: &Roll,
    group: &str,
    proposal: ProposalId,
) -> Result<ProposalView, Problem> {
    let unknown = || {
        let detail = format!("group {group} has no proposal {proposal}");
        missing("proposal-unknown", "No such proposal", detail).with("proposal", proposal.0)
    };
    if proposal.0 > roll.newest.0.saturating_add(AHEAD) {
        return Err(unknown());
    }
    // Proposal numbers have no gaps, so the first missing one rules out all later ones.
    for before in roll.newest.0.saturating_add(1)..proposal.0 {
        view(shared, group, ProposalId(before))
            .await?
            .ok_or_else(unknown)?;
    }
    view(shared, group, proposal).await?.ok_or_else(unknown)
}

async fn view(
    shared: &Shared,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<ProposalView>, ChainError> {
    let view = async {
        match shared.context.contract(group).proposal(proposal).await {
            Ok(view) => Ok(Some(view)),
            Err(ChainError::Refused { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let question = format!("proposal {group}/{proposal}");
    let height = shared.context.pulse.moment().next_height;
    shared.recent.ask(height, question, view).await
}

fn missing(slug: &str, title: &'static str, detail: String) -> Problem {
    Problem::new(StatusCode::NOT_FOUND, slug, title, detail)
}
