//! The members overturn a board's decisions.

use super::*;

#[test]
fn an_appeal_holds_the_decision_and_a_simple_majority_overturns_it() {
    let coop = Coop::with_board();
    for action in [remove(1), coop.suspension(2), coop.admission("Friend")] {
        let decision = coop.board_passes(vec![action]);
        coop.world.advance(Seconds::days(6));
        decision.execution().refused("until");
        let appeal = coop.proposes(vec![rescind(&decision)]);
        assert_eq!(
            decision.status(),
            Status::Delayed {
                until: appeal.deadline()
            }
        );
        assert_eq!(applied(&decision).unwrap().appeal, Some(appeal.id));

        assert_eq!(coop.splits(&appeal, 5, 4), Status::Passed);
        decision.execution().refused("overturned");
        takes_effect(&appeal);
        assert_eq!(decision.status(), Status::Rescinded);
    }
}

#[test]
fn a_long_appeal_that_misses_the_recalls_quorum_leaves_time_to_execute() {
    let coop = Coop::with_board();
    let rule = with_quorum(Rule::two_thirds(), Some(Ratio::TWO_THIRDS));
    coop.decides(coop.editing(|rules| rules.rules[1].round = Round::new(rule, Seconds::days(60))));
    let decision = coop.board_passes(vec![remove(1)]);
    let appeal = coop.proposes(vec![rescind(&decision)]);
    coop.cannot_propose(vec![rescind(&decision)], "already about this");
    assert_eq!(coop.splits(&appeal, 5, 0), Status::NoQuorum);
    coop.proposes(vec![rescind(&decision)]);
    takes_effect(&decision);
}

#[test]
fn a_director_cannot_use_up_the_appeal() {
    let coop = Coop::with_board();
    coop.decides(coop.editing(|rules| rules.rules[1].round.period = Seconds(60)));
    let decision = coop.board_passes(vec![remove(1)]);
    for rule in [BOARD, "recall"] {
        coop.tries_under(8, rule, vec![rescind(&decision)])
            .refused("doesn't cover");
    }
    let sham = coop
        .member(8)
        .proposes(&coop.group, "Sham", vec![rescind(&decision)]);
    coop.member(8)
        .sends(&coop.group, &ExecuteMsg::Withdraw { proposal: sham.id })
        .refused("can't be withdrawn");
    assert_eq!(sham.deadline(), WEEK.after(sham.view().opened_at));
}

#[test]
fn one_appeal_protects_a_member_for_a_year() {
    let coop = Coop::with_board();
    let decision = coop.board_passes(vec![remove(1)]);
    coop.board_cannot(remove(1), "already about this");
    coop.decides(rescind(&decision));
    coop.board_cannot(coop.suspension(1), "won an appeal");
    coop.world.advance(YEAR);
    coop.board_decides(remove(1));
}

#[test]
fn a_suspended_member_appeals_against_her_own_expulsion() {
    let coop = Coop::with_board();
    coop.board_decides(coop.suspension(1));
    let other = coop.board_passes(vec![remove(2)]);
    coop.cannot_propose(vec![rescind(&other)], "observer");
    let own = coop.board_passes(vec![remove(1)]);
    let appeal = coop.proposes(vec![rescind(&own)]);
    assert_eq!(applied(&appeal).unwrap().appeal_of, Some(own.id));
}

#[test]
fn a_member_cannot_hold_a_payment_but_the_members_can_rescind_it() {
    let coop = Coop::with_board();
    let [first, second] = [1, 2].map(|amount| coop.board_passes(vec![coop.bill(amount)]));
    coop.proposes(vec![rescind(&first)]);
    takes_effect(&first);
    assert_eq!(coop.decides(rescind(&second)).view().electorate.seats, 9);
    assert_eq!(second.status(), Status::Rescinded);
}

#[test]
fn an_appeal_that_nobody_executes_still_protects_the_member() {
    let coop = Coop::with_board();
    let decision = coop.board_passes(vec![remove(1)]);
    let appeal = coop.proposes(vec![rescind(&decision)]);
    assert_eq!(coop.splits(&appeal, 5, 4), Status::Passed);
    coop.world.advance(Seconds::days(200));
    coop.board_cannot(remove(1), "won an appeal");
}

#[test]
fn only_the_members_repeat_an_overturned_admission_within_a_year() {
    let coop = Coop::with_board();
    coop.decides(coop.suspension(6));
    let restoring = coop.seat_change(6, None, Some(Standing::Core));
    for action in [coop.admission("Friend"), membership::invite(1), restoring] {
        let decision = coop.board_passes(vec![action.clone()]);
        coop.board_cannot(action.clone(), "already about this");
        let appeal = coop.proposes(vec![rescind(&decision)]);
        assert_eq!(coop.splits(&appeal, 5, 0), Status::Passed);
        takes_effect(&appeal);
        coop.board_cannot(action.clone(), "overturned this admission");
        coop.proposes(vec![action]);
    }
    coop.board_decides(coop.admission("Stranger"));
    coop.world.advance(YEAR);
    coop.board_decides(coop.admission("Friend"));
}
