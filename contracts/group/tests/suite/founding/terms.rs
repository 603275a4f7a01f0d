//! Long and staggered terms, and holders who stay until they have successors.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_api::changes::RuleChange;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_group::msg::ProposeUnder;
use folkmoot_presets::officers;
use folkmoot_rules::Rule;

use super::*;
use crate::bylaws::ballot_box;
use crate::world::roles::{allowance, appoint};
use crate::world::{GENESIS, spec};

fn day(number: u32) -> u64 {
    Seconds::days(number).after(GENESIS)
}

fn holdover(role: &str) -> SpecialRules {
    let mut rules = SpecialRules::default();
    rules.holdover.push(role.into());
    rules
}

/// Seats 2, 3 and 4 are directors until days 100, 400 and 700. Seat 2 is also treasurer for a year.
fn staggered(special_rules: SpecialRules) -> (Coop, [Person; 4]) {
    let director = |index| Officer::new(BOARD, Invited(index), Some(day(100 + 300 * index)));
    let mut settings = naming((0..3).map(director));
    settings
        .officers
        .push(Officer::new(TREASURER, Invited(0), None));
    settings.special_rules = Some(special_rules);
    let new = NewGroup::begin(rules().spec(), 4);
    let mut bylaws = officers::bylaws(&rules().spec(), ballot_box(&new.coop.world, None).as_str());
    bylaws.notice_for.clear();
    bylaws.recusal = false;
    new.founder_sends(ExecuteMsg::SetBylaws(bylaws.into())).ok();
    let coop = new.found(settings);
    let people = [0, 1, 2, 3].map(|index| coop.welcomes(index));
    for member in [&coop.sue, &people[3]] {
        member
            .confirms_officers(&coop.group, &people.each_ref())
            .ok();
    }
    (coop, people)
}

#[test]
fn a_term_lasts_up_to_six_years() {
    let found = |days| {
        let term = Some(Seconds::days(days));
        let charter = charter().role(Role {
            term,
            ..office(CHAIR)
        });
        World::new().group("Co-op").charter(&charter).try_found().1
    };
    found(6 * 366).ok();
    found(6 * 366 + 1).refused("is longer than");
}

#[test]
fn staggered_terms_end_one_by_one() {
    let (coop, _) = staggered(SpecialRules::default());
    for (number, directors) in [(99, vec![2, 3, 4]), (100, vec![3, 4]), (400, vec![4])] {
        coop.world.advance_to(day(number));
        assert_eq!(coop.group.holders(BOARD), directors);
    }
}

#[test]
fn a_treasurer_keeps_the_books_on_day_380_and_until_a_successor_is_appointed() {
    let (Coop { world, group, sue }, people) = staggered(holdover(TREASURER));
    world.advance_to(day(380));
    people[0].records_income(&group).ok();
    sue.records_income(&group).refused("does not hold");
    assert!(group.role(TREASURER).holders[0].until.unwrap() < world.now());
    group.decides(&people.each_ref(), "Sue", vec![appoint(1, TREASURER)]);
    assert_eq!(group.holders(TREASURER), [1]);
}

#[test]
fn a_successor_replaces_the_director_who_has_held_over_for_the_longest() {
    let (Coop { world, group, .. }, people) = staggered(holdover(BOARD));
    world.advance_to(day(450));
    group.decides(&people.each_ref(), "Sue", vec![appoint(1, BOARD)]);
    assert_eq!(group.holders(BOARD), [3, 4, 1]);
}

#[test]
fn the_first_election_needs_no_earlier_vote_and_replacing_a_holdover_is_no_recall() {
    let mut special_rules = holdover(BOARD);
    let round = Round::new(Rule::three_quarters(), FORTNIGHT);
    special_rules.rules = vec![SpecialRule::for_members(
        "recall",
        vec![Topic::Recall],
        round,
    )];
    let (Coop { world, group, sue }, people) = staggered(special_rules);
    world.advance_to(day(110));
    let elect = Action::Elect(Box::new(Election {
        role: BOARD.into(),
        places: 1,
        method: Method::UpTo(1),
        outgoing: vec![SeatId(2)],
    }));
    let election = sue.proposes(&group, "Election", vec![elect]);
    let send = |member: &Person, request| {
        let proposal = election.id;
        member
            .sends(&group, &ExecuteMsg::BallotBox { proposal, request })
            .ok();
    };
    send(&sue, Request::Stand(String::new()));
    world.advance(Seconds::days(7));
    // Two of three ballots would be too few for a recall.
    for (seat, member) in (2..).zip(&people[..3]) {
        let candidates = Vec::from_iter((seat != 2).then_some(SeatId(1)));
        send(
            member,
            Request::Vote {
                seat: SeatId(seat),
                revision: 1,
                candidates,
            },
        );
    }
    world.advance_to(election.deadline());
    election.executes();
    assert_eq!(group.holders(BOARD), [3, 4, 1]);
}

#[test]
fn adopting_holdover_revives_no_term_and_dropping_it_ends_the_overdue_ones() {
    let (Coop { world, group, .. }, people) = staggered(SpecialRules::default());
    let change = |from, to| {
        let action = Action::ChangeRules {
            version: group.charter().version,
            changes: vec![RuleChange::replace_special_rules(from, to)],
        };
        group.decides(&people.each_ref(), "Holdover", vec![action]);
    };
    world.advance_to(day(110));
    change(SpecialRules::default(), holdover(BOARD));
    world.advance_to(day(450));
    assert_eq!(group.holders(BOARD), [3, 4]);
    change(holdover(BOARD), SpecialRules::default());
    assert_eq!(group.holders(BOARD), [4]);
}

#[test]
fn a_board_that_boycotts_elections_loses_its_powers_after_180_days() {
    let round = || Round::new(Rule::majority(), FORTNIGHT);
    let mut special_rules = holdover(BOARD);
    special_rules.rules = vec![
        SpecialRule::for_members("recall", vec![Topic::Recall], round()),
        SpecialRule::for_office("statements", BOARD, vec![Topic::Statement], round()),
    ];
    let (Coop { world, group, .. }, people) = staggered(special_rules);
    let statement = ExecuteMsg::from(ProposeUnder::new(spec("We say", vec![]), "statements"));
    world.advance_to(day(579));
    people[2].sends(&group, &statement).ok();
    world.advance_to(day(580));
    people[2]
        .sends(&group, &statement)
        .refused("more than half");
    assert_eq!(group.holders(BOARD), [2, 3, 4]);
}

#[test]
fn nobody_holds_over_with_an_allowance_or_in_an_unlimited_role() {
    let buyer = Role {
        allowance: allowance(100, FORTNIGHT),
        ..office("buyer")
    };
    let new = NewGroup::begin(rules().role(buyer).role(office(MEMBERSHIP_ROLE)).spec(), 0);
    for role in ["buyer", MEMBERSHIP_ROLE] {
        let mut settings = SetUp::default();
        settings.special_rules = Some(holdover(role));
        new.founder_sends(settings).refused(role);
    }
}
