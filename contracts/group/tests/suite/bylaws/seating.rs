//! Who takes office after a tie, or after the group has changed during the election.

use folkmoot_api::bylaws::{Method, Seating};
use folkmoot_rules::Rule;

use super::attempts::*;
use super::*;
use crate::world::roles::appoint;

#[test]
fn an_stv_runoff_does_not_elect_somebody_who_loses_under_every_lot() {
    let coop = Coop::new(20, usual);
    let ranking = |seat| -> &'static [u32] {
        match seat {
            1..=12 => &[1, 2],
            13..=16 => &[19, 20],
            _ => &[20, 19],
        }
    };
    let election = coop
        .calls_election(elect("board", 2, Method::ScottishStv, &[]), &[1, 2, 19, 20])
        .unwrap();
    coop.everybody_marks(&election, ranking);
    coop.runs_to_end(&election);
    let runoff = coop.group.newest();
    if runoff.id != election.id {
        coop.everybody_marks(&runoff, ranking);
        coop.runs_to_end(&runoff);
    }
    assert_ne!(
        coop.holders("board"),
        [1, 2],
        "8 of 20 voters, with a quota of 7, won no place"
    );
}

#[test]
fn an_stv_tie_does_not_keep_out_somebody_who_wins_under_every_lot() {
    let coop = Coop::new(10, usual);
    // The quota is 4. Candidate 1 has 3 votes, and is everybody else's second choice.
    let ranking = |seat| -> &'static [u32] {
        match seat {
            1..=3 => &[1],
            4..=5 => &[2, 1],
            6..=7 => &[3, 1],
            8..=9 => &[4, 1],
            _ => &[],
        }
    };
    let election = coop
        .calls_election(elect("board", 2, Method::ScottishStv, &[]), &[1, 2, 3, 4])
        .unwrap();
    coop.everybody_marks(&election, ranking);
    coop.runs_to_end(&election);
    let runoff = coop.group.newest();
    if runoff.id != election.id {
        coop.everybody_marks(&runoff, ranking);
        coop.runs_to_end(&runoff);
    }
    let board = coop.holders("board");
    assert!(board.contains(&1), "the board is {board:?}");
}

#[test]
fn a_holder_stays_if_the_other_outgoing_holder_has_resigned() {
    let coop = Coop::new(6, usual);
    coop.decides(appoint(1, "board"));
    coop.decides(appoint(2, "board"));
    let election = coop
        .calls_election(elect("board", 2, Method::Approval, &[1, 2]), &[3])
        .unwrap();
    coop.member(1).resigns(&coop.group, "board").ok();
    coop.everybody_marks(&election, |_| &[3]);
    coop.runs_to_end(&election);
    assert_eq!(
        coop.holders("board"),
        [2, 3],
        "released although a place is unfilled"
    );
}

#[test]
fn a_winner_who_has_left_unseats_nobody() {
    let coop = Coop::with_charter(charter().role(chair(365)), 6, usual);
    coop.decides(appoint(1, "chair"));
    let election = coop
        .calls_election(elect("chair", 1, Method::Approval, &[1]), &[1, 6])
        .unwrap();
    coop.everybody_marks(&election, |seat| if seat == 6 { &[6] } else { &[1, 6] });
    coop.member(6).leaves(&coop.group).ok();
    coop.runs_to_end(&election);
    assert_eq!(
        coop.holders("chair"),
        [1],
        "no chair, although 5 of 6 marked her"
    );
}

#[test]
fn an_interim_appointment_does_not_void_a_whole_election() {
    let coop = Coop::new(6, usual);
    let election = coop
        .calls_election(elect("board", 3, Method::Approval, &[]), &[1, 2, 3])
        .unwrap();
    coop.decides_if_possible(vec![appoint(6, "board")], &coop.people, &[]);
    coop.everybody_marks(
        &election,
        |seat| if seat == 1 { &[1, 2] } else { &[1, 2, 3] },
    );
    coop.runs_to_end(&election);
    let (board, status) = (coop.holders("board"), election.status());
    assert!(
        board.starts_with(&[1, 2]),
        "the board is {board:?}: {status:?}"
    );
}

