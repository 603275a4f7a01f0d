//! Changes to named rules and bylaws both apply unless they conflict, and whole replacements fail when outdated.

use folkmoot_api::changes::{Bylaw, BylawChange, ProcedureSetting, RuleChange};
use folkmoot_api::meetings::MeetingRules;
use folkmoot_group::charter::{Covers, ElectorateKind, Procedure, Round};
use folkmoot_rules::{Choice, ReviewMode, Rule, Status};

use super::*;
use crate::world::actions;
use crate::world::houses::{appoint_house, become_house, refer};

const WEEK: Seconds = Seconds::days(7);
const CONFLICT: &str = "a rule that another decision has changed";

fn rules(version: u32, change: RuleChange) -> Action {
    Action::ChangeRules {
        version,
        changes: vec![change],
    }
}

fn ordinary(set: ProcedureSetting) -> RuleChange {
    RuleChange::Procedure {
        name: "ordinary".into(),
        set,
    }
}

fn quorum(percent: u64) -> RuleChange {
    ordinary(ProcedureSetting::Quorum(Ratio::new(percent, 100).ok()))
}

fn procedure_for_payments(name: &str) -> RuleChange {
    let round = Round::new(Rule::two_thirds(), WEEK);
    let procedure = Procedure::new(name, Covers::Kinds(vec![ActionKind::Spend]), round);
    RuleChange::AddProcedure {
        procedure,
        before: "ordinary".into(),
    }
}

fn bylaw(coop: &Coop, to: Bylaw) -> Action {
    Action::ChangeBylaws(vec![BylawChange::new(&coop.bylaws().bylaws.unwrap(), to)])
}

fn passes(coop: &Coop, action: Action) -> Proposal {
    coop.group
        .passes(&Vec::from_iter(&coop.people), "A change", vec![action])
}

/// Passes both, and executes them in order. Returns why the second failed, or nothing.
#[track_caller]
fn second_failure(coop: &Coop, first: Action, second: Action) -> String {
    let second = passes(coop, second);
    coop.decides(first);
    second.executes();
    second.view().failure.unwrap_or_default()
}

#[test]
fn changes_to_different_rules_all_apply_in_either_order() {
    let changes = [
        quorum(25),
        ordinary(ProcedureSetting::Rule(Rule::two_thirds())),
        ordinary(ProcedureSetting::Period(WEEK)),
        procedure_for_payments("payments"),
        RuleChange::Role(role("chair")),
        RuleChange::RemoveRole("board".into()),
        RuleChange::CoreLimit(Some(9)),
        RuleChange::Delegation(Delegating::Nowhere),
    ];
    let Rule::Threshold(mut rule) = Rule::two_thirds() else {
        unreachable!()
    };
    rule.quorum = Ratio::new(25, 100).unwrap();
    let expected = charter()
        .decides(Rule::Threshold(rule), WEEK)
        .procedure(
            "payments",
            Covers::Kinds(vec![ActionKind::Spend]),
            Rule::two_thirds(),
            WEEK,
        )
        .role(role("chair"))
        .core_limit(9);
    for is_reversed in [false, true] {
        let coop = Coop::new(3, |_| {});
        let mut passed = changes
            .clone()
            .map(|change| passes(&coop, rules(1, change)));
        if is_reversed {
            passed.reverse();
        }
        passed.iter().for_each(Proposal::executes);
        assert_eq!(coop.group.charter().charter, expected.spec());
    }
}

#[test]
fn a_second_change_to_the_same_rule_fails_unless_it_agrees() {
    let failure =
        |first, second| second_failure(&Coop::new(3, |_| {}), rules(1, first), rules(1, second));
    let removal = || RuleChange::RemoveRole("board".into());
    for (first, second) in [
        (quorum(25), quorum(75)),
        (removal(), RuleChange::Role(role("board"))),
        (RuleChange::Role(role("board")), removal()),
        (
            quorum(25),
            RuleChange::Procedures(charter().spec().procedures),
        ),
        (
            procedure_for_payments("one"),
            procedure_for_payments("another"),
        ),
    ] {
        assert_eq!(failure(first.clone(), first.clone()), "");
        assert!(
            failure(first, second.clone()).contains(CONFLICT),
            "{second:?}"
        );
    }
}

