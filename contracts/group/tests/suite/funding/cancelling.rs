//! Charges and cancelled payments change the books, but never money that is held for somebody else.

use folkmoot_rules::Status;

use super::*;

/// Members 4 and 5 try to take an amount out of the books. An entry that they can't confirm stays waiting.
fn charge(team: &Team, cents: u128) -> Attempt {
    let entry = Entry {
        amount: usd(cents),
        reference: format!("A charge of {cents}"),
        reversal: true,
    };
    team.sends(4, &ExecuteMsg::RecordEntry(entry.clone())).ok();
    team.sends(5, &ExecuteMsg::ConfirmEntry(entry))
}

#[test]
fn a_charge_takes_no_stake_pool_budget_or_approved_payment() {
    let team = Team::new(&rules()).with_income(10_000);
    team.records(FAY, FAY, 6_000, 4_000).ok();
    team.decides(vec![team.accepting(FAY), team.round()]);
    committees::found(&team, 1_000);
    charge(&team, 9_001).refused("the common fund");

    let passes = |payment| team.group.passes(&team.voters(), "Pay", vec![payment]);
    let rent = passes(team.payment(7_000, None));
    let timber = passes(team.payment(1_500, Some(1)));
    charge(&team, 2_001).refused("approved payments need this money, so at most 2000");
    charge(&team, 2_000).ok();
    rent.executes();
    timber.executes();
    assert_eq!(parts(&team.group), [4_500, 0, 2_000, 2_500, 0]);
}

#[test]
fn a_cancelled_payment_returns_once_to_the_fund_that_paid() {
    let team = Team::new(&rules()).with_income(10_000);
    team.records(FAY, FAY, 4_000, 4_000).ok();
    team.decides(vec![team.accepting(FAY), team.round()]);
    team.decides(vec![team.payment(3_000, None), team.payment(500, Some(1))]);
    let voters = team.voters();
    for action in [
        cancel("more-than-was-paid", 3_501, None),
        cancel("more-than-the-pool-paid", 501, Some(1)),
        cancel("Ann's rent", 1, None),
        cancel("", 1, None),
    ] {
        team.group
            .can_not_do(&voters, vec![action], "no such payment");
    }
    let twin = team
        .group
        .passes(&voters, "Twin", vec![cancel("timber", 500, None)]);
    team.decides(vec![cancel("timber", 500, Some(1))]);
    twin.executes();
    assert_eq!(twin.status(), Status::ExecutionFailed);
    assert_eq!(parts(&team.group), [11_000, 7_000, 0, 4_000, 0]);
    team.decides(vec![cancel("rent", 3_000, None)]);
    assert_eq!(parts(&team.group), [14_000, 10_000, 0, 4_000, 0]);
}

#[test]
fn a_committee_gets_no_money_by_cancelling_its_payment() {
    let team = Team::new(&rules()).with_income(10_000);
    let committee = committees::found(&team, 3_000);
    let members = [&team.people[0], &team.people[1]];
    committee.decides(&members, "Posters", vec![team.payment(1_200, None)]);
    committee.decides(&members, "Cancel", vec![cancel("posters", 1_200, None)]);
    assert_eq!(parts(&committee)[0], 1_800);
}
