//! Tracks which parts of a group's state must be read again, because of events or the passing of time.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::limits::HOLDOVER_SECONDS;
use folkmoot_protocol::seats::SeatChanges;
use folkmoot_rules::{Moment, ProposalId, SeatId};
use serde::{Deserialize, Serialize};

use crate::event::{Event, names};
use crate::model::history::History;
use crate::model::state::{Proposal, State};

/// Events that change their proposal and nothing else.
const BALLOT_EVENTS: [&str; 6] = [
    "ballot_cast",
    "signal_counted",
    "seat_asked",
    "absent_counted",
    "objection_raised",
    "objection_ended",
];
/// Events that change nothing.
const NO_OP_EVENTS: [&str; 8] = [
    "ballot_refused",
    "order_refused",
    "order_carried",
    "order_cancelled",
    "opening_warned",
    names::CONSENSUS_REACHED,
    names::PROPOSAL_REJECTED,
    names::CONTENT_SEEN,
];
/// Frequent events that change at most the treasury's totals, and no stake, cycle or claim.
const TOTALS_EVENTS: [&str; 5] = [
    "seat_admitted",
    "invitation_claimed",
    "entry_recorded",
    "entry_confirmed",
    "entry_discarded",
];
/// Events that can start or end a delegation. Removing a wallet ends the delegation that the wallet gave.
const DELEGATION_EVENTS: [&str; 5] = [
    "seat_handed_over",
    "delegation_changed",
    "seat_left",
    "seat_changed",
    "wallet_dropped",
];
/// Events that invalidate everything that was read before them.
const RESET_EVENTS: [&str; 5] = [
    names::GROUP_FOLLOWED,
    names::BLOCKS_MISSING,
    names::CHAIN_SET_BACK,
    names::DIFFERENCE_FOUND,
    names::REBUILD_REQUESTED,
];

/// The parts of a group's state that may have changed since it was read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stale {
    pub(crate) all: bool,
    pub(crate) about: bool,
    /// The part of `about` that can be as long as the list of members.
    pub(crate) delegations: bool,
    /// The invitations, the joint books, new seats and `seat_changes`.
    pub(crate) seats: bool,
    pub(crate) seat_changes: SeatChanges,
    pub(crate) treasury: bool,
    /// Only the treasury's totals. A tiny transfer from a stranger must not cause every stake to be read.
    pub(crate) sums: bool,
    pub(crate) notices: bool,
    pub(crate) proposals: BTreeSet<ProposalId>,
    /// The seats whose ballots have changed, by proposal.
    pub(crate) voters: BTreeMap<ProposalId, BTreeSet<SeatId>>,
    /// The delegates who have voted on each proposal, each with the number of seats that it voted for.
    pub(crate) delegates: BTreeMap<ProposalId, Vec<(SeatId, usize)>>,
    /// Seats that may have gained a stake.
    pub(crate) stakers: BTreeSet<SeatId>,
    #[serde(default)]
    pub(crate) bylaws: bool,
    /// The seats that have sent a request to the ballot box, by proposal.
    #[serde(default)]
    pub(crate) box_senders: BTreeMap<ProposalId, BTreeSet<SeatId>>,
}

impl Stale {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn merge(&mut self, other: Self) {
        let Self {
            all,
            about,
            delegations,
            seats,
            seat_changes,
            treasury,
            sums,
            notices,
            proposals,
            voters,
            delegates,
            stakers,
            bylaws,
            box_senders,
        } = other;
        self.all |= all;
        self.about |= about;
        self.delegations |= delegations;
        self.seats |= seats;
        self.seat_changes.merge(seat_changes);
        self.treasury |= treasury;
        self.sums |= sums;
        self.notices |= notices;
        self.proposals.extend(proposals);
        for (proposal, seats) in voters {
            self.voters.entry(proposal).or_default().extend(seats);
        }
        for (proposal, seats) in delegates {
            self.delegates.entry(proposal).or_default().extend(seats);
        }
        self.stakers.extend(stakers);
        self.bylaws |= bylaws;
        for (proposal, seats) in box_senders {
            self.box_senders.entry(proposal).or_default().extend(seats);
        }
    }

    /// Marks the parts that an event may have changed. An unknown event marks everything except other proposals.
    pub(crate) fn mark_for_event(&mut self, event: &Event) {
        let kind = event.kind();
        if NO_OP_EVENTS.contains(&kind) {
            return;
        }
        self.all |= RESET_EVENTS.contains(&kind);
        self.proposals.extend(event.proposal());
        match kind {
            "ballots_carried" => {
                if let Some(proposal) = event.proposal() {
                    let delegate = event.number("delegate").zip(event.number("count"));
                    self.delegates.entry(proposal).or_default().extend(delegate);
                }
            }
            _ if BALLOT_EVENTS.contains(&kind) => {
                if let Some((proposal, seat)) = event.proposal().zip(event.number("seat")) {
                    self.voters.entry(proposal).or_default().insert(seat);
                }
            }
            "bylaws_changed" | "meetings_changed" => self.bylaws = true,
            "vote_scheduled" => {}
            "ballot_box_used" => {
                if let Some((proposal, seat)) = event.proposal().zip(event.number("seat")) {
                    self.box_senders.entry(proposal).or_default().insert(seat);
                }
            }
            names::COINS_MOVED | "contribution_received" => self.sums = true,
            "proposal_opened" | "mirror_opened" | "proposal_decided" | "rolled_up" => {
                self.notices = true
            }
            _ => self.mark_for_other_event(event),
        }
    }

