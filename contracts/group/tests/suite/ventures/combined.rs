//! One decision joins, pays in and names a representative, and meets the requirements of each part.

use folkmoot_api::bylaws::{Bylaws, Formalities};
use folkmoot_api::changes::RuleChange;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_group::action::{ActionKind, Ground};
use folkmoot_group::charter::{Covers, ElectorateKind, Proposers};
use folkmoot_presets::{House, Preset, Setting};
use folkmoot_rules::{ReviewMode, SeatId, Status};

use super::*;
use crate::bylaws::{ballot_box, bylaws};
use crate::world::houses::{Funders, appoint_house, become_house, refer};
use crate::world::roles::role;
use crate::world::{CODE, checksum, spec};

const SHARE: u128 = 40_000;
const FORK: &[u8] = b"a fork";

fn preset(name: &str, setting: &Setting) -> CharterSpec {
    name.parse::<Preset>().unwrap().charter(setting)
}

/// Returns a venture that waits for its first club, which has these rules.
fn invited(members: usize, rules: CharterSpec) -> Venture {
    let world = World::new();
    let mut clubs = vec![Club::new(&world, "Invited", members, rules)];
    clubs.extend(Venture::clubs(&world, 1));
    Venture::between(clubs, &[SHARE, 0], &joint_charter())
}

fn with_budget(rule: Rule) -> CharterBuilder {
    charter().procedure(
        "budget",
        Covers::Kinds(vec![ActionKind::Spend]),
        rule,
        Seconds::days(9),
    )
}

#[test]
fn every_preset_joins_with_one_decision() {
    // In a federation, only member groups vote.
    for preset in Preset::all().filter(|preset| preset.name() != "federation") {
        println!("{}", preset.name());
        let venture = invited(4, preset.charter(&Setting::default())).agreed(&[SHARE]);
        assert_eq!(venture.books().due.len(), 1);
    }
}

#[test]
fn a_housing_cooperative_needs_three_quarters_whichever_action_comes_first() {
    let venture = invited(12, preset("housing-cooperative", &Setting::default()));
    let coop = &venture.clubs[0];
    let mut actions = joining(&venture.group, SHARE);
    for (yes, status) in [(8, Status::Rejected), (9, Status::Passed)] {
        for _ in 0..2 {
            actions.swap(0, 1);
            let proposal = coop.proposes(actions.clone());
            proposal.is_voted(&coop.people[..yes], &coop.people[yes..]);
            venture.world.advance_to(proposal.deadline());
            assert_eq!(proposal.status(), status);
        }
    }
}

#[test]
fn the_payments_threshold_period_and_delay_apply_to_the_decision_and_to_rescinding_it() {
    let rules = with_budget(Rule::three_quarters()).delayed("budget", Seconds::days(20));
    let venture = invited(4, rules.spec());
    let club = &venture.clubs[0];
    let proposal = club
        .group
        .passes(&club.everybody(), "Join", joining(&venture.group, SHARE));
    assert!(matches!(proposal.status(), Status::Delayed { .. }));
    let rescind = club.proposes(vec![Action::Rescind {
        proposal: proposal.id,
    }]);
    for view in [proposal.view(), rescind.view()] {
        assert_eq!(view.procedure, "ordinary + budget");
        assert_eq!(view.rule, Rule::three_quarters());
        assert_eq!(view.deadline, Seconds::days(9).after(view.opened_at));
    }
}

#[test]
fn one_member_can_block_if_any_part_needs_consensus() {
    let venture = invited(4, with_budget(Rule::consensus()).spec());
    let club = &venture.clubs[0];
    let proposal = club.proposes(joining(&venture.group, SHARE));
    proposal.is_voted(&club.people[..3], []);
    club.people[3].blocks(&proposal, "Too much");
    venture.world.advance(Seconds::days(60));
    assert_eq!(proposal.status(), Status::Blocked);
}

