//! Applies the bylaws to a proposal: notice, recusal and secrecy.
//!
//! Opening a proposal never calls the ballot box, and changing the bylaws or the tellers is never secret. A broken box or
//! lost keys therefore can't lock the group.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::bylaws::{Bylaws, BylawsView, Formalities, Method};
use folkmoot_api::meetings::MAX_AHEAD;
use folkmoot_rules::{Moved, outcome};

use crate::action::{Action, ActionKind};
use crate::bylaws::support::Office;
use crate::error::{BylawsError, ContractError, SecrecyNeed};
use crate::events::Event;
use crate::limits::{MAX_DELEGATORS, MAX_STV_VOTERS, MIN_SECRET_BALLOTS};
use crate::msg::{Height, ProposalId};
use crate::state::bylaws::settings::check_range;
use crate::state::bylaws::{secrecy, settings};
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::status::load_terms;
use crate::state::proposals::{equal_votes, proposal_store, recusal, voting_start};
use crate::state::response::Response;

/// With fewer voters, a minority could demand secrecy and then stay away, leaving too few ballots to count.
const MIN_VOTERS_TO_DEMAND: u32 = 2 * MIN_SECRET_BALLOTS - 1;

/// Sets the formalities of a proposal that is about to open, and adjusts its deadline and electorate. For a motion,
/// `opens_at` is when its meeting starts voting, in Unix seconds.
#[inline(never)]
pub(crate) fn set_formalities_and_voting_times(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    actions: &[Action],
    sunset: Option<u64>,
    opens_at: Option<u64>,
) -> Result<(), ContractError> {
    // The bylaws are about the members' votes. An office votes at once, and in the open.
    if proposal.deciding_office().is_some() {
        return Ok(());
    }
    let state = settings::load(storage);
    let wait = opens_at.map(|at| at.saturating_sub(proposal.opened_at));
    let mut formalities = Box::<Formalities>::default();
    let needed = match (&state.bylaws, actions) {
        (Some(bylaws), _) => set_secrecy_recusal_and_get_notice(
            storage,
            &state,
            bylaws,
            proposal,
            actions,
            wait,
            &mut formalities,
        )?,
        (None, [Action::Elect(_)]) => return Err(BylawsError::Missing.into()),
        (None, _) if wait.is_none() => return Ok(()),
        (None, _) => {
            formalities.max_proxies = u32::try_from(MAX_DELEGATORS).unwrap_or(u32::MAX);
            0
        }
    };
    let notice = wait.unwrap_or(needed);
    check_range("the seconds of notice", notice, needed, MAX_AHEAD)?;
    set_notice_and_counting_times(proposal, formalities, notice, sunset.unwrap_or(u64::MAX))
}

/// Fills in what the bylaws require, apart from the times. Returns the notice that they require, in seconds. `wait` is
/// the time until a motion's meeting.
fn set_secrecy_recusal_and_get_notice(
    storage: &dyn Storage,
    state: &BylawsView,
    bylaws: &Bylaws,
    proposal: &mut Proposal,
    actions: &[Action],
    wait: Option<u64>,
    formalities: &mut Formalities,
) -> Result<u64, ContractError> {
    formalities.max_proxies = bylaws.max_proxies;
    if bylaws.recusal {
        formalities.recused = recusal::recuse_subject_if_safe(storage, proposal, actions)?;
    }
    // Member groups are asked at once, so a joint decision can have no notice.
    let mut needs_notice =
        includes_any_kind(&bylaws.notice_for, actions) && proposal.groups.seats == 0;
    let mut obstacle =
        secrecy::missing_requirement(proposal.ballot_options, proposal.electorate.seats);
    match actions {
        _ if proposal.is_mirror() => {
            needs_notice = false;
            formalities.secret =
                bylaws.secret_upstream && matches!(proposal.origin, StoredOrigin::Mirror { .. });
        }
        // These must be decided before another decision takes effect.
        [Action::Veto { .. } | Action::Rescind { .. }] => needs_notice = false,
        [Action::AdoptBylaws(_) | Action::ChangeBylaws(_) | Action::AppointTellers(_)] => {
            obstacle = Some(SecrecyNeed::OtherKind)
        }
        [Action::Elect(election)] => {
            if election.method == Method::ScottishStv {
                let voters = proposal.electorate.seats.into();
                check_range("the number of voters", voters, 1, MAX_STV_VOTERS.into())?;
                obstacle = Some(SecrecyNeed::Marks);
            }
            (needs_notice, formalities.secret) = (true, bylaws.secret_elections);
            formalities.election = Some((**election).clone());
            let closes_at = proposal
                .deadline
                .saturating_add(wait.unwrap_or(bylaws.notice.0));
            let office = Office::load(storage, proposal, &election.role, closes_at)?;
            formalities.min_support = Some(office.min_support(election, bylaws.min_support));
        }
        _ => formalities.secret = includes_any_kind(&bylaws.secret_for, actions),
    }
    let is_equal = has_equal_votes(proposal);
    let can_demand = needs_notice
        && bylaws.secret_on_demand.is_some()
        && proposal.electorate.seats >= MIN_VOTERS_TO_DEMAND;
    if obstacle.is_none() && (formalities.secret || can_demand) {
        let can_count = state.key_ready && secrecy::has_enough_tellers(storage, state)?;
        obstacle = (!can_count).then_some(SecrecyNeed::Tellers);
    }
    match obstacle {
        _ if !is_equal && formalities.uses_box() => return Err(BylawsError::Unequal.into()),
        Some(needs) if formalities.secret => return Err(BylawsError::NoSecrecy { needs }.into()),
        None if is_equal && (formalities.secret || can_demand) => {
            formalities.tellers = Some(state.appointed_by);
            formalities.counting = bylaws.counting;
            formalities.secret_on_demand = bylaws.secret_on_demand;
        }
        _ => {}
    }
    if formalities.uses_box() || formalities.tellers.is_some() {
        formalities.ballot_box = bylaws.ballot_box.clone();
    }
    Ok(if needs_notice { bylaws.notice.0 } else { 0 })
}

