//! Approval voting, against a definition that looks at one candidate at a time.

use folkmoot_counting::approval::count;
use proptest::collection::vec;
use proptest::prelude::*;

#[test]
fn a_winner_needs_the_minimum_and_at_least_one_vote() {
    assert_eq!(count(&[3, 2, 5], 3, 3).elected, [2, 0]);
    assert_eq!(count(&[0, u64::MAX], usize::MAX, 0).elected, [1]);
    assert!(count(&[2, 2], 1, 3).tied.is_empty());
}

proptest! {
    #[test]
    fn a_candidate_wins_if_there_are_places_for_everybody_with_as_many_votes(
        votes in vec(0..5_u64, 0..9),
        places in 0..9_usize,
        minimum in 0..4_u64,
    ) {
        let winners = count(&votes, places, minimum);
        for (candidate, own) in votes.iter().enumerate() {
            let ahead = votes.iter().filter(|other| *other > own).count();
            let could_win = *own > 0 && *own >= minimum && ahead < places;
            let all_fit = votes.iter().filter(|other| *other >= own).count() <= places;
            prop_assert_eq!(winners.elected.contains(&candidate), could_win && all_fit);
            prop_assert_eq!(winners.tied.contains(&candidate), could_win && !all_fit);
        }
    }
}
