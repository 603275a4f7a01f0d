//! A rule that only pays from the books can let any two of a board's directors decide.

use folkmoot_api::changes::{RuleChange, with_quorum};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Role;
use folkmoot_presets::officers::{self, BOARD};
use folkmoot_rules::{Choice, Ratio, Status};

use super::large_club::{Club, PAYMENTS, USUAL_RULE, WEEK, invitation, settles};
use crate::world::{DENOM, World};

#[test]
fn any_two_directors_approve_a_bill_at_once_and_one_never_does() {
    for directors in (5..=8).rev() {
        let club = Club::new();
        for seat in directors + 1..=8 {
            club.member(seat).resigns(&club.group, BOARD).ok();
        }
        let by_two = club.supports(&[3, 5], PAYMENTS, club.bill(30));
        assert_eq!(settles(&by_two), Status::Executed);
        let by_one = club.supports(&[3], PAYMENTS, club.bill(30));
        club.member(1).votes(&by_one, Choice::Abstain);
        assert_eq!(settles(&by_one), Status::Open);
        club.waits(7);
        assert_eq!(settles(&by_one), Status::Rejected);
    }
}

#[test]
fn two_directors_outvote_six_but_only_within_the_limits() {
    let club = Club::new();
    let disputed = club.supports(&[1], PAYMENTS, club.bill(500));
    disputed.is_voted([], &club.people[2..8]);
    club.member(2).votes(&disputed, Choice::Yes);
    assert_eq!(settles(&disputed), Status::Executed);
    club.proposes_and_votes(1, PAYMENTS, club.bill(501))
        .refused("500");
    let [second, third] = [0, 1].map(|_| club.supports(&[1, 2], PAYMENTS, club.bill(500)));
    assert_eq!(settles(&second), Status::Executed);
    assert_eq!(settles(&third), Status::ExecutionFailed);
    club.proposes_and_votes(1, PAYMENTS, vec![invitation(1)])
        .refused(PAYMENTS);
}

#[test]
fn a_low_quorum_is_refused_for_coins_other_matters_and_one_director() {
    let set_up = |change: fn(&mut SpecialRule)| {
        let (_, setting_up) = Club::begin(World::new(), |rules| change(&mut rules[3]));
        setting_up
    };
    set_up(|rule| rule.topics = vec![Topic::pay(DENOM, 500, 1_000, WEEK)])
        .refused("needs a quorum of at least half");
    set_up(|rule| rule.topics.push(Topic::Vacancies)).refused("needs a quorum of at least half");
    set_up(|rule| rule.round.rule = with_quorum(rule.round.rule, Ratio::new(1, 8).ok()))
        .refused("needs a quorum of at least two places");
}

#[test]
fn a_smaller_board_cannot_turn_two_signatures_into_one() {
    let club = Club::new();
    let smaller = Role {
        places: 4,
        ..officers::office(BOARD)
    };
    let change = Action::ChangeRules {
        version: club.group.charter().version,
        changes: vec![RuleChange::Role(smaller)],
    };
    club.proposes_and_votes(1, USUAL_RULE, vec![change])
        .refused("needs a quorum");
}
