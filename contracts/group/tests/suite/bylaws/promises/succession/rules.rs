//! Draws rules from the choices that the founding wizard and the table of rules offer.

use folkmoot_api::founding::SetUp;
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_group::action::{ActionKind, Bill};
use folkmoot_group::charter::{CharterSpec, Procedure, Round, Stage};
use folkmoot_presets::officers::{self, BOARD, Offices, TREASURER};
use folkmoot_presets::{Preset, Setting, room_elections};
use folkmoot_rules::{Fallback, Ratio, Rule, Seconds, Threshold};
use test_support::dice::Dice;

use crate::bylaws::promises::arena::EUR;

/// How long overseers have for a veto.
pub(super) const REVIEW: Seconds = Seconds::days(7);
pub(super) const PLACES: [u32; 5] = [1, 2, 3, 5, 7];

/// The presets for a group of people with equal votes, which is large enough for a board.
pub fn presets() -> impl Iterator<Item = Preset> {
    let others = [
        "consensus-community",
        "sociocratic-circle",
        "majority",
        "consensus",
    ];
    Preset::all()
        .filter(move |preset| preset.has_bylaws() || others.contains(&preset.name().as_str()))
}

pub(super) struct Rules {
    pub charter: CharterSpec,
    pub settings: SetUp,
    pub electing: Round,
    pub recalling: Round,
}

impl Rules {
    pub(super) fn any(preset: Preset, dice: &Dice) -> Self {
        let mut charter = preset.charter(&Setting::default());
        let offices = Offices {
            board: Some(dice.pick(&PLACES)),
            rotation: false,
        };
        officers::add_offices(&mut charter, offices);
        for role in &mut charter.roles {
            role.term = Some(Seconds::days(dice.pick(&[365, 730])));
        }
        let procedure = membership(&mut charter);
        if dice.one_in(3) && procedure.delay().is_zero() {
            let duration = Seconds::days(dice.pick(&[7, 60]));
            procedure.stages.push(Stage::Delay { duration });
        }
        let usual = procedure.round().unwrap().clone();
        let electing = match dice.below(4) {
            0 => Some(any_vote(dice)),
            1 => Some(room_elections::round(&usual)),
            _ => None,
        };
        let recalling = any_vote(dice);

        let mut settings = officers::set_up(&charter);
        let special = settings.special_rules.as_mut().unwrap();
        if dice.one_in(4) {
            special.holdover.clear();
        }
        special.quorum_cap = dice.maybe(10);
        special.rules = vec![
            any_powers(dice),
            SpecialRule::for_members("recall", vec![Topic::Recall], recalling.clone()),
        ];
        if let Some(round) = electing.clone() {
            special
                .rules
                .push(SpecialRule::for_members("elect", vec![Topic::Elect], round));
        }
        Self {
            charter,
            settings,
            electing: electing.unwrap_or(usual),
            recalling,
        }
    }
}

/// Returns the procedure whose delays and reviews apply to elections.
pub(super) fn membership(charter: &mut CharterSpec) -> &mut Procedure {
    let (_, found) = charter
        .procedure_for(Some(ActionKind::Seats), &Bill::default())
        .unwrap();
    let name = found.name.clone();
    charter
        .procedures
        .iter_mut()
        .find(|procedure| procedure.name == name)
        .unwrap()
}

fn any_vote(dice: &Dice) -> Round {
    let mut rule = dice.pick(&[Rule::majority(), Rule::two_thirds()]);
    if let Rule::Threshold(rule) = &mut rule {
        rule.quorum = Ratio::new(dice.pick(&[1, 3, 4]), 6).unwrap();
    }
    Round::new(rule, Seconds::days(dice.pick(&[7, 14])))
}

fn any_powers(dice: &Dice) -> SpecialRule {
    let mut topics = vec![
        Topic::pay(EUR, 500, 2_000, Seconds::days(30)),
        Topic::Admit,
        Topic::Expel,
        Topic::Statement,
        Topic::Officers(vec![TREASURER.into()]),
    ];
    topics.retain(|_| dice.one_in(2));
    if topics.is_empty() || !dice.one_in(4) {
        topics.push(Topic::Vacancies);
    }
    let round = Round::new(Rule::majority(), Seconds::days(3));
    SpecialRule::for_office(BOARD, BOARD, topics, round).with_people_per_year(2)
}

/// Returns the fewest voters who satisfy a rule if all the others oppose them. It doesn't ask the contract.
pub(super) fn majority_for(round: &Round, voters: usize) -> usize {
    let last_rule = match round.resolving.map(|resolving| resolving.fallback) {
        Some(Fallback::Rule { rule, .. }) => rule,
        _ => round.rule,
    };
    let Rule::Threshold(Threshold {
        threshold, strict, ..
    }) = last_rule
    else {
        return voters;
    };
    let share = voters * threshold.numerator() as usize;
    let whole = threshold.denominator() as usize;
    if strict {
        share / whole + 1
    } else {
        share.div_ceil(whole)
    }
}
