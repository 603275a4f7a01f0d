//! Queries for proposals, their content, their ballots and the asks to group seats.

use cosmwasm_std::{Api, Deps, Env, StdResult};
use folkmoot_rules::{BallotOptions, Later, Outcome, Phase};

use crate::ballots::vote::OpenProposal;
use crate::charter::LaterStage;
use crate::error::{ContractError, ProposalError};
use crate::joint_voting::ask_results::{AskResult, AskResults};
use crate::limits::MAX_PAGE;
use crate::msg::{
    AskState, AskView, BallotView, CarriedSeat, ConsentView, ContentView, Origin, ProposalId,
    ProposalView, Receipt, RollUpView, SeatId, SeatVoteView, StageView, TextView, WeightView,
};
use crate::state::proposals::proposal::{Proposal, StoredBallot, StoredOrigin, StoredText};
use crate::state::proposals::status::{assess, ended_before_decision};
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::seats::registry;
use crate::state::storage::{collect_filtered_page, page_size};
use crate::wallet::written;

pub(crate) fn proposal_view_by_id(
    deps: Deps,
    env: &Env,
    id: ProposalId,
) -> Result<ProposalView, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    proposal_view(deps, env, id, proposal)
}

pub(crate) fn list(
    deps: Deps,
    env: &Env,
    start_after: Option<ProposalId>,
    limit: Option<u32>,
    newest_first: bool,
) -> Result<Vec<ProposalView>, ContractError> {
    proposal_store::list(deps.storage, start_after, limit, newest_first)
        .into_iter()
        .map(|(id, proposal)| proposal_view(deps, env, id, proposal))
        .collect()
}

fn proposal_view(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    mut proposal: Box<Proposal>,
) -> Result<ProposalView, ContractError> {
    voting_start::refresh_settings_if_vote_not_started(deps.storage, env, id, &mut proposal)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    let roll_up = roll_up_view(&proposal);
    let of_consent = proposal.ballot_options != BallotOptions::Vote;
    let consent = of_consent.then_some(ConsentView {
        phase: assessment.phase,
        may_resolve: assessment.may_resolve,
    });
    let ballot_options = proposal.ballot_options_in(assessment.phase);
    let delay = assessment.terms.total_delay();
    let stages = stage_views(
        assessment.terms.stages,
        &assessment.facts.later,
        &assessment.begun,
    );
    Ok(ProposalView {
        proposal: id,
        version: proposal.version,
        content_hash: proposal.content_hash.into(),
        origin: origin_view(deps.api, proposal.origin)?,
        procedure: assessment.terms.name,
        early_finish: assessment.terms.round.early_finish,
        rule: assessment.rule,
        translation: assessment.terms.translation,
        revoting: proposal.revoting,
        electorate_kind: proposal.kind,
        opened_at: proposal.opened_at,
        opened_height: proposal.opened_height,
        deadline: assessment.ends,
        delay,
        stages,
        execution_window: assessment.terms.execution_window,
        ask_until: assessment.ask_until,
        status: assessment.status,
        outcome: assessment.outcome,
        electorate: proposal.electorate,
        group_electorate: proposal.groups,
        asked: match assessment.phase {
            Phase::Fallback => proposal.contested.fallback.asked,
            Phase::Deciding | Phase::Resolving => proposal.progress.asked,
        },
        tally: assessment.tally,
        roll_up,
        by_group_account: proposal.progress.by_group_account,
        failure: proposal_store::execution_failure_reason(deps.storage, id),
        parties: proposal.parties,
        ballot_options,
        consent,
        concerned: proposal.concerned,
        rounds: assessment.rounds,
        facts: assessment.facts,
        title: proposal.title,
    })
}

/// Describes the stages after the deciding round, with their progress.
fn stage_views(stages: Vec<LaterStage>, facts: &[Later], begun: &[u64]) -> Vec<StageView> {
    let mut begun = begun.iter().copied();
    let view = |(stage, facts): (LaterStage, &Later)| {
        let begun = begun.next();
        let (until, review) = match facts {
            Later::Delay(duration) => (begun.map(|at| duration.after(at)), None),
            Later::Refer(review) => {
                let until = match begun {
                    Some(at) if !review.by_notice() => Some(review.window.after(at)),
                    _ => review.window_end().map(|end| review.held(end.at)),
                };
                (until, Some(review.facts))
            }
        };
        StageView {
            stage,
            begun,
            until,
            review,
        }
    };
    stages.into_iter().zip(facts).map(view).collect()
}

