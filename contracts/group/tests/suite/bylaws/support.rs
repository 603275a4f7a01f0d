//! Voters can reject the candidates, and an election is no shortcut to a recall or to special powers.

use folkmoot_api::bylaws::Method;
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_rules::Rule;

use super::attempts::*;
use super::*;
use crate::world::roles::{appoint, release};

#[test]
fn one_vote_in_ten_does_not_unseat_a_chair_on_her_second_day() {
    let coop = Coop::with_charter(charter().role(chair(91)), 10, usual);
    coop.decides(appoint(2, "chair"));
    coop.world.advance(Seconds::days(1));
    let Some(election) = coop.calls_election(elect("chair", 1, Method::Approval, &[2]), &[1])
    else {
        return;
    };
    coop.everybody_marks(&election, |seat| if seat == 1 { &[1] } else { &[] });
    coop.runs_to_end(&election);
    assert_eq!(
        coop.holders("chair"),
        [2],
        "unseated with 80 of 91 days left"
    );
}

#[test]
fn a_second_election_does_not_undo_a_unanimous_reelection() {
    let coop = Coop::with_charter(charter().role(chair(365)), 10, usual);
    coop.decides(appoint(2, "chair"));
    coop.world.advance(Seconds::days(340));
    let action = || elect("chair", 1, Method::Approval, &[2]);
    let regular = coop.calls_election(action(), &[2]).unwrap();
    coop.everybody_marks(&regular, |_| &[2]);
    let Some(second) = coop.calls_election(action(), &[1]) else {
        return;
    };
    coop.runs_to_end(&regular);
    coop.everybody_marks(&second, |seat| if seat == 1 { &[1] } else { &[] });
    coop.runs_to_end(&second);
    assert_eq!(
        coop.holders("chair"),
        [2],
        "one vote ended a new term of a year"
    );
}

#[test]
fn a_tie_does_not_recall_where_a_release_takes_three_quarters() {
    let rules = charter()
        .decides(Rule::three_quarters(), WEEK)
        .role(chair(365));
    let coop = Coop::with_charter(rules, 10, usual);
    coop.decides(appoint(10, "chair"));
    coop.decides_if_possible(
        vec![release(10, "chair")],
        &coop.people[..5],
        &coop.people[5..],
    );
    assert_eq!(coop.holders("chair"), [10]);
    let Some(election) = coop.calls_election(elect("chair", 1, Method::Approval, &[10]), &[1])
    else {
        return;
    };
    coop.everybody_marks(&election, |seat| if seat <= 5 { &[1] } else { &[] });
    coop.runs_to_end(&election);
    assert_eq!(coop.holders("chair"), [10], "recalled by 5 to 5");
}

#[test]
fn a_membership_officer_needs_as_many_votes_as_an_admission() {
    for (rule, enough) in [
        (Rule::majority(), 6),
        (Rule::three_quarters(), 8),
        (Rule::consensus(), 10),
    ] {
        for votes in [1, enough - 1, enough] {
            let coop = Coop::with_charter(
                charter().decides(rule, WEEK).role(role(MEMBERSHIP_ROLE)),
                10,
                usual,
            );
            let election = coop
                .calls_election(elect(MEMBERSHIP_ROLE, 1, Method::Approval, &[]), &[1, 2])
                .unwrap();
            coop.everybody_marks(&election, |seat| match seat {
                _ if seat <= votes => &[1],
                10 => &[2],
                _ => &[],
            });
            coop.runs_to_end(&election);
            assert_eq!(
                coop.holders(MEMBERSHIP_ROLE) == [1],
                votes == enough,
                "{votes} of {enough}"
            );
        }
    }
}

#[test]
fn blank_ballots_reject_any_number_of_candidates() {
    for rule in [Rule::majority(), Rule::consensus()] {
        for method in [Method::Approval, Method::UpTo(2), Method::ScottishStv] {
            for (supporters, winners) in [(4, 0), (5, 0), (6, 2)] {
                let coop = Coop::with_charter(charter().decides(rule, WEEK), 10, usual);
                let election = coop
                    .calls_election(elect("board", 2, method, &[]), &[1, 2, 3, 4])
                    .unwrap();
                coop.everybody_marks(
                    &election,
                    |seat| if seat <= supporters { &[1, 2] } else { &[] },
                );
                coop.runs_to_end(&election);
                assert_eq!(
                    coop.holders("board").len(),
                    winners,
                    "{method:?}, {supporters}"
                );
            }
        }
    }
}

