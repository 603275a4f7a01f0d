//! Honest votes, from the ballot paper to the verified result.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_booth::Selection::{Abstain, Candidates, No, Yes};
use folkmoot_booth::{Record, Warning, encrypt, verify};
use serde_json::{Value, json};

use crate::coop::{Coop, seats};
use crate::keys::{Key, code};
use crate::samples;

#[test]
fn a_secret_vote_counts_each_seats_latest_ballot() {
    let mut coop = Coop::voting(4);
    let replaced = coop.vote(5, 5, &Yes);
    let latest = coop.vote(5, 5, &No);
    coop.vote(6, 6, &Abstain);
    coop.vote(8, 1, &No);
    assert_eq!(verify(&coop.record()).unwrap().totals, None);

    let record = coop.count();
    let verified = verify(&record).unwrap();
    assert_eq!((verified.ballots, verified.totals), (7, Some(vec![4, 2])));
    assert_eq!(verified.warnings, []);
    assert_eq!(
        record
            .find_ballot(&latest.to_lowercase().replace('-', " "))
            .unwrap()
            .seat,
        5
    );
    assert_eq!(record.find_ballot(&replaced), None);
    assert_eq!(record.find_ballot(""), None);
    samples::assert_matches(samples::VOTE, &record);
    samples::assert_matches("teller-codes", &[1, 2, 3].map(|seat| code(seat).printed()));
}

#[test]
fn a_secret_election_has_a_winner_and_a_tie() {
    let mut coop = Coop::with_key();
    coop.elect(json!({"up_to": 2}), &[2, 4, 5, 7]);
    coop.vote(8, 1, &Candidates(seats(&[7])));
    let ballots: [&[u32]; 8] = [&[4, 2], &[4, 5], &[4], &[2, 4], &[5], &[7], &[], &[4]];
    for (seat, marked) in (1..).zip(ballots) {
        coop.vote(seat, seat, &Candidates(seats(marked)));
    }
    let record = coop.count();
    let result = verify(&record).unwrap().election.unwrap().result;
    assert_eq!(result.support, [2, 5, 2, 1]);
    assert_eq!((result.elected, result.tied), (seats(&[4]), seats(&[2, 5])));
    samples::assert_matches(samples::ELECTION, &record);
}

#[test]
fn a_ballot_that_is_short_enough_to_be_signed_in_full_verifies() {
    let mut coop = Coop::with_key();
    coop.elect(json!("approval"), &[6]);
    for seat in 1..=5 {
        coop.vote(seat, seat, &Candidates(seats(&[6])));
    }
    assert_eq!(verify(&coop.count()).unwrap().totals, Some(vec![5]));
}

#[test]
fn a_choice_that_is_not_on_the_paper_is_refused() {
    let mut coop = Coop::voting(0);
    let refusal = |coop: &Coop, selection| {
        encrypt(&coop.paper(1, 1), &selection, [1; 32])
            .unwrap_err()
            .to_string()
    };
    assert_eq!(
        refusal(&coop, Candidates(seats(&[2]))),
        "this ballot takes yes, no or abstain"
    );
    coop.elect(json!({"up_to": 1}), &[2, 4]);
    for (selection, reason) in [
        (Yes, "this ballot takes a list of candidates"),
        (Candidates(seats(&[3])), "seat 3 is not a candidate"),
        (Candidates(seats(&[2, 2])), "candidate 2 is marked twice"),
        (
            Candidates(seats(&[2, 4])),
            "the ballot has 2 marks set, but the limit is 1",
        ),
    ] {
        assert_eq!(refusal(&coop, selection), reason);
    }
}

pub fn open_election(method: Value, outgoing: &[u32], ballots: &[impl AsRef<[u32]>]) -> Record {
    let mut coop = Coop::new(false);
    for seat in outgoing {
        coop.appoint_to_board(*seat);
    }
    coop.elect(method, &[1, 2, 3, 4]);
    for (seat, marked) in (1..).zip(ballots) {
        let request = Request::Vote {
            seat: SeatId(seat),
            revision: 1,
            candidates: seats(marked.as_ref()),
        };
        coop.send(
            seat,
            json!({"ballot_box": {"proposal": 2 + outgoing.len(), "request": request}}),
        );
    }
    coop.end_period();
    coop.record()
}

