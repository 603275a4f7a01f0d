//! Tracks which parts of a group's state must be read again, because of events or the passing of time.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_rules::{Moment, ProposalId, SeatId};
use serde::{Deserialize, Serialize};

use crate::event::{Event, names};
use crate::model::history::History;
use crate::model::state::{Proposal, State};

/// Events that change their proposal and nothing else.
const BALLOT_EVENTS: [&str; 7] = [
    "ballot_cast",
    "ballots_carried",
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
    pub(crate) seats: bool,
    pub(crate) treasury: bool,
    /// Only the treasury's totals. A tiny transfer from a stranger must not cause every stake to be read.
    pub(crate) sums: bool,
    pub(crate) notices: bool,
    pub(crate) proposals: BTreeSet<ProposalId>,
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
            seats,
            treasury,
            sums,
            notices,
            proposals,
            stakers,
            bylaws,
            box_senders,
        } = other;
        self.all |= all;
        self.about |= about;
        self.seats |= seats;
        self.treasury |= treasury;
        self.sums |= sums;
        self.notices |= notices;
        self.proposals.extend(proposals);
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
            _ if BALLOT_EVENTS.contains(&kind) => {}
            "bylaws_changed" => self.bylaws = true,
            "ballot_box_used" => {
                if let Some((proposal, seat)) = event.proposal().zip(event.number("seat")) {
                    self.box_senders.entry(proposal).or_default().insert(seat);
                }
            }
            names::COINS_MOVED | "contribution_received" => self.sums = true,
            "proposal_opened" | "mirror_opened" | "proposal_decided" | "rolled_up" => {
                self.notices = true
            }
            _ => {
                (self.about, self.seats, self.treasury, self.notices) = (true, true, true, true);
                let staker = if kind == "stake_received" {
                    "seat"
                } else {
                    "former"
                };
                self.stakers.extend(event.number::<SeatId>(staker));
            }
        }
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
        let mut dropping = state.seats.all().iter().flat_map(|seat| &seat.dropping);
        self.seats |= dropping.any(|wallet| wallet.from <= now.at);
        self.seats |= state.seats.keys.iter().any(|keys| {
            let approvals = keys.approvals.iter().map(|approval| approval.until);
            let pending = keys.pending.iter().map(|change| change.until());
            pending.chain(approvals).any(|until| until <= now.at)
        });
        self.treasury |= state
            .treasury
            .cycles
            .iter()
            .any(|cycle| !cycle.ended && cycle.ends_at <= now.at);
        let mut notices = state.notices.iter().map(|notice| &notice.view);
        self.notices |=
            notices.any(|one| one.runs && one.ends.at <= now.at && one.ends.height <= now.height);
        let has_changed = |proposal: &Proposal| {
            let Proposal { view, asks, .. } = proposal;
            let vote = proposal.electorate.vote.as_ref();
            (!asks.is_empty() && has_passed(view.ask_until))
                || has_passed(view.deadline)
                || vote.is_some_and(|vote| vote.is_outdated(view, now.at))
                || (!view.status.is_final() && view.at(now).course.status != view.status)
        };
        let proposals = unsettled.iter().filter_map(|id| state.proposals.get(id));
        let changed = proposals.filter(|one| has_changed(one));
        self.proposals.extend(changed.map(|one| one.view.proposal));
    }
}
