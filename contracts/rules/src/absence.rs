//! Decides when a vote stops waiting for an absent seat. The contract and the planner share this rule.

use folkmoot_wire::Coded;
use thiserror::Error;

/// The kind of ballot that a seat has in the current round. Ballots from earlier versions or rounds don't count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heard {
    /// The seat has no ballot.
    Nothing,
    /// A delegate voted for the seat, which can still replace that ballot with its own.
    Carried,
    /// The seat has cast its own ballot, or was already counted as absent.
    Counted,
}

/// A seat's state in one round of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The seat's number of votes in the proposal's electorate.
    pub weight: u64,
    /// True if the member left or was removed.
    pub has_left: bool,
    /// The kind of ballot that the seat has in this round.
    pub heard: Heard,
    /// True for a member group that wasn't asked in time. Such groups are already counted together, as not cast.
    pub is_unasked: bool,
}

/// The reason that a seat can't be counted as absent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum NotAbsent {
    /// The member hasn't left, and can still vote.
    #[code("absence.still_a_seat")]
    #[error("it is still a seat")]
    StillASeat,
    /// The seat has voted, or was already counted as absent.
    #[code("absence.already_counted")]
    #[error("its ballot is counted")]
    Counted,
    /// The seat is already counted among the member groups that weren't asked in time.
    #[code("absence.not_asked")]
    #[error("it was not asked")]
    Unasked,
    /// The seat has no weight in the electorate, so the vote isn't waiting for it.
    #[code("absence.no_vote")]
    #[error("it had no vote")]
    NoVote,
}

impl Place {
    /// Checks that the seat can be counted as absent: the vote is waiting for it, but it can no longer vote.
    ///
    /// # Errors
    /// Returns the first condition that the seat doesn't meet.
    pub const fn absence(&self) -> Result<(), NotAbsent> {
        match self {
            Self {
                has_left: false, ..
            } => Err(NotAbsent::StillASeat),
            Self {
                heard: Heard::Counted,
                ..
            } => Err(NotAbsent::Counted),
            Self {
                is_unasked: true, ..
            } => Err(NotAbsent::Unasked),
            Self { weight: 0, .. } => Err(NotAbsent::NoVote),
            Self { .. } => Ok(()),
        }
    }
}
