//! Looks up the group and proposal that a request refers to, querying each at most once per block.

use std::sync::Arc;

use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::ProposalView;
use folkmoot_chain::ChainError;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::links::proxy::msg::{Position, ProxyQuery};
use folkmoot_protocol::links::proxy::statement::Proposed;
use folkmoot_rules::ProposalId;

use super::{Intake, problems};
use crate::contract::Roster;

/// How far beyond the newest known proposal to query, because more may have been opened since.
const AHEAD: u64 = 16;

/// Returns a followed group's roster.
pub(super) async fn followed(intake: &Intake, group: &str) -> Result<Arc<Roster>, Problem> {
    if intake.context.follows(group) {
        return match intake.context.rolls.of(group) {
            Some(roster) => Ok(roster),
            None => query_roster(intake, group).await,
        };
    }
    let now = intake.context.pulse.now();
    if !now.started {
        return Err(problems::starting());
    }
    if now.unread.contains_key(group) {
        let detail = detail!("group-unreadable", group);
        return Err(Problem::new(Code::GroupUnreadable, detail).with("group", group));
    }
    let detail = detail!("group-not-followed", group);
    Err(Problem::new(Code::GroupNotFollowed, detail).with("group", group))
}

/// Queries the roster of a group that the engine hasn't read yet.
async fn query_roster(intake: &Intake, group: &str) -> Result<Arc<Roster>, Problem> {
    let roster = async {
        let contract = intake.context.contract(group);
        let (view, seats) = tokio::try_join!(contract.group(), contract.seats())?;
        Ok(Arc::new(Roster::of(&view, seats)))
    };
    let cache_key = format!("roll {group}");
    intake.cached(cache_key, roster).await
}

pub(super) async fn proposal(
    intake: &Intake,
    roster: &Roster,
    group: &str,
    proposal: ProposalId,
) -> Result<ProposalView, Problem> {
    let unknown = || {
        let detail = detail!("group-has-no-proposal", group, proposal);
        Problem::new(Code::ProposalUnknown, detail).with("proposal", proposal.0)
    };
    if proposal.0 > roster.newest.0.saturating_add(AHEAD) {
        return Err(unknown());
    }
    // Proposal numbers have no gaps, so the first missing one rules out all later ones.
    for before in roster.newest.0.saturating_add(1)..proposal.0 {
        view(intake, group, ProposalId(before))
            .await?
            .ok_or_else(unknown)?;
    }
    view(intake, group, proposal).await?.ok_or_else(unknown)
}

/// Whether a followed address represents a group on another site, whose proposals aren't on this chain.
pub(super) async fn is_proxy(intake: &Intake, group: &str) -> Result<bool, Problem> {
    let answers = async {
        let client = &intake.context.client;
        let position: Result<Position, _> = client.smart(group, &ProxyQuery::Position {}).await;
        match position {
            Ok(_) => Ok(true),
            Err(ChainError::Refused { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    };
    intake.cached(format!("is proxy {group}"), answers).await
}

/// Returns a proposal that the local group has opened through a proxy.
pub(super) async fn proposal_by_handle(
    intake: &Intake,
    proxy: &str,
    handle: ProposalId,
) -> Result<Proposed, Problem> {
    let opened = async {
        let query = ProxyQuery::ProposalView { proposal: handle };
        let opened: Result<Proposed, _> = intake.context.client.smart(proxy, &query).await;
        match opened {
            Ok(opened) => Ok(Some(opened)),
            Err(ChainError::Refused { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let cache_key = format!("handle {proxy}/{handle}");
    intake.cached(cache_key, opened).await?.ok_or_else(|| {
        let detail = detail!("group-has-no-proposal", group = proxy, proposal = handle);
        Problem::new(Code::ProposalUnknown, detail).with("proposal", handle.0)
    })
}

/// Returns what the bylaws require of a proposal that exists.
pub(super) async fn formalities(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<Formalities>, Problem> {
    let answer = async {
        match intake.context.contract(group).formalities(proposal).await {
            Err(error) if error.is_unknown_query() => Ok(None),
            answer => answer,
        }
    };
    let cache_key = format!("formalities {group}/{proposal}");
    intake.cached(cache_key, answer).await
}

/// Returns the amendments to a proposal, if it is a motion.
pub(super) async fn amendments(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
) -> Result<Vec<ProposalId>, Problem> {
    let answer = async {
        match intake.context.contract(group).motion(proposal).await {
            Err(error) if error.is_unknown_query() => Ok(None),
            answer => answer,
        }
    };
    let cache_key = format!("motion {group}/{proposal}");
    let motion = intake.cached(cache_key, answer).await?;
    Ok(motion.map(|motion| motion.amendments).unwrap_or_default())
}

/// Returns `None` if the group has no such proposal.
pub(super) async fn view(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<ProposalView>, Problem> {
    let view = async {
        match intake.context.contract(group).proposal(proposal).await {
            Ok(view) => Ok(Some(view)),
            Err(ChainError::Refused { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let cache_key = format!("proposal {group}/{proposal}");
    intake.cached(cache_key, view).await
}
