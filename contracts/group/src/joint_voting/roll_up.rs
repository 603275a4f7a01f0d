//! Roll-up: a mirror's outcome becomes the group's single vote in the parent group. Anybody may trigger it, so a
//! relayer can't withhold a vote. The contract computes the vote, so a relayer can't forge one.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage, SubMsg};
use folkmoot_rules::{
    Choice, Moved, Outcome, Phase, Signal, UpstreamBallot, outcome, upstream_ballot,
};

use crate::ballots::objections;
use crate::ballots::objections::StoredObjection;
use crate::ballots::vote::phase_for_ballots;
use crate::client::GroupClient;
use crate::error::{ContractError, LinkError, ProposalError};
use crate::events::{About, Attention, Event};
use crate::joint_voting::ask_results::AskResults;
use crate::joint_voting::silence;
use crate::msg::{
    Awaited, CarriedVote, Cast, ExecuteMsg, Height, HouseSays, ProposalId, SeatId, SignalSpec,
    Verdict,
};
use crate::proposals::mirrors::with_verdict;
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::ReviewRequest;
use crate::state::proposals::proposal::{Proposal, RollUp, StoredBallot, StoredOrigin};
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{Assessment, assess};
use crate::state::response::Response;
use crate::state::seats::registry::{find_seat, is_former_group};
use crate::wallet::{compact, written};

/// Message: casts the group's vote in the parent group. Once the vote is cast, further calls change nothing. If the
/// parent group fails, the call is reverted and can be retried.
///
/// # Errors
/// The proposal is not a mirror, or is undecided.
#[inline(never)]
pub fn roll_up_mirror_vote(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut mirror = proposal_store::load(deps.storage, id)?;
    let (StoredOrigin::Mirror {
        group, proposal, ..
    }
    | StoredOrigin::Review {
        group, proposal, ..
    }) = mirror.origin().clone()
    else {
        return Err(ProposalError::NotAMirror { proposal: id }.into());
    };
    if mirror.is_rolled_up() {
        return Ok(Response::new());
    }
    let assessment = assess(deps.storage, env, &mirror)?;
    if !assessment.ripe {
        return Err(ProposalError::Undecided {
            proposal: id,
            until: assessment.ends,
            now: env.block.time.seconds(),
        }
        .into());
    }
    let vote = CarriedVote {
        mirror: id,
        group: written(&group, deps.api)?,
        proposal,
        ballot: upstream_vote_of(&mirror, &assessment)?,
        by_group_account: assessment.terms.is_group_account(&info.sender),
    };
    let known_verdict = verdict_if_late_or_unlinked(deps.storage, env, &mirror, &vote.group);
    close_mirror(
        deps.storage,
        env,
        &mut mirror,
        &assessment,
        &vote,
        known_verdict,
    );
    if let Some(verdict) = known_verdict {
        // The vote is late, or the link has ended, so nothing is sent.
        return Ok(rolled_up_response(&vote, verdict));
    }
    let msg = upstream_vote_msg(&mirror, vote)?;
    Ok(Response::new().add_submessage(msg))
}

/// Returns the mirror's final outcome. A split vote can be final while still assessed as undecided, once everybody has
/// voted.
fn final_outcome(mirror: &Proposal, assessment: &Assessment) -> Outcome {
    match assessment.outcome {
        Outcome::Undecided => outcome(&assessment.rule, mirror.electorate(), &assessment.tally),
        named => named,
    }
}

fn upstream_vote_of(
    mirror: &Proposal,
    assessment: &Assessment,
) -> Result<UpstreamBallot, ContractError> {
    if let StoredOrigin::Review { .. } = mirror.origin() {
        // Only a yes ratifies, so the charter's translation doesn't apply.
        return Ok(UpstreamBallot::Signal(
            match final_outcome(mirror, assessment) {
                Outcome::Passed => Signal::Yes,
                Outcome::NoQuorum => Signal::NotCast,
                _ => Signal::No,
            },
        ));
    }
    Ok(upstream_ballot(
        &assessment.rule,
        &assessment.terms.translation.unwrap_or_default(),
        mirror.electorate(),
        &assessment.tally,
        final_outcome(mirror, assessment),
    )?)
}

/// Returns the verdict if it is known without calling the other group: a vote is late from the joint deadline on, and
/// moot without a link. Only the reviewed group can judge whether a ratification is late, because its window also
/// counts blocks.
fn verdict_if_late_or_unlinked(
    storage: &dyn Storage,
    env: &Env,
    mirror: &Proposal,
    group: &str,
) -> Option<Verdict> {
    let StoredOrigin::Mirror { deadline, .. } = mirror.origin() else {
        let linked = review_store::load_agreed_reviewed(storage, group).is_some();
        return (!linked).then_some(Verdict::Moot);
    };
    let linked = uplinks::load(storage, group)
        .and_then(|uplink| uplink.since_height)
        .is_some_and(|since| since < mirror.electorate_height());
    if !linked {
        Some(Verdict::Moot)
    } else if env.block.time.seconds() >= *deadline {
        Some(Verdict::Late)
    } else {
        None
    }
}

