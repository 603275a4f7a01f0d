//! Applies a proposal's notice period and closing time to ballots and orders, so that no receipt is issued in vain.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::ProposalView;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::ProposalId;

/// Checks that the group itself takes ballots on the proposal at `now`.
pub(super) fn check_open_ballot(
    proposal: &ProposalView,
    formalities: &Formalities,
    now: u64,
) -> Result<(), Problem> {
    if formalities.uses_box() {
        return Err(uses_box(proposal.proposal));
    }
    check_notice_ended(proposal, formalities, now)
}

/// Returns the time from which the ballot box refuses a request, if there is one. Fails for a ballot that is too early.
pub(super) fn request_deadline(
    request: &Request,
    proposal: &ProposalView,
    formalities: &Formalities,
    now: u64,
) -> Result<Option<u64>, Problem> {
    Ok(match request {
        Request::Nominate(_) | Request::Stand(_) | Request::Decline | Request::DemandSecrecy => {
            Some(formalities.opens_at)
        }
        Request::Vote { .. } | Request::SecretVote { .. } => {
            check_notice_ended(proposal, formalities, now)?;
            Some(formalities.closes_at)
        }
        Request::Share(_) => Some(proposal.deadline),
        Request::KeyStep { .. } => None,
    })
}

fn check_notice_ended(
    proposal: &ProposalView,
    formalities: &Formalities,
    now: u64,
) -> Result<(), Problem> {
    let (id, opens_at) = (proposal.proposal, formalities.opens_at);
    // The relayer may not have seen the block in which the proposal opened.
    if now.max(proposal.opened_at) >= opens_at {
        return Ok(());
    }
    let detail =
        format!("voting on proposal {id} starts at {opens_at}, and the chain's time is {now}");
    Err(Problem::new(Code::NoticePeriod, detail)
        .with("opens_at", opens_at)
        .with("now", now))
}

fn uses_box(id: ProposalId) -> Problem {
    let detail =
        format!("proposal {id} is an election or a secret ballot: vote with a `ballot_box` order");
    Problem::new(Code::BallotBoxVote, detail)
}
