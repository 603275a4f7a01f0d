//! Scottish STV: rules 45 to 52 of the Scottish Local Government Elections Order 2007 (SSI 2007/42).
//!
//! A count has at most one round for each candidate, and a round makes one pass over the ballots.

mod ballot;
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
    /// Stop and list the continuing candidates as tied, unless the lot provably can't change the winners.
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
    if places == 0 {
        return Err(CountError::NoPlaces);
    }
    if candidates > MAX_CANDIDATES {
        return Err(CountError::TooManyCandidates(candidates));
    }
    let votes = ballot::valid_votes(candidates, ballots)?;
    let mut state = State::new(candidates, places, ballots, votes);
    match ties {
        Ties::RunOff => run_off::count(&mut state),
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