/// Closes the mirror and fixes its outcome. The vote is recorded as counted unless the verdict is known to differ.
fn close_mirror(
    storage: &mut dyn Storage,
    env: &Env,
    mirror: &mut Proposal,
    assessment: &Assessment,
    vote: &CarriedVote,
    known_verdict: Option<Verdict>,
) {
    let now = env.block.time.seconds();
    let moved = Moved {
        at: now.min(assessment.ends),
        outcome: final_outcome(mirror, assessment),
    };
    mirror.record_outcome(moved, Height(env.block.height), vote.by_group_account);
    mirror.record_upstream_vote(RollUp {
        ballot: vote.ballot,
        verdict: known_verdict.unwrap_or(Verdict::Counted),
        at: now,
    });
    if let StoredOrigin::Review { proposal, .. } = mirror.origin()
        && let Some(notice) = review_store::load_request(storage, &vote.group, *proposal)
    {
        let closed = ReviewRequest {
            closed: true,
            ..notice
        };
        review_store::save_request(storage, &vote.group, *proposal, &closed);
    }
    proposal_store::save_state(storage, vote.mirror, mirror);
}

/// Builds the message to the parent group. Errors are not caught, so a failure reverts the whole roll-up.
fn upstream_vote_msg(mirror: &Proposal, vote: CarriedVote) -> Result<SubMsg, ContractError> {
    let execute_msg = match (mirror.origin(), vote.ballot) {
        (StoredOrigin::Review { .. }, UpstreamBallot::Signal(signal)) => ExecuteMsg::HearHouse {
            proposal: vote.proposal,
            says: HouseSays::Ratification(signal),
        },
        (_, ballot) => ExecuteMsg::CountSignal(SignalSpec {
            proposal: vote.proposal,
            version: mirror.version(),
            fallback: matches!(mirror.origin(), StoredOrigin::Mirror { fallback: true, .. }),
            mirror: vote.mirror,
            ballot,
            by_group_account: vote.by_group_account,
        }),
    };
    let msg = GroupClient::new(vote.group.as_str()).execute(&execute_msg, vec![])?;
    let awaited = Awaited::RollUp(vote);
    Ok(SubMsg::reply_on_success(msg, 0).with_payload(awaited.payload()))
}

/// Reply: records the parent group's verdict on the vote.
pub(crate) fn on_verdict(
    deps: DepsMut,
    vote: &CarriedVote,
    verdict: Verdict,
) -> Result<Response, ContractError> {
    if verdict != Verdict::Counted {
        let mut mirror = proposal_store::load(deps.storage, vote.mirror)?;
        mirror.set_upstream_verdict(verdict);
        proposal_store::save_state(deps.storage, vote.mirror, &mirror);
    }
    Ok(rolled_up_response(vote, verdict))
}

/// Message from the contract that asked for a vote: replaces its verdict. A proxy has to answer `counted` before the
/// other site has seen the vote.
///
/// # Errors
/// The proposal is not a mirror that the sender opened.
#[inline(never)]
pub fn receive_corrected_verdict(
    deps: DepsMut,
    info: &MessageInfo,
    id: ProposalId,
    verdict: Verdict,
) -> Result<Response, ContractError> {
    let mut mirror = proposal_store::load(deps.storage, id)?;
    match mirror.origin() {
        StoredOrigin::Mirror { group, .. } | StoredOrigin::Review { group, .. }
            if *group == compact(info.sender.as_str()) => {}
        _ => return Err(ProposalError::NotAMirror { proposal: id }.into()),
    }
    mirror.set_upstream_verdict(verdict);
    proposal_store::save_state(deps.storage, id, &mirror);
    Ok(warn_if_vote_was_lost(Response::new(), id, verdict))
}

fn rolled_up_response(vote: &CarriedVote, verdict: Verdict) -> Response {
    let response = Response::new().add_event(Event::RolledUp {
        mirror: vote.mirror,
        group: &vote.group,
        proposal: vote.proposal,
        ballot: &vote.ballot,
        verdict,
        by_group_account: vote.by_group_account,
    });
    warn_if_vote_was_lost(response, vote.mirror, verdict)
}

fn warn_if_vote_was_lost(response: Response, mirror: ProposalId, verdict: Verdict) -> Response {
    match verdict {
        Verdict::Counted => response,
        Verdict::Late | Verdict::Superseded | Verdict::Moot => {
            response.add_event(Event::AttentionNeeded {
                what: Attention::VoteLost,
                subject: About::Proposal(mirror),
                reason: verdict.as_str(),
            })
        }
    }
}

