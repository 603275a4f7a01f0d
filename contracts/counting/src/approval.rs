//! Approval voting: the candidates with the most votes win. This also counts "up to k marks".

use crate::Winners;

/// Fills `places` from each candidate's total `votes`.
///
/// A winner needs at least `min_votes`, and at least one vote. A tie for the last places leaves them open.
///
/// ```
/// let winners = folkmoot_counting::approval::count(&[4, 9, 4, 1], 2, 0);
/// assert_eq!(winners.elected, [1]);
/// assert_eq!(winners.tied, [0, 2]);
/// ```
pub fn count(votes: &[u64], places: usize, min_votes: u64) -> Winners {
    let mut winners = Winners::default();
    let mut next = votes.iter().max();
    while let Some(total) = next {
        let open = places.saturating_sub(winners.elected.len());
        if open == 0 || *total < min_votes.max(1) {
            break;
        }
        let equal: Vec<usize> = (0..votes.len())
            .filter(|&candidate| votes.get(candidate) == Some(total))
            .collect();
        if equal.len() > open {
            winners.tied = equal;
            break;
        }
        winners.elected.extend(equal);
        next = votes.iter().filter(|&other| other < total).max();
    }
    winners
}
