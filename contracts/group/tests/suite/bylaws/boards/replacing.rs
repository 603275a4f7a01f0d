//! Who wins a board's election, and which directors make room.

use super::*;

const TERM: Seconds = Seconds::days(730);

/// Returns twelve members who decide by two thirds. Their directors, 7 to 9, stay until they are replaced.
fn coop_under(mut rules: SpecialRules) -> Coop {
    rules.holdover = vec![BOARD.into()];
    Coop::with_charter(charter().decides(Rule::two_thirds(), WEEK), 12, |_| {}).under(rules)
}

fn overdue_board() -> Coop {
    let coop = coop_under(board_rules());
    coop.world.advance(TERM);
    coop
}

fn with_and_without_powers() -> [Coop; 2] {
    [SpecialRules::default(), board_rules()].map(coop_under)
}

fn resize(coop: &Coop, places: u32) {
    let role = Role {
        places,
        ..board_role()
    };
    coop.decides(coop.changing(vec![RuleChange::Role(role)]));
}

/// The directors are 7 to 11.
fn board_of_five() -> Coop {
    let coop = coop_under(board_rules());
    resize(&coop, 5);
    coop.decides(appoint(10, BOARD));
    coop.decides(appoint(11, BOARD));
    coop
}

#[track_caller]
fn call(coop: &Coop, places: u32, outgoing: &[u32], candidates: &[u32]) -> Proposal {
    let action = elect(BOARD, places, Method::Approval, outgoing);
    coop.calls_election(action, candidates).unwrap()
}

/// Casts every member's ballot, and returns the board afterwards.
#[track_caller]
fn vote(coop: &Coop, election: &Proposal, ballot: impl Fn(u32) -> &'static [u32]) -> Vec<u32> {
    coop.everybody_marks(election, ballot);
    coop.runs_to_end(election);
    assert_eq!(election.view().failure, None);
    coop.holders(BOARD)
}

/// Director 7 resigns, and the board appoints member 5.
fn co_opt(coop: &Coop) {
    coop.member(7).resigns(&coop.group, BOARD).ok();
    coop.board_decides(appoint(5, BOARD));
}

#[test]
fn directors_who_lose_by_seven_to_five_leave_office() {
    for coop in with_and_without_powers() {
        coop.world.advance(TERM);
        let election = call(&coop, 3, &DIRECTORS, &[1, 2, 3, 7, 8, 9]);
        let board = vote(&coop, &election, |seat| match seat {
            1..=7 => &[1, 2, 3],
            _ => &DIRECTORS,
        });
        assert_eq!(board, [1, 2, 3]);
    }
}

#[test]
fn a_minority_with_a_quota_wins_a_place() {
    for coop in with_and_without_powers() {
        coop.world.advance(TERM);
        let ranked = elect(BOARD, 3, Method::ScottishStv, &DIRECTORS);
        let election = coop.calls_election(ranked, &[1, 2, 3, 12]).unwrap();
        let board = vote(&coop, &election, |seat| match seat {
            1..=8 => &[1, 2, 3],
            _ => &[12],
        });
        assert_eq!(board, [1, 2, 12]);
    }
}

#[test]
fn a_leader_without_a_majority_gets_a_runoff() {
    for coop in with_and_without_powers() {
        coop.member(7).resigns(&coop.group, BOARD).ok();
        let election = call(&coop, 1, &[], &[1, 2, 3]);
        vote(&coop, &election, |seat| match seat {
            1..=5 => &[1],
            6..=9 => &[2],
            _ => &[3],
        });
        let runoff = coop.group.newest();
        assert_ne!(runoff.id, election.id);
        assert_eq!(vote(&coop, &runoff, |_| &[1]), [1, 8, 9]);
    }
}

#[test]
fn winners_replace_rejected_then_co_opted_then_overdue_directors() {
    let cases: [(&[u32], _); 2] = [(&[1], [1, 5, 9]), (&[1, 2], [1, 2, 9])];
    for (winners, board) in cases {
        let coop = overdue_board();
        co_opt(&coop);
        let election = call(&coop, 3, &[8, 5, 9], &[1, 2, 8]);
        assert_eq!(vote(&coop, &election, |_| winners), board);
    }
}

#[test]
fn the_rejected_director_with_the_fewest_votes_leaves_first() {
    let coop = overdue_board();
    let election = call(&coop, 3, &DIRECTORS, &[1, 7, 8]);
    let board = vote(&coop, &election, |seat| match seat {
        1 => &[1, 7],
        2..=5 => &[1, 8],
        _ => &[1],
    });
    assert_eq!(board, [1, 8, 9]);
}

#[test]
fn a_runoffs_winner_replaces_a_director_whom_the_first_vote_rejected() {
    let coop = overdue_board();
    co_opt(&coop);
    let election = call(&coop, 3, &[8, 5, 9], &[1, 2, 3, 4, 8]);
    vote(&coop, &election, |_| &[1, 2, 3, 4]);
    assert_eq!(vote(&coop, &coop.group.newest(), |_| &[1]), [1, 5, 9]);
}