/// Message from a linked group: counts its seat's vote. A vote that can't be counted gets a verdict instead of an
/// error.
///
/// # Errors
/// The sender never held a group seat here, or the proposal doesn't exist.
#[inline(never)]
pub fn count_signal(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    spec: &SignalSpec,
) -> Result<Response, ContractError> {
    let sender = info.sender.as_str();
    let seat =
        find_seat(deps.storage, sender).filter(|(_, seat)| seat.is_group() && seat.has_joined());
    let Some((seat_id, seat)) = seat else {
        return answer_unlinked_sender(deps.storage, sender);
    };
    let mut proposal = proposal_store::load(deps.storage, spec.proposal)?;
    let weight = proposal.weight_of(deps.storage, seat_id, &seat);
    let asked_in = if spec.fallback {
        Phase::Fallback
    } else {
        Phase::Deciding
    };
    let round_number = proposal.round_number(asked_in);
    let before = proposal_store::ballot(deps.storage, spec.proposal, seat_id);
    let has_voted = before
        .as_ref()
        .is_some_and(|ballot| ballot.turn == round_number);
    let mut response = silence::update_silence_after_vote(
        &mut deps, env, sender, seat_id, &proposal, spec, has_voted,
    );
    let member = Sender {
        seat: seat_id,
        weight,
        has_voted,
    };
    if let Some(verdict) =
        verdict_without_counting(deps.storage, env, spec, &proposal, &member, asked_in)
    {
        return Ok(with_verdict(response, verdict));
    }
    let revision = before.map_or(0, |ballot| ballot.revision).saturating_add(1);
    let ballot_options = proposal.ballot_options_in(asked_in);
    add_to_tally(&mut proposal, asked_in, &member, spec.ballot)?;
    proposal_store::save_state(deps.storage, spec.proposal, &proposal);
    if spec.ballot.choice_on(ballot_options) == Some(Choice::Block) {
        let objection = raise_objection(deps.storage, env, &proposal, seat_id, spec);
        response = response.add_event(objection);
    }
    let ballot = StoredBallot {
        cast: Cast::Upstream {
            ballot: spec.ballot,
            mirror: spec.mirror,
            by_group_account: spec.by_group_account,
        },
        reason: String::new(),
        weight,
        by: vec![compact(&seat.keys().concat())],
        at: env.block.time.seconds(),
        revision,
        turn: round_number,
    };
    proposal_store::save_ballot(deps.storage, spec.proposal, seat_id, &ballot);
    let event = Event::SignalCounted {
        proposal: spec.proposal,
        seat: seat_id,
        ballot: &spec.ballot,
        by_group_account: spec.by_group_account,
    };
    Ok(with_verdict(response.add_event(event), Verdict::Counted))
}

fn add_to_tally(
    proposal: &mut Proposal,
    phase: Phase,
    sender: &Sender,
    mut vote: UpstreamBallot,
) -> Result<(), ContractError> {
    // Every party must agree, so count the group's decision and not its members' split shares.
    if !proposal.parties().is_empty() {
        vote = UpstreamBallot::Signal(vote.signal());
    }
    let ballot_options = proposal.ballot_options_in(phase);
    let voter = proposal.consent_facts_of(sender.seat);
    let tally = proposal.tally_mut(phase);
    Ok(tally.add_upstream_on(ballot_options, voter, &vote, sender.weight)?)
}

/// Answers a sender that holds no group seat: with a verdict if it used to hold one, and otherwise with an error.
fn answer_unlinked_sender(storage: &dyn Storage, sender: &str) -> Result<Response, ContractError> {
    if !is_former_group(storage, sender) {
        return Err(LinkError::None {
            group: sender.into(),
        }
        .into());
    }
    Ok(with_verdict(Response::new(), Verdict::Moot))
}

/// The member group that sent an upstream vote.
struct Sender {
    seat: SeatId,
    weight: u64,
    /// Whether the round already has this seat's vote.
    has_voted: bool,
}

/// Returns the verdict for an upstream vote that must not be added to the tally, or `None` if it must be.
fn verdict_without_counting(
    storage: &dyn Storage,
    env: &Env,
    spec: &SignalSpec,
    proposal: &Proposal,
    sender: &Sender,
    asked_in: Phase,
) -> Option<Verdict> {
    // An unasked seat counts as not cast once the time for asking is over, so it must not be counted again.
    let asked = proposal.version() != spec.version
        || proposal.has_asked_all_groups(asked_in)
        || AskResults::load(storage, spec.proposal, proposal.round_number(asked_in))
            .was_asked(sender.seat);
    if sender.weight == 0 || spec.version > proposal.version() || !asked {
        return Some(Verdict::Moot);
    }
    if spec.version < proposal.version() {
        return Some(Verdict::Superseded);
    }
    if sender.has_voted {
        return Some(Verdict::Counted);
    }
    let takes_ballots = phase_for_ballots(storage, env, spec.proposal, proposal);
    let takes_ballots = takes_ballots.is_ok_and(|phase| phase == asked_in);
    (!takes_ballots).then_some(Verdict::Superseded)
}

/// Records an objection for a group's no under a rule that treats it as a block. The mirror serves as the reason.
fn raise_objection(
    storage: &mut dyn Storage,
    env: &Env,
    proposal: &Proposal,
    seat: SeatId,
    spec: &SignalSpec,
) -> cosmwasm_std::Event {
    let objection = StoredObjection {
        reason: String::new(),
        at: env.block.time.seconds(),
        mirror: Some(spec.mirror),
        ended: None,
    };
    objections::raise(storage, spec.proposal, proposal.version(), seat, &objection);
    Event::ObjectionRaised {
        proposal: spec.proposal,
        version: proposal.version(),
        seat,
    }
    .into()
}