fn origin_view(api: &dyn Api, stored: StoredOrigin) -> StdResult<Origin> {
    Ok(match stored {
        StoredOrigin::Own { seat, .. } => Origin::Own { seat },
        StoredOrigin::Outside { by, .. } => Origin::Outside {
            proposer: written(&by, api)?,
        },
        StoredOrigin::Mirror {
            group,
            proposal,
            version,
            deadline,
            depth,
            fallback,
            ..
        } => Origin::Mirror {
            group: written(&group, api)?,
            proposal,
            version,
            deadline,
            depth,
            fallback,
        },
        StoredOrigin::Review {
            group,
            proposal,
            version,
            deadline,
        } => Origin::Review {
            group: written(&group, api)?,
            proposal,
            version,
            deadline,
        },
    })
}

fn roll_up_view(mirror: &Proposal) -> Option<RollUpView> {
    let stored = mirror.progress.roll_up?;
    Some(RollUpView {
        ballot: stored.ballot,
        verdict: stored.verdict,
        at: stored.at,
        height: mirror.progress.height?,
        by_group_account: mirror.progress.by_group_account,
    })
}

pub(crate) fn content(deps: Deps, id: ProposalId) -> Result<ContentView, ContractError> {
    proposal_store::load(deps.storage, id)?;
    let text = match proposal_store::text(deps.storage, id) {
        None => TextView::None {},
        Some(StoredText::Stored(text)) => TextView::Stored { text },
        Some(StoredText::Carried(sha256)) => TextView::Carried {
            sha256: sha256.into(),
        },
        Some(StoredText::Linked(uri, sha256)) => TextView::Linked {
            uri,
            sha256: sha256.into(),
        },
    };
    Ok(ContentView {
        text,
        actions: proposal_store::actions(deps.storage, id),
    })
}

pub(crate) fn ballot(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    seat: SeatId,
) -> Result<Option<BallotView>, ContractError> {
    let round_number = current_round_number(deps, env, id)?;
    let stored = proposal_store::ballot(deps.storage, id, seat);
    stored
        .map(|ballot| ballot_view(deps.api, seat, ballot, round_number))
        .transpose()
}

/// Returns the number of the round whose ballots currently count.
fn current_round_number(deps: Deps, env: &Env, id: ProposalId) -> Result<u32, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    Ok(match proposal.ballot_options {
        BallotOptions::Vote => proposal.round_number(Phase::Deciding),
        _ => proposal.round_number(assess(deps.storage, env, &proposal)?.phase),
    })
}

