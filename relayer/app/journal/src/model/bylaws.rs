//! What the model stores about bylaws and the ballot box.

use folkmoot_api::ballot_box::{
    BallotContent, BoxBallot, CeremonyView, ElectionResult, VoteStage, VoteView,
};
use folkmoot_api::bylaws::{BylawsView, Formalities, Seating, Tellers};
use folkmoot_api::meetings::{MeetingsView, Motion};
use folkmoot_api::msg::ProposalView;
use folkmoot_protocol::seats::OfSeat;
use folkmoot_rules::{Height, SeatId};
use serde::{Deserialize, Serialize};

/// A group's bylaws, its rules for meetings, and the key ceremony of its current tellers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct GroupBylaws {
    pub view: BylawsView,
    pub ceremony: Option<CeremonyView>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meetings: Option<MeetingsView>,
}

/// The vote on a proposal that opened under bylaws, or on a motion.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormalVote {
    pub formalities: Formalities,
    pub period: Period,
    /// `None` if the proposal needs no ballot box, or the box can't be read.
    pub in_box: Option<BoxVote>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub motion: Option<Motion>,
}

impl FormalVote {
    /// Whether to read the vote again: a period has ended, or the box's answer was missing or came from a lagging node.
    pub(crate) fn is_outdated(&self, view: &ProposalView, now: u64) -> bool {
        let period = Period::at(now, view, &self.formalities);
        let is_box_behind = match self.in_box.as_ref().map(|vote| vote.view.stage) {
            None => self.formalities.uses_box(),
            Some(VoteStage::Notice) => period != Period::Notice,
            Some(VoteStage::Voting) => period == Period::Closed,
            Some(_) => false,
        };
        period != self.period || (is_box_behind && !view.status.is_final())
    }
}

/// The parts of a vote that a proposal's status doesn't distinguish.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Period {
    Notice,
    Voting,
    /// Only for a vote in the box. Amendments can extend other votes beyond `closes_at`.
    Closed,
}

impl Period {
    pub(crate) fn at(now: u64, view: &ProposalView, formalities: &Formalities) -> Self {
        // The contract's state can be ahead of the last block that was read.
        if now.max(view.opened_at) < formalities.opens_at {
            Self::Notice
        } else if formalities.uses_box() && now >= formalities.closes_at {
            Self::Closed
        } else {
            Self::Voting
        }
    }
}

/// A ballot box's data about one proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BoxVote {
    pub view: VoteView,
    /// Sorted by seat.
    pub ballots: Vec<BoxBallotSummary>,
    pub result: Option<ElectionResult>,
    pub tellers: Option<Tellers>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seating: Option<Seating>,
}

/// A seat's latest ballot in the box, without the encrypted marks, which can take kilobytes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoxBallotSummary {
    /// The seat whose vote it is.
    pub seat: SeatId,
    /// That seat, or its delegate.
    pub cast_by: SeatId,
    /// Increases when the seat votes again.
    pub revision: u32,
    /// The block in which the ballot was cast.
    pub height: Height,
    /// The marked or ranked candidates. `None` for a secret ballot.
    pub candidates: Option<Vec<SeatId>>,
}

impl OfSeat for BoxBallotSummary {
    fn seat(&self) -> SeatId {
        self.seat
    }
}

impl From<BoxBallot> for BoxBallotSummary {
    fn from(ballot: BoxBallot) -> Self {
        Self {
            seat: ballot.seat,
            cast_by: ballot.cast_by,
            revision: ballot.revision,
            height: ballot.height,
            candidates: match ballot.content {
                BallotContent::Open(candidates) => Some(candidates),
                BallotContent::Secret(_) => None,
            },
        }
    }
}
