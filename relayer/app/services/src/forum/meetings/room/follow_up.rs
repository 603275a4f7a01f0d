//! How far a room's decision has got towards taking effect.

use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::Proposal;
use folkmoot_rules::{ProposalId, SeatId, Status};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::types::Decision;
use crate::signing::deciding::offices::is_outdated;

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomFollowUp")]
pub struct FollowUp {
    pub decision: Decision,
    /// An election can have several, because its winners take office as they become able to. Results that are confirmed
    /// together have the same proposal.
    pub steps: Vec<Step>,
    /// Whether an officer has stopped its reminders.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_set_aside: bool,
    /// The holders whose places were up, and whom only a recall could remove now. Each is asked to step down.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub asked_to_step_down: Vec<SeatId>,
    /// Whether the group's contract is too old to release the outgoing holders as part of an election.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_upgrade: bool,
    /// Whether all of an election's winners wait, because too few of them have signed in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_held_back: bool,
}

impl FollowUp {
    pub(super) const fn new(decision: Decision) -> Self {
        Self {
            decision,
            steps: Vec::new(),
            is_set_aside: false,
            asked_to_step_down: Vec::new(),
            needs_upgrade: false,
            is_held_back: false,
        }
    }

    /// Drops whatever was left to do.
    pub(super) fn make_obsolete(&mut self) {
        self.steps.retain(|step| !step.is_pending());
        self.steps.push(Step::Obsolete);
        self.asked_to_step_down.clear();
        self.needs_upgrade = false;
        self.is_held_back = false;
    }

    /// Returns the proposal that any voter can open now.
    pub fn ready(&self) -> Option<&ProposalSpec> {
        self.steps.iter().find_map(|step| match step {
            Step::Ready(spec) => Some(spec),
            _ => None,
        })
    }

    /// Returns the winners who have yet to sign in.
    pub fn absent_winners(&self) -> impl Iterator<Item = SeatId> {
        self.steps.iter().filter_map(|step| match step {
            Step::SignIn(member) => Some(*member),
            _ => None,
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "RoomStep")]
pub enum Step {
    /// Nothing more is needed.
    Finished,
    /// Any voter can open this proposal. Prepare and sign it like any other.
    Ready(ProposalSpec),
    /// This proposal is being voted on, or has yet to take effect.
    Confirming(ProposalId),
    /// This proposal has taken effect.
    Confirmed(ProposalId),
    /// The latest attempt failed, was withdrawn, or ended with a change of the board.
    Failed(ProposalId),
    /// The room rejected the question, and this proposal raises it on the site.
    Contradicted(ProposalId),
    /// The treasurer has yet to enter the new dues.
    SetDues,
    /// This proposal invites a winner whose office can't be reserved. She can be appointed once she has joined.
    Invite(ProposalSpec),
    /// This winner must sign in before taking office.
    SignIn(SeatId),
    /// This winner has joined, and takes office once other members have confirmed who she is.
    Unconfirmed(SeatId),
    /// This winner's invitation ended before she joined.
    NotJoined(SeatId),
    /// This winner has left the group.
    Left(SeatId),
    /// Holders whose places were up are still in office, or these winners must wait for another reason.
    Occupied {
        /// Empty if no winner is waiting.
        winners: Vec<SeatId>,
        /// When the next appointment can be proposed, in Unix seconds. Absent if the holders' terms have no end.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until: Option<u64>,
        /// Replaces the holders now, under the rule for recalls. Absent while another proposal for the role is due.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        recall: Option<ProposalSpec>,
    },
    /// The role is gone, or a later meeting has filled it.
    Obsolete,
}

impl Step {
    pub(super) fn of(proposal: &Proposal) -> Self {
        let id = proposal.view.proposal;
        match proposal.view.status {
            Status::Executed => Self::Confirmed(id),
            _ if has_failed(proposal) => Self::Failed(id),
            _ => Self::Confirming(id),
        }
    }

    pub const fn is_pending(&self) -> bool {
        matches!(
            self,
            Self::Ready(_)
                | Self::Confirming(_)
                | Self::SetDues
                | Self::Invite(_)
                | Self::SignIn(_)
                | Self::Unconfirmed(_)
                | Self::Occupied { .. }
        )
    }

    pub const fn proposal(&self) -> Option<ProposalId> {
        match self {
            Self::Confirming(id)
            | Self::Confirmed(id)
            | Self::Failed(id)
            | Self::Contradicted(id) => Some(*id),
            _ => None,
        }
    }
}

/// Whether a proposal can never take effect.
pub(super) fn has_failed(proposal: &Proposal) -> bool {
    let status = proposal.view.status;
    status != Status::Executed && (status.is_final() || is_outdated(proposal))
}
