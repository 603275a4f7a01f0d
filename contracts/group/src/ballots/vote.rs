//! Casts ballots, which arrive by transaction or are signed off chain and submitted by anybody.
//!
//! A ballot reads the voter's seat, the proposal's record and its tally, and writes the ballot and the tally. None of
//! these grows with the proposal's text or the number of members or votes. [`crate::seats::delegating`] decides which
//! other seats a delegate's ballot counts for.

use cosmwasm_std::{Api, DepsMut, Env, MessageInfo, Storage};
use folkmoot_rules::{
    BallotFields, Choice, Counted, Moment, Phase, Tally, check_lines, next_revision,
};

use crate::ballots::objections;
use crate::ballots::objections::StoredObjection;
use crate::ballots::signatures::Signers;
use crate::error::{BallotError, BylawsError, ContractError, ProposalError};
use crate::events::Event;
use crate::json::binary;
use crate::limits::{MAX_BATCH, MAX_REASON};
use crate::msg::{BallotResult, Cast, Height, ProposalId, Resolution, SeatId, SignedBallot};
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::proposals::proposal::{Proposal, StoredBallot};
use crate::state::proposals::status::assess_ballot_phase;
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::recovery::freeze;
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::seats::seat::Seat;
use crate::wallet::compact;

/// Message: casts the sender's ballot.
///
/// # Errors
/// The sender has no vote, the proposal is not open, or the seat has already voted.
#[inline(never)]
pub fn vote(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    id: ProposalId,
    choice: Choice,
    reason: Option<String>,
) -> Result<Response, ContractError> {
    let (seat_id, seat) = caller.seat(info)?;
    let mut open_proposal = OpenProposal::load(deps.storage, env, id)?;
    let mut response = Response::new();
    voting_start::finalise_wording_before_first_ballot(
        deps.storage,
        env,
        &mut response,
        id,
        &mut open_proposal.proposal,
    )?;
    let ballot = Ballot {
        choice,
        reason: reason.unwrap_or_default(),
        by: vec![compact(info.sender.as_str())],
        revision: None,
    };
    let events =
        open_proposal.check_and_record_ballot(deps.storage, env, seat_id, &seat, ballot)?;
    proposal_store::save_state(deps.storage, id, &open_proposal.proposal);
    Ok(response.add_events(events))
}

/// Message: resolves the sender's own objection during the resolving phase. The proposal is decided once no block
/// remains.
///
/// # Errors
/// The proposal is not in the resolving phase, or the seat has no open objection.
#[inline(never)]
pub fn resolve_objection(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    id: ProposalId,
    resolution: Resolution,
) -> Result<Response, ContractError> {
    let (seat_id, seat) = caller.seat(info)?;
    let mut open_proposal = OpenProposal::load(deps.storage, env, id)?;
    if open_proposal.phase != Phase::Resolving {
        return Err(BallotError::NoObjection {
            seat: seat_id,
            proposal: id,
        }
        .into());
    }
    let ballot = Ballot {
        choice: match resolution {
            Resolution::Withdrawn => Choice::Abstain,
            Resolution::Integrated => Choice::Yes,
        },
        reason: String::new(),
        by: vec![compact(info.sender.as_str())],
        revision: None,
    };
    let events =
        open_proposal.check_and_record_ballot(deps.storage, env, seat_id, &seat, ballot)?;
    proposal_store::save_state(deps.storage, id, &open_proposal.proposal);
    Ok(Response::new().add_events(events))
}

