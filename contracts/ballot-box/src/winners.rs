//! Finds the winners of an election.

use cosmwasm_std::Storage;
use folkmoot_api::ballot_box::{BallotContent, ElectionResult};
use folkmoot_api::bylaws::Method;
use folkmoot_counting::stv::{self, Ties};
use folkmoot_counting::{Winners, approval};
use folkmoot_rules::SeatId;

use crate::error::{BoxError, Result};
use crate::group::share_of;
use crate::state::{BALLOTS, Scope, Tally, Vote};

pub fn count(
    storage: &dyn Storage,
    scope: Scope,
    vote: &Vote,
    tally: &Tally,
) -> Result<ElectionResult> {
    let election = vote
        .formalities
        .election
        .as_ref()
        .ok_or(BoxError::NoElection)?;
    let places = election.places as usize;
    let min_support = vote
        .formalities
        .min_support
        .map(|share| share_of(tally.turnout, share));
    let min_votes = u64::from(min_support.unwrap_or_default().max(1));
    let mut support = tally.totals.clone();
    support.resize(vote.candidates.len(), 0);
    let (candidates, winners) = match election.method {
        Method::Approval | Method::UpTo(_) => (
            vote.candidates.clone(),
            approval::count(&support, places, min_votes),
        ),
        // Candidates with too little support are left out first, as if they had withdrawn.
        Method::ScottishStv => {
            let supported = vote
                .candidates
                .iter()
                .zip(&support)
                .filter(|(_, votes)| **votes >= min_votes);
            let candidates = Vec::from_iter(supported.map(|(seat, _)| *seat));
            let winners = by_stv(storage, scope, &candidates, places)?;
            (candidates, winners)
        }
    };
    let seats = |indexes: &[usize]| Vec::from_iter(indexes.iter().map(|index| candidates[*index]));
    let (elected, mut tied) = (seats(&winners.elected), seats(&winners.tied));
    tied.sort_unstable();
    let mut staying = election.outgoing.clone();
    staying.retain(|seat| !elected.contains(seat));
    staying.sort_by_key(|seat| !tied.contains(seat));
    let leaving = staying.split_off(staying.len().min(places - elected.len()));
    Ok(ElectionResult {
        elected,
        tied,
        leaving,
        staying,
        support,
    })
}

fn by_stv(
    storage: &dyn Storage,
    scope: Scope,
    candidates: &[SeatId],
    places: usize,
) -> Result<Winners> {
    if candidates.len() <= places {
        return Ok(Winners {
            elected: (0..candidates.len()).collect(),
            tied: Vec::new(),
        });
    }
    let mut ballots = Vec::new();
    for ballot in BALLOTS.range(storage, scope, 0) {
        if let BallotContent::Open(seats) = ballot?.content {
            let ranking = seats
                .iter()
                .filter_map(|seat| candidates.binary_search(seat).ok());
            ballots.push(stv::Ballot {
                count: 1,
                ranking: ranking.collect(),
            });
        }
    }
    ballots.retain(|ballot| !ballot.ranking.is_empty());
    Ok(stv::count(candidates.len(), places, &ballots, Ties::RunOff)?.winners)
}
