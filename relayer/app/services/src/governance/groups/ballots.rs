//! Lists the ballots on a proposal.

use folkmoot_api::msg::BallotView;
use folkmoot_journal::BoxBallotSummary;
use folkmoot_rules::{ProposalId, SeatId};

use super::overview::readable;
use super::proposals::find;
use super::types::RecordedBallot;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};

/// Returns the ballots of the round that counts, by seat.
pub fn ballots(
    cx: Context<'_>,
    address: &str,
    id: ProposalId,
    query: &PageQuery,
) -> Result<Paged<RecordedBallot>, Error> {
    let group = readable(cx, address)?;
    let proposal = find(group, id)?;
    let page = PageRequest::<SeatId>::new(query)?;
    let first = page.after.unwrap_or_default().next();
    let ballots = if proposal.uses_box() {
        let all = proposal.box_ballots();
        let start = all.partition_point(|ballot| ballot.seat < first);
        page.take(all.iter().skip(start).map(of_box), |ballot| ballot.seat)
    } else {
        let counting = group
            .ballots_from(proposal, first)
            .filter(|ballot| !ballot.lapsed);
        page.take(counting.map(of_group), |ballot| ballot.seat)
    };
    let former_voters = group.former_voters(proposal);
    Ok(ballots.map(|ballot| {
        let seat = group.state.seats.get(ballot.seat);
        let voter = seat.filter(|seat| !former_voters.contains_key(&seat.seat));
        RecordedBallot {
            name: voter.map(|seat| seat.name.clone()),
            ..ballot
        }
    }))
}

fn of_group(ballot: BallotView) -> RecordedBallot {
    RecordedBallot {
        seat: ballot.seat,
        cast: Some(ballot.cast),
        weight: Some(ballot.weight),
        at: Some(ballot.at),
        reason: Some(ballot.reason).filter(|reason| !reason.is_empty()),
        ..RecordedBallot::default()
    }
}

fn of_box(ballot: &BoxBallotSummary) -> RecordedBallot {
    RecordedBallot {
        seat: ballot.seat,
        candidates: ballot.candidates.clone(),
        ..RecordedBallot::default()
    }
}
