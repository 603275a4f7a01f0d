//! Delegation: a seat lets another seat in the group vote for it. A change applies from the next block on. A delegate's
//! ballot counts for the seats that delegated to it when the proposal opened or, if it had notice, when its first ballot
//! arrived. Delegation is not transitive, and a seat's own ballot always overrides its delegate's.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::charter::OWN_PROCEDURES;
use folkmoot_rules::{BallotOptions, Choice, Counted, Phase, next_revision};

use crate::ballots::vote::OpenProposal;
use crate::charter::{CharterSpec, Delegating, UPSTREAM};
use crate::error::{Because, ContractError, DelegationError};
use crate::events::Event;
use crate::limits::{MAX_DELEGATORS, MAX_PERIOD_SECONDS};
use crate::msg::{Cast, SeatId};
use crate::seats::pending_changes;
use crate::state::bylaws::settings;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::permission::Caller;
use crate::state::proposals::proposal::StoredBallot;
use crate::state::proposals::status::{block_moment, load_terms};
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::delegations::Delegation;
use crate::state::seats::keys::KeyChange;
use crate::state::seats::{delegations, registry};

/// Message: delegates the sender's vote, replacing any earlier delegation, or ends the delegation.
///
/// # Errors
/// The sender has no vote, the charter forbids delegation, a procedure is unknown, the delegate is ineligible or has
/// too many delegators, or the end time is out of range.
#[inline(never)]
pub fn delegate_or_end_delegation(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    to: Option<SeatId>,
    procedures: Vec<String>,
    until: u64,
) -> Result<Response, ContractError> {
    let (seat, giver) = caller.seat(info)?;
    let now = block_moment(env);
    match to {
        Some(to) => {
            let given = Delegation {
                to,
                procedures,
                until,
                since_height: now.height,
            };
            if !giver.is_core() {
                return Err(DelegationError::NoVote { seat }.into());
            }
            validate_and_save(deps.storage, now.at, seat, given)?;
            pending_changes::check_sender_and_record_change(
                deps.storage,
                env,
                info,
                seat,
                &giver,
                KeyChange::Delegation,
            )?;
        }
        None if delegations::end(deps.storage, now, seat) => {}
        None => return Err(DelegationError::Nobody { seat }.into()),
    }
    Ok(Response::new().add_event(Event::DelegationChanged { seat, to, until }))
}

fn validate_and_save(
    storage: &mut dyn Storage,
    now: u64,
    seat: SeatId,
    mut given: Delegation,
) -> Result<(), ContractError> {
    let (to, until) = (given.to, given.until);
    let (_, charter) = charter_in_force(storage);
    dedup_and_check_procedures(charter.spec(), &mut given.procedures)?;
    let limit = now.saturating_add(MAX_PERIOD_SECONDS);
    if until <= now || until > limit {
        return Err(DelegationError::Until { now, limit, until }.into());
    }
    let mut delegate = load_active(storage, to)?;
    let why = if delegate.is_group() {
        Because::DelegateIsGroup
    } else {
        Because::SameSeat
    };
    if to == seat || delegate.is_group() {
        return Err(DelegationError::Delegate {
            seat: to,
            of: seat,
            why,
        }
        .into());
    }
    let limit = match &settings::load(storage).bylaws {
        Some(bylaws) => bylaws.max_proxies as usize,
        None => MAX_DELEGATORS,
    };
    if !delegations::end_and_replace_if_room(storage, now, seat, &given, limit) {
        return Err(DelegationError::Full { seat: to, limit }.into());
    }
    registry::mark_as_delegate(storage, to, &mut delegate);
    Ok(())
}

/// Deduplicates the procedure names, and checks that the charter allows delegation and has these procedures.
fn dedup_and_check_procedures(
    spec: &CharterSpec,
    names: &mut Vec<String>,
) -> Result<(), DelegationError> {
    if spec.delegation == Delegating::Nowhere {
        return Err(DelegationError::NotAllowed);
    }
    names.sort_unstable();
    names.dedup();
    let is_known = |name: &str| {
        name == UPSTREAM
            || name == OWN_PROCEDURES
            || spec
                .procedures
                .iter()
                .any(|procedure| procedure.name == name)
    };
    match names.iter().find(|name| !is_known(name)) {
        Some(name) => Err(DelegationError::Procedure { name: name.clone() }),
        None => Ok(()),
    }
}

