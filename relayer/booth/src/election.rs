//! Finds an election's winners, by the same rules as the ballot box.

use folkmoot_api::ballot_box::{ElectionResult, VoteView};
use folkmoot_api::bylaws::Method;
use folkmoot_counting::stv::{self, Ties};
use folkmoot_counting::{Winners, approval};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::error::{BoothError, Result};

/// The winners of an election, and how they won.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct ElectionCount {
    /// In the form that the ballot box reports.
    pub result: ElectionResult,
    /// Present under STV, if more candidates had enough support than there are places.
    pub stv: Option<StvCount>,
}

/// The rounds of an STV count.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct StvCount {
    /// The candidates with enough support to take part.
    pub candidates: Vec<SeatId>,
    /// Refers to candidates by their index in `candidates`.
    pub count: stv::Count,
}

/// Finds the winners from the vote's totals, which it doesn't verify. Only STV reads the ballots' `rankings`.
pub fn count_election(vote: &VoteView, rankings: &[&[SeatId]]) -> Result<ElectionCount> {
    let election = vote.formalities.election.as_ref();
    let election = election.ok_or(BoothError::Inconsistent("only an election has winners"))?;
    let (places, min_votes) = (election.places as usize, min_votes(vote));
    let mut support = vote.totals.clone();
    support.resize(vote.candidates.len(), 0);
    let supported = candidates(vote).into_iter().zip(support.iter().copied());
    let (candidates, votes): (Vec<_>, Vec<_>) =
        supported.filter(|(_, votes)| *votes >= min_votes).unzip();
    let mut rounds = None;
    let winners = match election.method {
        Method::Approval | Method::UpTo(_) => approval::count(&votes, places, min_votes),
        Method::ScottishStv if candidates.len() <= places => Winners {
            elected: (0..candidates.len()).collect(),
            tied: Vec::new(),
        },
        Method::ScottishStv => rounds
            .insert(by_stv(&candidates, places, rankings)?)
            .winners
            .clone(),
    };
    let seats = |indexes: &[usize]| Vec::from_iter(indexes.iter().map(|index| candidates[*index]));
    let (elected, tied) = (seats(&winners.elected), seats(&winners.tied));
    let unelected = election
        .outgoing
        .iter()
        .filter(|seat| !elected.contains(seat));
    let (mut staying, defeated): (Vec<_>, Vec<SeatId>) =
        unelected.partition(|seat| tied.contains(seat));
    staying.extend(defeated);
    let leaving = staying.split_off(staying.len().min(places - elected.len()));
    Ok(ElectionCount {
        result: ElectionResult {
            elected,
            tied,
            leaving,
            staying,
            support,
        },
        stv: rounds.map(|count| StvCount { candidates, count }),
    })
}

pub(crate) fn candidates(vote: &VoteView) -> Vec<SeatId> {
    vote.candidates.iter().map(|one| one.seat).collect()
}

pub(crate) fn max_marks(vote: &VoteView) -> usize {
    match vote
        .formalities
        .election
        .as_ref()
        .map(|election| election.method)
    {
        Some(Method::UpTo(marks)) => vote.candidates.len().min(marks as usize),
        Some(Method::Approval | Method::ScottishStv) => vote.candidates.len(),
        None => 1,
    }
}

fn min_votes(vote: &VoteView) -> u64 {
    vote.formalities.min_support.map_or(1, |share| {
        u64::from(vote.turnout)
            .saturating_mul(share.numerator())
            .div_ceil(share.denominator())
            .max(1)
    })
}

fn by_stv(candidates: &[SeatId], places: usize, rankings: &[&[SeatId]]) -> Result<stv::Count> {
    let ballots = rankings.iter().map(|seats| stv::Ballot {
        count: 1,
        ranking: seats
            .iter()
            .filter_map(|seat| candidates.binary_search(seat).ok())
            .collect(),
    });
    let ballots = Vec::from_iter(ballots.filter(|ballot| !ballot.ranking.is_empty()));
    Ok(stv::count(
        candidates.len(),
        places,
        &ballots,
        Ties::RunOff,
    )?)
}