/// Message: casts a batch of signed ballots. Each succeeds or fails separately, and its result is reported in an event
/// and in the response data.
///
/// # Errors
/// The proposal is not open, or the batch is empty or too large.
#[inline(never)]
pub fn cast_ballots(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    ballots: Vec<SignedBallot>,
) -> Result<Response, ContractError> {
    if ballots.is_empty() || ballots.len() > MAX_BATCH {
        return Err(BallotError::Batch {
            limit: MAX_BATCH,
            found: ballots.len(),
        }
        .into());
    }
    let mut open_proposal = OpenProposal::load(deps.storage, env, id)?;
    let mut response = Response::new();
    voting_start::finalise_wording_before_first_ballot(
        deps.storage,
        env,
        &mut response,
        id,
        &mut open_proposal.proposal,
    )?;
    let before = *open_proposal.tally();
    let mut results = Vec::with_capacity(ballots.len());
    for (index, signed) in ballots.into_iter().enumerate() {
        match open_proposal.cast_signed(deps.storage, deps.api, env, signed) {
            Ok((seat, events)) => {
                response = response.add_events(events);
                results.push(BallotResult::Cast { seat });
            }
            Err(error) => {
                let reason = error.to_string();
                response = response.add_event(Event::BallotRefused {
                    proposal: id,
                    index,
                    reason: &reason,
                });
                results.push(BallotResult::Refused { reason });
            }
        }
    }
    if *open_proposal.tally() != before {
        proposal_store::save_state(deps.storage, id, &open_proposal.proposal);
    }
    Ok(response.set_data(binary(&results)))
}

/// A proposal that currently accepts ballots.
pub(crate) struct OpenProposal {
    pub(crate) id: ProposalId,
    pub(crate) proposal: Box<Proposal>,
    pub(crate) phase: Phase,
    pub(crate) now: u64,
    height: Height,
}

/// Returns the phase in which the proposal currently accepts ballots. In the resolving phase, only objectors can cast
/// one.
///
/// # Errors
/// The proposal accepts no ballots.
pub(crate) fn phase_for_ballots(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
) -> Result<Phase, ContractError> {
    match proposal.phase_from_record_alone(env.block.time.seconds()) {
        Some(phase) => Ok(phase),
        None => assess_ballot_phase(storage, env, id, proposal),
    }
}

/// A ballot that has not been counted yet.
struct Ballot {
    choice: Choice,
    reason: String,
    by: Vec<Vec<u8>>,
    /// Set for signed ballots. A ballot sent by transaction takes the next revision.
    revision: Option<u32>,
}

impl OpenProposal {
    pub(crate) fn load(
        storage: &dyn Storage,
        env: &Env,
        id: ProposalId,
    ) -> Result<Self, ContractError> {
        let proposal = voting_start::load_with_current_settings(storage, env, id)?;
        let phase = phase_for_ballots(storage, env, id, &proposal)?;
        Ok(Self {
            id,
            proposal,
            phase,
            now: env.block.time.seconds(),
            height: Height(env.block.height),
        })
    }

    const fn moment(&self) -> Moment {
        Moment {
            at: self.now,
            height: self.height,
        }
    }

    /// Returns the tally of the current round.
    const fn tally(&mut self) -> &mut Tally {
        self.proposal.tally_mut(self.phase)
    }

    fn check_and_record_ballot(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        seat_id: SeatId,
        seat: &Seat,
        ballot: Ballot,
    ) -> Result<Vec<cosmwasm_std::Event>, ContractError> {
        let id = self.id;
        check_reason(&ballot.reason)?;
        let proposal = &self.proposal;
        self.check_no_ballot_box_or_notice()?;
        let weight = self.require_weight(storage, seat_id, seat)?;
        freeze::check_frozen_officer_only_opposes(storage, env, proposal, seat_id, ballot.choice)?;
        let round_number = proposal.round_number(self.phase);
        let before = proposal_store::ballot(storage, id, seat_id);
        let lapsed = before
            .as_ref()
            .is_none_or(|ballot| ballot.turn != round_number);
        let last_revision = before.as_ref().map_or(0, |ballot| ballot.revision);
        let current_ballot = before.filter(|_| !lapsed);
        let next = next_revision(last_revision, lapsed && self.phase == Phase::Fallback);
        let chosen = current_ballot
            .as_ref()
            .and_then(|stored| self.counted(stored));
        let own = chosen.filter(|chosen| !chosen.carried);
        let has_voted = current_ballot.is_some() && (own.is_some() || chosen.is_none());
        let revision = self.checked_next_revision(seat_id, has_voted, next, ballot.revision)?;
        self.check_choice(seat_id, chosen.map(|chosen| chosen.choice), &ballot)?;
        let choice = ballot.choice;
        voting_start::freeze_settings_on_first_ballot(storage, self.moment(), id, &self.proposal);
        self.update_tally(seat_id, chosen, Counted::own(choice, weight))?;
        let before = own.map(|own| own.choice);
        let objection = self.raise_or_resolve_objection(storage, seat_id, before, &ballot);
        let stored = StoredBallot {
            cast: Cast::Choice(choice),
            reason: ballot.reason,
            weight,
            by: ballot.by,
            at: self.now,
            revision,
            turn: round_number,
        };
        proposal_store::save_ballot(storage, id, seat_id, &stored);
        let cast = Event::BallotCast {
            proposal: id,
            seat: seat_id,
            choice: choice.as_str(),
            revision,
        };
        let carried = if seat.is_delegate() {
            self.cast_for_delegators(storage, seat_id, choice)?
        } else {
            0
        };
        let carried = (carried > 0).then_some(Event::BallotsCarried {
            proposal: id,
            delegate: seat_id,
            count: carried,
        });
        Ok([Some(cast), objection, carried]
            .into_iter()
            .flatten()
            .map(Into::into)
            .collect())
    }

