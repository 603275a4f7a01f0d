//! Ranked ballots and their validation.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{CountError, MAX_VOTES};

/// A ranking, and how many votes it has.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The number of identical ballots, or the voter's weight.
    pub count: u64,
    /// First preference first. An empty ranking is a blank ballot, which doesn't count towards the quota.
    pub ranking: Vec<usize>,
}

/// Checks every ranking, and adds up the ballots that aren't blank.
pub(super) fn valid_votes(candidates: usize, ballots: &[Ballot]) -> Result<u64, CountError> {
    let mut last_ranked_on = vec![None; candidates];
    let mut votes = 0_u64;
    for (ballot, Ballot { count, ranking }) in ballots.iter().enumerate() {
        for &candidate in ranking {
            let Some(last) = last_ranked_on.get_mut(candidate) else {
                return Err(CountError::UnknownCandidate {
                    ballot,
                    candidate,
                    candidates,
                });
            };
            if last.replace(ballot) == Some(ballot) {
                return Err(CountError::RepeatedCandidate { ballot, candidate });
            }
        }
        if !ranking.is_empty() {
            votes = votes.saturating_add(*count);
        }
    }
    if votes > MAX_VOTES {
        return Err(CountError::TooManyVotes(votes));
    }
    Ok(votes)
}
