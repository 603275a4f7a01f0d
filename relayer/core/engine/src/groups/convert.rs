//! Converts contracts' query results into the planner's input.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use folkmoot_api::charter::Basis;
use folkmoot_api::msg::{
    BallotView, GroupView, HouseView, LinkState, Origin, ProposalView, SeatView, SignedBallot,
    Standing, UplinkView, Verdict,
};
use folkmoot_api::wallet::Holder;
use folkmoot_chain::{ChainError, Node, Status as NodeStatus};
use folkmoot_plan::{
    Announced, Group, GroupSeat, Kind, Mirror, Proposal, WaitingBallot, overdue_jobs,
};
use folkmoot_protocol::seats::{SeatChanges, SeatTable};
use folkmoot_rules::{
    Heard, Height, Moment, Phase, Place, ProposalId, SeatId, Seconds, Status, next_revision,
};
use folkmoot_store::Ballot;
use serde::Deserialize;

use super::former_seats::FormerSeats;
use crate::contract::{Contract, Debts, Roster, VentureEnd, next_books_step};
use crate::links::proxy::ProxyReader;

/// Amendments, resolving and the fallback round all end within a year of the moment that fixed the electorate.
const LONGEST_COURSE: Seconds = Seconds::days(366);

/// A group's totals, seats and links.
#[derive(Debug)]
pub(super) struct Structure {
    /// The planner's view of the group, without proposals and ballots.
    pub group: Group,
    pub seats: SeatTable,
    pub roster: Roster,
    /// All linked groups: joint groups, member groups, oversight groups and overseen groups.
    pub neighbours: BTreeSet<String>,
    /// The neighbours that this group oversees.
    pub reviewed: Vec<String>,
    /// Whether a group has ever held a seat, or been offered one.
    pub is_joint: bool,
    /// Whether the contract only stands in for a group on another site.
    pub is_proxy: bool,
    pub venture_end: Option<VentureEnd>,
}

/// Reads a group's totals and links as of `height` or later, and applies `changes` to its known `seats`.
pub(super) async fn structure(
    contract: Contract<'_>,
    height: u64,
    seats: SeatTable,
    changes: &SeatChanges,
) -> Result<Structure, ChainError> {
    let view = match contract.group().await {
        Ok(view) => view,
        // A proxy answers with only some of a group's fields.
        Err(error @ ChainError::Decode { .. }) => {
            return proxy_structure(contract, height).await?.ok_or(error);
        }
        Err(error) => return Err(error),
    };
    match structure_with(contract, height, &view, seats, changes).await {
        Err(error) => Err(contract.explain(error).await),
        read => read,
    }
}

/// A proxy has no seats or proposals. The planner needs only its member count, for the weight of its seat.
async fn proxy_structure(
    contract: Contract<'_>,
    height: u64,
) -> Result<Option<Structure>, ChainError> {
    let proxy = ProxyReader::new(contract.client(), contract.address());
    Ok(proxy.remote_group().await?.map(|remote| Structure {
        group: Group {
            address: contract.address().to_owned(),
            height,
            core_seats: remote.core_seats,
            ..Group::default()
        },
        seats: SeatTable::default(),
        roster: Roster::new(remote.name, ProposalId(0), SeatTable::default()),
        neighbours: BTreeSet::new(),
        reviewed: Vec::new(),
        is_joint: false,
        is_proxy: true,
        venture_end: None,
    }))
}

async fn structure_with(
    contract: Contract<'_>,
    height: u64,
    view: &GroupView,
    mut seats: SeatTable,
    changes: &SeatChanges,
) -> Result<Structure, ChainError> {
    seats.update(contract, changes).await?;
    let uplinks = contract.uplinks().await?;
    let houses = linked(contract.houses().await)?;
    let reviewed = linked(contract.reviewed().await)?;
    let mut structure = structure_of(height, view, seats, uplinks);
    let charter = contract.charter().await?.charter;
    structure.group.accounts = charter.group_accounts;
    // Only group seats can be weighted by their member count.
    if !structure.group.seats.is_empty() {
        let weighting = charter.weighting;
        structure.group.by_members = weighting.basis == Basis::ByMembers;
        structure.group.cap = weighting.cap;
    }
    structure.neighbours.extend(houses);
    structure.neighbours.extend(reviewed.iter().cloned());
    structure.reviewed = reviewed;
    structure.group.books_due_at = next_books_step(contract).await?.map(|step| step.at);
    structure.group.claims_due_at = Debts::read(contract).await?.due_at().await?;
    Ok(structure)
}

