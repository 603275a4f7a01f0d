//! Worked examples of Scottish STV. `3:ab` means three ballots that rank candidate 0, then candidate 1.

use folkmoot_counting::stv::{self, Ballot, Count, SCALE, Step, TieBreak, Ties};
use folkmoot_counting::{CountError, MAX_VOTES};

fn ballots(text: &str) -> Vec<Ballot> {
    let ballot = |word: &str| {
        let (count, ranking) = word.split_once(':').unwrap();
        Ballot {
            count: count.parse().unwrap(),
            ranking: ranking
                .bytes()
                .map(|letter| usize::from(letter - b'a'))
                .collect(),
        }
    };
    text.split_whitespace().map(ballot).collect()
}

fn count(candidates: usize, places: usize, text: &str) -> Count {
    stv::count(candidates, places, &ballots(text), Ties::RunOff).unwrap()
}

fn with_lot(lot: &[usize], places: usize, text: &str) -> Count {
    stv::count(lot.len(), places, &ballots(text), Ties::Lot(lot.to_vec())).unwrap()
}

#[track_caller]
fn assert_tie(count: &Count, round: usize, step: Step, broken_by: TieBreak) {
    let round = &count.rounds[round];
    assert_eq!(round.step, step);
    assert_eq!(round.tie.as_ref().unwrap().broken_by, broken_by);
}

#[test]
fn each_transfer_value_is_rounded_down() {
    let count = count(4, 3, "9:abc 5:bd 4:c 3:d 50:");
    assert_eq!(count.quota, 6);
    assert_eq!(count.rounds[1].votes, [600_000, 799_997, 400_000, 300_000]);
    // Nine ballots at 0.08333, and five at 0.24999.
    assert_eq!(count.rounds[2].votes, [600_000, 600_000, 474_997, 424_995]);
    assert_eq!(count.rounds[2].non_transferable, 8);
}

#[test]
fn neither_an_exact_quota_nor_the_last_exclusion_is_transferred() {
    let count = count(3, 2, "4:ac 3:b 2:cb");
    assert_eq!(count.rounds[1].step, Step::Exclusion(vec![2]));
    assert_eq!(count.rounds[1].votes, count.rounds[0].votes);
    assert_eq!(count.winners.elected, [0, 1]);
}

#[test]
fn unopposed_candidates_win_without_votes() {
    assert_eq!(count(2, usize::MAX, "1:b").winners.elected, [1, 0]);
}

#[test]
fn the_latest_difference_breaks_a_tie() {
    let last = count(5, 1, "12:a 6:b 5:c 2:dc 1:eb 2:e");
    assert_tie(
        &last,
        3,
        Step::Exclusion(vec![1]),
        TieBreak::EarlierRound(1),
    );
    let first = count(5, 3, "6:a 7:b 6:c 6:d 3:ea 2:eb");
    assert_tie(&first, 2, Step::Surplus(1), TieBreak::EarlierRound(0));
}

#[test]
fn a_candidate_who_was_ahead_stays_out_of_the_lot() {
    let count = with_lot(&[0, 1, 2, 3], 1, "3:a 3:b 4:c 1:da 1:db");
    assert_tie(&count, 2, Step::Exclusion(vec![1]), TieBreak::Lot);
}

#[test]
fn a_decisive_tie_needs_a_run_off_or_a_lot() {
    let text = "9:a 3:b 3:c";
    let winners = count(6, 2, text).winners;
    assert_eq!((winners.elected, winners.tied), (vec![0], vec![1, 2]));
    assert_eq!(with_lot(&[2, 0, 1], 2, text).winners.elected, [0, 2]);
    assert_eq!(with_lot(&[1, 0, 2], 2, text).winners.elected, [0, 1]);
    assert_eq!(count(3, 2, "").winners.tied, [0, 1, 2]);
}

#[test]
fn candidates_who_cannot_catch_up_are_excluded_together() {
    let count = count(40, 1, "7:a 6:b 3:cb 1:d 1:e");
    assert_tie(
        &count,
        1,
        Step::Exclusion((5..40).collect()),
        TieBreak::NoEffect,
    );
    assert_tie(&count, 2, Step::Exclusion(vec![3, 4]), TieBreak::NoEffect);
    assert_eq!(count.winners.elected, [1]);
}

#[test]
fn the_count_continues_if_every_lot_has_the_same_winners() {
    assert_eq!(count(4, 3, "9:ac 9:bc 1:c 2:d").winners.elected, [0, 1, 2]);
    assert_eq!(count(3, 1, "3:a 2:b 2:c").winners.elected, [0]);
}

#[test]
fn the_order_of_hopeless_candidates_can_decide_a_place() {
    // First through a ballot that skips a new winner, then through a later tie.
    for (places, text) in [(2, "5:a 4:b 4:c 1:dab 1:eac"), (1, "4:b 4:c 1:db 1:ec")] {
        let first = with_lot(&[0, 1, 2, 3, 4], places, text);
        let second = with_lot(&[0, 1, 2, 4, 3], places, text);
        assert_ne!(first.winners, second.winners);
        let tied = count(5, places, text).winners.tied;
        assert!(tied.contains(&1) && tied.contains(&2));
    }
}

#[test]
fn too_many_possible_lots_lead_to_a_run_off() {
    let others: Vec<_> = ('b'..='z').map(|letter| format!("1:{letter}")).collect();
    let count = count(26, 1, &format!("2:a {}", others.join(" ")));
    assert_eq!(count.winners.tied.len(), 26);
}

#[test]
fn the_largest_election_does_not_overflow() {
    let count = count(3, 2, &format!("{MAX_VOTES}:ac"));
    assert_eq!(
        count.rounds[1].votes,
        [count.quota * SCALE, 0, MAX_VOTES * 66_666]
    );
    let json = serde_json::to_string(&count).unwrap();
    assert_eq!(serde_json::from_str::<Count>(&json).unwrap(), count);
}

#[test]
fn invalid_elections_are_refused() {
    let overflowing = format!("{}:a 2:b", u64::MAX);
    for (candidates, places, text, message) in [
        (2, 0, "", "at least 1 place"),
        (usize::MAX, 1, "", "at most 1000 candidates"),
        (2, 1, "1:a 1:ac", "ballot 1 ranks candidate 2, but"),
        (2, 1, "1:aba", "candidate 0 more than once"),
        (2, 1, &overflowing, "at most 100000000000000 votes"),
    ] {
        let error = stv::count(candidates, places, &ballots(text), Ties::RunOff).unwrap_err();
        assert!(error.to_string().contains(message), "{error}");
    }
    for lot in [vec![0], vec![0, 0], vec![0, 2], vec![0, 1, 1]] {
        assert_eq!(
            stv::count(2, 1, &[], Ties::Lot(lot)),
            Err(CountError::InvalidLot { candidates: 2 })
        );
    }
}
