//! Scottish STV: rules 45 to 52 of the Scottish Local Government Elections Order 2007 (SSI 2007/42).
//!
//! A count has at most one round for each candidate, and a round makes one pass over the ballots.

mod ballot;
mod lots;
mod result;
mod run_off;
mod state;

pub use ballot::Ballot;
pub use result::{Count, Round, SCALE, Step, Tie, TieBreak};
pub use run_off::MAX_TRIAL_ROUNDS;

use crate::{CountError, MAX_CANDIDATES};
use state::State;

/// What to do where the rules call for a lot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ties {
    /// Elect the candidates who win under every lot, and list those who win under only some as tied. If there are too
    /// many lots to try, all continuing candidates are tied.
    RunOff,
    /// Every candidate once, luckiest first. In a tie, the first transfers a surplus and the last is excluded.
    Lot(Vec<usize>),
}

/// Counts an election round by round. The order and grouping of the ballots don't affect the result.
///
/// The rules have no minimum of support: an unopposed candidate wins even without a vote.
///
/// ```
/// use folkmoot_counting::stv::{self, Ballot, Ties};
///
/// let ballots = [(4, vec![0]), (3, vec![1]), (2, vec![2, 1])];
/// let ballots = ballots.map(|(count, ranking)| Ballot { count, ranking });
/// let count = stv::count(3, 1, &ballots, Ties::RunOff)?;
/// assert_eq!(count.quota, 5);
/// assert_eq!(count.winners.elected, [1]);
/// # Ok::<(), folkmoot_counting::CountError>(())
/// ```
pub fn count(
    candidates: usize,
    places: usize,
    ballots: &[Ballot],
    ties: Ties,
) -> Result<Count, CountError> {
    let mut state = start(candidates, places, ballots)?;
    match ties {
        Ties::RunOff => return Ok(lots::count_without_lot(state)),
        Ties::Lot(lot) => {
            if lot.len() != candidates || !(0..candidates).all(|candidate| lot.contains(&candidate))
            {
                return Err(CountError::InvalidLot { candidates });
            }
            state.finish(&lot, TieBreak::Lot);
        }
    }
    Ok(state.into_count())
}

/// Counts a group's election, in which later preferences break ties.
pub(crate) fn count_by_preferences(
    candidates: usize,
    places: usize,
    ballots: &[Ballot],
) -> Result<Count, CountError> {
    Ok(lots::count_by_preferences(
        start(candidates, places, ballots)?,
        ballots,
    ))
}

/// Counts to the first tie that could change the winners, and lists all continuing candidates as tied.
pub(crate) fn count_to_first_tie(
    candidates: usize,
    places: usize,
    ballots: &[Ballot],
) -> Result<Count, CountError> {
    let mut state = start(candidates, places, ballots)?;
    run_off::count(&mut state);
    Ok(state.into_count())
}

fn start(candidates: usize, places: usize, ballots: &[Ballot]) -> Result<State<'_>, CountError> {
    if places == 0 {
        return Err(CountError::NoPlaces);
    }
    if candidates > MAX_CANDIDATES {
        return Err(CountError::TooManyCandidates(candidates));
    }
    let votes = ballot::valid_votes(candidates, ballots)?;
    Ok(State::new(candidates, places, ballots, votes))
}