/// Returns the groups whose links both sides have accepted.
fn linked(found: Result<Vec<HouseView>, ChainError>) -> Result<Vec<String>, ChainError> {
    let links = match found {
        Ok(links) => links,
        // An older contract has no such links, and rejects the query.
        Err(error) if error.refusal().is_some() => Vec::new(),
        Err(error) => return Err(error),
    };
    let agreed = links
        .into_iter()
        .filter(|link| link.state == LinkState::Linked);
    Ok(agreed.map(|link| link.group).collect())
}

fn structure_of(
    height: u64,
    view: &GroupView,
    all_seats: SeatTable,
    uplinks: Vec<UplinkView>,
) -> Structure {
    let is_joint = all_seats.of_groups().next().is_some();
    let held = all_seats.of_groups().filter(|seat| seat.left_at.is_none());
    let seats: Vec<GroupSeat> = held.filter_map(group_seat).collect();
    let above = uplinks
        .into_iter()
        .filter(|link| link.state == LinkState::Linked)
        .map(|link| link.group);
    let neighbours = seats.iter().map(|seat| seat.group.clone()).chain(above);
    Structure {
        neighbours: neighbours.collect(),
        reviewed: Vec::new(),
        is_joint,
        is_proxy: false,
        venture_end: None,
        roster: Roster::new(
            view.name.clone(),
            ProposalId(view.proposals),
            all_seats.clone(),
        ),
        seats: all_seats,
        group: Group {
            address: view.address.clone(),
            height,
            core_seats: view.core_seats,
            seats,
            ..Group::default()
        },
    }
}

fn group_seat(seat: &SeatView) -> Option<GroupSeat> {
    let Holder::Group { address, .. } = &seat.holder else {
        return None;
    };
    let votes = seat.link == Some(LinkState::Linked) && seat.standing == Standing::Core;
    votes.then(|| GroupSeat {
        seat: seat.seat,
        group: address.clone(),
        weight: seat.weight,
        announced: seat.announced_weight.map(|rise| Announced {
            members: rise.weight,
            from: rise.from,
        }),
    })
}

/// The facts about a group that are needed to read its proposals.
#[derive(Debug, Clone, Copy)]
pub(super) struct GroupFacts<'a> {
    pub seats: &'a SeatTable,
    pub former: &'a FormerSeats,
    /// Whether the group oversees other groups.
    pub is_house: bool,
    /// Query results are from this moment or later.
    pub since: Moment,
}

/// Reads a proposal, starting from its list entry if there is one.
///
/// At `ask_until` the tally starts to count the seats that were not asked in time. A result that could be from either
/// side of that moment is queried again.
pub(super) async fn proposal(
    contract: Contract<'_>,
    proposal: ProposalId,
    mut listed: Option<ProposalView>,
    group_facts: GroupFacts<'_>,
) -> Result<Proposal, ChainError> {
    let mut since = group_facts.since;
    loop {
        let view = match listed.take() {
            Some(view) => view,
            None => contract.proposal(proposal).await?,
        };
        let any_unasked = view.asked.seats < view.group_electorate.seats;
        if any_unasked && since.at < view.ask_until {
            let now = moment(&contract.client().status().await?);
            if view.ask_until <= now.at {
                since = now;
                continue;
            }
        }
        let mut found = proposal_of(&view, since.height.0, since.at);
        if view.status == Status::Open {
            if any_unasked {
                found.to_ask = to_ask(contract, proposal).await?;
            }
            if view.early_finish {
                found.absent = absent(contract, &view, group_facts, since.at).await?;
            }
        }
        if group_facts.is_house && may_be_veto(&view) {
            found.holds = contract.holds_by_veto(proposal).await?;
        }
        return Ok(found);
    }
}