#[test]
fn a_director_who_is_co_opted_during_the_election_can_win_it() {
    let coop = overdue_board();
    coop.member(7).resigns(&coop.group, BOARD).ok();
    let election = call(&coop, 1, &[], &[1]);
    coop.board_decides(appoint(5, BOARD));
    coop.accepts(&election, 5, Request::Stand(String::new()));
    assert_eq!(vote(&coop, &election, |_| &[5]), [5, 8, 9]);
    coop.world.advance(YEAR);
    assert_eq!(coop.holders(BOARD), [5, 8, 9]);
}

#[test]
fn the_winner_of_a_vacancy_replaces_the_director_who_was_co_opted_to_it() {
    let coop = overdue_board();
    coop.member(7).resigns(&coop.group, BOARD).ok();
    let election = call(&coop, 1, &[], &[1]);
    coop.board_decides(appoint(5, BOARD));
    assert_eq!(vote(&coop, &election, |_| &[1]), [1, 8, 9]);
}

#[test]
fn co_opting_to_another_place_does_not_save_an_outgoing_director() {
    let coop = overdue_board();
    let election = call(&coop, 1, &[9], &[1]);
    co_opt(&coop);
    assert_eq!(vote(&coop, &election, |_| &[1]), [1, 5, 8]);
}

#[test]
fn a_co_opted_director_gives_way_to_the_members_appointment() {
    for coop in [coop_under(board_rules()), overdue_board()] {
        co_opt(&coop);
        coop.decides(appoint(1, BOARD));
        assert_eq!(coop.holders(BOARD), [1, 8, 9]);
    }
}

#[test]
fn the_board_cannot_turn_an_officers_election_into_a_recall() {
    let coop = coop_under(board_rules());
    let treasurer = Role {
        term: Some(YEAR),
        ..role("treasurer")
    };
    coop.decides(coop.changing(vec![RuleChange::Role(treasurer)]));
    coop.decides(appoint(9, "treasurer"));
    coop.world.advance(Seconds::days(340));
    let action = elect("treasurer", 1, Method::Approval, &[9]);
    let election = coop.calls_election(action, &[1, 9]).unwrap();
    coop.board_cannot(appoint(9, "treasurer"), "already in office");
    coop.board_decides(release(9, "treasurer"));
    coop.board_decides(appoint(9, "treasurer"));
    vote(&coop, &election, |seat| if seat <= 7 { &[1] } else { &[9] });
    assert_eq!(coop.holders("treasurer"), [1]);
}

#[test]
fn one_election_replaces_a_board_that_was_made_smaller() {
    for winners in [&[1, 2, 3], &[1, 10, 11], &[7, 9, 11]] {
        let coop = board_of_five();
        resize(&coop, 3);
        coop.world.advance(TERM);
        let election = call(&coop, 3, &[7, 8, 9, 10, 11], winners);
        assert_eq!(vote(&coop, &election, |_| winners), winners);
    }
}

#[test]
fn a_runoff_replaces_a_board_that_was_made_smaller() {
    let coop = board_of_five();
    resize(&coop, 3);
    coop.world.advance(Seconds::days(680));
    let election = call(&coop, 3, &[7, 8, 9, 10, 11], &[1, 2, 3, 4]);
    vote(&coop, &election, |_| &[1, 2, 3, 4]);
    assert_eq!(vote(&coop, &coop.group.newest(), |_| &[1, 2, 3]), [1, 2, 3]);
}

#[test]
fn appointments_replace_a_board_that_was_made_smaller() {
    let coop = board_of_five();
    resize(&coop, 3);
    coop.world.advance(TERM);
    let decision = coop.proposes([1, 7, 11].map(|seat| appoint(seat, BOARD)).into());
    coop.splits(&decision, 12, 0);
    takes_effect(&decision);
    assert_eq!(coop.holders(BOARD), [1, 7, 11]);
}

#[test]
fn the_leading_winners_fill_a_board_that_was_made_smaller_during_the_election() {
    let coop = overdue_board();
    let election = call(&coop, 3, &DIRECTORS, &DIRECTORS);
    resize(&coop, 2);
    let board = vote(&coop, &election, |seat| match seat {
        1 => &[8, 9],
        _ => &DIRECTORS,
    });
    assert_eq!(board, [8, 9]);
}

#[test]
fn making_a_board_smaller_does_not_lower_the_votes_for_a_recall() {
    let coop = board_of_five();
    resize(&coop, 3);
    let sitting = coop.holders(BOARD);
    for (supporters, expected) in [(7, sitting.clone()), (8, vec![1, 2, 3])] {
        let election = call(&coop, 3, &sitting, &[1, 2, 3, 7]);
        let board = vote(&coop, &election, |seat| {
            if seat <= supporters { &[1, 2, 3] } else { &[7] }
        });
        assert_eq!(board, expected);
    }
}

#[test]
fn a_director_who_is_released_after_her_term_can_get_any_other_role_from_the_board() {
    let coop = overdue_board();
    coop.decides(release(7, BOARD));
    coop.board_decides(appoint(7, "treasurer"));
    coop.board_cannot(appoint(7, BOARD), "was recalled");
}
