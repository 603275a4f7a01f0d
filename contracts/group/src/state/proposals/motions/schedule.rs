//! Sets a motion's voting times, postpones them and cancels them.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::changes::quorum_of;
use folkmoot_api::meetings::{
    MAX_AHEAD, MAX_MOTIONS, MIN_NOTICE_OF_MOVE, MIN_VOTING, MeetingSpec, Motion,
};
use folkmoot_rules::{Ended, Outcome, Ratio};

use crate::action::Action;
use crate::charter::Round;
use crate::error::{BylawsError, ContractError};
use crate::events::{Event, MeetingEvent};
use crate::msg::{Height, ProposalId};
use crate::state::bylaws::settings::check_range;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::proposals::motions::records;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::{appeals, applied};
use crate::state::proposals::status::assess;
use crate::state::response::Response;
use crate::state::roles::appointments::check_active_personal_seat;

/// Validates the meeting of a proposal that is about to open, and sets its deadline as if voting opened now. The
/// formalities then put the notice before it.
#[inline(never)]
pub(crate) fn check_meeting_and_set_deadline(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    round: &Round,
    actions: &[Action],
    meeting: MeetingSpec,
) -> Result<Motion, ContractError> {
    // Member groups are asked at once, and a veto or a rescission must be decided before another decision takes effect.
    if proposal.groups.seats > 0
        || matches!(actions, [Action::Veto { .. } | Action::Rescind { .. }])
    {
        return Err(BylawsError::NoMotion.into());
    }
    check_active_personal_seat(storage, meeting.organiser)?;
    let now = proposal.opened_at;
    let length = meeting.closes_at.saturating_sub(meeting.opens_at);
    check_range("the seconds of voting", length, MIN_VOTING, MAX_AHEAD)?;
    let notice = meeting.opens_at.saturating_sub(now);
    check_range(
        "the seconds of notice",
        notice,
        1,
        MAX_AHEAD.saturating_sub(length),
    )?;
    // Without a quorum, one member could decide alone by choosing an hour when nobody else is awake.
    let rules = records::load_meeting_settings(storage).rules;
    let closes_with_meeting = quorum_of(&round.rule).is_some_and(|quorum| quorum != Ratio::LEAST)
        && rules.is_some_and(|rules| rules.are_met_by(&meeting, now));
    let start = if closes_with_meeting {
        now
    } else {
        proposal.deadline
    };
    proposal.deadline = start.saturating_add(length);
    Ok(Motion::new(meeting, closes_with_meeting))
}

/// Stores the meeting of a proposal that has just opened, if it is a motion.
pub(crate) fn save_new_motion(
    storage: &mut dyn Storage,
    response: Response,
    id: ProposalId,
    proposal: &Proposal,
    motion: Option<Motion>,
) -> Response {
    let Some(motion) = motion else {
        return response;
    };
    records::save_motion(storage, id, &motion);
    add_vote_scheduled_event(
        records::mark_group_has_motions(storage, response),
        id,
        proposal,
    )
}

#[inline(never)]
pub(crate) fn add_vote_scheduled_event(
    response: Response,
    id: ProposalId,
    proposal: &Proposal,
) -> Response {
    match proposal.formalities() {
        Some(formalities) => response.add_event(MeetingEvent::VoteScheduled {
            proposal: id,
            opens_at: formalities.opens_at,
            closes_at: formalities.closes_at,
        }),
        None => response,
    }
}