/// Returns the latest block height and time.
pub(crate) const fn moment(status: &NodeStatus) -> Moment {
    Moment {
        at: status.time,
        height: Height(status.height),
    }
}

/// Whether an oversight group's proposal could be a veto that needs reporting. An executed one needs no report.
fn may_be_veto(view: &ProposalView) -> bool {
    !view.origin.is_mirror() && view.status != Status::Executed
}

/// Converts a proposal for the planner, as of a height and time. The lists of seats to ask and absent seats are left
/// empty.
pub fn proposal_of(view: &ProposalView, height: u64, as_of: u64) -> Proposal {
    Proposal {
        proposal: view.proposal,
        height,
        as_of,
        rounds: view.rounds,
        facts: view.facts.clone(),
        mirror: mirror(view),
        proposer: match view.origin {
            Origin::Own { seat } => Some(seat),
            Origin::Mirror { .. } | Origin::Review { .. } | Origin::Outside { .. } => None,
        },
        concerned: view.concerned.clone(),
        early_finish: view.early_finish,
        translation: view.translation,
        group_electorate: view.group_electorate,
        asked: view.asked,
        ask_until: view.ask_until,
        to_ask: Vec::new(),
        absent: Vec::new(),
        holds: false,
    }
}

fn mirror(view: &ProposalView) -> Option<Mirror> {
    match &view.origin {
        Origin::Own { .. } | Origin::Outside { .. } => None,
        Origin::Mirror {
            group,
            proposal,
            deadline,
            ..
        }
        | Origin::Review {
            group,
            proposal,
            deadline,
            ..
        } => Some(Mirror {
            group: group.clone(),
            proposal: *proposal,
            deadline: *deadline,
            rolled_up: view.roll_up.is_some(),
        }),
    }
}

/// Whether the relayer has nothing left to do for a proposal.
pub(super) fn is_over(proposal: &Proposal, as_of: u64) -> bool {
    let status = folkmoot_plan::assess(proposal, as_of).status;
    match &proposal.mirror {
        Some(mirror) => mirror.rolled_up || proposal.facts.ended.is_some(),
        None => status.is_final() && !proposal.holds,
    }
}

/// Unlike the planner, the contract's view knows whether a vote was rolled up in time.
pub(super) fn may_have_missed_deadline(view: &ProposalView, proposal: &Proposal) -> bool {
    let is_late = (view.roll_up.as_ref()).is_some_and(|vote| vote.verdict == Verdict::Late);
    let jobs = overdue_jobs(proposal, proposal.as_of);
    is_late || jobs.iter().any(|kind| *kind != Kind::RollUp)
}

async fn to_ask(contract: Contract<'_>, proposal: ProposalId) -> Result<Vec<SeatId>, ChainError> {
    let asks = contract.asks(proposal).await?;
    let waiting = asks.into_iter().filter(|ask| ask.state.may_be_asked());
    Ok(waiting.map(|ask| ask.seat).collect())
}

