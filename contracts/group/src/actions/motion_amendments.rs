//! Amendments to motions. Each is a proposal of its own, which the motion's voters decide in the open, by the motion's rule,
//! before the motion's own vote.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::amendment::is_within;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::meetings::MAX_AMENDMENTS;
use folkmoot_rules::Ratio;
use folkmoot_wire::to_json;

use crate::action::{Action, Bill};
use crate::actions::action_list::check_actions;
use crate::error::{BallotError, BylawsError, ContractError, PermissionError};
use crate::events::{Event, coin_list};
use crate::msg::{ProposalId, ProposalSpec, SeatId};
use crate::state::bylaws::settings::check_range;
use crate::state::checks::{check_submitted_text, check_title};
use crate::state::permission::Caller;
use crate::state::proposals::content::{hash_content, to_stored_text};
use crate::state::proposals::motions::schedule::{add_vote_scheduled_event, load_waiting_motion};
use crate::state::proposals::motions::{adoption, records};
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::response::Response;

/// The seconds between the vote on amendments and the vote on their motion, in which the new wording is put in place.
const PAUSE: u64 = 60;
/// The percentage of the voters that must take part in an amendment's short vote, unless the rules allow short votes.
const MIN_TURNOUT_PERCENT: u64 = 51;

pub(crate) fn contains_amendment(actions: &[Action]) -> bool {
    (actions.iter()).any(|action| matches!(action, Action::AmendMotion { .. }))
}

/// Opens a proposal whose only action is `amend_motion`. The motion's own vote then starts later, and ends as before.
#[inline(never)]
pub(crate) fn open_amendment(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    spec: ProposalSpec,
) -> Result<Response, ContractError> {
    let [
        Action::AmendMotion {
            motion: id,
            wording,
        },
    ] = spec.actions.as_slice()
    else {
        return Err(BylawsError::AmendmentAlone.into());
    };
    if !info.funds.is_empty() {
        let coins = coin_list(&info.funds);
        return Err(PermissionError::UnaskedCoins { coins }.into());
    }
    let id = *id;
    let (seat, member) = caller.seat(info)?;
    let (mut proposal, mut motion) = load_waiting_motion(deps.storage, env, id)?;
    if voting_start::load_with_current_settings(deps.storage, env, id)?.weight_of(
        deps.storage,
        seat,
        &member,
    ) == 0
    {
        return Err(BallotError::NotInElectorate { seat, proposal: id }.into());
    }
    check_wording_is_within_motion(deps.storage, id, &proposal, wording)?;
    check_actions(deps.as_ref(), env, &spec.actions)?;
    check_actions(deps.as_ref(), env, &wording.actions)?;
    motion.amendments = live_amendments_if_seat_may_add(deps.storage, &motion.amendments, seat)?;

    let motion_opens_at = motion.meeting.after_amendments();
    let mut formalities = Box::<Formalities>::default();
    formalities.opens_at = motion.meeting.opens_at;
    formalities.closes_at = motion_opens_at.saturating_sub(PAUSE);
    formalities.min_support = if motion.closes_with_meeting {
        Some(Ratio::LEAST)
    } else {
        Ratio::new(MIN_TURNOUT_PERCENT, 100).ok()
    };
    if let Some(motion_formalities) = &mut proposal.formalities {
        motion_formalities.opens_at = motion_opens_at;
        formalities.max_proxies = motion_formalities.max_proxies;
    }
    proposal_store::save_fixed_record(deps.storage, id, &proposal);
    let response = add_vote_scheduled_event(Response::new(), id, &proposal);

    let mut amendment = amendment_record_from_motion(proposal, env, seat, formalities);
    let text = to_stored_text(spec.text)?;
    amendment.content_hash = hash_content(1, &spec.title, text.as_ref(), &spec.actions)?;
    amendment.title = spec.title;
    let opened = proposal_store::insert(deps.storage, &amendment);
    proposal_store::save_content(deps.storage, opened, text.as_ref(), &spec.actions);
    motion.amendments.push(opened);
    records::save_motion(deps.storage, id, &motion);
    let response = response.add_event(Event::ProposalOpened {
        proposal: opened,
        seat: Some(seat),
        deadline: amendment.deadline,
        content_hash: &amendment.content_hash.to_string(),
    });
    Ok(add_vote_scheduled_event(response, opened, &amendment))
}

/// Turns a motion's record into its amendment's. That keeps the procedure, and `opened_height`, which fixes the electorate.
fn amendment_record_from_motion(
    mut record: Box<Proposal>,
    env: &Env,
    seat: SeatId,
    formalities: Box<Formalities>,
) -> Box<Proposal> {
    if let StoredOrigin::Own { procedure, .. } | StoredOrigin::Outside { procedure, .. } =
        record.origin
    {
        record.origin = StoredOrigin::Own { seat, procedure };
    }
    record.opened_at = env.block.time.seconds();
    record.deadline = formalities.closes_at;
    record.formalities = Some(formalities);
    record.acts = true;
    record.newcomers_from = None;
    // Delays and reviews apply to the motion, in its final wording.
    record.path = Some(Vec::new());
    record
}

/// Members who stay away must be able to rely on the notice, so a new wording can only do less.
fn check_wording_is_within_motion(
    storage: &dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
    wording: &ProposalSpec,
) -> Result<(), ContractError> {
    check_title(&wording.title)?;
    check_submitted_text(&wording.text)?;
    Bill::of(&wording.actions)?;
    let actions = proposal_store::actions(storage, id);
    // Leaving out one new member would change whom the other actions refer to. Leaving out a successor would turn a
    // handover into a recall.
    let has_fixed_actions = proposal.newcomers_from.is_some() || proposal.is_handover;
    let keeps_fixed_actions = !has_fixed_actions || to_json(&actions) == to_json(&wording.actions);
    // A recusal would otherwise take a member's vote on a wording that is no longer about them.
    let is_personal =
        |formalities: &Formalities| formalities.election.is_some() || formalities.recused.is_some();
    if proposal.formalities().is_some_and(is_personal) {
        return Err(BylawsError::Unamendable.into());
    }
    if keeps_fixed_actions && wording.parties.is_empty() && is_within(&actions, &wording.actions) {
        return Ok(());
    }
    Err(BylawsError::BeyondMotion.into())
}

/// Returns the amendments that haven't been withdrawn, if a member can add another.
fn live_amendments_if_seat_may_add(
    storage: &dyn Storage,
    amendments: &[ProposalId],
    seat: SeatId,
) -> Result<Vec<ProposalId>, ContractError> {
    let mut live = Vec::new();
    for &id in amendments {
        let amendment = proposal_store::load(storage, id)?;
        if amendment.progress.ended.is_none() {
            if amendment.proposer() == Some(seat) {
                return Err(BylawsError::SecondAmendment.into());
            }
            live.push(id);
        }
    }
    let count = (live.len() as u64).saturating_add(1);
    check_range("the number of amendments", count, 1, MAX_AMENDMENTS as u64)?;
    Ok(live)
}

/// Action: executing any amendment applies the best one. After the motion's first ballot, it changes nothing.
#[inline(never)]
pub(crate) fn adopt_best_if_motion_is_waiting(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(storage, id)?;
    if voting_start::earliest_start_if_waiting(storage, env.block.time.seconds(), id, &proposal)
        .is_some()
    {
        adoption::adopt_best_amendment(storage, env, &mut response, id, &mut proposal)?;
    }
    Ok(response)
}
