//! Finds the result of the joint decision that a group's own vote is part of.

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{Origin, ProposalView};
use folkmoot_rules::Status;
use folkmoot_services::groups::types::{JointResult, ProposalState};
use folkmoot_words::say;

use crate::chain::reader::Reader;
use crate::{display, private_texts};

/// A joint group on another site isn't on the chain, so only the group's own site knows that result.
pub async fn read(reader: &Reader<'_>, vote: &ProposalView) -> Option<JointResult> {
    let mut origin = vote.origin.clone();
    let mut result = None;
    for _ in 0..MAX_DEPTH {
        let Origin::Mirror {
            group, proposal, ..
        } = origin
        else {
            break;
        };
        let Ok(view) = reader.of(&group).proposal(proposal).await else {
            return private_texts::proposal(reader.address(), vote.proposal)?
                .summary
                .joint;
        };
        result = Some(JointResult {
            group,
            proposal,
            state: ProposalState::of(view.status),
            status: view.status,
        });
        origin = view.origin;
    }
    result
}

pub fn describe(result: &JointResult) -> String {
    let words = display::locale();
    // Only the site knows whether an executed payment has been transferred.
    let status = match result.status {
        Status::Executed => Status::Passed,
        status => status,
    };
    let outcome = words.term("status", status.as_str());
    match result.state {
        ProposalState::Open => say!(words, "joint-undecided"),
        ProposalState::Passed | ProposalState::Failed => {
            say!(words, "joint-result", outcome = outcome)
        }
    }
}