#[test]
fn naming_a_rule_twice_does_not_hide_a_conflict() {
    let there_and_back = Action::ChangeRules {
        version: 1,
        changes: vec![quorum(25), quorum(50)],
    };
    assert!(
        second_failure(&Coop::new(3, |_| {}), rules(1, quorum(25)), there_and_back)
            .contains(CONFLICT)
    );
}

#[test]
fn two_valid_changes_do_not_merge_into_an_invalid_charter() {
    let coop = Coop::new(3, |_| {});
    let board_proposes = ordinary(ProcedureSetting::Proposers(
        folkmoot_group::charter::Proposers::Role("board".into()),
    ));
    let failure = second_failure(
        &coop,
        rules(1, RuleChange::RemoveRole("board".into())),
        rules(1, board_proposes),
    );
    assert!(failure.contains("board"), "{failure}");
    assert_eq!(coop.group.charter().version, 2);
}

#[test]
fn an_impossible_change_is_refused_when_it_is_proposed() {
    let coop = Coop::new(3, |_| {});
    let recusal = bylaw(&coop, Bylaw::Recusal(true));
    coop.cannot_propose(vec![recusal; 2], "in one action");
    for (action, reason) in [
        (
            rules(1, RuleChange::RemoveRole("chair".into())),
            "doesn't exist",
        ),
        (
            rules(1, ordinary(ProcedureSetting::Quorum(None))),
            "doesn't fit",
        ),
        (rules(1, RuleChange::CoreLimit(Some(0))), "must be above 0"),
        (rules(2, quorum(25)), "version 2"),
        (Action::ChangeBylaws(vec![]), "1 to 100 entries, not 0"),
        (bylaw(&coop, Bylaw::MaxProxies(51)), "not 51"),
    ] {
        coop.cannot_propose(vec![action], reason);
    }
}

#[test]
fn changes_to_different_bylaws_all_apply_in_either_order() {
    for is_reversed in [false, true] {
        let coop = Coop::new(3, |_| {});
        let changes = [
            Bylaw::MaxProxies(1),
            Bylaw::Recusal(true),
            Bylaw::NoticeFor(ActionKind::Spend, true),
            Bylaw::NoticeFor(ActionKind::Seats, true),
            Bylaw::NoticeFor(ActionKind::Statement, false),
        ];
        let mut passed = changes.map(|to| passes(&coop, bylaw(&coop, to)));
        if is_reversed {
            passed.reverse();
        }
        passed.iter().for_each(Proposal::executes);
        let expected = Bylaws {
            max_proxies: 1,
            recusal: true,
            notice_for: vec![ActionKind::Spend, ActionKind::Seats],
            ..bylaws(&coop.ballot_box)
        };
        assert_eq!(coop.bylaws().bylaws, Some(expected));
        let [three, four] = [3, 4].map(|count| bylaw(&coop, Bylaw::MaxProxies(count)));
        assert!(second_failure(&coop, three, four).contains(CONFLICT));
    }
}

#[test]
fn an_older_replacement_does_not_undo_a_newer_change() {
    let coop = Coop::new(3, |_| {});
    let replacement = |max_proxies| {
        Action::AdoptBylaws(Box::new(Bylaws {
            max_proxies,
            ..bylaws(&coop.ballot_box)
        }))
    };
    for newer in [replacement(5), bylaw(&coop, Bylaw::Recusal(true))] {
        assert!(second_failure(&coop, newer, replacement(1)).contains("the bylaws have changed"));
    }
    assert_eq!(coop.bylaws().bylaws.unwrap().max_proxies, 5);
    assert_ne!(
        second_failure(
            &coop,
            rules(1, quorum(25)),
            actions::amend(1, charter().spec())
        ),
        ""
    );
    assert_eq!(coop.group.charter().version, 2);
}

/// Lets a group of one review every decision, in version 2 of the charter.
fn add_oversight(coop: &Coop) -> (Group, Person) {
    let funder = coop.world.cosmos("funder");
    let house = coop.world.group("Funders").people([&funder]).found();
    coop.decides(appoint_house(&house, WEEK));
    house.decides(&[&funder], "Agree", vec![become_house(&coop.group, WEEK)]);
    let review = refer(&house, ReviewMode::Optimistic, WEEK);
    coop.decides(rules(
        1,
        ordinary(ProcedureSetting::LaterStages(vec![review])),
    ));
    (house, funder)
}