#[test]
fn a_minority_settles_the_tie_for_its_own_place() {
    let coop = Coop::new(10, usual);
    let election = coop
        .calls_election(elect("board", 2, Method::ScottishStv, &[]), &[1, 9, 10])
        .unwrap();
    coop.everybody_marks(&election, |seat| match seat {
        1..=6 => &[1],
        7..=8 => &[9, 10],
        _ => &[10, 9],
    });
    coop.runs_to_end(&election);
    let runoff = coop.group.newest();
    coop.everybody_marks(&runoff, |seat| if seat <= 6 { &[] } else { &[10] });
    coop.runs_to_end(&runoff);
    assert_eq!(coop.holders("board"), [1, 10]);
}

#[test]
fn the_new_holder_of_a_winners_seat_takes_no_office() {
    let coop = Coop::new(6, usual);
    coop.decides(appoint(1, "board"));
    coop.decides(appoint(2, "board"));
    let election = coop
        .calls_election(elect("board", 2, Method::Approval, &[1, 2]), &[5, 6])
        .unwrap();
    coop.everybody_marks(&election, |_| &[5, 6]);
    coop.decides(coop.seat_change(6, Some(&coop.world.cosmos("successor")), None));
    coop.runs_to_end(&election);
    assert_eq!(coop.holders("board"), [1, 5]);
    let seating: Seating = coop.group.ask(&QueryMsg::Seating {
        proposal: election.id,
    });
    assert_eq!(
        [seating.seated, seating.released, seating.staying],
        [seats([5]), seats([2]), seats([1])]
    );
}

#[test]
fn the_new_holder_of_an_appointees_seat_does_not_become_a_teller() {
    let coop = Coop::new(6, usual);
    let appointment = coop.proposes(vec![appoint_tellers(4..=6, 2)]);
    appointment.is_voted(&coop.people, []);
    coop.decides(coop.seat_change(6, Some(&coop.world.cosmos("successor")), None));
    coop.runs_to_end(&appointment);
    assert_eq!(coop.bylaws().tellers, None);
    let failure = appointment.view().failure.unwrap();
    assert!(failure.contains("seat 6 got another holder"), "{failure}");
}

#[test]
fn no_runoff_opens_for_a_place_that_was_filled_meanwhile() {
    let coop = Coop::with_charter(charter().role(chair(365)), 4, usual);
    let election = coop
        .calls_election(elect("chair", 1, Method::Approval, &[]), &[1, 2])
        .unwrap();
    let appointment = coop.decides(appoint(3, "chair"));
    coop.everybody_marks(&election, |_| &[1, 2]);
    coop.runs_to_end(&election);
    assert_eq!(election.view().failure, None);
    assert_eq!(coop.group.newest().id, appointment.id);
}

#[test]
fn a_runoff_opens_only_if_it_ends_before_the_group() {
    for (days, opens) in [(20, false), (22, true)] {
        let world = World::new();
        let sunset = Seconds::days(days).after(world.now());
        let rules = charter().decides(Rule::majority(), WEEK).with(|charter| {
            charter.sunset = Some(sunset);
            charter.heir = Some(world.account("Heir").into());
        });
        let coop = Coop::on(&world, &ballot_box(&world, None), rules, 4, usual);
        let election = coop
            .calls_election(elect("board", 2, Method::Approval, &[]), &[1, 2, 3])
            .unwrap();
        coop.everybody_marks(&election, |seat| if seat <= 2 { &[1, 2] } else { &[1, 3] });
        coop.runs_to_end(&election);
        assert_eq!(coop.holders("board"), [1]);
        assert_eq!(coop.group.newest().id != election.id, opens);
        assert!(coop.group.newest().deadline() < sunset);
    }
}
