//! Internal. The steps in choosing a vote that need no storage. The contract applies them, and a site predicts with them.

use folkmoot_rules::{Fallback, Ratio, Rule, Seconds};

use super::{
    APPEAL_WAIT, AppliedRule, MAX_RECALL_PERIOD, SpecialRule, SpecialRules, Topic, simple_majority,
};
use crate::changes::{quorum_of, with_quorum};
use crate::charter::Round;

/// Describes an office's vote. Its quorum is a share of the places, so that a vacancy doesn't lower it.
#[must_use]
#[inline(never)]
pub fn of_office(rule: &SpecialRule, mut round: Round, places: u32, holders: usize) -> AppliedRule {
    count_vacancies(&mut round.rule, places.into(), holders as u64);
    if let Some(resolving) = &mut round.resolving
        && let Fallback::Rule { rule, .. } = &mut resolving.fallback
    {
        count_vacancies(rule, places.into(), holders as u64);
    }
    let mut applied = AppliedRule::new(round);
    applied.rules.push(rule.name.clone());
    applied.office.clone_from(&rule.office);
    applied
}

/// All the holders together are always a quorum, so they can still fill a vacancy.
#[inline(never)]
fn count_vacancies(rule: &mut Rule, places: u64, holders: u64) {
    if let Some(quorum) = quorum_of(rule).filter(|_| holders < places) {
        let needed = quorum
            .numerator()
            .saturating_mul(places)
            .div_ceil(quorum.denominator());
        *rule = with_quorum(*rule, Ratio::new(needed.min(holders), holders).ok());
    }
}

/// Returns the members' vote that cancels an office's decision. `usual` is the charter's round for recalls.
#[must_use]
pub fn overturning(rules: &SpecialRules, usual: &Round, is_appeal: bool) -> Round {
    let recall = rules.members_rule(&Topic::Recall);
    let mut round = simple_majority(recall.map_or(usual, |rule| &rule.round));
    if is_appeal {
        // There is only one appeal, which a friend of the office could otherwise use up overnight.
        round.period = round.period.max(APPEAL_WAIT);
    }
    round
}

/// Returns the vote that recalls a founding officer. The founder wrote the usual one, so its quorum and period are limited.
#[must_use]
pub fn probation(usual: &Round) -> Round {
    let mut round = simple_majority(usual);
    let at_most_half = quorum_of(&round.rule).filter(|quorum| quorum.reached_by(1, 2));
    round.rule = with_quorum(round.rule, at_most_half);
    round.period = round.period.min(MAX_RECALL_PERIOD);
    round
}

/// Only the charter's periods are checked against the time that member groups need.
pub fn allow_lead_time(round: &mut Round, least: Seconds) {
    round.period = round.period.max(least);
    if let Some(resolving) = &mut round.resolving
        && let Fallback::Rule { period, .. } = &mut resolving.fallback
    {
        *period = least.max(*period);
    }
}