    /// Returns a ballot's entry in the tally. A member group replaces its ballot only to withdraw a block, which is never split.
    fn counted(&self, stored: &StoredBallot) -> Option<Counted> {
        let Cast::Upstream { ballot, .. } = &stored.cast else {
            return stored.counted_choice();
        };
        let choice = ballot.choice_on(self.proposal.ballot_options_in(self.phase))?;
        Some(Counted::own(choice, stored.weight))
    }

    /// Fails if the seat has no vote on this proposal.
    fn require_weight(
        &self,
        storage: &dyn Storage,
        seat_id: SeatId,
        seat: &Seat,
    ) -> Result<u64, ContractError> {
        let weight = self.proposal.weight_of(storage, seat_id, seat);
        if weight == 0 || self.has_left_office(storage, seat_id) {
            return Err(BallotError::NotInElectorate {
                seat: seat_id,
                proposal: self.id,
            }
            .into());
        }
        Ok(weight)
    }

    /// A recalled director must not go on to cast the group's vote in a joint group.
    fn has_left_office(&self, storage: &dyn Storage, seat: SeatId) -> bool {
        let office = self.proposal.deciding_office();
        office.is_some() && !Roster::load(storage, office).is_held_by(seat, self.now)
    }

    fn check_no_ballot_box_or_notice(&self) -> Result<(), ContractError> {
        if self.proposal.uses_ballot_box() {
            return Err(BylawsError::UsesBox.into());
        }
        if self.proposal.is_in_notice(self.now) {
            return Err(ProposalError::InNotice { proposal: self.id }.into());
        }
        Ok(())
    }

    /// Returns the seat's next revision, after checking that a signed ballot names it and that the seat may vote again.
    fn checked_next_revision(
        &self,
        seat: SeatId,
        has_voted: bool,
        next: u32,
        signed: Option<u32>,
    ) -> Result<u32, BallotError> {
        if let Some(revision) = signed.filter(|revision| *revision != next) {
            return Err(BallotError::Revision {
                seat,
                revision,
                next,
            });
        }
        let may_change = self.proposal.allows_revoting() || self.phase == Phase::Resolving;
        if has_voted && !may_change {
            return Err(BallotError::AlreadyVoted {
                seat,
                proposal: self.id,
            });
        }
        Ok(next)
    }

