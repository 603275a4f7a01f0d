//! Ties in a group's STV election, compared with a count under every possible lot.

use std::collections::BTreeSet;

use folkmoot_counting::Winners;
use folkmoot_counting::election::{Edition, Totals};
use folkmoot_counting::stv::{self, Ballot, Ties};
use proptest::collection::vec;
use proptest::prelude::*;

fn ballots(rankings: &[(u64, &[usize])]) -> Vec<Ballot> {
    let ballot = |(count, ranking): &(u64, &[usize])| Ballot {
        count: *count,
        ranking: ranking.to_vec(),
    };
    rankings.iter().map(ballot).collect()
}

/// Leaves no candidate out for lack of support.
fn winners(edition: Edition, candidates: usize, places: usize, ballots: &[Ballot]) -> Winners {
    let totals = Totals {
        edition,
        places,
        max_marks: None,
        is_runoff: false,
        support: &vec![u64::MAX; candidates],
        min_votes: 1,
        turnout: ballots.iter().map(|ballot| ballot.count).sum(),
        blank: Some(0),
    };
    totals.count(ballots.to_vec()).unwrap().winners
}

fn lots(candidates: usize) -> Vec<Vec<usize>> {
    let Some(last) = candidates.checked_sub(1) else {
        return vec![vec![]];
    };
    let extend =
        |lot: Vec<usize>| (0..candidates).map(move |at| [&lot[..at], &[last], &lot[at..]].concat());
    lots(last).into_iter().flat_map(extend).collect()
}

#[test]
fn only_the_first_edition_sends_a_certain_winner_to_the_runoff() {
    let ballots = ballots(&[(3, &[0]), (2, &[1, 0]), (2, &[2, 0]), (2, &[3, 0])]);
    assert_eq!(winners(Edition::First, 4, 2, &ballots).tied, [0, 1, 2, 3]);
    let current = winners(Edition::Current, 4, 2, &ballots);
    assert_eq!(current.elected, [0]);
    assert_eq!(current.tied, [1, 2, 3]);
}

#[test]
fn later_preferences_break_a_tie() {
    let ballots = ballots(&[(2, &[0, 1]), (2, &[1])]);
    assert_eq!(winners(Edition::Current, 2, 1, &ballots).elected, [1]);
}

#[test]
fn a_certain_winner_is_elected_however_many_lots_there_are() {
    let ballots: Vec<_> = (0..40)
        .map(|candidate| Ballot {
            count: 1 + u64::from(candidate == 39),
            ranking: vec![candidate],
        })
        .collect();
    assert_eq!(winners(Edition::Current, 40, 1, &ballots).elected, [39]);
}

fn rankings() -> impl Strategy<Value = Vec<Ballot>> {
    let order = Just((0..5).collect::<Vec<_>>()).prop_shuffle();
    let ballot = (order, 1..=3_usize).prop_map(|(order, length)| Ballot {
        count: 1,
        ranking: order[..length].to_vec(),
    });
    vec(ballot, 1..14)
}

proptest! {
    #[test]
    fn any_result_of_the_runoff_is_the_result_of_some_lot(ballots in rankings(), places in 1..4_usize) {
        let count = |ties| stv::count(5, places, &ballots, ties).unwrap().winners;
        let under = |lot| BTreeSet::from_iter(count(Ties::Lot(lot)).elected);
        let outcomes: BTreeSet<_> = lots(5).into_iter().map(under).collect();
        let found = winners(Edition::Current, 5, places, &ballots);
        for order in lots(found.tied.len()) {
            let runoff = order.iter().map(|position| &found.tied[*position]);
            let board = found.elected.iter().chain(runoff).take(places).copied().collect();
            prop_assert!(outcomes.contains(&board));
        }
        let without_lot = count(Ties::RunOff);
        for candidate in 0..5 {
            let wins = outcomes.iter().filter(|board| board.contains(&candidate)).count();
            prop_assert_eq!(without_lot.elected.contains(&candidate), wins == outcomes.len());
            prop_assert_eq!(without_lot.tied.contains(&candidate), 0 < wins && wins < outcomes.len());
        }
    }
}
