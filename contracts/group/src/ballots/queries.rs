//! Queries for a proposal's objections and earlier versions.

use cosmwasm_std::{Deps, Env};
use folkmoot_rules::{HouseWord, Outcome, Phase};

use crate::ballots::objections;
use crate::ballots::objections::StoredObjection;
use crate::error::ContractError;
use crate::msg::{ObjectionRef, ObjectionState, ObjectionView, ProposalId, VersionView};
use crate::state::proposals::status::assess;
use crate::state::proposals::versions::PastVersion;
use crate::state::proposals::{proposal_store, versions};

pub(crate) fn objections(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    start_after: Option<ObjectionRef>,
    limit: Option<u32>,
) -> Result<Vec<ObjectionView>, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    let review_result = proposal.reviews().first().and_then(|facts| facts.word);
    let was_overridden = match assessment.outcome {
        Outcome::Passed => assessment.phase == Phase::Fallback,
        Outcome::Blocked => matches!(review_result, Some(HouseWord::Yes { .. })),
        _ => false,
    };
    let view = |(reference, stored): (ObjectionRef, StoredObjection)| ObjectionView {
        version: reference.version,
        seat: reference.seat,
        reason: stored.reason,
        mirror: stored.mirror,
        raised_at: stored.at,
        state: match stored.ended {
            Some((how, _)) => how.into(),
            None if reference.version < proposal.version() => ObjectionState::Lapsed,
            None if was_overridden => ObjectionState::NotUpheld,
            None => ObjectionState::Raised,
        },
        ended_at: stored.ended.map(|(_, at)| at),
    };
    let page = objections::list(deps.storage, id, start_after, limit);
    Ok(page.into_iter().map(view).collect())
}

pub(crate) fn versions(deps: Deps, id: ProposalId) -> Result<Vec<VersionView>, ContractError> {
    proposal_store::load(deps.storage, id)?;
    let view = |(version, past): (u32, PastVersion)| {
        let [yes, abstain, stand_aside, block, not_cast] = past.seats;
        VersionView {
            version,
            title: past.title,
            content_hash: past.content_hash.into(),
            opened_at: past.opened_at,
            deadline: past.deadline,
            yes,
            abstain,
            stand_aside,
            block,
            not_cast,
        }
    };
    let earlier_versions = versions::all(deps.storage, id);
    Ok(earlier_versions.into_iter().map(view).collect())
}