    /// Checks that the round's rule allows the choice. In the resolving phase, the only valid ballot is one that lifts
    /// a block.
    fn check_choice(
        &self,
        seat: SeatId,
        before: Option<Choice>,
        ballot: &Ballot,
    ) -> Result<(), BallotError> {
        let choice = ballot.choice;
        let ballot_options = self.proposal.ballot_options_in(self.phase);
        match self.phase {
            Phase::Resolving if before != Some(Choice::Block) => Err(BallotError::NoObjection {
                seat,
                proposal: self.id,
            }),
            Phase::Resolving if matches!(choice, Choice::Yes | Choice::Abstain) => Ok(()),
            Phase::Resolving => Err(BallotError::WhileResolving {
                seat,
                choice: choice.as_str(),
            }),
            _ if !ballot_options.knows(choice) => Err(BallotError::Choice {
                choice: choice.as_str(),
                known: ballot_options.as_str(),
            }),
            _ if choice == Choice::Block && ballot.reason.trim().is_empty() => {
                Err(BallotError::NoReason)
            }
            _ => Ok(()),
        }
    }

    /// Counts a ballot in place of the seat's previous one.
    pub(crate) fn update_tally(
        &mut self,
        seat: SeatId,
        before: Option<Counted>,
        now: Counted,
    ) -> Result<(), ContractError> {
        let voter = self.proposal.consent_facts_of(seat);
        let tally = self.tally();
        tally.cast(voter, before, now)?;
        let no_block_is_left = tally.seats.block == 0;
        if self.phase == Phase::Resolving && no_block_is_left {
            self.proposal.record_last_block_lifted(self.moment());
        }
        Ok(())
    }

    /// Raises or resolves the seat's objection. Objections are stored separately because a later ballot overwrites the
    /// block.
    fn raise_or_resolve_objection(
        &self,
        storage: &mut dyn Storage,
        seat: SeatId,
        before: Option<Choice>,
        ballot: &Ballot,
    ) -> Option<Event<'static>> {
        let (proposal, version) = (self.id, self.proposal.version());
        if ballot.choice == Choice::Block {
            let objection = StoredObjection {
                reason: ballot.reason.clone(),
                at: self.now,
                mirror: None,
                ended: None,
            };
            objections::raise(storage, proposal, version, seat, &objection);
            return Some(Event::ObjectionRaised {
                proposal,
                version,
                seat,
            });
        }
        if before != Some(Choice::Block) {
            return None;
        }
        let resolution = match ballot.choice {
            Choice::Yes => Resolution::Integrated,
            _ => Resolution::Withdrawn,
        };
        objections::mark_resolved(storage, proposal, version, seat, resolution, self.now);
        Some(Event::ObjectionEnded {
            proposal,
            version,
            seat,
            resolution,
        })
    }

    fn cast_signed(
        &mut self,
        storage: &mut dyn Storage,
        api: &dyn Api,
        env: &Env,
        signed: SignedBallot,
    ) -> Result<(SeatId, Vec<cosmwasm_std::Event>), ContractError> {
        if signed.expires <= self.now {
            return Err(BallotError::Expired {
                expires: signed.expires,
                now: self.now,
            }
            .into());
        }
        check_reason(&signed.reason)?;
        let signers =
            Signers::resolve_seat_and_check_count(storage, &signed.signatures, self.now, "ballot")?;
        let fields = BallotFields {
            chain: &env.block.chain_id,
            group: env.contract.address.as_str(),
            proposal: self.id,
            title: self.proposal.title(),
            content_hash: self.proposal.content_hash().bytes(),
            choice: signed.choice.as_str(),
            reason: &signed.reason,
            revision: signed.revision,
            expires: signed.expires,
        };
        let text = || Ok(fields.text(&Group::load(storage).name));
        signers.verify(api, &signed.signatures, || fields.eip712_digest(), text)?;
        let ((seat_id, seat), by) = signers.into_keys();
        let ballot = Ballot {
            choice: signed.choice,
            reason: signed.reason,
            by,
            revision: Some(signed.revision),
        };
        let events = self.check_and_record_ballot(storage, env, seat_id, &seat, ballot)?;
        Ok((seat_id, events))
    }
}

fn check_reason(reason: &str) -> Result<(), ContractError> {
    if reason.len() > MAX_REASON {
        return Err(BallotError::Reason {
            limit: MAX_REASON,
            bytes: reason.len(),
        }
        .into());
    }
    Ok(check_lines("reason", reason)?)
}
