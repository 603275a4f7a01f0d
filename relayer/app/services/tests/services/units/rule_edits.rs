//! Edits of the rule for a room's elections and of "Any two directors", and the advice on yearly admissions.

use cosmwasm_std::Coin;
use folkmoot_api::action::ActionKind;
use folkmoot_api::changes::{quorum_of, with_quorum};
use folkmoot_api::charter::{Allowance, Role, Round};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_presets::officers::{BOARD, office};
use folkmoot_presets::{Preset, Setting, room_elections};
use folkmoot_rules::{Ratio, Rule, Seconds};
use folkmoot_services::founding::FounderChoices;
use folkmoot_services::rules::{
    AnyTwo, Edit, Matter, ProcedureEdit, Rulebook, VoterCount, rows, suggested_people_per_year,
    warnings,
};
use folkmoot_words::Words;

fn association() -> Rulebook {
    let preset: Preset = "association".parse().unwrap();
    let mut charter = preset.charter(&Setting::default());
    FounderChoices::default().add_offices(&mut charter);
    FounderChoices::default().rules(&charter)
}

fn electing_in_room() -> Rulebook {
    let edits = [Edit::ElectInRoom(true), Edit::Handover(true)];
    association().edited(&edits).0
}

fn vote_with_quorum(quorum: Ratio) -> Round {
    Round::new(
        with_quorum(Rule::majority(), Some(quorum)),
        Seconds::days(7),
    )
}

fn usual_quorum(quorum: Ratio) -> Edit {
    Edit::Procedure(ProcedureEdit {
        name: "ordinary".to_owned(),
        round: Some(vote_with_quorum(quorum)),
        ..ProcedureEdit::default()
    })
}

fn election_rule(rules: &Rulebook) -> &SpecialRule {
    rules.special.members_rule(&Topic::Elect).unwrap()
}

fn second_quorum(rules: &Rulebook) -> Ratio {
    let vote = room_elections::fallback(&election_rule(rules).round).unwrap();
    quorum_of(&vote.rule).unwrap()
}

fn board(places: u32) -> Edit {
    let role = Role {
        places,
        ..office(BOARD)
    };
    Edit::Role {
        role,
        holdover: true,
    }
}

fn any_two(denom: &str) -> Edit {
    Edit::AnyTwo(AnyTwo {
        name: "bills".to_owned(),
        office: BOARD.to_owned(),
        each: Coin::new(500_u32, denom),
        total: Allowance {
            amount: Coin::new(1_000_u32, denom),
            period: Seconds::days(30),
        },
        period: Seconds::days(3),
    })
}

#[test]
fn the_released_edit_for_room_elections_adds_no_handover() {
    let (rules, _) = association().edited(&[Edit::ElectInRoom(true)]);
    assert_eq!(election_rule(&rules).topics, [Topic::Elect]);
    assert!(!rules.needs_current_contract());
    assert!(electing_in_room().needs_current_contract());
}

#[test]
fn the_handover_stays_with_the_rule_for_elections() {
    let vote = Edit::Vote {
        matter: Matter::Topic(Topic::Elect),
        round: vote_with_quorum(Ratio::HALF),
    };
    let mut shared = election_rule(&electing_in_room()).clone();
    shared.topics.insert(0, Topic::Admit);
    for edits in [vec![vote.clone()], vec![Edit::SpecialRule(shared), vote]] {
        let (rules, _) = electing_in_room().edited(&edits);
        assert_eq!(
            election_rule(&rules).topics,
            [Topic::Elect, Topic::Handover]
        );
        let all = rules.special.rules.iter();
        assert_eq!(all.filter(|rule| rule.has(&Topic::Handover)).count(), 1);
    }
    let (rules, _) = electing_in_room().edited(&[Edit::ElectInRoom(false)]);
    assert_eq!(election_rule(&rules).topics, [Topic::Elect]);
}