#[test]
fn the_notice_and_secrecy_of_one_part_apply_to_the_decision() {
    let under = |change: fn(&mut Bylaws)| {
        let venture = invited(5, preset("housing-cooperative", &Setting::default()));
        let mut bylaws = bylaws(&ballot_box(&venture.world, None));
        change(&mut bylaws);
        venture.clubs[0].decides(vec![Action::AdoptBylaws(bylaws.into())]);
        venture
    };
    let venture = under(|bylaws| bylaws.notice_for = vec![ActionKind::Spend]);
    let view = venture.clubs[0]
        .proposes(joining(&venture.group, SHARE))
        .view();
    let query = QueryMsg::Formalities {
        proposal: view.proposal,
    };
    let formalities: Formalities = venture.clubs[0].group.ask(&query);
    assert_eq!(
        formalities.opens_at,
        Seconds::days(10).after(view.opened_at)
    );

    let venture = under(|bylaws| bylaws.secret_for = vec![ActionKind::Spend]);
    let coop = &venture.clubs[0];
    coop.group
        .can_not_do(&coop.everybody(), joining(&venture.group, SHARE), "tellers");
}

#[test]
fn the_funders_of_an_overseen_team_can_veto_the_decision() {
    let venture = invited(3, preset("cell", &Setting::default()));
    let team = &venture.clubs[0];
    let funders = Club::new(&venture.world, "Funders", 2, charter().spec());
    let response_time = Seconds::days(7);
    team.decides(vec![appoint_house(&funders.group, response_time)]);
    funders.decides(vec![become_house(&team.group, response_time)]);
    let house = Some(House {
        address: funders.address(),
        response_time,
    });
    let overseen = preset(
        "cell",
        &Setting {
            house,
            ..Setting::default()
        },
    );
    team.decides(vec![actions::amend(1, overseen)]);

    let proposal = team
        .group
        .passes(&team.everybody(), "Join", joining(&venture.group, SHARE));
    assert!(matches!(proposal.status(), Status::Referred { .. }));
    proposal.refer().ok();
    let veto = funders.people[0].vetoes(&funders.group, &proposal, Ground::BreachOfAgreement);
    veto.is_voted(&funders.people, []);
    veto.executes();
    assert_eq!(proposal.status(), Status::Vetoed);
    assert_eq!(balance(&team.group), OPENING_BALANCE);
}

#[test]
fn a_combined_decision_keeps_its_review_and_its_threshold_as_a_motion() {
    let week = Seconds::days(7);
    let rules = || with_budget(Rule::majority()).decides(Rule::three_quarters(), week);
    let venture = invited(5, rules().spec());
    let team = &venture.clubs[0];
    let funders = Club::new(&venture.world, "Funders", 2, charter().spec());
    team.decides(vec![appoint_house(&funders.group, week)]);
    funders.decides(vec![become_house(&team.group, week)]);
    let review = refer(&funders.group, ReviewMode::Optimistic, Seconds::days(14));
    team.decides(vec![actions::amend(
        1,
        rules().then("budget", review).spec(),
    )]);

    for yes in [3, 4] {
        let opens_at = week.after(venture.world.now());
        let msg = ExecuteMsg::ProposeMotion {
            proposal: spec("Join", joining(&venture.group, SHARE)),
            meeting: MeetingSpec::new(1, SeatId(1), opens_at, opens_at + 7_200),
        };
        team.people[0].sends(&team.group, &msg).ok();
        let motion = team.group.newest();
        venture.world.advance_to(opens_at);
        motion.is_voted(&team.people[..yes], &team.people[yes..]);
        venture.world.advance_to(motion.deadline());
        match yes {
            3 => assert_eq!(motion.status(), Status::Rejected),
            _ => assert!(matches!(motion.status(), Status::Referred { .. })),
        }
        assert!(motion.execution().outcome().is_err());
    }
    assert_eq!(balance(&team.group), OPENING_BALANCE);
}

