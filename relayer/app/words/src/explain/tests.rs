//! Snapshots of the explanation of each preset, and tests with unusual charters.

use cosmwasm_std::{Coin, HexBinary, coins};
use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{
    Basis, Covers, ElectorateKind, Procedure, Refer, Round, Stage, UpstreamPolicy, Weighting,
};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{
    Fallback, QuorumMissed, Resolving, ReviewMode, Rule, Seconds, ThresholdMissed, Translation,
};

use super::*;

/// Returns the English explanation, after checking that the Spanish one translates every sentence.
fn explain(charter: &CharterSpec, seated: Option<Seated>) -> Vec<Section> {
    let [english, spanish] = crate::Language::ALL.map(|language| {
        Words {
            language,
            ..Words::default()
        }
        .explain(charter, seated)
    });
    for (english, spanish) in english.iter().zip(&spanish) {
        assert_eq!(english.lines.len(), spanish.lines.len());
        assert!(
            spanish
                .lines
                .iter()
                .all(|line| line.starts_with('|') || !english.lines.contains(line))
        );
    }
    english
}

fn text(sections: &[Section]) -> String {
    let parts: Vec<String> = sections
        .iter()
        .map(|section| format!("{}\n  {}", section.title, section.lines.join("\n  ")))
        .collect();
    parts.join("\n\n")
}

fn seated(weight: u64, seats: u32) -> Seated {
    Seated {
        all: Electorate { weight, seats },
        groups: Electorate::default(),
    }
}

#[test]
fn every_preset_in_plain_words() {
    let setting = Setting {
        budget_above: coins(1_000, "ustake"),
        ..Setting::default()
    };
    for preset in Preset::all() {
        let words = text(&explain(&preset.charter(&setting), None));
        if let Preset::Made(_) = preset {
            insta::assert_snapshot!(preset.name(), words);
        }
        assert!(words.contains("What this means in practice"), "{preset}");
    }
}

#[test]
fn a_charter_in_which_everything_is_different() {
    let bar = vec![Coin::new(300_u128, "ustake"), Coin::new(5_u128, "uatom")];
    let mut budget = Procedure::new(
        "budget",
        Covers::SpendsAbove(bar),
        Round::new(Rule::double_majority(), Seconds(90_000)),
    );
    budget.electorate = ElectorateKind::GroupSeats;
    budget.stages.push(Stage::Delay {
        duration: Seconds::days(1),
    });
    let whole = Round {
        early_finish: false,
        ..Round::new(Rule::two_thirds(), Seconds::days(5))
    };
    let all_kinds = vec![
        ActionKind::Seats,
        ActionKind::Links,
        ActionKind::AmendCharter,
        ActionKind::ProposeUpstream,
        ActionKind::Upgrade,
        ActionKind::Call,
    ];
    let rest = Procedure::new("rest", Covers::Kinds(all_kinds), whole.clone());
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(7));
    charter.procedures.splice(0..0, [budget, rest]);
    charter.weighting = Weighting {
        basis: Basis::ByMembers,
        cap: Some(20),
    };
    charter.upstream = UpstreamPolicy {
        round: Round {
            revoting: true,
            ..whole
        },
        translation: Translation::Signal {
            threshold_missed: ThresholdMissed::No,
            no_quorum: QuorumMissed::Abstain,
        },
    };
    charter.group_accounts = vec!["wasm1relay".to_owned()];
    charter.trusted_code = vec![HexBinary::from([7; 32])];
    charter.key_notice = Seconds::ZERO;
    charter.weight_notice = Seconds::ZERO;
    insta::assert_snapshot!(text(&explain(&charter, Some(seated(54, 2)))));
}

/// A group that only receives escalations isn't described as a house that guards the charter.
#[test]
fn escalation_to_another_group_is_explained() {
    let mut charter = CharterSpec::simple(Rule::consensus(), Seconds::days(7));
    let escalates = Refer {
        house: "wasm1above".to_owned(),
        mode: ReviewMode::Escalate,
        window: Seconds::days(9),
        min_height_delta: 0,
    };
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(2),
            fallback: Fallback::Escalate,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(7))
    };
    charter.procedures[0].stages = vec![Stage::Decide(round), Stage::Refer(escalates)];
    let words = text(&explain(&charter, None));
    for part in [
        "If even one block remains after that, another group decides.",
        "This happens at most 27 days after the proposal opens.",
        "A proposal that stays blocked goes to the group wasm1above, which decides within 9 days",
    ] {
        assert!(words.contains(part), "{part}: {words}");
    }
    assert!(
        !words.contains("reviewed by every oversight group"),
        "{words}"
    );
}

#[test]
fn a_rule_is_explained_with_the_number_of_votes_it_needs() {
    let table = [
        (
            Rule::majority(),
            4,
            "3 must say Yes if everyone else says No, or 2 if nobody else votes",
        ),
        (Rule::majority_of_all(), 2, "2 must say Yes"),
        (
            Rule::supermajority(),
            50,
            "33 must say Yes if everyone else says No, or 25 if nobody else votes",
        ),
        (
            Rule::two_thirds(),
            50,
            "34 must say Yes if everyone else says No, or 25 if nobody else votes",
        ),
        (Rule::majority(), 1, "1 must say Yes"),
    ];
    for (rule, seats, words) in table {
        let electorate = seated(seats.into(), seats).all;
        let noun = if seats == 1 { "member" } else { "members" };
        let explanation = Words::default().figures(&rule, &electorate).unwrap();
        assert!(
            explanation.ends_with(&format!(" {noun}, {words}.")),
            "{seats}: {explanation}"
        );
    }
    let unequal = seated(54, 2).all;
    assert_eq!(Words::default().figures(&Rule::majority(), &unequal), None);
    assert_eq!(
        Words::default().figures(&Rule::majority(), &Electorate::default()),
        None
    );
}

#[test]
fn times_are_said_as_people_say_them() {
    let table = [
        (Seconds::days(7), "7 days"),
        (Seconds::days(1), "1 day"),
        (Seconds(90_000), "1 day 1 hour"),
        (Seconds(30), "30 seconds"),
        (Seconds::ZERO, "no time"),
    ];
    for (length, words) in table {
        assert_eq!(Words::default().time(length), words);
    }
}

/// A charter that weighs by contribution explains when a pledge counts.
#[test]
fn when_a_pledge_counts_is_explained() {
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(7));
    let said = "A pledge counts at the amount it had before the funding round was proposed";
    assert!(!text(&explain(&charter, None)).contains(said));
    charter.weighting.basis = Basis::ByContribution;
    charter.contribution_denom = Some("ustake".to_owned());
    assert!(text(&explain(&charter, None)).contains(said));
}

/// Delegation is mentioned only if it is allowed, along with its effect on consent.
#[test]
fn delegates_are_explained_where_there_are_any() {
    let explanation = |delegation| {
        let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(7));
        charter.delegation = delegation;
        text(&explain(&charter, None))
    };
    assert!(!explanation(Delegating::Nowhere).contains("delegate their vote"));
    assert!(explanation(Delegating::InVotes).contains("members must respond themselves"));
    assert!(
        explanation(Delegating::Everywhere).contains("block counts for each member they represent")
    );
}