#[test]
fn a_founders_quorum_also_applies_to_elections_unless_she_gives_them_their_own() {
    let tenth = Ratio::new(1, 10).unwrap();
    let base = electing_in_room();
    let for_membership = Edit::Vote {
        matter: Matter::Kind(ActionKind::Seats),
        round: vote_with_quorum(tenth),
    };
    let as_at_first = Edit::SpecialRule(election_rule(&base).clone());
    let mut stricter = election_rule(&base).clone();
    stricter.round = room_elections::round(&vote_with_quorum(Ratio::TWO_THIRDS));
    #[rustfmt::skip]
    let cases = [
        (vec![usual_quorum(Ratio::LEAST)], Ratio::LEAST),
        (vec![usual_quorum(Ratio::LEAST), usual_quorum(tenth)], tenth),
        (vec![for_membership], tenth),
        (vec![usual_quorum(tenth), as_at_first], Ratio::HALF),
        (vec![Edit::SpecialRule(stricter), usual_quorum(tenth)], Ratio::TWO_THIRDS),
    ];
    for (edits, expected) in cases {
        let (rules, unknown) = base.edited_at_founding(&edits);
        assert_eq!(unknown, Vec::<String>::new());
        assert_eq!(second_quorum(&rules), expected, "{edits:?}");
        assert!(rules.elects_in_room());
    }
}

#[test]
fn the_row_for_elections_shows_both_quorums() {
    let table = rows(&Words::default(), &electing_in_room(), 120);
    assert_eq!(table[0].matter, "Electing directors and officers");
    assert_eq!(
        table[0].quorum,
        "3 of 120. In the second vote: Half (60 of 120)"
    );
}

#[test]
fn any_two_directors_stay_two_when_the_places_change() {
    let words = Words::default();
    let (mut rules, _) = association().edited(&[board(8), any_two("books~EUR")]);
    for places in [5, 12, 4, 3, 2, 1, 7] {
        rules = rules.edited(&[board(places)]).0;
        rules.validate().unwrap();
        let Rule::Threshold(vote) = rules.special.rule("bills").unwrap().round.rule else {
            panic!("the rule is no vote");
        };
        for share in [vote.quorum, vote.threshold] {
            assert!(share.reached_by(2, places.into()), "{places}");
            assert_eq!(share.reached_by(1, places.into()), places == 1);
        }
        assert_eq!(rules.needs_current_contract(), places > 4);
        let voters = VoterCount::SignedIn(25);
        assert_eq!(warnings(&words, &rules, voters), Vec::<String>::new());
    }
    let row = &rows(&words, &rules, 25)[0];
    assert_eq!(
        [&row.passes_with, &row.quorum],
        ["Any two directors", "2 of 7"]
    );
}

#[test]
fn two_directors_cannot_spend_coins() {
    let (rules, _) = association().edited(&[board(8), any_two("ustake")]);
    assert!(
        rules
            .validate()
            .unwrap_err()
            .detail
            .contains("at least half")
    );
}

#[test]
fn a_founder_is_advised_as_if_a_fifth_of_her_list_signed_in() {
    let rules = association();
    assert_eq!(
        suggested_people_per_year(&rules, VoterCount::Listed(120)),
        5
    );
    assert_eq!(
        suggested_people_per_year(&rules, VoterCount::SignedIn(25)),
        6
    );
    assert_eq!(
        suggested_people_per_year(&rules, VoterCount::SignedIn(120)),
        29
    );
}

#[test]
fn a_suspension_follows_the_rule_for_expulsions_until_it_gets_its_own() {
    let vote = |topic, rule| Edit::Vote {
        matter: Matter::Topic(topic),
        round: Round::new(rule, Seconds::days(7)),
    };
    let suspension = |edits: &[Edit]| {
        let rules = association().edited(edits).0;
        rules
            .special
            .members_rule(&Topic::Suspend)
            .unwrap()
            .round
            .rule
    };
    let edits = [
        vote(Topic::Expel, Rule::two_thirds()),
        vote(Topic::Expel, Rule::three_quarters()),
        vote(Topic::Suspend, Rule::majority()),
        vote(Topic::Expel, Rule::two_thirds()),
    ];
    assert_eq!(suspension(&edits[..1]), Rule::two_thirds());
    assert_eq!(suspension(&edits[..2]), Rule::three_quarters());
    assert_eq!(suspension(&edits), Rule::majority());
}