#[test]
fn a_combined_decision_bypasses_no_proposer_or_voter_and_carries_nothing_else() {
    let rules = || with_budget(Rule::two_thirds()).role(role("board"));
    for (rules, reason) in [
        (
            rules().proposers("budget", Proposers::Role("board".into())),
            "holders of role 'board'",
        ),
        (
            rules().electorate("budget", ElectorateKind::Role("board".into())),
            "two procedures",
        ),
    ] {
        let venture = invited(2, rules.spec());
        let club = &venture.clubs[0];
        club.group
            .can_not_do(&club.everybody(), joining(&venture.group, SHARE), reason);
    }
    let venture = invited(2, rules().spec());
    let club = &venture.clubs[0];
    let mut actions = joining(&venture.group, SHARE);
    actions.push(venture.pay_caterer(1));
    club.group
        .can_not_do(&club.everybody(), actions, "two procedures");
}

fn trust(code: &[u8]) -> Action {
    Action::ChangeRules {
        version: 1,
        changes: vec![RuleChange::TrustedCode(vec![checksum(code)])],
    }
}

/// Returns a club whose rules and other decisions need these majorities, and a group that runs other code.
fn club_and_fork(amending: Rule, other: Rule) -> (Club, Group) {
    let world = World::new();
    let week = Seconds::days(7);
    let kinds = Covers::Kinds(vec![ActionKind::AmendCharter]);
    let rules = charter()
        .decides(other, week)
        .procedure("foundations", kinds, amending, week);
    let club = Club::new(&world, "Club", 5, rules.spec());
    let fork = world
        .group("Fork")
        .people([&club.people[0]])
        .charter(&joint_charter().trusts(checksum(CODE)))
        .code(world.store_group_code(FORK), FORK)
        .found();
    (club, fork)
}

#[test]
fn one_decision_trusts_code_and_links_under_the_stricter_procedure() {
    let (strict, lenient) = (Rule::three_quarters(), Rule::majority());
    for (amending, other) in [(strict, lenient), (lenient, strict)] {
        let (club, fork) = club_and_fork(amending, other);
        let actions = vec![trust(FORK), actions::join(&fork, LEAD), Action::appoint(1)];
        let rejected = club.proposes(actions.clone());
        assert_eq!(rejected.view().rule, strict);
        rejected.is_voted(&club.people[..3], &club.people[3..]);
        club.group.world().advance_to(rejected.deadline());
        assert_eq!(rejected.status(), Status::Rejected);
        club.decides(actions);
    }
    let (club, fork) = club_and_fork(strict, lenient);
    club.decides(vec![trust(FORK), become_house(&fork, Seconds::days(30))]);
}

#[test]
fn trusting_code_carries_no_other_change_and_must_name_the_right_code() {
    let (club, fork) = club_and_fork(Rule::three_quarters(), Rule::majority());
    let join = actions::join(&fork, LEAD);
    let notice = RuleChange::KeyNotice(Seconds::days(9));
    let change = |changes| Action::ChangeRules {
        version: 1,
        changes,
    };
    let both = vec![
        RuleChange::TrustedCode(vec![checksum(FORK)]),
        notice.clone(),
    ];
    for actions in [
        vec![change(both), join.clone()],
        vec![trust(FORK), join.clone(), change(vec![notice])],
        vec![trust(FORK), Action::appoint(1)],
    ] {
        club.group
            .can_not_do(&club.everybody(), actions, "two procedures");
    }
    let actions = vec![trust(b"other code"), join];
    let proposal = club.group.passes(&club.everybody(), "Join", actions);
    proposal.executes();
    assert_eq!(proposal.status(), Status::ExecutionFailed);
    assert_eq!(club.group.view().charter_version, 1);
}

#[test]
fn closing_an_overseen_venture_is_reviewed_like_its_largest_payments() {
    let venture = Venture::funded(&[0, 0]);
    let large = Covers::SpendsAbove(vec![coin(1_000, USD)]);
    let rules = joint_charter().procedure("payments", large, Rule::majority(), Seconds::days(40));
    let (funders, agreement) = Funders::offer(&venture.group, rules);
    venture.decides(agreement);
    venture.receives(&income(5_000, "Grant"));

    funders.veto(&venture.passes(vec![Action::CloseVenture {}]));
    assert_eq!(balance(&venture.group), 5_000);
}
