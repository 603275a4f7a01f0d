//! Properties of Scottish STV, on elections that are small enough to tie often.

use std::collections::BTreeSet;

use folkmoot_counting::stv::{self, Ballot, Count, SCALE, Ties};
use proptest::collection::vec;
use proptest::prelude::*;

#[derive(Clone, Debug)]
struct Election {
    candidates: usize,
    places: usize,
    ballots: Vec<Ballot>,
    lots: Vec<Vec<usize>>,
}

impl Election {
    fn count(&self, ties: Ties) -> Count {
        stv::count(self.candidates, self.places, &self.ballots, ties).unwrap()
    }
}

fn elections() -> impl Strategy<Value = Election> {
    (0..9_usize, 1..5_usize).prop_flat_map(|(candidates, places)| {
        let order = || Just((0..candidates).collect::<Vec<_>>()).prop_shuffle();
        let count = prop_oneof![3 => Just(1), 1 => 0..8_u64];
        let ballot = (count, order(), 0..=candidates).prop_map(|(count, mut ranking, length)| {
            ranking.truncate(length);
            Ballot { count, ranking }
        });
        (vec(ballot, 0..20), vec(order(), 12)).prop_map(move |(ballots, lots)| Election {
            candidates,
            places,
            ballots,
            lots,
        })
    })
}

fn set(candidates: &[usize]) -> BTreeSet<usize> {
    candidates.iter().copied().collect()
}

proptest! {
    #[test]
    fn a_lot_fills_every_place_and_creates_no_votes(election in elections()) {
        let count = election.count(Ties::Lot(election.lots[0].clone()));
        prop_assert_eq!(set(&count.winners.elected).len(), election.places.min(election.candidates));
        prop_assert!(count.winners.tied.is_empty());
        prop_assert!(count.rounds.len() <= election.candidates.max(1));
        prop_assert!(count.rounds.is_sorted_by_key(|round| round.non_transferable));
        let valid = election.ballots.iter().filter(|ballot| !ballot.ranking.is_empty());
        let total: u64 = valid.map(|ballot| ballot.count * SCALE).sum();
        for round in &count.rounds {
            prop_assert_eq!(round.votes.iter().sum::<u64>() + round.non_transferable, total);
        }
    }

    #[test]
    fn a_count_without_a_lot_agrees_with_every_lot(election in elections()) {
        let winners = election.count(Ties::RunOff).winners;
        let certain = set(&winners.elected);
        let possible = &certain | &set(&winners.tied);
        prop_assert!(winners.tied.is_empty() || possible.len() > election.places);
        for lot in &election.lots {
            let elected = set(&election.count(Ties::Lot(lot.clone())).winners.elected);
            prop_assert!(certain.is_subset(&elected) && elected.is_subset(&possible));
        }
    }

    #[test]
    fn the_order_and_grouping_of_ballots_have_no_effect(mut election in elections()) {
        let expected = election.count(Ties::RunOff);
        let split = |ballot: &Ballot| vec![Ballot { count: 1, ..ballot.clone() }; ballot.count as usize];
        election.ballots = election.ballots.iter().rev().flat_map(split).collect();
        prop_assert_eq!(election.count(Ties::RunOff), expected);
    }

    #[test]
    fn the_order_of_candidates_has_no_effect_without_a_lot(mut election in elections()) {
        let before = election.count(Ties::RunOff).winners;
        let renumber = |old: &[usize]| old.iter().map(|&index| election.lots[0][index]).collect::<Vec<_>>();
        for ballot in &mut election.ballots {
            ballot.ranking = renumber(&ballot.ranking);
        }
        let after = election.count(Ties::RunOff).winners;
        prop_assert_eq!(set(&after.elected), set(&renumber(&before.elected)));
        prop_assert_eq!(set(&after.tied), set(&renumber(&before.tied)));
    }

    #[test]
    fn a_quota_of_voters_elects_one_of_their_two_favourites(election in elections()) {
        let count = election.count(Ties::Lot(election.lots[0].clone()));
        for pair in election.ballots.iter().filter_map(|ballot| ballot.ranking.get(..2)) {
            let agrees = |ballot: &&Ballot| ballot.ranking.get(..2).map(set) == Some(set(pair));
            let support: u64 = election.ballots.iter().filter(agrees).map(|ballot| ballot.count).sum();
            prop_assert!(support < count.quota || !set(pair).is_disjoint(&set(&count.winners.elected)));
        }
    }
}