    fn mark_for_other_event(&mut self, event: &Event) {
        let kind = event.kind();
        self.about = true;
        self.seats = true;
        self.notices = true;
        let attribute = |key: &str| event.data.get(key).map(String::as_str);
        self.seat_changes.add_event(kind, attribute);
        self.delegations |= self.seat_changes.all
            || DELEGATION_EVENTS.contains(&kind)
            || event.text("what") == "wallet_dropping";
        if TOTALS_EVENTS.contains(&kind) {
            self.sums = true;
        } else {
            self.treasury = true;
        }
        let staker = match kind {
            "stake_received" => "seat",
            _ => "former",
        };
        self.stakers.extend(event.number::<SeatId>(staker));
    }

    /// Marks the parts that may have changed between `read`, in Unix seconds, and `now`.
    pub(crate) fn mark_for_elapsed_time(
        &mut self,
        state: &State,
        history: &History,
        unsettled: &[ProposalId],
        read: u64,
        now: Moment,
    ) {
        let has_passed = |instant: u64| read < instant && instant <= now.at;
        let changes = history.pay_out_changes.iter().copied();
        self.treasury |= changes
            .chain(state.about.charter.charter.sunset)
            .any(has_passed);
        for role in &state.about.roles {
            let terms = role.holders.iter().filter_map(|holder| holder.until);
            let nominations = role.nominations.iter().map(|nomination| nomination.lapses);
            let period = role.allowance.as_ref().and_then(|left| left.until);
            self.about |= terms.chain(nominations).chain(period).any(has_passed);
        }
        self.about |= governance_deadlines(state).into_iter().any(has_passed);
        self.seats |= next_extension_of_invitations(state).is_some_and(has_passed);
        let dropped = state.seats.table.dropping().filter(|seat| {
            let mut wallets = seat.dropping.iter();
            wallets.any(|wallet| wallet.from <= now.at)
        });
        for seat in dropped
            .map(|seat| seat.seat)
            .chain(state.seats.keys.due(now.at))
        {
            self.seats = true;
            self.seat_changes.named.insert(seat);
        }
        self.treasury |= state
            .treasury
            .cycles
            .iter()
            .any(|cycle| !cycle.ended && cycle.ends_at <= now.at);
        let mut notices = state.notices.iter().map(|notice| &notice.view);
        self.notices |=
            notices.any(|one| one.runs && one.ends.at <= now.at && one.ends.height <= now.height);
        // `treasury` rules out the frequent events, which change no rule.
        let are_rules_stale = self.bylaws || self.delegations || (self.about && self.treasury);
        let are_offices_stale = self.about;
        let has_changed = |proposal: &Proposal| {
            let Proposal { view, asks, .. } = proposal;
            let vote = proposal.vote.as_ref();
            let is_forecast_stale =
                are_rules_stale || (are_offices_stale && view.electorate_kind.is_office());
            // A recall outdates an office's decision, and the end of an appeal releases it.
            let is_decision_stale = proposal.applied_rule().is_some_and(|rule| {
                let is_appeal_stale = rule.appeal.is_some_and(|id| self.proposals.contains(&id));
                rule.office.is_some() && (are_offices_stale || self.bylaws || is_appeal_stale)
            });
            (!asks.is_empty() && has_passed(view.ask_until))
                || is_decision_stale
                || has_passed(view.deadline)
                || (is_forecast_stale && proposal.awaits_first_ballot())
                || vote.is_some_and(|vote| vote.is_outdated(view, now.at))
                || (!view.status.is_final() && view.at(now).course.status != view.status)
        };
        let proposals = unsettled.iter().filter_map(|id| state.proposals.get(id));
        let changed = proposals.filter(|one| has_changed(one));
        let changed: Vec<_> = changed.map(|one| one.view.proposal).collect();
        self.proposals.extend(changed);
    }
}

/// Returns when a group that waits for its voters may next extend its founding invitations, in Unix seconds.
fn next_extension_of_invitations(state: &State) -> Option<u64> {
    let founding = &state.governance.as_ref()?.founding;
    founding.changes_at.filter(|_| founding.absent.is_some())
}

/// Returns the Unix times at which an office's limits start again, a holder stops counting as chosen, or a wait ends.
fn governance_deadlines(state: &State) -> Vec<u64> {
    let Some(governance) = &state.governance else {
        return Vec::new();
    };
    let mut deadlines: Vec<_> = governance.founding.changes_at.into_iter().collect();
    deadlines.extend(governance.founding.waits_until);
    for office in &governance.offices {
        deadlines.extend([office.people_until, office.spent_until]);
    }
    let holders = state.about.roles.iter().flat_map(|role| &role.holders);
    let terms = holders.filter_map(|holder| holder.until);
    deadlines.extend(terms.map(|until| until.saturating_add(HOLDOVER_SECONDS)));
    deadlines
}
