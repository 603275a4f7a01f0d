//! An office pays within its limits, and votes in its own way.

use folkmoot_api::meetings::MeetingSpec;

use super::*;
use crate::world::spend_from_pool;

#[test]
fn the_board_pays_a_small_bill_and_only_the_members_pay_a_large_one() {
    let coop = Coop::with_board();
    coop.board_decides(coop.bill(500));
    coop.board_cannot(coop.bill(501), "at most 500ustake now, not 501ustake");
    let by_members = coop.decides(coop.bill(5_000));
    assert_eq!(by_members.view().electorate.seats, 9);
    assert_eq!(applied(&by_members), None);
    assert_eq!(coop.group.balance(), 4_500);
    assert_eq!(coop.office().used.spent.to_string(), "500");
}

#[test]
fn splitting_payments_gains_nothing() {
    let coop = Coop::with_board();
    coop.tries_under(8, BOARD, vec![coop.bill(300); 2])
        .refused("not 600ustake");
    let decisions = [400; 3].map(|amount| coop.board_passes(vec![coop.bill(amount)]));
    takes_effect(&decisions[0]);
    takes_effect(&decisions[1]);
    fails(&decisions[2], "at most 200ustake");

    coop.decides(release(7, BOARD));
    coop.decides(appoint(6, BOARD));
    coop.decides(coop.editing(|rules| rules.quorum_cap = Some(10)));
    coop.board_cannot(coop.bill(201), "at most 200ustake");

    coop.world.advance_to(coop.office().spent_until);
    coop.board_decides(coop.bill(500));
    assert_eq!(coop.group.balance(), 8_700);
}

#[test]
fn a_failed_payment_uses_none_of_the_limit() {
    let coop = Coop::with_board();
    let decision = coop.board_passes(vec![coop.bill(500)]);
    coop.decides(coop.bill(9_900));
    fails(&decision, "100");
    assert!(coop.office().used.spent.is_zero());
}

#[test]
fn the_board_moves_money_in_no_other_way_and_changes_no_rule() {
    let coop = Coop::with_board();
    let friend = coop.world.account("friend");
    let front = coop.world.group("Front").people([coop.member(8)]).found();
    let other_currency = Action::Spend {
        to: friend.to_string(),
        amount: cosmwasm_std::coins(1, "ugold"),
        cycle: None,
    };
    for action in [
        other_currency,
        spend_from_pool(&friend, 1, 1),
        actions::contribute(&front, 1),
        actions::call(&front.address, &ExecuteMsg::Contribute {}, 1),
        folkmoot_api::reserved::set_payment_limit(1, "EUR", MONTH),
        coop.editing(|rules| rules.rules[0].people_per_year = 99),
        appoint_tellers(DIRECTORS, 2),
    ] {
        coop.tries_under(8, BOARD, vec![coop.bill(1), action])
            .refused("doesn't cover");
    }
    coop.tries_under(8, "bord", vec![])
        .refused("no rule 'bord'");
}

#[test]
fn one_officer_approves_a_members_small_expense() {
    let coop = Coop::with_board();
    coop.decides(coop.changing(vec![RuleChange::Role(role("caretaker"))]));
    coop.decides(appoint(2, "caretaker"));
    let topics = vec![Topic::pay(DENOM, 40, 200, MONTH)];
    let repairs = SpecialRule::for_office(
        "repairs",
        "caretaker",
        topics,
        Round::new(Rule::majority(), WEEK),
    );
    coop.decides(coop.editing(|rules| rules.rules.push(repairs)));

    coop.tries_under(1, "repairs", vec![coop.bill(41)])
        .refused("at most 40ustake");
    coop.tries_under(1, "repairs", vec![coop.bill(40)]).ok();
    let request = coop.group.newest();
    assert_eq!(request.weight_of(1), 0);
    coop.member(2).votes(&request, Choice::Yes);
    takes_effect(&request);
}

#[test]
fn directors_vote_at_once_in_the_open_and_without_proxies() {
    let coop = Coop::new(9, secret_statements).under(board_rules());
    coop.member(7).delegates(&coop.group, coop.member(8));
    coop.tries_under(8, BOARD, vec![]).ok();
    let statement = coop.group.newest();
    coop.member(8).votes(&statement, Choice::Yes);
    assert_eq!(statement.view().tally.seats.yes, 1);

    let opens_at = MONTH.after(coop.world.now());
    let mut motion = ProposeUnder::new(spec("Later", vec![]), BOARD);
    motion.meeting = Some(MeetingSpec::new(1, SeatId(8), opens_at, opens_at + 3_600));
    coop.member(8)
        .sends(&coop.group, &ExecuteMsg::from(motion))
        .refused("members' meeting");
}

#[test]
fn an_amendment_keeps_the_limits_and_gains_the_wait() {
    let coop = Coop::with_board();
    coop.decides(coop.editing(|rules| rules.rules[0].round = consent_round()));
    coop.tries_under(8, BOARD, vec![coop.bill(1)]).ok();
    let proposal = coop.group.newest();
    coop.member(8).votes(&proposal, Choice::Yes);
    coop.member(9).blocks(&proposal, "Do more");
    coop.world.advance_to(proposal.deadline());

    let amend = |action| coop.member(8).amends(&proposal, spec("More", vec![action]));
    amend(coop.bill(501)).refused("at most 500ustake");
    amend(release(7, BOARD)).refused("doesn't cover");
    amend(remove(1)).ok();
    assert_eq!(proposal.view().delay, WEEK);
    coop.board_cannot(remove(1), "already about this");
}

#[test]
fn a_corrected_period_applies_at_once() {
    let coop = Coop::with_board();
    let allow = |period| {
        let topic = Topic::pay(DENOM, 500, 500, period);
        coop.decides(coop.editing(|rules| rules.rules[0].topics[0] = topic));
    };
    allow(YEAR);
    coop.board_decides(coop.bill(500));
    allow(MONTH);
    coop.board_cannot(coop.bill(1), "at most 0ustake");
    coop.world.advance(MONTH);
    coop.board_decides(coop.bill(500));

    allow(YEAR);
    coop.world.advance(MONTH);
    coop.board_cannot(coop.bill(1), "at most 0ustake");
}
