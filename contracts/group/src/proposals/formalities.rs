//! Applies the bylaws to a proposal: notice, recusal and secrecy.
//!
//! Opening a proposal never calls the ballot box, and changing the bylaws or the tellers is never secret. A broken box or
//! lost keys therefore can't lock the group.

use cosmwasm_std::{Env, Response, Storage};
use folkmoot_api::bylaws::{BylawsView, Election, Formalities, Method};
use folkmoot_rules::{BallotOptions, Moved, Ratio, Tally, UNITS_PER_WEIGHT, outcome};

use crate::action::{Action, ActionKind};
use crate::bylaws::settings::{self, check_range};
use crate::error::{BylawsError, ContractError};
use crate::events::Event;
use crate::limits::{MAX_STV_VOTERS, MIN_SECRET_BALLOTS};
use crate::msg::{Height, ProposalId, SeatId};
use crate::proposals::book;
use crate::proposals::decision::terms;
use crate::proposals::proposal::{Proposal, StoredOrigin};
use crate::roles::roster::Roster;
use crate::seats::registry;

/// With fewer voters, a minority could demand secrecy and then stay away, leaving too few ballots to count.
const MIN_VOTERS_TO_DEMAND: u32 = 2 * MIN_SECRET_BALLOTS - 1;

/// An election is a recall if it replaces a holder whose term lasts longer than this: 90 days.
const END_OF_TERM_SECONDS: u64 = 90 * 24 * 60 * 60;

/// Sets the formalities of a proposal that is about to open, and adjusts its deadline and electorate.
#[inline(never)]
pub(super) fn apply(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    actions: &[Action],
    sunset: Option<u64>,
) -> Result<(), ContractError> {
    let state = settings::load(storage)?;
    let Some(bylaws) = &state.bylaws else {
        return match actions {
            [Action::Elect(_)] => Err(BylawsError::Missing.into()),
            _ => Ok(()),
        };
    };
    let mut found = Box::<Formalities>::default();
    found.max_proxies = bylaws.max_proxies;
    if bylaws.recusal {
        found.recused = recuse(storage, proposal, actions)?;
    }
    // Member groups are asked at once, so a joint decision can have no notice.
    let mut needs_notice = covers(&bylaws.notice_for, actions) && proposal.groups.seats == 0;
    let mut obstacle = obstacle_to_secrecy(storage, &state, proposal)?;
    match actions {
        _ if proposal.is_mirror() => {
            needs_notice = false;
            found.secret =
                bylaws.secret_upstream && matches!(proposal.origin, StoredOrigin::Mirror { .. });
        }
        // These must be decided before another decision takes effect.
        [Action::Veto { .. } | Action::Rescind { .. }] => needs_notice = false,
        [Action::AdoptBylaws(_) | Action::AppointTellers(_)] => {
            obstacle = Some("another kind of proposal")
        }
        [Action::Elect(election)] => {
            if election.method == Method::ScottishStv {
                let voters = proposal.electorate.seats.into();
                check_range("the number of voters", voters, 1, MAX_STV_VOTERS.into())?;
                obstacle = Some("marks instead of rankings");
            }
            (needs_notice, found.secret) = (true, bylaws.secret_elections);
            found.election = Some((**election).clone());
            let share = min_support(storage, proposal.opened_at, election, bylaws.min_support)?;
            found.min_support = Some(share);
        }
        _ => found.secret = covers(&bylaws.secret_for, actions),
    }
    let is_equal = proposal.groups.seats == 0
        && proposal.electorate.weight == u64::from(proposal.electorate.seats);
    let can_demand = needs_notice
        && bylaws.secret_on_demand.is_some()
        && proposal.electorate.seats >= MIN_VOTERS_TO_DEMAND;
    match obstacle {
        _ if !is_equal && found.uses_box() => return Err(BylawsError::Unequal.into()),
        Some(need) if found.secret => return Err(BylawsError::NoSecrecy(need).into()),
        None if is_equal && (found.secret || can_demand) => {
            found.tellers = Some(state.appointed_by);
            found.counting = bylaws.counting;
            found.secret_on_demand = bylaws.secret_on_demand;
        }
        _ => {}
    }
    if found.uses_box() || found.tellers.is_some() {
        found.ballot_box = bylaws.ballot_box.clone();
    }
    let notice = if needs_notice { bylaws.notice.0 } else { 0 };
    schedule(proposal, found, notice, sunset.unwrap_or(u64::MAX))
}

/// Puts the notice before the voting period, and the count after it. The group's sunset shortens only the voting period.
fn schedule(
    proposal: &mut Proposal,
    mut found: Box<Formalities>,
    notice: u64,
    sunset: u64,
) -> Result<(), ContractError> {
    let mut counting = if found.secret { found.counting.0 } else { 0 };
    if proposal.is_mirror() {
        // The joint group was promised a lead time, so the count takes up to half of the voting period instead.
        counting = counting.min(proposal.deadline.saturating_sub(proposal.opened_at) / 2);
    } else {
        // A vote that can still become secret leaves time for the count too, or the demand would be a veto.
        let needed = notice.saturating_add(found.counting.0);
        let left = sunset.saturating_sub(proposal.opened_at).saturating_sub(1);
        let what = "the seconds of notice and counting before the sunset";
        check_range(what, needed, 0, left)?;
        let latest = sunset.saturating_sub(found.counting.0);
        let closes_at = proposal.deadline.saturating_add(notice).min(latest);
        proposal.deadline = closes_at.saturating_add(counting);
    }
    found.opens_at = proposal.opened_at.saturating_add(notice);
    found.closes_at = proposal.deadline.saturating_sub(counting);
    proposal.formalities = Some(found);
    Ok(())
}