#[test]
fn a_change_that_passed_before_oversight_began_does_not_escape_it() {
    let coop = Coop::new(3, |_| {});
    let early = [
        rules(1, RuleChange::Role(role("buyer"))),
        bylaw(&coop, Bylaw::Recusal(true)),
    ]
    .map(|action| passes(&coop, action));
    add_oversight(&coop);
    for proposal in early {
        proposal.executes();
        assert_eq!(proposal.status(), Status::ExecutionFailed);
    }
    coop.cannot_propose(
        vec![rules(1, procedure_for_payments("unreviewed"))],
        CONFLICT,
    );
}

#[test]
fn only_the_changes_that_the_oversight_group_ratified_take_effect() {
    let coop = Coop::new(3, |_| {});
    let (house, funder) = add_oversight(&coop);
    let mut expected = coop.group.charter().charter;
    let proposals = [
        (rules(2, RuleChange::Role(role("chair"))), Choice::Yes),
        (
            rules(2, ordinary(ProcedureSetting::LaterStages(vec![]))),
            Choice::No,
        ),
        (rules(2, procedure_for_payments("unreviewed")), Choice::No),
        (bylaw(&coop, Bylaw::Recusal(true)), Choice::No),
        (rules(2, RuleChange::CoreLimit(Some(9))), Choice::Yes),
    ];
    for (proposal, answer) in proposals.map(|(action, answer)| (passes(&coop, action), answer)) {
        proposal.refer().ok();
        let ratification = house.ratification_of(&proposal);
        funder.votes(&ratification, answer);
        ratification.roll_up().ok();
        assert_eq!(
            proposal.execution().outcome().is_ok(),
            answer == Choice::Yes
        );
    }
    expected.roles.push(role("chair"));
    expected.core_limit = Some(9);
    assert_eq!(coop.group.charter().charter, expected);
}

#[test]
fn two_rule_changes_do_not_add_up_to_a_power_that_neither_gave() {
    let documents = Covers::Kinds(vec![ActionKind::Documents]);
    let more = ProcedureSetting::Covers(Covers::Kinds(vec![
        ActionKind::Documents,
        ActionKind::Spend,
    ]));
    let by_board = ProcedureSetting::Electorate(ElectorateKind::Role("board".into()));
    let by_few = ProcedureSetting::Quorum(Ratio::new(1, 10).ok());
    for settings in [
        [&by_board, &more],
        [&more, &by_board],
        [&by_few, &more],
        [&more, &by_few],
    ] {
        let charter = charter().procedure("minor", documents.clone(), Rule::majority(), WEEK);
        let coop = Coop::with_charter(charter, 5, |_| {});
        let both = settings.map(|set| {
            let (name, set) = ("minor".into(), set.clone());
            passes(&coop, rules(1, RuleChange::Procedure { name, set }))
        });
        both.iter().for_each(Proposal::executes);
        assert_eq!(
            both.map(|change| change.status()),
            [Status::Executed, Status::ExecutionFailed]
        );
    }
}

#[test]
fn a_rule_change_cannot_make_a_secret_ballot_impossible() {
    let coop = Coop::new(6, |_| {});
    let consent = rules(
        1,
        ordinary(ProcedureSetting::Rule(Rule::sociocratic_circles())),
    );
    let earlier = passes(&coop, consent.clone());
    coop.decides(bylaw(&coop, Bylaw::SecretFor(ActionKind::Spend, true)));

    coop.cannot_propose(vec![consent], "a threshold rule instead of consent");
    earlier.executes();
    assert_eq!(earlier.status(), Status::ExecutionFailed);
}

#[test]
fn an_older_decision_on_meetings_or_tellers_does_not_undo_a_newer_one() {
    let notice = |days| {
        Action::SetMeetingRules(Some(MeetingRules::new(Seconds::days(days), Seconds(3_600))))
    };
    for [older, newer] in [
        [notice(3), notice(28)],
        [appoint_tellers(1..=3, 2), appoint_tellers(2..=4, 2)],
    ] {
        let coop = Coop::new(5, |_| {});
        let older = passes(&coop, older);
        coop.decides(newer);
        older.executes();
        assert_eq!(older.status(), Status::ExecutionFailed);
    }
}
