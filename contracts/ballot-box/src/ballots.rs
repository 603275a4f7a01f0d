//! Accepts open and secret ballots. A later ballot replaces the seat's earlier one.

use cosmwasm_std::Storage;
use folkmoot_api::ballot_box::{Answer, BallotContent, BoxBallot, VoteStage};
use folkmoot_encryption::{MARK_LEN, Marks};
use folkmoot_rules::{Height, SeatId};

use crate::error::{BoxError, Result, at_most};
use crate::state::BALLOTS;
use crate::vote::LoadedVote;
use crate::winners;

/// Without a limit, a thief could use the highest revision, and the member couldn't vote again.
const MAX_SKIPPED: usize = 100;

/// Says whose ballot it is.
#[derive(Clone, Copy)]
pub struct Voter {
    pub seat: SeatId,
    pub cast_by: SeatId,
    pub revision: u32,
}

pub fn cast_open(
    storage: &mut dyn Storage,
    vote: &mut LoadedVote,
    voter: Voter,
    marked: &[SeatId],
) -> Result<Answer> {
    if vote.settings.formalities.secret {
        return Err(BoxError::Secret);
    }
    vote.election()?;
    let earlier = replaced(storage, vote, voter)?;
    at_most("marks", vote.settings.max_marks(), marked.len())?;
    let candidates = &vote.settings.candidates;
    for (position, seat) in marked.iter().enumerate() {
        if !candidates.contains(seat) {
            return Err(BoxError::NotACandidate(*seat));
        }
        if marked[..position].contains(seat) {
            return Err(BoxError::MarkedTwice(*seat));
        }
    }
    vote.tally.totals.resize(candidates.len(), 0);
    for (total, seat) in vote.tally.totals.iter_mut().zip(candidates) {
        *total += u64::from(marked.contains(seat));
        *total -=
            u64::from(matches!(&earlier, Some(BallotContent::Open(old)) if old.contains(seat)));
    }
    vote.tally.turnout += u32::from(earlier.is_none());
    let was_blank = matches!(&earlier, Some(BallotContent::Open(old)) if old.is_empty());
    vote.tally.blank =
        vote.tally.blank.saturating_sub(was_blank.into()) + u32::from(marked.is_empty());
    store(storage, vote, voter, BallotContent::Open(marked.to_vec()));
    // The group's own rule might pass an election that is below the box's quorum.
    Ok(match vote.tally.turnout {
        turnout if turnout < vote.settings.quorum => Answer::Accepted,
        _ => winners::answer(&vote.settings, &vote.tally)?,
    })
}

pub fn cast_secret(
    storage: &mut dyn Storage,
    vote: &mut LoadedVote,
    voter: Voter,
    ballot: &[u8],
) -> Result<Answer> {
    let earlier = replaced(storage, vote, voter)?;
    let mark_count = vote
        .settings
        .question
        .as_ref()
        .ok_or(BoxError::NotSecret)?
        .marks();
    let (question, sum) = vote.secret()?;
    let marks = question.verify(voter.seat.0, voter.revision, ballot)?;
    if let Some(BallotContent::Secret(old)) = &earlier {
        *sum -= &Marks::from_bytes(old)?;
    }
    *sum += &marks;
    vote.tally.turnout += u32::from(earlier.is_none());
    // A valid ballot begins with its marks, which saves compressing them again.
    let marks = &ballot[..usize::from(mark_count) * MARK_LEN];
    store(storage, vote, voter, BallotContent::Secret(marks.into()));
    Ok(Answer::Accepted)
}

/// Checks that the seat can vote now, and returns the ballot that the new one replaces.
fn replaced(
    storage: &dyn Storage,
    vote: &LoadedVote,
    voter: Voter,
) -> Result<Option<BallotContent>> {
    vote.check_stage(VoteStage::Voting)?;
    if vote.has_no_candidates() {
        return Err(BoxError::NoCandidates);
    }
    let earlier = BALLOTS.load_at(storage, vote.scope, voter.seat.0)?;
    let last = match &earlier {
        Some(earlier) if earlier.cast_by == voter.cast_by => earlier.revision,
        Some(_) if voter.cast_by != voter.seat => return Err(BoxError::VotedInPerson(voter.seat)),
        // A delegate's revision doesn't bind the member, or a high one would shut the member out.
        _ => 0,
    };
    if voter.revision <= last {
        return Err(BoxError::Revision {
            last,
            found: voter.revision,
        });
    }
    at_most(
        "skipped revisions",
        MAX_SKIPPED,
        (voter.revision - last - 1) as usize,
    )?;
    Ok(earlier.map(|earlier| earlier.content))
}

fn store(storage: &mut dyn Storage, vote: &LoadedVote, voter: Voter, content: BallotContent) {
    let ballot = BoxBallot {
        seat: voter.seat,
        cast_by: voter.cast_by,
        revision: voter.revision,
        height: Height(vote.env.block.height),
        content,
    };
    BALLOTS.save_at(storage, vote.scope, voter.seat.0, &ballot);
}
