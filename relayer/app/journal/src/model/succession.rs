//! Finds seats that a decision or a handover gave to a new holder. A seat keeps its number, and the contract stores only
//! its current name.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_rules::{ProposalId, SeatId, Status};
use serde::{Deserialize, Serialize};

use crate::event::Event;
use crate::{Group, Proposal};

/// The transfer of a co-op's seat to its next delegate. The seat's name, account and ballots are the co-op's, and stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatHandover {
    /// The co-op's seat.
    pub seat: SeatId,
    /// The key with which the successor took over.
    pub wallet: String,
    /// In Unix seconds.
    pub at: u64,
    /// The height of its block.
    pub height: u64,
}

impl SeatHandover {
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(Self {
            seat: event.number("seat")?,
            wallet: event.text("wallet").to_owned(),
            at: event.at,
            height: event.height,
        })
    }
}

/// The transfer of a seat to a new holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Succession {
    /// The proposal that transferred the seat, or `None` for a [handover](SeatHandover).
    pub proposal: Option<ProposalId>,
    /// When it was executed, in Unix seconds.
    pub at: u64,
    /// The height at which it was executed.
    pub height: u64,
}

impl Group {
    /// Returns the handovers of delegates' seats, oldest first.
    pub fn seat_handovers(&self) -> &[SeatHandover] {
        &self.history.seat_handovers
    }

    /// Like [`Self::successions`], with the handovers. Use it for what belongs to a person, and not to her co-op.
    pub fn changes_of_person(&self) -> BTreeMap<SeatId, Succession> {
        let mut all = self.successions();
        for &SeatHandover {
            seat, at, height, ..
        } in self.seat_handovers()
        {
            if all.get(&seat).is_none_or(|other| other.height <= height) {
                let proposal = None;
                all.insert(
                    seat,
                    Succession {
                        proposal,
                        at,
                        height,
                    },
                );
            }
        }
        all
    }

    /// Returns the latest decision that transferred each seat, among those whose execution the journal has seen.
    pub fn successions(&self) -> BTreeMap<SeatId, Succession> {
        let mut all: Vec<(SeatId, Succession)> = Vec::new();
        let executed = self
            .handovers()
            .filter(|one| one.view.status == Status::Executed && one.mirrors().is_none());
        for Proposal { view, content, .. } in executed {
            for action in &content.actions {
                if let Action::ChangeSeat {
                    seat,
                    holder: Some(_),
                    ..
                } = action
                    && let Some(timeline) = self.timeline(view.proposal)
                    && let Some(step) = timeline
                        .steps
                        .iter()
                        .rfind(|step| step.kind == "proposal_executed")
                {
                    let (proposal, at, height) = (Some(view.proposal), step.at, step.height);
                    all.push((
                        *seat,
                        Succession {
                            proposal,
                            at,
                            height,
                        },
                    ));
                }
            }
        }
        all.sort_by_key(|(_, one)| one.height);
        all.into_iter().collect()
    }

    /// Returns the seats whose ballot on a proposal was cast by a previous holder.
    pub fn former_voters(&self, proposal: &Proposal) -> BTreeMap<SeatId, Succession> {
        let (mut all, id) = (self.successions(), proposal.view.proposal);
        all.retain(|seat, since| match self.ballot_transaction(id, *seat) {
            Some((height, _)) => height <= since.height,
            None => self
                .ballot(proposal, *seat)
                .is_some_and(|ballot| ballot.at < since.at),
        });
        all
    }
}
