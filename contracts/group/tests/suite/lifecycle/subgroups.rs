//! Subgroups founded by a decision. Each is a separate contract that only it can change.

use cosmwasm_std::{WasmMsg, to_json_binary};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Covers;
use folkmoot_group::msg::*;
use folkmoot_rules::{Choice, Rule, Status};

use super::{LEAD, Union, union_charter};
use crate::world::{Group, World, actions, charter, money, spec};

fn subgroups(group: &Group) -> Vec<SubgroupView> {
    group.ask(&QueryMsg::Subgroups {
        start_after: None,
        limit: None,
    })
}

pub(super) fn newest_subgroup(world: &World, group: &Group) -> Group {
    let found = subgroups(group).pop().expect("a subgroup");
    world.group_at(&found.name, &found.group)
}

/// The subgroup is its own admin, so not even its founder can change its code.
#[test]
fn a_subgroup_founded_by_a_decision_is_sealed() {
    let world = World::new();
    let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
    let group = world.group("Cooperative").people([&ann]).found();
    group.receives(90);
    let found = actions::found_subgroup("Orchard", charter().spec(), vec![ben.seat()], 40);
    let decision = group.decides(&[&ann], "An orchard", vec![found]);
    let told = subgroups(&group);
    assert_eq!(told.len(), 1);
    assert_eq!((told[0].number, told[0].proposal), (1, decision.id));
    let orchard = newest_subgroup(&world, &group);
    let view = orchard.view();
    assert!(view.sealed && view.founded_at.is_some());
    assert_eq!(view.founder, group.address.as_str());
    let data = world
        .app(|app| app.contract_data(&orchard.address))
        .unwrap();
    assert_eq!(data.admin.as_ref(), Some(&orchard.address));
    assert_eq!(data.code_id, world.code());
    // The coins are a gift from the common fund, which both treasuries record.
    assert_eq!(orchard.treasury(), (40, 40, 0));
    assert_eq!(group.treasury(), (50, 90, 40));
    for sender in [&group.address, &ann.address, &ben.address] {
        let migrate = WasmMsg::Migrate {
            contract_addr: orchard.address.to_string(),
            new_code_id: world.code(),
            msg: to_json_binary(&MigrateMsg {}).unwrap(),
        };
        world
            .attempt_msg(sender, migrate.into())
            .refused("Only admin can migrate");
    }
    // The subgroup makes its own decisions.
    orchard.decides(&[&ben], "Buy trees", vec![actions::spend(&ben.address, 40)]);
    assert_eq!(ben.balance(), 40);
}

#[test]
fn a_decision_may_found_several_and_its_failure_founds_none() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let group = world.group("Cooperative").people([&ann]).found();
    let found = |name: &str, coins| {
        actions::found_subgroup(name, charter().spec(), vec![ann.seat()], coins)
    };
    // The group doesn't have the coins.
    let failing = group.passes(&[&ann], "Three", vec![found("One", 0), found("Two", 5)]);
    failing.executes();
    assert_eq!(failing.status(), Status::ExecutionFailed);
    assert!(subgroups(&group).is_empty());
    group.receives(5);
    failing.executes();
    assert_eq!(failing.status(), Status::Executed);
    // Names don't have to be unique.
    group.decides(&[&ann], "One more", vec![found("One", 0)]);
    let names: Vec<String> = subgroups(&group)
        .into_iter()
        .map(|subgroup| subgroup.name)
        .collect();
    assert_eq!(names, ["One", "Two", "One"]);
    let second: Vec<SubgroupView> = group.ask(&QueryMsg::Subgroups {
        start_after: Some(1),
        limit: Some(1),
    });
    assert_eq!(second[0].name, "Two");
    assert_eq!(second[0].number, 2);
}

#[test]
fn an_invalid_subgroup_is_refused_when_it_is_proposed() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let group = world.group("Cooperative").people([&ann]).found();
    let found = |name: &str, charter, seats| actions::found_subgroup(name, charter, seats, 0);
    let seats = || vec![ann.seat()];
    let plain = || charter().spec();
    let no_procedure = charter().with(|charter| charter.procedures.clear()).spec();
    let mut nameless = ann.seat();
    nameless.name.clear();
    let cases = [
        (
            found("", plain(), seats()),
            "a group's name has 1 to 100 bytes, not 0",
        ),
        (
            found(" Orchard", plain(), seats()),
            "begins or ends with a space",
        ),
        (found("Or\nchard", plain(), seats()), "can't be printed"),
        (
            found("Orchard", no_procedure, seats()),
            "needs at least one procedure",
        ),
        (
            found("Orchard", plain(), vec![]),
            "'Orchard' would have no core seat",
        ),
        (
            found("Orchard", plain(), vec![ann.seat_as(Standing::Observer)]),
            "'Orchard' would have no core seat",
        ),
        (
            found("Orchard", plain(), vec![ann.seat(); 201]),
            "at most 200 seats, not 201",
        ),
        (
            found("Orchard", plain(), vec![nameless]),
            "a seat's name has 1 to 100 bytes, not 0",
        ),
        // This group would hold a seat in the subgroup, with a lead time that the subgroup's charter doesn't allow for.
        (
            found("Orchard", plain(), vec![group.seat_spec(LEAD)]),
            "3 d < internal 3 d + relay buffer 1 d",
        ),
    ];
    for (action, reason) in cases {
        ann.tries_to_propose(&group, spec("Orchard", vec![action]))
            .refused(reason);
    }
    // The subgroup itself detects a duplicate wallet when it is founded.
    let twice = found("Orchard", plain(), vec![ann.seat(), ann.seat()]);
    group.can_not_do(&[&ann], vec![twice], "");
    assert!(subgroups(&group).is_empty());
}

