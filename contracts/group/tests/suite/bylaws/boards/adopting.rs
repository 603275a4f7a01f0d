//! Adopting and changing special rules.

use folkmoot_api::special_rules::Calling;
use folkmoot_group::charter::{Basis, Covers, GUARDIAN_ROLE, Weighting};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_rules::ReviewMode;

use super::*;
use crate::world::houses::Funders;
use crate::world::roles::{acclaimed, allowance};

#[track_caller]
fn is_invalid(coop: &Coop, reason: &str, edit: impl FnOnce(&mut SpecialRules)) {
    coop.cannot_propose(vec![coop.editing(edit)], reason);
}

#[test]
fn one_decision_adopts_the_whole_table_and_another_ends_it() {
    let mut calling = Calling::default();
    calling.callers = vec![BOARD.into()];
    calling.demand_share = Ratio::new(5, 100).ok();
    calling.demand_members = Some(250);
    let needed = [9, 101, 10_000].map(|voters| calling.needed_to_demand(voters));
    assert_eq!(needed, [Some(1), Some(6), Some(250)]);
    let mut rules = board_rules();
    rules.calling = Some(calling);

    let coop = Coop::new(9, |_| {}).under(rules.clone());
    coop.decides(coop.changing(vec![RuleChange::CoreLimit(Some(50))]));
    assert_eq!(coop.special_rules(), rules);
    let open = coop.proposes(vec![release(7, BOARD)]);
    coop.decides(coop.editing(|rules| *rules = SpecialRules::default()));
    coop.board_cannot(coop.bill(1), "no rule 'board'");
    assert_eq!(open.view().rule, Rule::two_thirds());
}

#[test]
fn an_impossible_recall_is_refused() {
    let coop = Coop::with_board();
    let reason = "needs a rule for recalls";
    is_invalid(&coop, reason, |rules| rules.rules.truncate(1));
    is_invalid(&coop, reason, |rules| {
        rules.rules[1].round.period = Seconds::days(61)
    });
    let mut too_high = Rule::majority();
    if let Rule::Threshold(rule) = &mut too_high {
        rule.threshold = Ratio::new(76, 100).unwrap();
    }
    for rule in [
        too_high,
        Rule::consensus(),
        Rule::majority_of_all(),
        Rule::double_majority(),
        with_quorum(Rule::majority(), Ratio::new(67, 100).ok()),
    ] {
        is_invalid(&coop, reason, |rules| rules.rules[1].round.rule = rule);
    }
}

#[test]
fn no_office_gains_power_through_its_officers() {
    let roles = charter()
        .role(role(MEMBERSHIP_ROLE))
        .role(role(GUARDIAN_ROLE));
    let coop = Coop::with_charter(roles, 9, |_| {}).under(board_rules());
    for name in [MEMBERSHIP_ROLE, GUARDIAN_ROLE, BOARD] {
        let topics = vec![Topic::Officers(vec![name.into()])];
        is_invalid(&coop, "can't fill a role", |rules| {
            rules.rules[0].topics = topics
        });
    }
    is_invalid(&coop, "can't fill a role", |rules| {
        rules.rules[0].office = Some(MEMBERSHIP_ROLE.into())
    });
    is_invalid(&coop, "must end with its term", |rules| {
        rules.holdover = vec![MEMBERSHIP_ROLE.into()]
    });
}

#[test]
fn no_power_comes_without_its_limits() {
    let coop = Coop::with_board();
    for (topic, reason) in [
        (Topic::Elect, "elections or recalls"),
        (Topic::Recall, "elections or recalls"),
        (Topic::pay(DENOM, 0, 1, MONTH), "above 0"),
        (Topic::pay(DENOM, 2, 1, MONTH), "within its total"),
        (Topic::JointVote(String::new()), "length of an address"),
    ] {
        is_invalid(&coop, reason, |rules| rules.rules[0].topics = vec![topic]);
    }
    let low = with_quorum(Rule::majority(), Ratio::new(49, 100).ok());
    is_invalid(&coop, "at least half", |rules| {
        rules.rules[0].round.rule = low
    });
    is_invalid(&coop, "people per year", |rules| {
        rules.rules[0].people_per_year = 0
    });
    is_invalid(&coop, "only for an office", |rules| {
        rules.rules[0].office = None
    });
    is_invalid(&coop, "appears twice", |rules| {
        rules.rules[1].name = BOARD.into()
    });
    let second = members_rule("second", vec![Topic::Recall], Rule::unanimity());
    is_invalid(&coop, "repeats a topic", |rules| rules.rules.push(second));
}

#[test]
fn the_charter_cannot_change_so_that_the_limits_fail() {
    let coop = Coop::with_board();
    let with_allowance = Role {
        allowance: allowance(1, MONTH),
        ..board_role()
    };
    let earlier = coop.proposes(vec![coop.changing(vec![RuleChange::Role(with_allowance)])]);
    coop.decides(coop.editing(|rules| rules.holdover = vec![BOARD.into()]));
    coop.splits(&earlier, 9, 0);
    fails(&earlier, "must end with its term");

    for (change, reason) in [
        (RuleChange::RemoveRole(BOARD.into()), "no role 'board'"),
        (
            RuleChange::Role(acclaimed(BOARD, WEEK)),
            "filled by decision",
        ),
        (
            RuleChange::Weighting(Weighting {
                basis: Basis::Fixed,
                cap: None,
            }),
            "equal votes",
        ),
    ] {
        coop.cannot_propose(vec![coop.changing(vec![change])], reason);
    }
    coop.cannot_propose(vec![actions::amend(3, charter().spec())], "no role 'board'");
}

#[test]
fn an_old_change_cannot_bring_back_a_power() {
    let coop = Coop::with_board();
    let old = coop.proposes(vec![coop.editing(|rules| rules.quorum_cap = Some(10))]);
    coop.decides(coop.editing(|rules| rules.rules[0].topics.truncate(1)));
    coop.splits(&old, 9, 0);
    takes_effect(&old);
    assert_eq!(coop.special_rules().rules[0].topics.len(), 1);
}

#[test]
fn an_oversight_group_ratifies_the_powers_and_still_reviews_the_payments() {
    let payments = Covers::Kinds(vec![ActionKind::Spend]);
    let rules = charter()
        .procedure("payments", payments, Rule::majority(), WEEK)
        .role(role("treasurer"));
    let coop = Coop::with_charter(rules.clone(), 9, |_| {});
    let everybody = Vec::from_iter(&coop.people);
    coop.group.receives(100);
    coop.group.decides(
        &everybody,
        "Board",
        DIRECTORS.map(|seat| appoint(seat, BOARD)).into(),
    );
    let (funders, agreement) = Funders::offer(&coop.group, rules.role(board_role()));
    coop.group.decides(&everybody, "Oversight", agreement);

    let change = coop.group.passes(
        &everybody,
        "Powers",
        vec![coop.editing(|rules| *rules = board_rules())],
    );
    change.refer().ok();
    assert_eq!(funders.group.notice_of(&change).mode, ReviewMode::Ratify);
    let ratification = funders.group.ratification_of(&change);
    funders.member.votes(&ratification, Choice::Yes);
    ratification.roll_up().ok();
    takes_effect(&change);

    funders.veto(&coop.board_passes(vec![coop.bill(100)]));
}