/// Loads a motion that hasn't ended, and whose meeting hasn't started voting.
#[inline(never)]
pub(crate) fn load_waiting_motion(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<(Box<Proposal>, Motion), ContractError> {
    let proposal = proposal_store::load(storage, id)?;
    match records::load_motion(storage, id) {
        Some(motion)
            if proposal.progress.ended.is_none()
                && env.block.time.seconds() < motion.meeting.opens_at =>
        {
            Ok((proposal, motion))
        }
        _ => Err(BylawsError::NotWaiting { proposal: id }.into()),
    }
}

/// Message: moves the start of voting on motions to a later time, or cancels them if there is none.
///
/// # Errors
/// The sender is not a motion's organiser, its voting has opened, or the time is too early or too late.
#[inline(never)]
pub fn postpone_or_cancel(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    motions: &[ProposalId],
    opens_at: Option<u64>,
) -> Result<Response, ContractError> {
    let (sender, _) = caller.seat(info)?;
    check_range(
        "the number of motions",
        motions.len() as u64,
        1,
        MAX_MOTIONS as u64,
    )?;
    let mut response = Response::new();
    for &id in motions {
        let (proposal, mut motion) = load_waiting_motion(deps.storage, env, id)?;
        if motion.meeting.organiser != sender {
            return Err(BylawsError::NotOrganiser.into());
        }
        let delay = match opens_at {
            Some(at) => Some(postpone(deps.storage, env, &proposal, &mut motion, at)?),
            None => None,
        };
        motion.is_cancelled = delay.is_none();
        records::save_motion(deps.storage, id, &motion);
        motion.amendments.push(id);
        response = delay_or_withdraw_all(deps.storage, env, response, &motion.amendments, delay)?;
    }
    appeals::shorten_expulsion_waits(deps.storage, env, response)
}

/// Moves the motion's meeting, and returns the delay in seconds.
fn postpone(
    storage: &dyn Storage,
    env: &Env,
    proposal: &Proposal,
    motion: &mut Motion,
    opens_at: u64,
) -> Result<u64, ContractError> {
    let meeting = &mut motion.meeting;
    if opens_at <= meeting.opens_at {
        return Err(BylawsError::NotLater.into());
    }
    let now = env.block.time.seconds();
    let counting = proposal
        .formalities()
        .map_or(0, |formalities| formalities.counting.0);
    let before_sunset = Group::load(storage)
        .cap_at_sunset(u64::MAX)
        .saturating_sub(proposal.deadline.saturating_add(counting));
    let longest_delay = (proposal.opened_at.saturating_add(MAX_AHEAD))
        .saturating_sub(meeting.closes_at)
        .min(before_sunset);
    let longest_notice = meeting
        .opens_at
        .saturating_add(longest_delay)
        .saturating_sub(now);
    let notice = opens_at.saturating_sub(now);
    check_range(
        "the seconds of notice",
        notice,
        MIN_NOTICE_OF_MOVE,
        longest_notice,
    )?;
    let delay = opens_at.saturating_sub(meeting.opens_at);
    meeting.opens_at = opens_at;
    meeting.closes_at = meeting.closes_at.saturating_add(delay);
    motion.is_postponed = true;
    Ok(delay)
}

/// Delays the votes on proposals by a number of seconds, or withdraws the proposals if there is none.
#[inline(never)]
fn delay_or_withdraw_all(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    proposals: &[ProposalId],
    delay: Option<u64>,
) -> Result<Response, ContractError> {
    for &id in proposals {
        let mut proposal = proposal_store::load(storage, id)?;
        // A blocked amendment is still undecided after its deadline.
        let is_decided = proposal.deadline <= env.block.time.seconds()
            && assess(storage, env, &proposal)?.outcome != Outcome::Undecided;
        if is_decided || proposal.progress.ended.is_some() || proposal.progress.moved.is_some() {
            continue;
        }
        response = match (delay, &mut proposal.formalities) {
            (Some(delay), Some(formalities)) => {
                formalities.opens_at = formalities.opens_at.saturating_add(delay);
                formalities.closes_at = formalities.closes_at.saturating_add(delay);
                proposal.deadline = proposal.deadline.saturating_add(delay);
                proposal_store::save_fixed_record(storage, id, &proposal);
                let actions = proposal_store::actions(storage, id);
                applied::track_affected_seats_and_roles(storage, env, id, &proposal, &actions)?;
                add_vote_scheduled_event(response, id, &proposal)
            }
            _ => {
                proposal.end(Ended::Withdrawn, Height(env.block.height));
                proposal_store::save_state(storage, id, &proposal);
                response.add_event(Event::ProposalWithdrawn { proposal: id })
            }
        };
    }
    Ok(response)
}

/// Withdraws the undecided amendments to a proposal, if it is a motion.
#[inline(never)]
pub(crate) fn withdraw_amendments(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    id: ProposalId,
) -> Result<Response, ContractError> {
    match records::load_motion(storage, id) {
        Some(motion) => delay_or_withdraw_all(storage, env, response, &motion.amendments, None),
        None => Ok(response),
    }
}
