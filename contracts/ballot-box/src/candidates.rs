//! Nominations and candidacies.

use cosmwasm_std::Storage;
use folkmoot_api::ballot_box::{Answer, Candidate, VoteStage};
use folkmoot_api::limits::{MAX_CANDIDATES, MAX_STATEMENT};
use folkmoot_rules::{SeatId, check_lines};

use crate::error::{BoxError, Result, at_most};
use crate::state::CANDIDATES;
use crate::vote::LoadedVote;

/// Unanswered nominations have a limit of their own, so that they can't keep anybody from standing.
const MAX_UNANSWERED: usize = 100;

pub fn nominate(
    storage: &mut dyn Storage,
    vote: &LoadedVote,
    by: SeatId,
    seat: SeatId,
) -> Result<Answer> {
    let all = current(storage, vote)?;
    if all.iter().any(|one| one.seat == seat) {
        return Err(BoxError::AlreadyNominated(seat));
    }
    let unanswered = || all.iter().filter(|one| one.statement.is_none());
    let own = unanswered().filter(|one| one.nominated_by == Some(by));
    at_most(
        "unanswered nominations by one member",
        vote.election()?.places as usize,
        own.count() + 1,
    )?;
    at_most(
        "unanswered nominations",
        MAX_UNANSWERED,
        unanswered().count() + 1,
    )?;
    let nominee = Candidate {
        seat,
        nominated_by: Some(by),
        statement: None,
    };
    CANDIDATES.save_at(storage, vote.scope, seat.0, &nominee);
    Ok(Answer::Accepted)
}

/// Makes a member a candidate, or replaces their statement.
pub fn stand(
    storage: &mut dyn Storage,
    vote: &LoadedVote,
    seat: SeatId,
    statement: &str,
) -> Result<Answer> {
    let all = current(storage, vote)?;
    at_most("bytes in a statement", MAX_STATEMENT, statement.len())?;
    check_lines("statement", statement)?;
    let others = all
        .iter()
        .filter(|one| one.seat != seat && one.statement.is_some());
    at_most("candidates", MAX_CANDIDATES, others.count() + 1)?;
    let nomination = all.iter().find(|one| one.seat == seat);
    let candidate = Candidate {
        seat,
        nominated_by: nomination.and_then(|one| one.nominated_by),
        statement: Some(statement.into()),
    };
    CANDIDATES.save_at(storage, vote.scope, seat.0, &candidate);
    Ok(Answer::Accepted)
}

pub fn decline(storage: &mut dyn Storage, vote: &LoadedVote, seat: SeatId) -> Result<Answer> {
    if current(storage, vote)?.iter().all(|one| one.seat != seat) {
        return Err(BoxError::NotACandidate(seat));
    }
    CANDIDATES.remove_at(storage, vote.scope, seat.0);
    Ok(Answer::Accepted)
}

/// Returns the candidates and nominees, if they can still change.
fn current(storage: &dyn Storage, vote: &LoadedVote) -> Result<Vec<Candidate>> {
    vote.election()?;
    vote.check_stage(VoteStage::Notice)?;
    CANDIDATES.all(storage, vote.scope)
}
