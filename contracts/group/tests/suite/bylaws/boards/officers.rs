//! The members decide who is on the board, and whether it can act.

use super::*;

#[test]
fn a_decision_cannot_be_executed_after_a_recall_an_appointment_or_a_rule_change() {
    let coop = Coop::with_board();
    let rule_change = coop.changing(vec![RuleChange::CoreLimit(Some(50))]);
    for change in [release(7, BOARD), appoint(7, BOARD), rule_change, remove(7)] {
        let payment = coop.board_passes(vec![coop.bill(500)]);
        let statement = coop.board_passes(vec![]);
        coop.decides(change);
        for decision in [payment, statement] {
            assert!(applied(&decision).unwrap().is_outdated);
            fails(&decision, "changed the office or the rules");
        }
    }
    assert_eq!(coop.group.balance(), 10_000);
}

#[test]
fn a_dissenting_director_stops_nothing_by_resigning() {
    let coop = Coop::with_board();
    let payment = coop.board_passes(vec![coop.bill(500)]);
    coop.member(7).resigns(&coop.group, BOARD).ok();
    takes_effect(&payment);
}

#[test]
fn the_last_remaining_director_cannot_decide_but_the_members_can() {
    let coop = Coop::with_board();
    let earlier = coop.board_passes(vec![coop.bill(1)]);
    for seat in [7, 9] {
        coop.member(seat).resigns(&coop.group, BOARD).ok();
    }
    assert!(!coop.office().can_act);
    coop.board_cannot(appoint(1, BOARD), "filled 1 of the office's 3 places");
    fails(&earlier, "filled 1 of");
    coop.decides(coop.bill(1));
}

#[test]
fn appointed_friends_fill_only_empty_places_for_a_year_and_do_not_count() {
    let coop = Coop::with_board();
    coop.decides(coop.editing(|rules| rules.holdover = vec![BOARD.into()]));
    coop.board_cannot(appoint(1, BOARD), "no free place");
    coop.board_cannot(release(7, BOARD), "doesn't cover");
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.board_cannot(appoint(8, BOARD), "already in office");
    fails(
        &coop.board_passes(vec![appoint(1, BOARD), appoint(2, BOARD)]),
        "no free place",
    );
    coop.board_decides(appoint(1, BOARD));

    coop.member(9).resigns(&coop.group, BOARD).ok();
    assert_eq!(coop.holders(BOARD), [1, 8]);
    coop.board_cannot(appoint(2, BOARD), "filled 1 of");
    coop.world.advance(YEAR);
    assert_eq!(coop.holders(BOARD), [8]);
}

#[test]
fn the_board_appoints_nobody_who_was_recalled_even_if_she_resigned_first() {
    let coop = Coop::with_board();
    let recall = coop.proposes(vec![release(7, BOARD)]);
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.splits(&recall, 6, 0);
    takes_effect(&recall);
    for role in [BOARD, "treasurer"] {
        coop.board_cannot(appoint(7, role), "was recalled");
    }
    coop.decides(appoint(7, BOARD));
    coop.board_decides(appoint(7, "treasurer"));
}

#[test]
fn the_board_picks_and_replaces_the_treasurer() {
    let coop = Coop::with_board();
    coop.board_decides(appoint(1, "treasurer"));
    takes_effect(&coop.board_passes(vec![release(1, "treasurer"), appoint(2, "treasurer")]));
    assert_eq!(coop.holders("treasurer"), [2]);
    coop.board_decides(release(2, "treasurer"));
    coop.board_decides(appoint(1, "treasurer"));
    coop.board_cannot(Action::appoint(8), "doesn't cover");
}

#[test]
fn boycotting_elections_keeps_the_powers_for_only_180_days() {
    let coop = Coop::with_board();
    coop.decides(coop.editing(|rules| rules.holdover = vec![BOARD.into()]));
    coop.world.advance(Seconds::days(730 + 179));
    coop.board_decides(coop.bill(1));
    coop.board_cannot(appoint(1, BOARD), "no free place");
    coop.world.advance(Seconds::days(1));
    assert_eq!(coop.holders(BOARD), DIRECTORS);
    coop.board_cannot(coop.bill(1), "filled 0 of");
}

/// Holds an election for one place, in which the first members vote for member 1 and the others cast blank ballots.
fn elects_first_member(coop: &Coop, outgoing: &[u32], supporters: u32) -> bool {
    let election = coop
        .calls_election(elect(BOARD, 1, Method::Approval, outgoing), &[1])
        .unwrap();
    coop.everybody_marks(
        &election,
        |seat| if seat <= supporters { &[1] } else { &[] },
    );
    coop.runs_to_end(&election);
    coop.holders(BOARD).contains(&1)
}

#[test]
fn electing_a_successor_early_takes_the_votes_of_a_recall() {
    let coop = Coop::with_board();
    assert!(!elects_first_member(&coop, &[7], 5));
    let payment = coop.board_passes(vec![coop.bill(1)]);
    assert!(elects_first_member(&coop, &[7], 6));
    fails(&payment, "changed the office");
    coop.board_cannot(appoint(7, "treasurer"), "was recalled");
}

#[test]
fn a_director_with_powers_needs_a_majority_at_the_end_of_a_term() {
    let coop = Coop::with_board();
    coop.world.advance(Seconds::days(690));
    assert!(!elects_first_member(&coop, &[7], 4));
    assert!(elects_first_member(&coop, &[7], 5));
    coop.board_decides(appoint(7, "treasurer"));
}

#[test]
fn an_election_that_nobody_wins_outdates_no_decision() {
    let coop = Coop::with_board();
    let payment = coop.board_passes(vec![coop.bill(1)]);
    assert!(!elects_first_member(&coop, &[7], 1));
    takes_effect(&payment);
}

#[test]
fn an_ordinary_election_replaces_a_director_whom_the_board_appointed() {
    let coop = Coop::with_board();
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.board_decides(appoint(6, BOARD));
    assert!(elects_first_member(&coop, &[6], 5));
}

#[test]
fn a_vacancy_does_not_let_one_director_decide_alone() {
    let coop = Coop::with_board();
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.tries_under(8, BOARD, vec![coop.bill(1)]).ok();
    let alone = coop.group.newest();
    alone.is_voted([coop.member(8)], []);
    coop.world.advance_to(alone.deadline());
    assert_eq!(alone.status(), Status::NoQuorum);
}

#[test]
fn the_remaining_directors_fill_a_vacancy_whatever_the_quorum() {
    let coop = Coop::with_board();
    let rule = with_quorum(Rule::majority(), Some(Ratio::THREE_QUARTERS));
    coop.decides(coop.editing(|rules| rules.rules[0].round.rule = rule));
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.board_decides(appoint(1, BOARD));
    assert_eq!(coop.holders(BOARD), [1, 8, 9]);
}
