//! Finds the winners of an election.

use cosmwasm_std::Storage;
use folkmoot_api::ballot_box::{Answer, BallotContent, ElectionResult};
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_counting::election::{Edition, Totals};
use folkmoot_counting::stv;
use folkmoot_rules::SeatId;

use crate::error::{BoxError, Result};
use crate::group::share_of;
use crate::state::{BALLOTS, Scope, Tally, Vote};

/// Returns the tally to which the group applies its rule. A ballot that rejects all the candidates is a No.
pub fn answer(vote: &Vote, tally: &Tally) -> Result<Answer> {
    let no = u32::try_from(totals(vote, tally)?.rejections()).unwrap_or(tally.turnout);
    Ok(Answer::Counted(tally.turnout - no, no, 0))
}

pub fn count(
    storage: &dyn Storage,
    scope: Scope,
    vote: &Vote,
    tally: &Tally,
) -> Result<ElectionResult> {
    let totals = totals(vote, tally)?;
    let ballots = match totals.max_marks {
        Some(_) => Vec::new(),
        None => rankings(storage, scope, &vote.candidates)?,
    };
    let winners = totals.count(ballots)?.winners;
    let seats = |indexes: &[usize]| {
        indexes
            .iter()
            .map(|index| vote.candidates[*index])
            .collect::<Vec<_>>()
    };
    let elected = seats(&winners.elected);
    let tied = seats(&winners.tied);
    let mut staying = election(vote)?.outgoing.clone();
    staying.retain(|seat| !elected.contains(seat));
    staying.sort_by_key(|seat| !tied.contains(seat));
    let leaving = staying.split_off(staying.len().min(totals.places - elected.len()));
    let mut support = tally.totals.clone();
    support.resize(vote.candidates.len(), 0);
    Ok(ElectionResult {
        elected,
        tied,
        leaving,
        staying,
        support,
    })
}

fn election(vote: &Vote) -> Result<&Election> {
    vote.formalities
        .election
        .as_ref()
        .ok_or(BoxError::NoElection)
}

fn totals<'a>(vote: &Vote, tally: &'a Tally) -> Result<Totals<'a>> {
    let election = election(vote)?;
    let formalities = &vote.formalities;
    let min_votes = formalities
        .min_support
        .map_or(0, |share| share_of(tally.turnout, share));
    Ok(Totals {
        edition: match (vote.since_second_edition, vote.since_third_edition) {
            (_, true) => Edition::Current,
            (true, false) => Edition::Second,
            (false, false) => Edition::First,
        },
        places: election.places as usize,
        max_marks: (election.method != Method::ScottishStv).then(|| vote.max_marks()),
        is_runoff: formalities.runoff_of.is_some(),
        support: &tally.totals,
        min_votes: min_votes.max(1).into(),
        turnout: tally.turnout.into(),
        blank: (!formalities.secret).then_some(tally.blank.into()),
    })
}

fn rankings(
    storage: &dyn Storage,
    scope: Scope,
    candidates: &[SeatId],
) -> Result<Vec<stv::Ballot>> {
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
    Ok(ballots)
}
