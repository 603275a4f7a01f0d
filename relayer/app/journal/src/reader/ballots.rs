//! Reads a proposal's ballots.

use folkmoot_api::msg::{BallotView, ProposalView};
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use futures::future::try_join_all;

use super::stale::Stale;
use crate::model::state::Proposal;

/// Querying one ballot costs about as much as this many ballots in a list.
const QUERY_COST: usize = 10;

/// While a round of voting lasts, reads only the ballots that events have named. All are read once more when it ends.
pub(super) async fn read(
    contract: GroupReader<'_>,
    concurrency: usize,
    view: &ProposalView,
    before: Option<&Proposal>,
    stale: &Stale,
) -> Result<Vec<BallotView>, ChainError> {
    let id = view.proposal;
    let mut voters: Vec<_> = stale
        .voters
        .get(&id)
        .into_iter()
        .flatten()
        .copied()
        .collect();
    let can_update = |before: &&Proposal| {
        let known = before.ballots.len();
        let is_cheaper = known >= QUERY_COST && voters.len() <= known / QUERY_COST;
        is_cheaper && is_same_round(before, view)
    };
    let Some(before) = before.filter(can_update) else {
        return contract.ballots(id).await;
    };
    for (delegate, count) in stale.delegates.get(&id).map_or(&[][..], Vec::as_slice) {
        let represented = contract.weight_view(id, *delegate).await?.carries;
        // The delegate has lost a seat since it voted, and nothing says which.
        if represented.len() < *count {
            return contract.ballots(id).await;
        }
        voters.extend(represented.iter().map(|carried| carried.seat));
    }
    let mut ballots = Vec::with_capacity(before.ballots.len() + voters.len());
    ballots.extend_from_slice(&before.ballots);
    for seats in voters.chunks(concurrency) {
        let queries: Vec<_> = seats
            .iter()
            .map(|seat| contract.ballot(id, *seat))
            .collect();
        for ballot in try_join_all(queries).await?.into_iter().flatten() {
            match ballots.binary_search_by_key(&ballot.seat, |known| known.seat) {
                Ok(place) => ballots[place] = ballot,
                Err(place) => ballots.insert(place, ballot),
            }
        }
    }
    Ok(ballots)
}

/// An amendment or a fallback vote makes every ballot lapse.
fn is_same_round(before: &Proposal, view: &ProposalView) -> bool {
    let phase = |view: &ProposalView| view.consent.map(|consent| consent.phase);
    before.is_undecided()
        && before.view.status == view.status
        && before.view.version == view.version
        && phase(&before.view) == phase(view)
}
