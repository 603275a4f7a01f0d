//! Applies a proposal's notice period and closing time to ballots and orders, so that no receipt is issued in vain.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::ProposalView;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::{ProposalId, Status};

use super::{Intake, lookup};
use crate::contract::Roster;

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

/// Refuses ballots on a motion until a passed amendment has been executed. The first ballot would apply the amendment, and
/// the contract would then refuse every signature of the old wording.
pub(super) async fn check_wording_is_final(
    intake: &Intake,
    roster: &Roster,
    group: &str,
    proposal: &ProposalView,
    formalities: &Formalities,
) -> Result<(), Problem> {
    let now = intake.context.pulse.moment().time;
    let opens_at = formalities.opens_at;
    let may_change = proposal.status == Status::Open
        && proposal.version == 1
        && proposal.tally.seats.present() == 0
        && formalities.election.is_none()
        && proposal.opened_at < opens_at;
    if !may_change || now < opens_at {
        return Ok(());
    }
    let id = proposal.proposal;
    for amendment in lookup::amendments(intake, group, id).await? {
        if lookup::proposal(intake, roster, group, amendment)
            .await?
            .status
            == Status::Passed
        {
            let detail = detail!("amendment-awaited", id, amendment);
            return Err(Problem::new(Code::NoticePeriod, detail)
                .with("opens_at", opens_at)
                .with("now", now));
        }
    }
    Ok(())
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
    let detail = detail!("voting-starts-later", proposal = id, opens_at, now_at = now);
    Err(Problem::new(Code::NoticePeriod, detail)
        .with("opens_at", opens_at)
        .with("now", now))
}

fn uses_box(id: ProposalId) -> Problem {
    let detail = detail!("vote-needs-ballot-box", proposal = id);
    Problem::new(Code::BallotBoxVote, detail)
}