#[test]
fn a_replaced_blank_ballot_no_longer_counts() {
    let coop = Coop::new(3, usual);
    let election = coop
        .calls_election(elect("board", 1, Method::Approval, &[]), &[1])
        .unwrap();
    coop.everybody_marks(&election, |seat| if seat == 1 { &[1] } else { &[] });
    assert_eq!(election.weights(), [1, 2, 0, 0]);
    coop.accepts(
        &election,
        2,
        Request::Vote {
            seat: SeatId(2),
            revision: 2,
            candidates: seats([1]),
        },
    );
    coop.runs_to_end(&election);
    assert_eq!(coop.holders("board"), [1]);
}

#[test]
fn an_unopposed_candidate_needs_a_majority() {
    let coop = Coop::new(10, usual);
    let election = coop
        .calls_election(elect("board", 2, Method::UpTo(2), &[]), &[1, 2])
        .unwrap();
    coop.everybody_marks(&election, |seat| if seat == 1 { &[1] } else { &[2] });
    coop.runs_to_end(&election);
    assert_eq!(coop.holders("board"), [2]);
}

#[test]
fn secret_totals_that_could_hide_a_blank_majority_need_a_runoff() {
    for (supporters, board) in [(3, vec![]), (4, vec![1])] {
        let coop = Coop::new(7, |bylaws| bylaws.secret_elections = true).with_tellers();
        let election = coop
            .calls_election(elect("board", 1, Method::Approval, &[]), &[1, 2])
            .unwrap();
        coop.starts_voting(&election);
        let both: &[bool] = &[true, true];
        coop.votes_in_secret(
            &election,
            &[both, both, YES, ABSTAIN, ABSTAIN, ABSTAIN, ABSTAIN],
        );
        coop.counts(&election);
        election.executes();
        assert!(coop.holders("board").is_empty());
        let runoff = coop.group.newest();
        let ballots: Vec<_> = (0..7).map(|voter| [voter < supporters]).collect();
        coop.votes_in_secret(
            &runoff,
            &ballots.iter().map(|marks| &marks[..]).collect::<Vec<_>>(),
        );
        coop.counts(&runoff);
        coop.runs_to_end(&runoff);
        assert_eq!(coop.holders("board"), board);
    }
}

#[test]
fn a_simple_majority_replaces_a_holder_only_at_the_end_of_the_term() {
    // A longer term for later holders doesn't move the last fifth of the chair's own term.
    for (days, later_term, chairs) in [
        (200, 365, [3]),
        (200, 1825, [3]),
        (300, 365, [1]),
        (300, 1825, [1]),
    ] {
        let rules = charter().decides(Rule::three_quarters(), WEEK);
        let coop = Coop::with_charter(rules.role(chair(365)), 10, usual);
        coop.decides(appoint(3, "chair"));
        let mut current = coop.group.charter();
        let role = current
            .charter
            .roles
            .iter_mut()
            .find(|role| role.name == "chair");
        role.unwrap().term = Some(Seconds::days(later_term));
        coop.decides(crate::world::actions::amend(
            current.version,
            current.charter,
        ));
        coop.world.advance(Seconds::days(days));
        let election = coop
            .calls_election(elect("chair", 1, Method::UpTo(1), &[3]), &[1, 2, 3])
            .unwrap();
        coop.everybody_marks(&election, |seat| match seat {
            1..=6 => &[1],
            7 => &[2],
            _ => &[3],
        });
        coop.runs_to_end(&election);
        assert_eq!(coop.holders("chair"), chairs);
    }
}

#[test]
fn a_lower_ranking_is_no_vote_for_a_recall() {
    for (opponents, chairs) in [(7, [2]), (8, [1])] {
        let coop = Coop::with_charter(
            charter()
                .decides(Rule::three_quarters(), WEEK)
                .role(chair(365)),
            10,
            usual,
        );
        coop.decides(appoint(2, "chair"));
        let election = coop
            .calls_election(elect("chair", 1, Method::ScottishStv, &[2]), &[1, 2])
            .unwrap();
        coop.everybody_marks(
            &election,
            |seat| if seat <= opponents { &[1] } else { &[2, 1] },
        );
        coop.runs_to_end(&election);
        assert_eq!(coop.holders("chair"), chairs);
    }
}

