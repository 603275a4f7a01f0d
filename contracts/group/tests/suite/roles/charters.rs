//! Invalid charters: those that could lock the group out, move coins through silence, or have no bounds.

use folkmoot_group::action::ActionKind;
use folkmoot_group::charter::{Covers, ElectorateKind, Filling, Proposers, Role};
use folkmoot_rules::{Rule, Seconds};

use crate::world::roles::{acclaimed, allowance, role, rotating};
use crate::world::{CharterBuilder, World, charter, money};

const DAY: Seconds = Seconds::days(1);

#[track_caller]
fn refused(rules: &CharterBuilder, reason: &str) {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let (_, attempt) = world.group("Bad").people([&ann]).charter(rules).try_found();
    attempt.refused(reason);
}

#[track_caller]
fn taken(rules: &CharterBuilder) {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let group = world.group("Good").people([&ann]).charter(rules).found();
    // The stored charter is exactly the submitted one.
    assert_eq!(group.charter().charter, rules.spec());
}

/// Every list and text has a limit.
#[test]
fn roles_are_bounded() {
    let many = |count: usize| {
        (0..count).fold(charter(), |rules, number| {
            rules.role(role(&format!("role {number}")))
        })
    };
    taken(&many(20));
    refused(&many(21), "at most 20 roles, not 21");
    let cases = [
        (
            role(""),
            "a role's name has at most 100 bytes, not 0, and its name at least 1",
        ),
        (
            role(&"r".repeat(101)),
            "a role's name has at most 100 bytes, not 101",
        ),
        (
            Role {
                duties: "d".repeat(501),
                ..role("host")
            },
            "a role's duties has at most 500 bytes, not 501",
        ),
        (
            Role {
                commitment: "c".repeat(101),
                ..role("host")
            },
            "a role's commitment has at most 100 bytes, not 101",
        ),
        (
            Role {
                places: 0,
                ..role("host")
            },
            "role 'host' has 1 to 20 places, not 0",
        ),
        (
            Role {
                places: 21,
                ..role("host")
            },
            "role 'host' has 1 to 20 places, not 21",
        ),
        (
            Role {
                term: Some(Seconds::ZERO),
                ..role("host")
            },
            "host: the period must be above 0 seconds",
        ),
        (
            Role {
                term: Some(Seconds::days(2200)),
                ..role("host")
            },
            "host: 2200 d is longer than 2196 d",
        ),
        (
            acclaimed("host", Seconds::ZERO),
            "host: the period must be above 0",
        ),
        (
            Role {
                filling: Filling::Rotation,
                ..role("host")
            },
            "role 'host' takes turns, so it needs a term",
        ),
        (
            Role {
                allowance: allowance(0, DAY),
                ..role("host")
            },
            "role 'host' has an allowance of nothing",
        ),
        (
            Role {
                allowance: allowance(5, Seconds::ZERO),
                ..role("host")
            },
            "host: the period must be above 0",
        ),
    ];
    for (bad, reason) in cases {
        refused(&charter().role(bad), reason);
    }
    refused(
        &charter().role(role("host")).role(rotating("host", DAY)),
        "role 'host' appears twice in the charter",
    );
    refused(&charter().core_limit(0), "a core limit must be above 0");
}

fn office(kinds: Vec<ActionKind>, kind: ElectorateKind) -> CharterBuilder {
    charter()
        .role(role("planner"))
        .procedure("plans", Covers::Kinds(kinds), Rule::majority(), DAY)
        .electorate("plans", kind)
}

/// An office may be vacant, so it can't decide on offices, membership or the charter, or be the catch-all procedure.
#[test]
fn an_office_cannot_decide_offices_membership_or_the_charter() {
    let planners = || ElectorateKind::Role("planner".into());
    for kind in [planners(), ElectorateKind::Representatives] {
        for (own, word) in [
            (ActionKind::AmendCharter, "amend_charter"),
            (ActionKind::Seats, "seats"),
            (ActionKind::Upgrade, "upgrade"),
        ] {
            refused(
                &office(vec![ActionKind::Spend, own], kind.clone()),
                &format!("procedure 'plans' covers {word}, which no office may decide"),
            );
        }
        refused(
            &charter()
                .role(role("planner"))
                .electorate("ordinary", kind.clone()),
            "procedure 'ordinary' covers everything, which no office may decide",
        );
        taken(&office(
            vec![ActionKind::Spend, ActionKind::Statement],
            kind,
        ));
    }
}

#[test]
fn a_procedure_names_only_roles_of_its_charter() {
    let reason = "procedure 'plans' names the role 'cook', which the charter does not have";
    refused(
        &office(vec![ActionKind::Spend], ElectorateKind::Role("cook".into())),
        reason,
    );
    refused(
        &office(vec![ActionKind::Spend], ElectorateKind::CoreSeats)
            .proposers("plans", Proposers::Role("cook".into())),
        reason,
    );
}

/// A role filled by acclamation can't spend, either through an allowance or by its holders' vote.
#[test]
fn a_role_filled_by_acclamation_cannot_spend() {
    refused(
        &charter().role(Role {
            allowance: allowance(5, DAY),
            ..acclaimed("cook", DAY)
        }),
        "role 'cook' has an allowance, so it is not filled by acclamation",
    );
    let by_cooks = |covers: Covers| {
        charter()
            .role(acclaimed("cook", DAY))
            .procedure("kitchen", covers, Rule::majority(), DAY)
            .electorate("kitchen", ElectorateKind::Role("cook".into()))
    };
    let reason = "procedure 'kitchen' covers spends, and its role is filled by acclamation";
    refused(&by_cooks(Covers::Kinds(vec![ActionKind::Spend])), reason);
    refused(&by_cooks(Covers::SpendsAbove(money(5))), reason);
    for (kind, name) in [
        (ActionKind::Call, "call"),
        (ActionKind::Subgroups, "subgroups"),
        (ActionKind::Links, "links"),
        (ActionKind::Cycles, "cycles"),
    ] {
        let reason = format!("covers {name}, and its role is filled by acclamation");
        let kinds = Covers::Kinds(vec![ActionKind::Statement, kind]);
        refused(&by_cooks(kinds), &reason);
    }
    taken(&by_cooks(Covers::Kinds(vec![ActionKind::Statement])));
}

/// Group seats don't vote on an office's proposals, so its period needn't allow for their lead times.
#[test]
fn an_offices_period_need_not_cover_member_groups_lead_times() {
    let world = World::new();
    let [ann, dan] = ["Ann", "Dan"].map(|name| world.cosmos(name));
    let child = world.group("Child").people([&ann]).found();
    let found = |rules: CharterBuilder| {
        let rules = rules
            .decides(Rule::majority(), Seconds::days(5))
            .upstream(Rule::majority(), Seconds::days(5));
        let parent = world.group("Parent").people([&dan]);
        parent
            .group_seat(&child, Seconds::days(3))
            .charter(&rules)
            .try_found()
            .1
    };
    let quick = |kind| office(vec![ActionKind::Statement], kind);
    found(quick(ElectorateKind::CoreSeats))
        .refused("joint period 1 d < internal 3 d + relay buffer 1 d");
    found(quick(ElectorateKind::Role("planner".into()))).ok();
}