pub(crate) fn ballots(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Result<Vec<BallotView>, ContractError> {
    let round_number = current_round_number(deps, env, id)?;
    let page = proposal_store::ballots(deps.storage, id, start_after, limit);
    page.into_iter()
        .map(|(seat, ballot)| ballot_view(deps.api, seat, ballot, round_number))
        .collect()
}

fn ballot_view(
    api: &dyn Api,
    seat: SeatId,
    stored: StoredBallot,
    current_round: u32,
) -> Result<BallotView, ContractError> {
    let StoredBallot {
        cast,
        reason,
        weight,
        by,
        at,
        revision,
        turn: round_number,
    } = stored;
    let by = by.iter().map(|wallet| written(wallet, api));
    Ok(BallotView {
        seat,
        cast,
        reason,
        weight,
        by: by.collect::<StdResult<Vec<_>>>()?.join(","),
        at,
        revision,
        lapsed: round_number != current_round,
    })
}

pub(crate) fn own_and_delegated_weight(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    seat: SeatId,
) -> Result<WeightView, ContractError> {
    let proposal = voting_start::load_with_current_settings(deps.storage, env, id)?;
    let holder = registry::load(deps.storage, seat)?;
    let weight = proposal.weight_of(deps.storage, seat, &holder);
    let carries = if holder.is_delegate() && weight > 0 {
        OpenProposal::load(deps.storage, env, id)
            .and_then(|open| open.delegated_seats(deps.storage, seat))
            .unwrap_or_default()
    } else {
        Vec::new()
    };
    let carries = carries.into_iter().map(|delegator| CarriedSeat {
        seat: delegator.seat,
        weight: delegator.weight,
        choice: delegator.before.map(|before| before.choice),
    });
    Ok(WeightView {
        weight,
        carries: carries.collect(),
    })
}

pub(crate) fn seat_votes(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    seats: &[SeatId],
) -> Result<Vec<SeatVoteView>, ContractError> {
    if seats.len() > MAX_PAGE as usize {
        return Err(ProposalError::TooManyInACall {
            what: "seats",
            limit: MAX_PAGE as usize,
            found: seats.len(),
        }
        .into());
    }
    let proposal = voting_start::load_with_current_settings(deps.storage, env, id)?;
    let round_number = current_round_number(deps, env, id)?;
    let mut votes = Vec::new();
    for &seat in seats {
        let holder = registry::load(deps.storage, seat)?;
        let ballot = proposal_store::ballot(deps.storage, id, seat);
        votes.push(SeatVoteView {
            weight: proposal.weight_of(deps.storage, seat, &holder),
            ballot: ballot
                .map(|ballot| ballot_view(deps.api, seat, ballot, round_number))
                .transpose()?,
        });
    }
    Ok(votes)
}

pub(crate) fn asks_state_per_group_seat(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Result<Vec<AskView>, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    let is_asking_over = env.block.time.seconds() >= assessment.ask_until;
    let asks = AskResults::load(deps.storage, id, proposal.round_number(assessment.phase));
    let wanted = page_size(limit);
    collect_filtered_page(
        start_after,
        wanted,
        |cursor| Ok(registry::group_seats(deps.storage, cursor, wanted)),
        |seat_id, seat| {
            let votes = proposal.weight_of(deps.storage, seat_id, &seat) > 0;
            Ok(votes.then(|| AskView {
                seat: seat_id,
                group: seat.keys().concat(),
                state: ask_state(asks.result_for(seat_id), is_asking_over),
            }))
        },
    )
}

fn ask_state(stored: Option<&AskResult>, is_asking_over: bool) -> AskState {
    match (stored, is_asking_over) {
        (Some(AskResult::Asked { at }), _) => AskState::Asked { at: *at },
        (None, false) => AskState::Waiting {},
        (None, true) => AskState::NotAsked { reason: None },
        (Some(AskResult::Failed { reason }), false) => AskState::Failed {
            reason: reason.clone(),
        },
        (Some(AskResult::Failed { reason }), true) => AskState::NotAsked {
            reason: Some(reason.clone()),
        },
    }
}

pub(crate) fn mirror_of(
    deps: Deps,
    env: &Env,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<ProposalView>, ContractError> {
    match proposal_store::mirror_of(deps.storage, group, proposal) {
        Some(mirror) => proposal_view_by_id(deps, env, mirror).map(Some),
        None => Ok(None),
    }
}

pub(crate) fn receipt(deps: Deps, env: &Env, id: ProposalId) -> Result<Receipt, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    if ended_before_decision(&proposal) {
        return Err(ProposalError::NeverDecided {
            proposal: id,
            status: assessment.status.as_str(),
        }
        .into());
    }
    let decided_at = match proposal.progress.moved {
        Some(moved) => moved.at,
        None if env.block.time.seconds() >= assessment.ends => assessment.ends,
        None => {
            return Err(ProposalError::Undecided {
                proposal: id,
                until: assessment.ends,
                now: env.block.time.seconds(),
            }
            .into());
        }
    };
    let outcome: Outcome = assessment.outcome;
    Ok(Receipt {
        chain_id: env.block.chain_id.clone(),
        group: env.contract.address.to_string(),
        proposal: id,
        version: proposal.version,
        content_hash: proposal.content_hash.into(),
        tally: assessment.tally,
        electorate: proposal.electorate,
        outcome,
        decided_at,
        height: proposal.progress.height,
        by_group_account: proposal.progress.by_group_account,
        parties: proposal.parties,
    })
}
