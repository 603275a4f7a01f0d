//! Worked cases. O holds the money and puts in €400, and S puts in €200.

use folkmoot_api::accounts::Exit;
use folkmoot_balance::{Fair, HeldPeriod, Item, MAX_DELAY_SECONDS, period_of};

use crate::venture::Change::{Close, Join, Leave, Remove};
use crate::venture::Simulation;

fn funded() -> Simulation {
    Simulation::new(&[("O", 40_000), ("S", 20_000)])
}

fn with_late_grant() -> Simulation {
    let mut venture = funded();
    venture.book(-50_000);
    venture.receive(-300);
    venture.receive(300_000);
    venture.change(Join("P", 30_000));
    venture.catch_up();
    venture
}

/// S has left with its €200, and an earlier cost has yet to be recorded.
fn with_hidden_cost(cost: i64) -> Simulation {
    let mut venture = funded();
    venture.receive(-cost);
    venture.change(Leave("S"));
    venture.pay("S");
    venture
}

#[test]
fn a_late_grant_changes_the_parts_and_gives_no_debt_even_if_all_is_spent() {
    let mut venture = with_late_grant();
    assert_eq!(venture.parts(), [206_467, 103_233, 30_000]);
    assert_eq!([venture.balance("P"), venture.correction()], [0, 0]);
    venture.book(-339_700);
    venture.change(Leave("P"));
    assert_eq!([venture.balance("S"), venture.balance("P")], [0, 0]);
}

#[test]
fn a_newcomer_leaves_without_the_late_grant() {
    let mut venture = with_late_grant();
    venture.change(Leave("P"));
    assert_eq!(
        [venture.balance("P"), venture.correction()],
        [30_000, 99_900]
    );
}

#[test]
fn a_holder_hands_over_the_others_fair_parts() {
    let mut venture = with_late_grant();
    venture.change(Leave("O"));
    assert_eq!(venture.balance("O"), -133_233);
    venture.pay("O");
    assert_eq!(venture.correction(), -66_600);
}

#[test]
fn a_leaver_shares_only_the_income_that_is_dated_before_it_left() {
    let mut venture = funded();
    venture.book(-50_000);
    venture.receive(30_000);
    venture.change(Leave("S"));
    venture.book(30_000);
    assert_eq!(venture.balance("S"), 3_333);
    venture.catch_up();
    assert_eq!(
        [venture.balance("S"), venture.correction()],
        [13_333, -10_000]
    );
}

#[test]
fn a_returned_share_belongs_to_the_partners_that_paid_it() {
    let mut venture = funded();
    venture.book(-45_000);
    let paid_at = venture.now;
    venture.change(Leave("S"));
    assert_eq!(venture.balance("S"), 5_000);
    venture.receive_for(paid_at, 45_000);
    venture.catch_up();
    assert_eq!(
        [venture.balance("S"), venture.correction()],
        [20_000, -15_000]
    );
    assert_eq!(venture.parts(), [40_000]);
}

#[test]
fn a_cost_after_closing_lowers_the_refunds() {
    let mut venture = funded();
    venture.change(Close);
    venture.book(-12_000);
    assert_eq!(venture.balance("S"), 16_000);
    assert_eq!(venture.fair().figures("O").gain(), -8_000);
}

#[test]
fn a_cost_above_the_books_is_shared_and_its_repayment_frees_money() {
    let mut venture = with_hidden_cost(50_000);
    venture.catch_up();
    assert_eq!([venture.balance("S"), venture.correction()], [-16_667, 0]);
    venture.pay("S");
    assert_eq!(venture.correction(), 6_667);
}

#[test]
fn a_leaver_owes_at_most_its_refund_and_the_holder_bears_the_rest() {
    for (cost, owed, holders_loss) in [(50_000, 16_667, 33_333), (70_000, 20_000, 50_000)] {
        let mut venture = with_hidden_cost(cost);
        venture.change(Close);
        venture.catch_up();
        assert_eq!(venture.balance("S"), -owed);
        venture.finish();
        assert_eq!(venture.bank["O"], -holders_loss);
    }
}

