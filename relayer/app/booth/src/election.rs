//! Finds an election's winners, by the same rules as the ballot box.

use folkmoot_api::ballot_box::{ElectionResult, VoteView};
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_counting::election::{Edition, Totals};
use folkmoot_counting::stv;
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

/// Finds the winners from the vote's totals, which it doesn't verify. `rankings` has the candidates on each open ballot.
pub fn count_election(vote: &VoteView, rankings: &[&[SeatId]]) -> Result<ElectionCount> {
    count_under(Edition::Current, vote, rankings)
}

/// Internal: like [`count_election`], but follows an earlier edition of the rules if only that gives the `reported` result.
#[doc(hidden)]
pub fn recount_election(
    vote: &VoteView,
    rankings: &[&[SeatId]],
    reported: Option<&ElectionResult>,
) -> Result<(ElectionCount, Edition)> {
    let current = count_election(vote, rankings)?;
    if reported != Some(&current.result) {
        for edition in [Edition::Second, Edition::First] {
            let earlier = count_under(edition, vote, rankings)?;
            if reported == Some(&earlier.result) {
                return Ok((earlier, edition));
            }
        }
    }
    Ok((current, Edition::Current))
}

/// Internal: returns the number of ballots that had to mark or rank a winner, under the rules that give the `reported`
/// result.
#[doc(hidden)]
pub fn votes_needed(
    vote: &VoteView,
    rankings: &[&[SeatId]],
    reported: &ElectionResult,
) -> Result<u64> {
    let (_, edition) = recount_election(vote, rankings, Some(reported))?;
    Ok(totals(edition, vote, rankings, &reported.support)?.votes_needed())
}

fn election(vote: &VoteView) -> Result<&Election> {
    let election = vote.formalities.election.as_ref();
    election.ok_or(BoothError::Inconsistent("only an election has winners"))
}

fn totals<'a>(
    edition: Edition,
    vote: &VoteView,
    rankings: &[&[SeatId]],
    support: &'a [u64],
) -> Result<Totals<'a>> {
    let election = election(vote)?;
    let blank = rankings.iter().filter(|ranking| ranking.is_empty()).count();
    Ok(Totals {
        edition,
        places: election.places as usize,
        max_marks: (election.method != Method::ScottishStv).then(|| max_marks(vote)),
        is_runoff: vote.formalities.runoff_of.is_some(),
        support,
        min_votes: min_votes(vote),
        turnout: vote.turnout.into(),
        blank: (!vote.formalities.secret).then_some(blank as u64),
    })
}

fn count_under(edition: Edition, vote: &VoteView, rankings: &[&[SeatId]]) -> Result<ElectionCount> {
    let election = election(vote)?;
    let places = election.places as usize;
    let candidates = candidates(vote);
    let mut support = vote.totals.clone();
    support.resize(candidates.len(), 0);
    let totals = totals(edition, vote, rankings, &support)?;
    let ballots = rankings.iter().map(|seats| stv::Ballot {
        count: 1,
        ranking: seats
            .iter()
            .filter_map(|seat| candidates.binary_search(seat).ok())
            .collect(),
    });
    let counted = totals.count(ballots.collect())?;
    let seats = |indexes: &[usize]| {
        indexes
            .iter()
            .map(|index| candidates[*index])
            .collect::<Vec<_>>()
    };
    let elected = seats(&counted.winners.elected);
    let tied = seats(&counted.winners.tied);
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
        stv: counted.stv.map(|(entered, count)| StvCount {
            candidates: seats(&entered),
            count,
        }),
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
