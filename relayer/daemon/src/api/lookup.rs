//! Looks up the group and proposal that a request refers to, querying each at most once per block.

use std::sync::Arc;

use folkmoot_api::msg::ProposalView;
use folkmoot_chain::ChainError;
use folkmoot_engine::contract::Roster;
use folkmoot_protocol::intake::Code;
use folkmoot_rules::ProposalId;

use super::{AppState, Problem};

/// How far beyond the newest known proposal to query, because more may have been opened since.
const AHEAD: u64 = 16;

/// Returns a followed group's roster.
pub(super) async fn followed(state: &AppState, group: &str) -> Result<Arc<Roster>, Problem> {
    if state.context.pulse.follows(group) {
        return match state.context.rolls.of(group) {
            Some(roster) => Ok(roster),
            None => query_roster(state, group).await,
        };
    }
    let now = state.context.pulse.now();
    if !now.started {
        return Err(Problem::starting());
    }
    if now.unread.contains_key(group) {
        return Err(Problem::unreadable(group));
    }
    let detail = format!("this relayer does not follow a group {group}");
    Err(Problem::new(Code::GroupNotFollowed, detail).with("group", group))
}

/// Queries the roster of a group that the engine hasn't read yet.
async fn query_roster(state: &AppState, group: &str) -> Result<Arc<Roster>, Problem> {
    let roster = async {
        let contract = state.context.contract(group);
        let (view, seats) = tokio::try_join!(contract.group(), contract.seats())?;
        Ok(Arc::new(Roster::of(&view, seats)))
    };
    let height = state.context.pulse.moment().next_height;
    let cache_key = format!("roll {group}");
    Ok(state.queries.fetch(height, cache_key, roster).await?)
}

pub(super) async fn proposal(
    state: &AppState,
    roster: &Roster,
    group: &str,
    proposal: ProposalId,
) -> Result<ProposalView, Problem> {
    let unknown = || {
        let detail = format!("group {group} has no proposal {proposal}");
        Problem::new(Code::ProposalUnknown, detail).with("proposal", proposal.0)
    };
    if proposal.0 > roster.newest.0.saturating_add(AHEAD) {
        return Err(unknown());
    }
    // Proposal numbers have no gaps, so the first missing one rules out all later ones.
    for before in roster.newest.0.saturating_add(1)..proposal.0 {
        view(state, group, ProposalId(before))
            .await?
            .ok_or_else(unknown)?;
    }
    view(state, group, proposal).await?.ok_or_else(unknown)
}

async fn view(
    state: &AppState,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<ProposalView>, ChainError> {
    let view = async {
        match state.context.contract(group).proposal(proposal).await {
            Ok(view) => Ok(Some(view)),
            Err(ChainError::Refused { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let cache_key = format!("proposal {group}/{proposal}");
    let height = state.context.pulse.moment().next_height;
    state.queries.fetch(height, cache_key, view).await
}