#[test]
fn nothing_is_owed_once_the_entry_and_the_transfer_that_a_restore_lost_are_entered_again() {
    for (lost, refund) in [(30_000, 30_000), (-50_000, 3_333)] {
        let mut venture = funded();
        venture.receive(lost);
        venture.send("S", refund);
        venture.change(Leave("S"));
        venture.catch_up();
        assert_eq!(venture.balance("S"), 0);
    }
}

#[test]
fn a_newcomer_bears_earlier_costs_only_above_all_earlier_parts() {
    let mut venture = funded();
    venture.receive(-80_000);
    venture.change(Join("P", 30_000));
    venture.catch_up();
    assert_eq!(venture.parts(), [0, 0, 10_000]);
}

#[test]
fn late_income_reaches_a_leaver_that_paid_its_share_as_a_direct_debt() {
    let mut venture = funded();
    venture.bounce("S", 20_000);
    venture.book(-30_000);
    venture.receive(9_000);
    venture.change(Leave("S"));
    venture.catch_up();
    assert_eq!(
        [venture.paid_directly["O"], venture.balance("S")],
        [10_000, 3_000]
    );
    assert_eq!(venture.parts(), [16_000]);
    venture.finish();
    assert_eq!([venture.bank["O"], venture.bank["S"]], [-14_000, -7_000]);
}

#[test]
fn late_income_raises_what_the_cap_withholds_from_a_removed_partner() {
    let mut venture = Simulation::new(&[("O", 0), ("S", 0), ("P", 0)]);
    venture.receive(90_000);
    venture.change(Remove("P"));
    venture.catch_up();
    assert_eq!(venture.balance("P"), 0);
    venture.change(Close);
    assert_eq!(venture.balance("P"), 30_000);
}

#[test]
fn a_late_cost_comes_out_of_the_heirs_reserves() {
    let mut venture = Simulation::new(&[("O", 40_000)]);
    venture.contract.accounts.heir = Some("Q".into());
    venture.book(9_000);
    venture.change(Leave("O"));
    venture.book(-2_000);
    assert_eq!(venture.balance("Q"), 7_000);
}

#[test]
fn a_waiting_refund_is_reserved_and_not_yet_owed() {
    let mut contract = funded().contract;
    contract.end(Some("S"), Exit::Left, 1);
    contract.count(30_000);
    let mut periods = contract.periods();
    let waiting = HeldPeriod {
        period: contract.accounts.waiting[0].clone(),
        ..periods[0].clone()
    };
    periods.insert(0, waiting);
    let item = Item::Late {
        amount: 30_000,
        belongs_to: 0,
        counted_in: 1,
    };
    let fair = Fair::replay(&periods, &[item], None);
    assert_eq!([fair.waiting, fair.balance("S", &[])], [10_000, 0]);
}

#[test]
fn a_date_counts_for_a_year_and_never_moves_money_to_a_later_period() {
    let venture = with_hidden_cost(100);
    let periods = venture.contract.periods();
    let limit = venture.now + MAX_DELAY_SECONDS;
    assert_eq!(period_of(&periods, 0, limit, 1), 0);
    assert_eq!(period_of(&periods, 0, limit + 1, 1), 1);
    assert_eq!(period_of(&periods, limit, 0, 0), 0);
}

#[test]
fn a_paid_claim_between_current_partners_counts_when_one_leaves() {
    let mut venture = with_late_grant();
    venture.pay_old_claim("P", "S", 33_333);
    assert_eq!([venture.balance("S"), venture.balance("P")], [0, 0]);
    venture.change(Leave("P"));
    assert_eq!([venture.balance("S"), venture.balance("P")], [0, 63_333]);
}
