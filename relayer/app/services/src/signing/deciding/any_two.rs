//! The rule "Any two directors", under which two holders of an office approve a payment from the books.
//!
//! The contract stores shares and not numbers of voters, so the rule depends on the office's number of places.

use folkmoot_api::books::is_booked;
use folkmoot_api::charter::{CharterSpec, Round};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_journal::Proposal;
use folkmoot_rules::{Base, Count, Ratio, Rule, Seconds, Threshold};

use super::offices::office_of;

/// Returns the vote that two holders of an office with this many places win, whatever the others do.
pub(crate) fn round(places: u32, period: Seconds) -> Round {
    let two = Ratio::new(2, places.into()).unwrap_or(Ratio::ONE);
    let rule = Threshold {
        quorum: two,
        threshold: two,
        strict: false,
        base: Base::Eligible,
        count: Count::Seats,
    };
    Round::new(Rule::Threshold(rule), period)
}

/// Whether a rule is "Any two directors" for the places that the charter gives its office.
pub fn is_used(charter: &CharterSpec, rule: &SpecialRule) -> bool {
    let role = rule.office.as_deref().and_then(|name| charter.role(name));
    let only_pays = matches!(rule.topics.as_slice(), [Topic::Pay { each, .. }] if is_booked(each));
    only_pays && role.is_some_and(|role| rule.round == round(role.places, rule.round.period))
}

/// Whether an office decides a proposal by a rule that two Yes votes satisfy, and one doesn't.
pub fn decides(proposal: &Proposal) -> bool {
    let Rule::Threshold(rule) = proposal.view.rule else {
        return false;
    };
    let voters = proposal.view.electorate.seats.into();
    office_of(proposal).is_some()
        && rule.base == Base::Eligible
        && !rule.strict
        && rule.quorum.reached_by(2, voters)
        && rule.threshold.reached_by(2, voters)
        && !rule.threshold.reached_by(1, voters)
}
