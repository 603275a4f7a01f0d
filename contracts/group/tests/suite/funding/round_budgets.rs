//! A committee's budget from a round ends with that round, and its rest is the funders'.

use folkmoot_api::funding::NEW_SUBGROUP;
use folkmoot_group::msg::{SubgroupSpec, SubgroupView};

use super::committees::pay;
use super::*;

fn from_round(group: &str, cents: u128, cycle: u32) -> Action {
    Action::Contribute {
        group: group.into(),
        amount: vec![usd(cents)],
        cycle: Some(cycle),
    }
}

/// Two funders put 5,000 and 2,000 into a round. It funds a committee that has no end date.
fn funded(budget: u128) -> (Team, Group) {
    let team = Team::new(&rules());
    team.records(FAY, FAY, 5_000, 5_000).ok();
    team.records(GUS, GUS, 2_000, 2_000).ok();
    team.decides(vec![team.accepting(FAY), team.accepting(GUS), team.round()]);
    let found = Action::FoundSubgroup(Box::new(SubgroupSpec {
        name: "Committee".into(),
        charter: charter().spec(),
        seats: vec![team.people[0].seat()],
        funds: vec![],
    }));
    team.decides(vec![found, from_round(NEW_SUBGROUP, budget, 1)]);
    let all: Vec<SubgroupView> = team.group.ask(&QueryMsg::Subgroups {
        start_after: None,
        limit: None,
    });
    let committee = team.world.group_at("Committee", &all[0].group);
    (team, committee)
}

fn spends(team: &Team, committee: &Group, cents: u128) {
    committee.decides(
        &[&team.people[0]],
        "Posters",
        vec![team.payment(cents, None)],
    );
}

/// Relays the groups in this order, and returns each funder's total repayment.
fn repaid(groups: &[&Group]) -> [u128; 2] {
    let all: Vec<_> = groups.iter().copied().flat_map(relay).collect();
    ["seat~6", "seat~7"].map(|funder| {
        let own = all.iter().filter(|(payee, _)| payee == funder);
        own.map(|(_, cents)| cents).sum()
    })
}

#[test]
fn the_funders_get_the_rest_whichever_group_is_relayed_first() {
    for budget in [1_000, 7_000] {
        for skipped in [0, 1] {
            let (team, committee) = funded(budget);
            spends(&team, &committee, 120);
            relay(&committee);
            assert_eq!(parts(&committee)[0], budget - 120);
            team.world.advance(Seconds::days(90));
            let order = [&team.group, &committee, &team.group];
            assert_eq!(repaid(&order[skipped..]), [4_914, 1_965]);
            assert_eq!(parts(&committee)[0], 0);
            assert_eq!(parts(&team.group), [1, 1, 0, 0, 0]);
        }
    }
}

#[test]
fn after_the_round_a_committee_spends_only_the_groups_own_money() {
    let (team, committee) = funded(1_000);
    let team = team.with_income(500);
    spends(&team, &committee, 700);
    let address = committee.address.as_str();
    team.decides(vec![from_round(address, 70, 1), pay(&committee, 500)]);
    team.world.advance(Seconds::days(90));
    committee.can_not_do(&[&team.people[0]], vec![team.payment(501, None)], "cycle 1");
    spends(&team, &committee, 100);
    assert_eq!(repaid(&[&committee, &team.group]), [4_500, 1_800]);
    assert_eq!(parts(&committee)[0], 400);
}

#[test]
fn each_round_gets_its_own_part_back() {
    for spent in [700, 1_400] {
        let (team, committee) = funded(1_400);
        spends(&team, &committee, spent);
        team.world.advance(Seconds::days(90));
        assert_eq!(repaid(&[&team.group]), [4_000, 1_600]);
        team.records(GUS, GUS, 900, 900).ok();
        team.decides(vec![team.accepting(GUS), team.round()]);
        team.decides(vec![from_round(committee.address.as_str(), 600, 2)]);
        let seventh = (1_400 - spent) / 7;
        assert_eq!(
            repaid(&[&committee, &team.group]),
            [5 * seventh, 2 * seventh]
        );
        assert_eq!(parts(&committee)[0], 600);
        team.world.advance(Seconds::days(90));
        assert_eq!(repaid(&[&committee, &team.group]), [0, 900]);
    }
}

#[test]
fn a_payment_that_is_cancelled_after_its_round_returns_to_funders_who_have_left() {
    let (team, committee) = funded(700);
    team.decides(vec![team.payment(1_400, Some(1))]);
    team.world.advance(Seconds::days(90));
    assert_eq!(repaid(&[&committee, &team.group]), [4_000, 1_600]);
    team.sends(GUS, &ExecuteMsg::Leave {}).ok();
    team.decides(vec![cancel("late", 1_400, Some(1))]);
    assert_eq!(repaid(&[&team.group]), [1_000, 400]);
    assert_eq!(parts(&team.group), [0; 5]);
}

#[test]
fn nobody_returns_a_budget_early_or_funds_a_committee_without_naming_it() {
    let (team, committee) = funded(1_000);
    let wind_up = ExecuteMsg::WindUp { denoms: vec![] };
    assert!(
        team.people[3]
            .sends(&committee, &wind_up)
            .outcome()
            .is_err()
    );
    let unnamed = spec("More", vec![from_round(NEW_SUBGROUP, 1, 1)]);
    assert!(
        team.people[0]
            .tries_to_propose(&team.group, unnamed)
            .outcome()
            .is_err()
    );
    assert_eq!(parts(&committee)[0], 1_000);
}

#[test]
fn the_group_returns_a_committees_cancelled_payment_to_the_funders() {
    let (team, committee) = funded(1_000);
    spends(&team, &committee, 700);
    team.decides(vec![cancel("posters", 700, Some(1))]);
    team.world.advance(Seconds::days(90));
    assert_eq!(repaid(&[&committee, &team.group]), [5_000, 2_000]);
    assert_eq!(parts(&team.group), [0; 5]);
}