#[test]
fn an_stv_election_is_recounted_round_by_round() {
    let ballots: [&[u32]; 8] = [
        &[2, 4],
        &[2, 4],
        &[2, 4],
        &[2, 4],
        &[1, 2, 4],
        &[3],
        &[3],
        &[4],
    ];
    let record = open_election(json!("scottish_stv"), &[], &ballots);
    let election = verify(&record).unwrap().election.unwrap();
    assert_eq!(election.result.elected, seats(&[2, 4]));
    let stv = election.stv.unwrap();
    assert_eq!(stv.candidates, seats(&[2, 3, 4]));
    assert_eq!(stv.count.rounds[1].votes, [300_000, 200_000, 300_000]);
    samples::assert_matches(samples::STV, &record);
}

#[test]
fn a_tied_holder_stays_before_a_defeated_one() {
    let ballots: [&[u32]; 5] = [&[4, 2, 3], &[4, 2, 3], &[4, 2, 3], &[4], &[4]];
    let record = open_election(json!("approval"), &[1, 2], &ballots);
    let result = verify(&record).unwrap().election.unwrap().result;
    assert_eq!((result.staying, result.leaving), (seats(&[2]), seats(&[1])));
}

#[test]
fn an_open_election_below_its_quorum_has_no_winners() {
    let verified = verify(&open_election(json!("approval"), &[], &[[1]])).unwrap();
    assert_eq!((verified.ballots, verified.election), (1, None));
}

#[test]
fn voters_cannot_block_a_count_by_leaving_or_by_dropping_a_wallet_or_a_delegate() {
    let mut coop = Coop::voting(0);
    for (seat, cast_by) in [(1, 1), (2, 2), (4, 4), (5, 5), (6, 6), (8, 1)] {
        coop.vote(seat, cast_by, &Yes);
    }
    coop.order(
        4,
        ExecuteMsg::DropWallet {
            wallet: Key(4).wallet(),
        },
    );
    coop.send(5, json!({"leave": {}}));
    coop.send(7, json!({"leave": {}}));
    coop.send(8, json!({"delegate": {}}));
    let verified = verify(&coop.count()).unwrap();
    assert_eq!(verified.totals, Some(vec![6, 0]));
    assert_eq!(
        verified.warnings,
        [
            Warning::UnlistedWallets { seats: seats(&[4]) },
            Warning::UnlistedProxies { seats: seats(&[8]) }
        ]
    );
}

#[test]
fn a_member_who_leaves_before_the_first_ballot_stays_in_the_electorate() {
    let mut coop = Coop::voting(0);
    coop.send(7, json!({"leave": {}}));
    for seat in 1..=5 {
        coop.vote(seat, seat, &No);
    }
    assert_eq!(verify(&coop.count()).unwrap().totals, Some(vec![0, 5]));
}

#[test]
fn a_change_of_chain_id_during_the_vote_is_named() {
    let mut coop = Coop::voting(4);
    let before = coop.app.block_info().chain_id;
    coop.app
        .update_block(|block| block.chain_id = "second".into());
    coop.vote(5, 5, &No);
    let mut record = coop.count();
    assert_eq!(
        verify(&record).unwrap().warnings,
        [Warning::ChainChanged {
            before,
            now: "second".into()
        }]
    );
    record.chain = "third".into();
    assert!(
        verify(&record)
            .unwrap_err()
            .to_string()
            .ends_with("or on third, where the group is now")
    );
}

#[test]
fn a_winner_without_a_majority_verifies_only_with_a_warning() {
    let ballots: [&[u32]; 7] = [&[1], &[1], &[1], &[1], &[2], &[2], &[3]];
    let mut record = open_election(json!("approval"), &[], &ballots);
    assert_eq!(verify(&record).unwrap().warnings, []);
    let result = record.result.as_mut().unwrap();
    assert_eq!(result.tied, seats(&[2]));
    result.elected.append(&mut result.tied);
    assert_eq!(
        verify(&record).unwrap().warnings,
        [Warning::EarlierRules {}]
    );
}

#[test]
fn a_result_under_the_first_rules_verifies_with_a_warning() {
    let ballots: [&[u32]; 6] = [&[1], &[1], &[], &[], &[], &[]];
    let mut record = open_election(json!("approval"), &[], &ballots);
    let verified = verify(&record).unwrap();
    assert_eq!(verified.election.unwrap().result.elected, seats(&[]));
    assert_eq!(verified.warnings, []);
    record.result.as_mut().unwrap().elected = seats(&[1]);
    assert_eq!(
        verify(&record).unwrap().warnings,
        [Warning::EarlierRules {}]
    );
    record.result.as_mut().unwrap().elected = seats(&[2]);
    assert!(verify(&record).is_err());
}
