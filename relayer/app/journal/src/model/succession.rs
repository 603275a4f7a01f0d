//! Finds seats that a decision gave to a new holder. A seat keeps its number, and the contract stores only its current
//! name.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_rules::{ProposalId, SeatId, Status};

use crate::{Group, Proposal};

/// The transfer of a seat to a new holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Succession {
    /// The proposal that transferred the seat.
    pub proposal: ProposalId,
    /// When it was executed, in Unix seconds.
    pub at: u64,
    /// The height at which it was executed.
    pub height: u64,
}

impl Group {
    /// Returns the latest succession of each seat, among those whose execution the journal has seen.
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
                    let (proposal, at, height) = (view.proposal, step.at, step.height);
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