/// The subgroup's coins count as a spend, so the procedure for large sums applies.
#[test]
fn funding_a_subgroup_counts_as_a_spend_when_choosing_the_procedure() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let rules = charter().procedure(
        "budget",
        Covers::SpendsAbove(money(50)),
        Rule::supermajority(),
        LEAD,
    );
    let group = world
        .group("Cooperative")
        .people([&ann])
        .charter(&rules)
        .found();
    let found = |coins| {
        let action = actions::found_subgroup("Orchard", charter().spec(), vec![ann.seat()], coins);
        ann.proposes(
            &group,
            "Orchard",
            vec![action, actions::spend(&ann.address, 20)],
        )
    };
    assert_eq!(found(30).view().procedure, "ordinary");
    assert_eq!(found(31).view().procedure, "budget");
}

/// The union founds a coordinating cell with seats for two cells, which then decide to join it.
#[test]
fn a_coordinating_cell_is_linked_over_two_cells() {
    let union = Union::of(3);
    let Union { world, .. } = &union;
    let seats = vec![
        union.cell(1).seat_spec(LEAD),
        union.cell(2).seat_spec(LEAD),
        union.union.seat_spec(super::FIVE_DAYS),
    ];
    let longer = union_charter()
        .decides(Rule::majority(), folkmoot_rules::Seconds::days(7))
        .upstream(Rule::majority(), folkmoot_rules::Seconds::days(7));
    let found = actions::found_subgroup("Logistics", longer.spec(), seats, 0);
    union.decides("A cell for logistics", vec![found]);
    let cell = newest_subgroup(world, &union.union);
    // The seats are only offers until each cell has decided.
    assert_eq!(cell.view().electorate.seats, 0);
    for number in [1, 2] {
        let join = vec![actions::join(&cell, LEAD)];
        union
            .cell(number)
            .decides(&[union.person(number)], "Join logistics", join);
    }
    assert_eq!(cell.view().electorate.seats, 2);
    let joint = union
        .person(1)
        .proposes_upstream(union.cell(1), &cell, "Lorries", vec![]);
    joint.fan_out().ok();
    for number in [1, 2] {
        let mirror = union.cell(number).mirror_of(&joint);
        union.person(number).votes(&mirror, Choice::Yes);
        mirror.roll_up().ok();
    }
    joint.executes();
    // The union also gets a seat once it decides to join.
    union.decides(
        "Sit with logistics",
        vec![actions::join(&cell, super::FIVE_DAYS)],
    );
    assert_eq!(cell.view().electorate.seats, 3);
}

/// Standing belongs to a seat, not to a person, and changes only by a decision.
#[test]
fn a_contributor_of_one_cell_has_a_core_seat_in_another() {
    let union = Union::of(2);
    let mover = union.world.cosmos("Mo");
    let contributor = actions::admit(mover.seat_as(Standing::Contributor));
    union
        .cell(1)
        .decides(&[union.person(1)], "Mo helps", vec![contributor]);
    union.cell(2).decides(
        &[union.person(2)],
        "Mo decides",
        vec![actions::admit(mover.seat())],
    );
    mover
        .tries_to_propose(union.cell(1), spec("Mine", vec![]))
        .refused("has standing contributor, only core seats may do this");
    let here = mover.proposes(union.cell(2), "Mine", vec![]);
    mover.votes(&here, Choice::Yes);
    // A decision can promote the contributor to core.
    let seat = mover.seat_in(union.cell(1));
    let promote = Action::ChangeSeat {
        seat,
        revision: 1,
        name: None,
        standing: Some(Standing::Core),
        holder: None,
        weight: None,
    };
    union
        .cell(1)
        .decides(&[union.person(1)], "Mo decides here too", vec![promote]);
    mover.proposes(union.cell(1), "Mine", vec![]);
}