/// A seat that a delegate votes for in an open proposal.
pub(crate) struct DelegatedSeat {
    pub seat: SeatId,
    pub weight: u64,
    /// The vote previously cast for this seat by its delegate.
    pub before: Option<Counted>,
    /// The revision of the seat's own next ballot, which a delegate's vote doesn't change.
    next: u32,
}

impl OpenProposal {
    /// Counts a delegate's choice for each seat that it votes for, and returns the number of those seats.
    pub(crate) fn cast_for_delegators(
        &mut self,
        storage: &mut dyn Storage,
        delegate: SeatId,
        choice: Choice,
    ) -> Result<usize, ContractError> {
        let seats = self.delegated_seats(storage, delegate)?;
        for delegator in &seats {
            self.update_tally(
                delegator.seat,
                delegator.before,
                Counted::carried(choice, delegator.weight),
            )?;
            let stored = StoredBallot {
                cast: Cast::Carried { choice, delegate },
                reason: String::new(),
                weight: delegator.weight,
                by: Vec::new(),
                at: self.now,
                revision: delegator.next.saturating_sub(1),
                turn: self.proposal.round_number(self.phase),
            };
            proposal_store::save_ballot(storage, self.id, delegator.seat, &stored);
        }
        Ok(seats.len())
    }

    /// Returns the seats that a delegate's ballot currently counts for.
    pub(crate) fn delegated_seats(
        &self,
        storage: &dyn Storage,
        delegate: SeatId,
    ) -> Result<Vec<DelegatedSeat>, ContractError> {
        let terms = load_terms(storage, &self.proposal)?;
        let by_consent = self.proposal.ballot_options_in(self.phase) != BallotOptions::Vote;
        let mut seats = Vec::new();
        match terms.delegation {
            Delegating::Nowhere => return Ok(seats),
            Delegating::InVotes if by_consent => return Ok(seats),
            Delegating::InVotes | Delegating::Everywhere => {}
        }
        let as_of =
            voting_start::moment_that_fixes_proxies(storage, self.now, self.id, &self.proposal);
        let mut given = Vec::new();
        for (seat, _) in delegations::delegators(storage, delegate) {
            let delegation = delegations::load_at_height(storage, seat, as_of.height);
            if delegation.is_some_and(|stored| stored.covers(delegate, &terms.name, as_of.at)) {
                given.push(seat);
            }
        }
        let mut proxies_left = u32::MAX;
        if let Some(formalities) = self.proposal.formalities() {
            // Delegations from before the bylaws can exceed their cap. The longest-standing members come first.
            given.sort_unstable();
            proxies_left = formalities.max_proxies;
        }
        for id in given {
            if proxies_left == 0 {
                break;
            }
            let seat = registry::load(storage, id)?;
            let weight = self.proposal.weight_of(storage, id, &seat);
            if weight > 0 && !seat.has_left() {
                proxies_left = proxies_left.saturating_sub(1);
                seats.extend(self.delegated_seat_unless_it_voted(storage, id, weight));
            }
        }
        Ok(seats)
    }

    /// Returns the seat's details if a delegate may vote for it, or `None` if it has voted itself.
    fn delegated_seat_unless_it_voted(
        &self,
        storage: &dyn Storage,
        id: SeatId,
        weight: u64,
    ) -> Option<DelegatedSeat> {
        let round_number = self.proposal.round_number(self.phase);
        let last = proposal_store::ballot(storage, self.id, id);
        let revision = last.as_ref().map_or(0, |ballot| ballot.revision);
        let current_ballot = last.filter(|ballot| ballot.turn == round_number);
        let before = current_ballot
            .as_ref()
            .and_then(StoredBallot::counted_choice);
        if current_ballot.is_some() && !before.is_some_and(|before| before.carried) {
            return None;
        }
        let enters_fallback = current_ballot.is_none() && self.phase == Phase::Fallback;
        Some(DelegatedSeat {
            seat: id,
            weight,
            before,
            next: next_revision(revision, enters_fallback),
        })
    }
}