/// Ten members elect a board of three.
fn board_election(
    method: Method,
    candidates: &[u32],
    choice: impl Fn(u32) -> &'static [u32],
) -> Coop {
    let coop = Coop::new(10, usual);
    let election = coop
        .calls_election(elect("board", 3, method, &[]), candidates)
        .unwrap();
    coop.everybody_marks(&election, choice);
    coop.runs_to_end(&election);
    coop
}

#[test]
fn a_spare_candidate_does_not_lower_the_support_that_a_winner_needs() {
    for method in [Method::Approval, Method::UpTo(3)] {
        for candidates in [&[1, 8, 9][..], &[1, 8, 9, 10]] {
            let coop = board_election(
                method,
                candidates,
                |seat| if seat <= 7 { &[1] } else { &[8, 9] },
            );
            assert_eq!(coop.holders("board"), [1]);
            assert_eq!(coop.formalities(&coop.group.newest()).runoff_of, None);
        }
    }
}

#[test]
fn a_candidate_is_not_elected_by_their_own_vote_alone() {
    for method in [Method::ScottishStv, Method::UpTo(1), Method::UpTo(2)] {
        let coop = board_election(method, &[1, 9, 10], |seat| match seat {
            9 => &[9],
            10 => &[10],
            _ => &[1],
        });
        assert_eq!(coop.holders("board"), [1], "{method:?}");
    }
}

#[test]
fn a_minority_with_a_quota_wins_a_place() {
    for method in [Method::ScottishStv, Method::UpTo(1)] {
        let coop = board_election(method, &[1, 2, 10], |seat| match seat {
            1..=4 => &[1],
            5..=7 => &[2],
            _ => &[10],
        });
        assert_eq!(coop.holders("board"), [1, 2, 10], "{method:?}");
    }
}

#[test]
fn a_runoff_confirms_or_rejects_each_leader_without_a_majority() {
    let coop = board_election(Method::Approval, &[1, 2, 8, 9], |seat| match seat {
        1 => &[1, 2],
        2..=7 => &[1],
        _ => &[8, 9],
    });
    assert_eq!(coop.holders("board"), [1]);
    let runoff = coop.group.newest();
    coop.everybody_marks(&runoff, |seat| if seat <= 5 { &[8] } else { &[8, 9] });
    coop.runs_to_end(&runoff);
    assert_eq!(coop.holders("board"), [1, 8]);
    assert_eq!(coop.group.newest().id, runoff.id);
}

#[test]
fn an_even_split_of_rankings_for_one_place_opens_a_runoff() {
    let coop = Coop::with_charter(charter().role(chair(365)), 10, usual);
    let action = elect("chair", 1, Method::ScottishStv, &[]);
    let election = coop.calls_election(action, &[1, 2, 3]).unwrap();
    coop.everybody_marks(&election, |seat| if seat <= 5 { &[1] } else { &[2] });
    coop.runs_to_end(&election);
    assert!(coop.holders("chair").is_empty());
    let runoff = coop.group.newest();
    assert_eq!(coop.formalities(&runoff).runoff_of, Some(election.id));
    coop.everybody_marks(&runoff, |seat| if seat <= 4 { &[1] } else { &[2] });
    coop.runs_to_end(&runoff);
    assert_eq!(coop.holders("chair"), [2]);
}

#[test]
fn after_a_tie_below_the_quota_the_holder_stays_until_another_election() {
    let coop = Coop::with_charter(charter().role(chair(365)), 9, usual);
    coop.decides(appoint(9, "chair"));
    coop.world.advance(Seconds::days(320));
    let action = || elect("chair", 1, Method::ScottishStv, &[9]);
    let tied = coop.calls_election(action(), &[1, 2, 3]).unwrap();
    coop.everybody_marks(&tied, |seat| match seat {
        1..=3 => &[1],
        4..=6 => &[2],
        _ => &[3],
    });
    coop.runs_to_end(&tied);
    assert_eq!(coop.holders("chair"), [9]);
    assert_eq!(coop.group.newest().id, tied.id);

    let again = coop.calls_election(action(), &[1, 2, 3]).unwrap();
    coop.everybody_marks(&again, |seat| match seat {
        1..=3 => &[1],
        4..=6 => &[2],
        _ => &[3, 2],
    });
    coop.runs_to_end(&again);
    assert_eq!(coop.holders("chair"), [2]);
}
