//! A committee's budget stays in its parent's bank account, so both books always add up to the same money.

use folkmoot_api::funding::Budget;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_group::msg::{SubgroupSpec, SubgroupView};

use super::*;
use crate::world::actions;

/// Founds a committee of the first two members, which ends after 100 days and names a stranger as its heir.
pub(super) fn found(team: &Team, cents: u128) -> Group {
    let rules = charter().with(|charter| {
        charter.sunset = Some(Seconds::days(100).after(team.world.now()));
        charter.heir = Some(team.world.account("Stranger").into());
    });
    team.decides(vec![Action::FoundSubgroup(Box::new(SubgroupSpec {
        name: "Committee".into(),
        charter: rules.spec(),
        seats: team.people[..2].iter().map(Person::seat).collect(),
        funds: Vec::from_iter((cents > 0).then(|| usd(cents))),
    }))]);
    let all: Vec<SubgroupView> = team.group.ask(&QueryMsg::Subgroups {
        start_after: None,
        limit: None,
    });
    team.world.group_at("Committee", &all.last().unwrap().group)
}

pub(super) fn pay(payee: &Group, cents: u128) -> Action {
    Action::Spend {
        to: payee.address.to_string(),
        amount: vec![usd(cents)],
        cycle: None,
    }
}

fn give(payee: &Group, cents: u128) -> Action {
    Action::Contribute {
        group: payee.address.to_string(),
        amount: vec![usd(cents)],
        cycle: None,
    }
}

#[test]
fn a_committee_spends_its_budget_is_topped_up_and_returns_the_rest() {
    let team = Team::new(&rules()).with_income(10_000);
    let committee = found(&team, 3_000);
    let members = [&team.people[0], &team.people[1]];
    let balances = || [&team.group, &committee].map(|group| parts(group)[0]);
    assert_eq!(balances(), [7_000, 3_000]);
    committee.decides(&members, "Posters", vec![team.payment(1_200, None)]);
    team.decides(vec![pay(&committee, 500), give(&committee, 200)]);
    committee.decides(&members, "Too much", vec![pay(&team.group, 100)]);
    assert_eq!(balances(), [6_400, 2_400]);
    let budget: Option<Budget> = committee.ask(&QueryMsg::Budget {});
    assert_eq!(
        budget,
        Some(Budget::new(team.group.address.to_string(), usd(3_600)))
    );

    relay(&committee);
    assert_eq!(balances(), [6_400, 2_400]);
    team.world.advance(Seconds::days(100));
    relay(&committee);
    assert_eq!(balances(), [8_800, 0]);
    assert_eq!(committee.claims(), []);
    team.group
        .can_not_do(&team.voters(), vec![pay(&committee, 1)], "");
}

#[test]
fn a_committee_can_get_its_first_budget_later_and_returns_it_when_everybody_leaves() {
    let team = Team::new(&rules()).with_income(10_000);
    let committee = found(&team, 0);
    team.decides(vec![give(&committee, 900)]);
    assert_eq!(parts(&committee)[0], 900);
    for member in &team.people[..2] {
        member.leaves(&committee).ok();
    }
    relay(&committee);
    assert_eq!(parts(&team.group)[0], 10_000);
}

#[test]
fn a_budget_from_a_round_returns_to_the_funders_before_the_common_fund() {
    let team = Team::new(&rules()).with_income(1_000);
    let committee = found(&team, 1_000);
    let members = [&team.people[0], &team.people[1]];
    team.records(FAY, FAY, 5_000, 5_000).ok();
    team.decides(vec![team.accepting(FAY), team.round()]);
    let from_round = |cents| Action::Contribute {
        group: committee.address.to_string(),
        amount: vec![usd(cents)],
        cycle: Some(1),
    };
    team.decides(vec![from_round(2_000)]);
    committee.decides(&members, "A part", vec![pay(&team.group, 1_500)]);
    assert_eq!(parts(&team.group), [4_500, 0, 0, 4_500, 0]);
    committee.decides(&members, "More", vec![pay(&team.group, 600)]);
    assert_eq!(parts(&team.group), [5_100, 100, 0, 5_000, 0]);

    team.decides(vec![from_round(300)]);
    team.world.advance(Seconds::days(100));
    assert_eq!(relay(&team.group), [("seat~6".into(), 4_700)]);
    relay(&committee);
    assert_eq!(relay(&team.group), [("seat~6".into(), 300)]);
    assert_eq!(parts(&team.group), [1_000, 1_000, 0, 0, 0]);
}

#[test]
fn nobody_invents_money_that_the_parent_would_pay_out() {
    let team = Team::new(&rules()).with_income(10_000);
    let committee = found(&team, 3_000);
    let members = [&team.people[0], &team.people[1]];
    let entry = Entry {
        amount: usd(1),
        reference: "Sales".into(),
        reversal: false,
    };
    let joint_entry = ExecuteMsg::JointEntry {
        path: vec![team.group.address.to_string()],
        step: EntryStep::Record,
        entry: entry.clone(),
    };
    let stake = ExecuteMsg::RecordStake {
        seat: SeatId(1),
        amount: usd(1),
        pledge: 0_u128.into(),
    };
    for message in [ExecuteMsg::RecordEntry(entry), joint_entry, stake] {
        members[0]
            .sends(&committee, &message)
            .refused("comes only from the group that founded it");
    }
    let receive = ExecuteMsg::ReceiveBudget { amount: usd(1) };
    members[0]
        .sends(&committee, &receive)
        .refused("a budget can only go");
    let call = actions::call(&team.group.address, &receive, 0);
    committee.can_not_do(&members, vec![call], "only a group's own code");

    let founding = team.world.group("By a person").people(members);
    let founder = founding.founder();
    let other = founding.found();
    assert!(
        team.world
            .attempt(&founder, &other.address, &receive)
            .outcome()
            .is_err()
    );
    team.group.can_not_do(
        &team.voters(),
        vec![give(&other, 1)],
        "exists only in this group's books",
    );
}