/// Whether every voter is a person with one vote, which the ballot box requires.
fn has_equal_votes(proposal: &Proposal) -> bool {
    proposal.groups.seats == 0 && proposal.electorate.weight == u64::from(proposal.electorate.seats)
}

/// Puts the notice before the voting period, and the count after it. The group's sunset shortens only the voting period.
fn set_notice_and_counting_times(
    proposal: &mut Proposal,
    mut formalities: Box<Formalities>,
    notice: u64,
    sunset: u64,
) -> Result<(), ContractError> {
    let mut counting = if formalities.secret {
        formalities.counting.0
    } else {
        0
    };
    if proposal.is_mirror() {
        // The joint group was promised a lead time, so the count takes up to half of the voting period instead.
        counting = counting.min(proposal.deadline.saturating_sub(proposal.opened_at) / 2);
    } else {
        // A vote that can still become secret leaves time for the count too, or the demand would be a veto.
        let needed = notice.saturating_add(formalities.counting.0);
        let left = sunset.saturating_sub(proposal.opened_at).saturating_sub(1);
        if needed > left {
            return Err(BylawsError::BeyondSunset {
                max: left,
                found: needed,
            }
            .into());
        }
        let latest = sunset.saturating_sub(formalities.counting.0);
        let closes_at = proposal.deadline.saturating_add(notice).min(latest);
        proposal.deadline = closes_at.saturating_add(counting);
    }
    formalities.opens_at = proposal.opened_at.saturating_add(notice);
    formalities.closes_at = proposal.deadline.saturating_sub(counting);
    proposal.formalities = Some(formalities);
    Ok(())
}

fn includes_any_kind(kinds: &[ActionKind], actions: &[Action]) -> bool {
    kinds.iter().any(|kind| match actions {
        [] => *kind == ActionKind::Statement,
        _ => actions.iter().any(|action| action.counts_as(*kind)),
    })
}

/// A new version keeps the proposal's formalities, so it must not need others.
pub(crate) fn check_amendment_keeps_formalities(
    storage: &dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
    actions: &[Action],
) -> Result<(), ContractError> {
    let is_allowed = match (actions, &settings::load(storage).bylaws) {
        ([Action::Elect(_)], _) => return Err(BylawsError::ElectionAlone.into()),
        (_, None) => true,
        _ if proposal.deciding_office().is_some() => true,
        (_, Some(bylaws)) => {
            let before = proposal_store::actions(storage, id);
            let had_notice = includes_any_kind(&bylaws.notice_for, &before)
                || !includes_any_kind(&bylaws.notice_for, actions);
            let has_recusal = proposal
                .formalities()
                .is_some_and(|required| required.recused.is_some());
            had_notice && !has_recusal && !includes_any_kind(&bylaws.secret_for, actions)
        }
    };
    if !is_allowed {
        return Err(BylawsError::Amendment.into());
    }
    Ok(())
}

/// Makes a vote secret on the members' demand.
pub(crate) fn make_secret(storage: &mut dyn Storage, id: ProposalId) -> Result<(), ContractError> {
    let mut proposal = proposal_store::load(storage, id)?;
    if let Some(required) = proposal
        .formalities
        .as_mut()
        .filter(|required| required.tellers.is_some())
    {
        required.secret = true;
        proposal.deadline = required.counting.after(required.closes_at);
    }
    proposal_store::save_fixed_record(storage, id, &proposal);
    voting_start::record_secrecy_demand(storage, id);
    Ok(())
}

/// Takes the tally from the ballot box. The count of a secret ballot also decides the proposal.
#[inline(never)]
pub(crate) fn set_tally_from_ballot_box(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    votes: [u32; 3],
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(storage, id)?;
    let at = env.block.time.seconds();
    if !proposal.uses_ballot_box() || proposal.phase_from_record_alone(at).is_none() {
        return Err(BylawsError::NotInBox.into());
    }
    proposal.tally = equal_votes::tally_from_counts(votes);
    if proposal
        .formalities()
        .is_some_and(|required| required.secret)
    {
        let outcome = outcome(
            &load_terms(storage, &proposal)?.round.rule,
            &proposal.electorate,
            &proposal.tally,
        );
        proposal.record_outcome(Moved { at, outcome }, Height(env.block.height), false);
        response = response.add_event(Event::ProposalDecided {
            proposal: id,
            outcome,
            by_group_account: false,
        });
    }
    proposal_store::save_state(storage, id, &proposal);
    Ok(response)
}
