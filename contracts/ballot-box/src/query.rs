//! Answers queries.

use cosmwasm_std::{Binary, Deps, Env, Storage};
use folkmoot_api::ballot_box::{BoxQuery, VoteStage, VoteView};
use folkmoot_api::json::binary;
use folkmoot_api::limits::{DEFAULT_PAGE, MAX_PAGE};

use crate::error::Result;
use crate::state::{BALLOTS, CANDIDATES, DEMANDS, SHARES, Scope};
use crate::vote::LoadedVote;
use crate::{ceremony, winners};

pub fn answer(deps: Deps, env: &Env, query: BoxQuery) -> Result<Binary> {
    Ok(match query {
        BoxQuery::Vote { group, proposal } => binary(&view(
            deps.storage,
            LoadedVote::load(deps, env, &group, proposal)?,
        )?),
        BoxQuery::Ballots {
            group,
            proposal,
            start_after,
            limit,
        } => {
            let first = start_after.map_or(0, |seat| seat.0.saturating_add(1));
            let ballots = BALLOTS.range(deps.storage, Scope::new(&group, proposal), first);
            let limit = limit.unwrap_or(DEFAULT_PAGE).min(MAX_PAGE);
            binary(&ballots.take(limit as usize).collect::<Result<Vec<_>>>()?)
        }
        BoxQuery::Winners { group, proposal } => {
            let vote = LoadedVote::load(deps, env, &group, proposal)?;
            vote.check_stage(VoteStage::Counted)?;
            binary(&winners::count(
                deps.storage,
                vote.scope,
                &vote.settings,
                &vote.tally,
            )?)
        }
        BoxQuery::Ceremony { group, proposal } => binary(&ceremony::view(deps, &group, proposal)?),
    })
}

fn view(storage: &dyn Storage, vote: LoadedVote) -> Result<VoteView> {
    let stage = vote.stage();
    let mut candidates = CANDIDATES.all(storage, vote.candidates_scope())?;
    if stage != VoteStage::Notice {
        candidates.retain(|one| vote.settings.candidates.contains(&one.seat));
    }
    Ok(VoteView {
        formalities: vote.settings.formalities,
        stage,
        voters: vote.settings.voters,
        turnout: vote.tally.turnout,
        candidates,
        demands: DEMANDS.load(storage, vote.scope)?.unwrap_or_default(),
        question: vote.settings.question,
        shares: SHARES.all(storage, vote.scope)?,
        totals: vote.tally.totals,
    })
}
