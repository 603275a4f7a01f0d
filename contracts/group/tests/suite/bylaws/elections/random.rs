//! Random open and secret elections, compared with a plain count of each member's last ballot.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::sample::subsequence;

use super::*;
use crate::world::{Plays, Tale};

const MEMBERS: u32 = 9;
const CANDIDATES: [u32; 4] = [2, 4, 7, 9];
const PLAYS: Plays = Plays {
    called: "elections",
    cases: 80,
    seed: 2029,
    shrinks: 50,
};

/// A voter and the candidates whom they mark.
type Ballot = (u32, Vec<u32>);

/// Casts the ballots in batches, and returns each voter's last one.
fn cast(coop: &Coop, election: &Proposal, batches: Vec<Vec<Ballot>>) -> Vec<Vec<u32>> {
    let is_secret = coop.formalities(election).secret;
    let mut last = BTreeMap::<u32, (u32, Vec<u32>)>::new();
    for batch in batches {
        let mut orders = vec![];
        for (seat, marked) in batch {
            let revision = last.get(&seat).map_or(1, |(revision, _)| revision + 1);
            let marks = CANDIDATES.map(|candidate| marked.contains(&candidate));
            let request = if is_secret {
                coop.secret_vote(election, seat, revision, &marks)
            } else {
                vote(seat, revision, &marked)
            };
            orders.push(coop.order(election, seat, request));
            last.insert(seat, (revision, marked));
        }
        assert_eq!(coop.group.carry_orders(orders), []);
    }
    last.into_values().map(|(_, marked)| marked).collect()
}

/// Holds an election, checks its result, and returns the kind of outcome.
fn hold(
    is_secret: bool,
    places: usize,
    batches: Vec<Vec<Ballot>>,
    tellers: &[u32],
) -> &'static str {
    let coop = Coop::new(MEMBERS as usize, |_| {}).with_tellers();
    let bylaws = Bylaws {
        secret_elections: is_secret,
        ..bylaws(&coop.ballot_box)
    };
    coop.decides(Action::AdoptBylaws(bylaws.into()));
    let election = coop.election(elect(places as u32, Method::Approval, &[]), CANDIDATES);
    let ballots = cast(&coop, &election, batches);
    let has_quorum = 2 * ballots.len() >= MEMBERS as usize;
    coop.ends_voting(&election);
    if is_secret && has_quorum {
        for &teller in tellers {
            coop.accepts(&election, teller, coop.share(&election, teller));
        }
    }
    coop.world.advance_to(election.deadline());
    if !has_quorum || (is_secret && tellers.len() < 3) {
        election.execution().refused("quorum");
        assert!(coop.board().is_empty());
        return if has_quorum {
            "not counted"
        } else {
            "no quorum"
        };
    }

    let votes = |seat: u32| ballots.iter().filter(|one| one.contains(&seat)).count();
    let totals = CANDIDATES.map(votes);
    assert_eq!(coop.vote(&election).totals, totals.map(|sum| sum as u64));
    let marks: usize = totals.iter().sum();
    let marked = ballots.iter().filter(|ballot| !ballot.is_empty()).count();
    if 2 * (if is_secret { marks } else { marked }) <= ballots.len() {
        assert_eq!(election.status(), Status::Rejected);
        return "decided";
    }
    let is_contested = totals.iter().filter(|total| **total > 0).count() > places;
    let with_at_least = |least| totals.iter().filter(|sum| **sum >= least).count();
    let supported = CANDIDATES
        .into_iter()
        .filter(|seat| 4 * votes(*seat) >= ballots.len());
    let (winners, others): (Vec<_>, Vec<_>) = supported.partition(|seat| {
        2 * votes(*seat) > ballots.len() && with_at_least(votes(*seat)) <= places
    });
    election.executes();
    assert_eq!(coop.board(), winners);

    let is_tied = is_contested && winners.len() < places && !others.is_empty();
    assert_eq!(coop.group.newest().id != election.id, is_tied);
    if is_tied { "run-off" } else { "decided" }
}

#[test]
fn random_elections_seat_the_winners_of_a_plain_count() {
    let plays = PLAYS.or_first(12).or_as_chosen();
    let ballot = (1..=MEMBERS, subsequence(CANDIDATES.to_vec(), 0..=4));
    let tellers = subsequence(vec![1, 2, 3, 4, 5], 2..=3);
    let story = (
        proptest::bool::ANY,
        1..=3_usize,
        vec(vec(ballot, 1..6), 2..7),
        tellers,
    );
    let tale = plays.play(&story, |(is_secret, places, batches, tellers)| {
        Tale::from([((is_secret, hold(is_secret, places, batches, &tellers)), 1)])
    });
    // A secret election has four outcomes, and an open one three.
    assert!(plays != PLAYS || tale.len() == 7, "{tale:?}");
}
