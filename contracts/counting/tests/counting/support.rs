//! The support that a winner of a group's election needs.

use folkmoot_counting::Winners;
use folkmoot_counting::election::{Edition, Totals};
use folkmoot_counting::stv::Ballot;
use proptest::collection::vec;
use proptest::prelude::*;

const CANDIDATES: usize = 5;

#[derive(Clone, Debug)]
struct Vote {
    candidates: usize,
    places: usize,
    /// `None` for STV.
    marks: Option<usize>,
    is_secret: bool,
    is_runoff: bool,
    ballots: Vec<Vec<usize>>,
}

impl Vote {
    fn support(&self, candidate: usize) -> usize {
        self.ballots
            .iter()
            .filter(|ballot| ballot.contains(&candidate))
            .count()
    }

    fn valid(&self) -> usize {
        self.ballots
            .iter()
            .filter(|ballot| !ballot.is_empty())
            .count()
    }

    fn winners(&self, edition: Edition) -> Winners {
        let support = (0..self.candidates).map(|candidate| self.support(candidate) as u64);
        let totals = Totals {
            edition,
            places: self.places,
            max_marks: self.marks.map(|marks| marks.min(self.candidates)),
            is_runoff: self.is_runoff,
            support: &support.collect::<Vec<_>>(),
            min_votes: 1,
            turnout: self.ballots.len() as u64,
            blank: (!self.is_secret).then_some((self.ballots.len() - self.valid()) as u64),
        };
        let ballots = self
            .ballots
            .iter()
            .cloned()
            .map(|ranking| Ballot { count: 1, ranking });
        totals.count(ballots.collect()).unwrap().winners
    }
}

prop_compose! {
    fn votes()(
        candidates in 1..=CANDIDATES,
        places in 1..5_usize,
        marks in proptest::option::of(1..8_usize),
        flags in any::<(bool, bool)>(),
        orders in vec((Just((0..CANDIDATES).collect::<Vec<_>>()).prop_shuffle(), 0..4_usize), 1..16),
    ) -> Vote {
        let ballots = orders.into_iter().map(|(mut order, length)| {
            order.retain(|candidate| *candidate < candidates);
            order.truncate(length.min(marks.unwrap_or(length)));
            order
        });
        let is_secret = flags.0 && marks.is_some();
        Vote { candidates, places, marks, is_secret, is_runoff: flags.1, ballots: ballots.collect() }
    }
}

#[test]
fn only_earlier_editions_let_two_of_ten_elect_themselves() {
    for marks in [None, Some(1), Some(2), Some(4)] {
        let vote = Vote {
            candidates: 4,
            places: 3,
            marks,
            is_secret: false,
            is_runoff: false,
            ballots: [vec![vec![0]; 8], vec![vec![1], vec![2]]].concat(),
        };
        assert_eq!(vote.winners(Edition::Second).elected, [0, 1, 2]);
        assert_eq!(vote.winners(Edition::Current).elected, [0]);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(1_000))]

    #[test]
    fn a_candidate_without_a_vote_changes_nothing(vote in votes(), position in 0..=CANDIDATES) {
        let position = position.min(vote.candidates);
        let make_room = |candidate: &mut usize| *candidate += usize::from(*candidate >= position);
        let mut larger = vote.clone();
        larger.candidates += 1;
        larger.ballots.iter_mut().flatten().for_each(make_room);
        let mut expected = vote.winners(Edition::Current);
        expected.elected.iter_mut().chain(&mut expected.tied).for_each(make_room);
        prop_assert_eq!(larger.winners(Edition::Current), expected);
    }

    #[test]
    fn a_winner_has_a_majority_or_a_quota(vote in votes()) {
        for winner in vote.winners(Edition::Current).elected {
            let support = vote.support(winner);
            match vote.marks {
                Some(marks) if marks >= vote.places => prop_assert!(2 * support > vote.ballots.len()),
                None if vote.is_runoff => prop_assert!(support > 0),
                _ => prop_assert!(support * (vote.places + 1) > vote.valid()),
            }
        }
    }

    #[test]
    fn a_minority_with_a_quota_keeps_its_place(vote in votes(), split in 0..4_usize) {
        let mut vote = Vote { marks: None, is_secret: false, is_runoff: false, ..vote };
        vote.ballots.retain(|ballot| !ballot.is_empty());
        let own = [vote.candidates, vote.candidates + 1];
        vote.candidates += 2;
        for voter in 0..=vote.valid() / vote.places {
            let first = usize::from(voter < split);
            vote.ballots.push(vec![own[first], own[1 - first]]);
        }
        let winners = vote.winners(Edition::Current);
        let has_place = own.iter().any(|candidate| winners.elected.contains(candidate));
        let rivals = winners.tied.iter().filter(|candidate| !own.contains(candidate)).count();
        let wins_runoff = rivals < winners.tied.len() && winners.elected.len() + rivals < vote.places;
        prop_assert!(has_place || wins_runoff);
    }
}
