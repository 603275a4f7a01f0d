//! Puts an election's winners in office. The ballot box knows only the ballots, so this allows for what has changed in
//! the group since the election was called.

use cosmwasm_std::{DepsMut, Env, Response, StdResult, Storage};
use folkmoot_api::ballot_box::Candidate;
use folkmoot_api::bylaws::{Election, Method, Seating};
use folkmoot_wire::Tree;

use crate::bylaws::support::Office;
use crate::error::{BylawsError, ContractError};
use crate::msg::{ProposalId, SeatId};
use crate::proposals::decision::moment;
use crate::proposals::proposal::Proposal;
use crate::proposals::{book, runoff};
use crate::querier;
use crate::roles::filling;
use crate::seats::registry;
use crate::special_rules::history::{self, Step};
use crate::table::Table;
use crate::treasury::stakes::changed_holder_since;

const SEATINGS: Table<u64, Seating> = Table::new("6");

pub(crate) fn load(storage: &dyn Storage, id: ProposalId) -> StdResult<Option<Seating>> {
    SEATINGS.may_load(storage, id.0)
}

/// The ballot box's count.
struct Count {
    elected: Vec<SeatId>,
    tied: Vec<SeatId>,
    candidates: Vec<Candidate>,
    support: Vec<u32>,
    turnout: u32,
}

impl Count {
    fn read(vote: &Tree, winners: &Tree) -> StdResult<Self> {
        Ok(Self {
            elected: winners.field("elected")?,
            tied: winners.field("tied")?,
            candidates: vote.field("candidates")?,
            support: winners.field("support")?,
            turnout: vote.field("turnout")?,
        })
    }

    fn support_of(&self, seat: SeatId) -> u32 {
        let position = self
            .candidates
            .iter()
            .position(|candidate| candidate.seat == seat);
        position
            .and_then(|position| self.support.get(position).copied())
            .unwrap_or(0)
    }
}

/// Action: replaces the outgoing holders with the winners. A tie opens one run-off for the remaining places.
#[inline(never)]
pub(crate) fn perform(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    mut election: Box<Election>,
) -> Result<Response, ContractError> {
    let proposal = book::load(deps.storage, id)?;
    let formalities = proposal.formalities().ok_or(BylawsError::Missing)?;
    let group = env.contract.address.as_str();
    let ask = |query| querier::ballot_box(&deps.querier, &formalities.ballot_box, query, group, id);
    let count = Count::read(&ask("vote")?, &ask("winners")?)?;
    let office = Office::load(
        deps.storage,
        &proposal,
        &election.role,
        formalities.closes_at,
    )?;
    let (seating, has_room) = plan(deps.storage, env, &proposal, &election, &office, &count)?;
    let role = Some(election.role.as_str());
    for seat in &seating.released {
        if office.is_mid_term(*seat) {
            history::set_recalled(deps.storage, *seat, true)?;
        }
        response = filling::release(deps, env, response, *seat, role)?;
    }
    let opened = proposal.opened_height();
    for seat in &seating.seated {
        history::set_recalled(deps.storage, *seat, false)?;
        if !office.roster.is_held_by(*seat, env.block.time.seconds()) {
            history::note_role(deps.storage, env, &election.role, Step::Executing)?;
        }
        response = filling::appoint(deps, env, response, opened, *seat, role, false)?;
    }
    SEATINGS.save(deps.storage, id.0, &seating);
    if count.tied.is_empty() || formalities.runoff_of.is_some() || !has_room {
        return Ok(response);
    }
    let won = u32::try_from(count.elected.len()).unwrap_or(u32::MAX);
    election.places = election.places.saturating_sub(won);
    election.outgoing = seating.staying;
    election.outgoing.truncate(election.places as usize);
    runoff::open(deps.storage, env, response, (id, proposal), election)
}

/// Returns the winners who are still members, and who have the support that the office needs.
fn eligible_winners(
    storage: &dyn Storage,
    proposal: &Proposal,
    office: &Office,
    count: &Count,
) -> Result<Vec<SeatId>, ContractError> {
    let mut winners = Vec::new();
    for &seat in &count.elected {
        let is_gone = registry::load(storage, seat)?.has_left()
            || changed_holder_since(storage, seat, proposal.opened_height())?;
        let yes = count.support_of(seat);
        let no = count.turnout.saturating_sub(yes);
        if !is_gone && (!office.has_powers || office.would_pass(proposal, yes, no)) {
            winners.push(seat);
        }
    }
    Ok(winners)
}

/// Seats as many winners as fit, in the order of the count. A holder leaves only to make room for a winner. Also returns
/// whether a run-off would have a place to fill.
fn plan(
    storage: &dyn Storage,
    env: &Env,
    proposal: &Proposal,
    election: &Election,
    office: &Office,
    count: &Count,
) -> Result<(Seating, bool), ContractError> {
    let now = moment(env);
    let opened = proposal.opened_height();
    let roster = &office.roster;
    let would_recall = |yes| office.would_recall(proposal, yes, count.turnout.saturating_sub(yes));
    let winners = eligible_winners(storage, proposal, office, count)?;
    let mut seating = Seating::default();
    // Counts the election's places that are occupied, while `holders` counts those of the whole role.
    let mut occupied = 0_usize;
    for is_tied in [true, false] {
        for &seat in &election.outgoing {
            if count.tied.contains(&seat) == is_tied && roster.is_held_by(seat, now.at) {
                occupied = occupied.saturating_add(1);
                if !winners.contains(&seat) {
                    seating.staying.push(seat);
                }
            }
        }
    }
    // A holder who came in by rotation or acclamation during the election gives way to a winner.
    let gives_way = |seat: SeatId| {
        !election.outgoing.contains(&seat)
            && roster
                .called_since(opened, now)
                .any(|called| called == seat)
    };
    let mut holders = roster
        .holders(now.at)
        .filter(|holder| !gives_way(holder.seat))
        .count();
    for winner in winners {
        let is_new = usize::from(!roster.is_held_by(winner, now.at) || gives_way(winner));
        let over_election = occupied
            .saturating_add(is_new)
            .saturating_sub(election.places as usize);
        let excess = holders
            .saturating_add(is_new)
            .saturating_sub(office.places)
            .max(over_election);
        let mut replaced = Vec::new();
        for &holder in seating.staying.iter().rev() {
            let mut yes = count.support_of(winner);
            if election.method == Method::ScottishStv {
                // A ballot that ranks both may prefer the holder.
                yes = yes.min(count.turnout.saturating_sub(count.support_of(holder)));
            }
            if replaced.len() < excess && (!office.is_mid_term(holder) || would_recall(yes)) {
                replaced.push(holder);
            }
        }
        if replaced.len() == excess {
            occupied = occupied.saturating_add(is_new).saturating_sub(excess);
            holders = holders.saturating_add(is_new).saturating_sub(excess);
            seating.staying.retain(|seat| !replaced.contains(seat));
            for holder in replaced {
                seating.released.insert(0, holder);
            }
            seating.seated.push(winner);
        }
    }
    let has_room = holders.saturating_sub(seating.staying.len()) < office.places;
    Ok((seating, has_room))
}