/// Returns the seats that have left but that the proposal still waits for, by the contract's own rule.
async fn absent(
    contract: Contract<'_>,
    view: &ProposalView,
    group_facts: GroupFacts<'_>,
    as_of: u64,
) -> Result<Vec<SeatId>, ChainError> {
    let mut absent = Vec::new();
    let id = view.proposal;
    // An amended proposal or a mirror uses an electorate from before it was opened. So does a run-off, but a vote in the
    // ballot box waits for nobody.
    let oldest = if view.version > 1 || view.origin.is_mirror() {
        view.opened_at.saturating_sub(LONGEST_COURSE.0)
    } else {
        view.opened_at
    };
    let mut left: Vec<_> = group_facts.seats.ended_since(oldest).collect();
    group_facts.former.retain_possible_voters(id, &mut left);
    left.sort_by_key(|seat| seat.seat);
    for seat in left {
        let weight = contract.weight(id, seat.seat).await?;
        if weight == 0 {
            group_facts.former.add_non_voter(id, seat.seat);
            continue;
        }
        let is_unasked = match &seat.holder {
            Holder::Group { address: below, .. } if as_of >= view.ask_until => {
                let below = Contract::new(contract.client(), below);
                let mirror = below.mirror_of(contract.address(), id).await?;
                !mirror.is_some_and(|mirror| is_of_this_round(&mirror, view))
            }
            _ => false,
        };
        let place = Place {
            weight,
            has_left: true,
            heard: heard(contract.ballot(id, seat.seat).await?.as_ref()),
            is_unasked,
        };
        if place.absence().is_ok() {
            absent.push(seat.seat);
        }
    }
    Ok(absent)
}

/// Returns how a seat's last ballot counts in the current round. A lapsed ballot doesn't count.
pub fn heard(last: Option<&BallotView>) -> Heard {
    let live = last.filter(|ballot| !ballot.lapsed);
    live.map_or(Heard::Nothing, |ballot| ballot.cast.heard())
}

/// Returns the revision of a seat's next ballot, given its last ballot on chain.
pub fn next_ballot(proposal: &ProposalView, last: Option<&BallotView>) -> u32 {
    let in_fallback = proposal
        .consent
        .is_some_and(|consent| consent.phase == Phase::Fallback);
    let enters = in_fallback && last.is_none_or(|ballot| ballot.lapsed);
    next_revision(last.map_or(0, |ballot| ballot.revision), enters)
}

/// Whether a mirror was opened for its joint proposal's current version and round.
fn is_of_this_round(mirror: &ProposalView, joint: &ProposalView) -> bool {
    let in_fallback = joint
        .consent
        .is_some_and(|consent| consent.phase == Phase::Fallback);
    match mirror.origin {
        Origin::Mirror {
            version, fallback, ..
        } => (version, fallback) == (joint.version, in_fallback),
        Origin::Own { .. } | Origin::Review { .. } | Origin::Outside { .. } => false,
    }
}

/// Returns the seat of a stored ballot, if it is known.
pub(crate) fn seat_of(ballot: &Ballot) -> Option<SeatId> {
    let seat = u32::try_from(ballot.seat?).ok()?;
    Some(SeatId(seat))
}

/// Converts a stored ballot for the planner, and returns it with its revision. Returns `None` if the payload can't be
/// parsed.
///
/// The seat has no weight or earlier vote yet. That is enough to submit the ballot, but not to predict that it decides
/// the proposal.
pub(super) fn waiting_ballot(ballot: &Ballot) -> Option<(WaitingBallot, u32)> {
    let signed = SignedBallot::deserialize(&ballot.payload).ok()?;
    let waiting = WaitingBallot {
        receipt: ballot.receipt.to_string(),
        proposal: ProposalId(ballot.proposal),
        ballot: folkmoot_plan::Ballot {
            seat: seat_of(ballot)?,
            weight: 0,
            choice: signed.choice,
            before: None,
            carries: Vec::new(),
        },
        expires: signed.expires,
        hold: None,
    };
    Some((waiting, signed.revision))
}

/// Fills in a pending ballot's weight, unless it is known, and the vote that the ballot replaces.
pub(super) async fn weigh(
    contract: Contract<'_>,
    waiting: &mut WaitingBallot,
    revision: u32,
) -> Result<(), ChainError> {
    let (proposal, ballot) = (waiting.proposal, &mut waiting.ballot);
    if ballot.weight == 0 {
        ballot.weight = contract.weight(proposal, ballot.seat).await?;
    }
    if revision > 1 {
        let before = contract.ballot(proposal, ballot.seat).await?;
        let live = before.filter(|before| !before.lapsed);
        ballot.before = live.and_then(|before| before.cast.counted(before.weight));
    }
    Ok(())
}