/// An election has no No vote, so a recall needs half of the ballots. Blank ballots then keep the holders in office.
fn min_support(
    storage: &dyn Storage,
    now: u64,
    election: &Election,
    usual: Ratio,
) -> Result<Ratio, ContractError> {
    let roster = Roster::load(storage, Some(&election.role))?;
    let later = now.saturating_add(END_OF_TERM_SECONDS);
    let is_recall = election
        .outgoing
        .iter()
        .any(|seat| roster.is_held_by(*seat, later));
    Ok(if is_recall && usual.reached_by(1, 2) {
        Ratio::HALF
    } else {
        usual
    })
}

fn covers(kinds: &[ActionKind], actions: &[Action]) -> bool {
    kinds.iter().any(|kind| match actions {
        [] => *kind == ActionKind::Statement,
        _ => actions.iter().any(|action| action.kind() == Some(*kind)),
    })
}

/// Returns the member whom a proposal is about. It must have only one action, or a proposer could take the vote from an
/// opponent on any matter.
const fn subject(actions: &[Action]) -> Option<SeatId> {
    match actions {
        [
            Action::RemoveSeat { seat }
            | Action::ChangeSeat { seat, .. }
            | Action::Release { seat, .. },
        ] => Some(*seat),
        _ => None,
    }
}

/// Takes the proposal's subject out of the electorate. That must not let one voter decide alone, as among two voters or
/// with unequal weights, nor take away the subject's right to block under a consent rule.
fn recuse(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    actions: &[Action],
) -> Result<Option<SeatId>, ContractError> {
    let Some(id) = subject(actions) else {
        return Ok(None);
    };
    let seat = registry::load(storage, id)?;
    let weight = proposal.weight_of(storage, id, &seat)?;
    let all = &mut proposal.electorate;
    let is_safe =
        all.seats > 2 && all.weight == u64::from(all.seats) && proposal.concerned.is_empty();
    if weight == 0 || seat.is_group() || !is_safe {
        return Ok(None);
    }
    all.weight = all.weight.saturating_sub(weight);
    all.seats = all.seats.saturating_sub(1);
    Ok(Some(id))
}

/// Returns what a secret ballot needs but lacks, apart from equal votes.
fn obstacle_to_secrecy(
    storage: &dyn Storage,
    state: &BylawsView,
    proposal: &Proposal,
) -> Result<Option<&'static str>, ContractError> {
    if proposal.ballot_options != BallotOptions::Vote {
        return Ok(Some("a threshold rule instead of consent"));
    }
    if proposal.electorate.seats < MIN_SECRET_BALLOTS {
        return Ok(Some("at least 5 voters"));
    }
    if let (Some(tellers), true) = (&state.tellers, state.key_ready) {
        let mut missing = tellers.threshold;
        for seat in &tellers.seats {
            missing = missing.saturating_sub((!registry::load(storage, *seat)?.has_left()).into());
            if missing == 0 {
                return Ok(None);
            }
        }
    }
    Ok(Some("enough tellers who have set up their key"))
}

/// A new version keeps the proposal's formalities, so it must not need others.
pub(super) fn check_amendment(
    storage: &dyn Storage,
    id: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    let is_allowed = match (actions, &settings::load(storage)?.bylaws) {
        ([Action::Elect(_)], _) => return Err(BylawsError::ElectionAlone.into()),
        (_, None) => true,
        (_, Some(bylaws)) => {
            let before = book::actions(storage, id)?;
            let had_notice =
                covers(&bylaws.notice_for, &before) || !covers(&bylaws.notice_for, actions);
            had_notice && !covers(&bylaws.secret_for, actions)
        }
    };
    match is_allowed {
        true => Ok(()),
        false => Err(BylawsError::Amendment.into()),
    }
}

/// Makes a vote secret on the members' demand.
pub(crate) fn make_secret(storage: &mut dyn Storage, id: ProposalId) -> Result<(), ContractError> {
    let mut proposal = book::load(storage, id)?;
    if let Some(found) = proposal
        .formalities
        .as_mut()
        .filter(|found| found.tellers.is_some())
    {
        found.secret = true;
        proposal.deadline = found.counting.after(found.closes_at);
    }
    book::save_record(storage, id, &proposal);
    Ok(())
}

/// Takes the tally from the ballot box. The count of a secret ballot also decides the proposal.
#[inline(never)]
pub(crate) fn set_tally(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    [yes, no, abstain]: [u32; 3],
) -> Result<Response, ContractError> {
    let mut proposal = book::load(storage, id)?;
    let at = env.block.time.seconds();
    if !proposal.uses_box() || proposal.known_phase(at).is_none() {
        return Err(BylawsError::NotInBox.into());
    }
    let tally = &mut proposal.tally;
    *tally = Tally::default();
    for (measure, unit) in [(&mut tally.seats, 1), (&mut tally.weight, UNITS_PER_WEIGHT)] {
        let scaled = |votes: u32| u128::from(votes).wrapping_mul(unit);
        (measure.yes, measure.no, measure.abstain) = (scaled(yes), scaled(no), scaled(abstain));
    }
    if proposal.formalities().is_some_and(|found| found.secret) {
        let outcome = outcome(
            &terms(storage, &proposal)?.round.rule,
            &proposal.electorate,
            &proposal.tally,
        );
        proposal.decide(Moved { at, outcome }, Height(env.block.height), false);
        response = response.add_event(Event::ProposalDecided {
            proposal: id,
            outcome,
            by_group_account: false,
        });
    }
    book::save(storage, id, &proposal);
    Ok(response)
}
