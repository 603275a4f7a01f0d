//! A motion is reviewed if the rules required that at its notice, or require it at its vote.

use folkmoot_api::changes::ProcedureSetting;
use folkmoot_group::charter::Stage;
use folkmoot_rules::ReviewMode;

use super::*;
use crate::world::houses::{appoint_house, become_house, refer};
use crate::world::roles::{appoint, release};

/// Has a new group of funders review every payment, and returns it.
fn start_oversight(team: &Coop) -> (Group, Person) {
    let funder = team.world.cosmos("funder");
    let funders = team.world.group("Funders").people([&funder]).found();
    funders.decides(&[&funder], "Oversee", vec![become_house(&team.group, WEEK)]);
    let rules = charter()
        .procedure(
            "payments",
            Covers::Kinds(vec![ActionKind::Spend]),
            Rule::majority(),
            WEEK,
        )
        .then(
            "payments",
            refer(&funders, ReviewMode::Optimistic, Seconds::days(14)),
        );
    let actions = vec![
        appoint_house(&funders, WEEK),
        actions::amend(1, rules.spec()),
    ];
    team.group
        .decides(&Vec::from_iter(&team.people), "Oversight", actions);
    (funders, funder)
}

fn end_reviews() -> RuleChange {
    RuleChange::Procedure {
        name: "payments".into(),
        set: ProcedureSetting::LaterStages(vec![]),
    }
}

fn change_rules(changes: Vec<RuleChange>) -> Vec<Action> {
    vec![Action::ChangeRules {
        version: 2,
        changes,
    }]
}

#[test]
fn oversight_that_begins_after_the_notice_reviews_the_amended_motion() {
    let team = Coop::new(3, usual);
    team.group.receives(900);
    let motion = team.moves(team.meeting_in(35), team.roof_for(900));
    let amendment = team.amendment_by(2, &motion, team.roof_for(800));
    start_oversight(&team);
    assert_eq!(motion.view().stages.len(), 1);
    for proposal in [&amendment, &motion] {
        team.starts_voting(proposal);
        team.passes_if_possible(proposal, &team.people, &[]);
    }
    assert!(matches!(motion.status(), Status::Referred { .. }));
    motion.refer().ok();
    team.world.advance(Seconds::days(15));
    motion.executes();
    assert_eq!(team.paid_for_roof(), 800);
}

#[test]
fn a_motion_keeps_a_review_that_the_rules_have_dropped() {
    let team = Coop::new(3, usual);
    let (funders, funder) = start_oversight(&team);
    let motion = team.moves(team.meeting_in(35), team.roof_for(900));
    let change = team.proposes(change_rules(vec![end_reviews()]));
    team.votes_yes(&change, 3);
    change.refer().ok();
    let ratification = funders.newest();
    funder.votes(&ratification, Choice::Yes);
    let roll_up = ExecuteMsg::RollUp {
        mirror: ratification.id,
    };
    funder.sends(&funders, &roll_up).ok();
    change.executes();
    assert_eq!(change.status(), Status::Executed);
    team.starts_voting(&motion);
    team.passes_if_possible(&motion, &team.people, &[]);
    assert!(matches!(motion.status(), Status::Referred { .. }));
}

#[test]
fn an_amendment_cannot_turn_a_harmless_rule_change_into_the_end_of_oversight() {
    let team = Coop::new(3, usual);
    let (funders, _) = start_oversight(&team);
    let review = refer(&funders, ReviewMode::Optimistic, Seconds::days(14));
    let restore = RuleChange::Procedure {
        name: "payments".into(),
        set: ProcedureSetting::LaterStages(vec![review]),
    };
    let motion = team.moves(
        team.meeting_in(7),
        change_rules(vec![end_reviews(), restore]),
    );
    let amendment = team.amendment_by(2, &motion, change_rules(vec![end_reviews()]));
    for proposal in [&amendment, &motion] {
        team.starts_voting(proposal);
        team.passes_if_possible(proposal, &team.people, &[]);
    }
    motion.refer().ok();
    team.world.advance(Seconds::days(15));
    motion.executes();
    assert_eq!(motion.status(), Status::ExecutionFailed);
}

/// Returns a team whose decisions wait 300 days. Member 3 is on its board.
fn with_long_wait() -> Coop {
    let team = Coop::new(3, usual);
    team.decides(appoint(3, "board"));
    let mut rules = team.group.charter().charter;
    rules.procedures[0].stages.push(Stage::Delay {
        duration: Seconds::days(300),
    });
    team.decides(actions::amend(1, rules));
    team
}

#[test]
fn only_a_proposal_that_does_nothing_but_release_officers_skips_the_wait() {
    let team = with_long_wait();
    let replacement = team.proposes(vec![release(3, "board"), appoint(1, "board")]);
    team.passes_if_possible(&replacement, &team.people, &[]);
    assert!(matches!(replacement.status(), Status::Delayed { .. }));

    let recall = team.moves(team.meeting_in(35), vec![release(3, "board")]);
    assert_eq!(team.formalities(&recall).min_support, None);
    team.starts_voting(&recall);
    team.passes_if_possible(&recall, &team.people, &[]);
    assert_eq!(recall.status(), Status::Executed);
    assert!(team.holders("board").is_empty());
}

#[test]
fn a_recall_skips_the_wait_but_not_the_review() {
    let team = with_long_wait();
    let funder = team.world.cosmos("funder");
    let funders = team.world.group("Funders").people([&funder]).found();
    funders.decides(&[&funder], "Oversee", vec![become_house(&team.group, WEEK)]);
    let mut rules = team.group.charter().charter;
    rules.procedures[0]
        .stages
        .push(refer(&funders, ReviewMode::Optimistic, Seconds::days(14)));
    let oversight = team.proposes(vec![
        appoint_house(&funders, WEEK),
        actions::amend(2, rules),
    ]);
    oversight.is_voted(&team.people, []);
    oversight.moves_on().ok();
    team.world.advance(Seconds::days(300));
    oversight.executes();

    let recall = team.proposes(vec![release(3, "board")]);
    team.passes_if_possible(&recall, &team.people, &[]);
    assert!(matches!(recall.status(), Status::Referred { .. }));
    recall.refer().ok();
    team.world.advance(Seconds::days(15));
    recall.executes();
    assert!(team.holders("board").is_empty());
}
