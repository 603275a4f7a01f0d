//! Merges two voting rules, for a decision that must satisfy both.

use crate::ratio::Ratio;
use crate::rule::{Base, Consent, Count, Rule, Silence, Threshold};

impl Rule {
    /// Returns a rule that passes a proposal only if both rules would, or `None` if no single rule can promise that.
    ///
    /// Each setting takes its stricter value. Two thirds of the votes cast and half of all members therefore become two
    /// thirds of all members.
    #[must_use]
    pub fn stricter(self, other: Self) -> Option<Self> {
        match (self, other) {
            (Self::Threshold(first), Self::Threshold(second)) => {
                Some(Self::Threshold(both_thresholds(first, second)))
            }
            (Self::Consent(first), Self::Consent(second)) => {
                both_consents(first, second).map(Self::Consent)
            }
            (Self::Consent(consent), Self::Threshold(threshold))
            | (Self::Threshold(threshold), Self::Consent(consent)) => {
                both_consents(consent, as_consent(threshold)?).map(Self::Consent)
            }
        }
    }
}

fn is_at_least(ratio: Ratio, other: Ratio) -> bool {
    other.reached_by(ratio.numerator().into(), ratio.denominator().into())
}

fn higher(first: Ratio, second: Ratio) -> Ratio {
    if is_at_least(first, second) {
        first
    } else {
        second
    }
}

/// Merges two optional limits. A missing limit is the weakest.
fn merge<T: Copy>(first: Option<T>, second: Option<T>, stricter: fn(T, T) -> T) -> Option<T> {
    match (first, second) {
        (Some(first), Some(second)) => Some(stricter(first, second)),
        _ => first.or(second),
    }
}

fn both_thresholds(first: Threshold, second: Threshold) -> Threshold {
    let threshold = higher(first.threshold, second.threshold);
    let must_exceed = |rule: Threshold| rule.strict && is_at_least(rule.threshold, threshold);
    Threshold {
        quorum: higher(first.quorum, second.quorum),
        threshold,
        strict: must_exceed(first) || must_exceed(second),
        base: if first.base == second.base {
            first.base
        } else {
            Base::Eligible
        },
        count: if first.count == second.count {
            first.count
        } else {
            Count::Both
        },
    }
}

fn both_consents(first: Consent, second: Consent) -> Option<Consent> {
    Some(Consent {
        max_objections: first.max_objections.min(second.max_objections),
        max_stand_asides: merge(first.max_stand_asides, second.max_stand_asides, u32::min),
        quorum: merge(first.quorum, second.quorum, higher),
        silence: both_silences(first.silence, second.silence)?,
        min_yes: merge(first.min_yes, second.min_yes, higher),
        min_seats: first.min_seats.max(second.min_seats),
        abstain: first.abstain && second.abstain,
    })
}

fn both_silences(first: Silence, second: Silence) -> Option<Silence> {
    match (first, second) {
        _ if first == second => Some(first),
        (Silence::MinBallots(first), Silence::MinBallots(second)) => {
            Some(Silence::MinBallots(first.max(second)))
        }
        (Silence::MinBallots(0 | 1), other) | (other, Silence::MinBallots(0 | 1)) => Some(other),
        (Silence::Lazy, _) | (_, Silence::Lazy) => None,
        _ => Some(Silence::AllMustAnswer),
    }
}

/// Returns a consent rule that is at least as strict. Without objections, all votes cast are Yes votes. A consent rule
/// measures its shares by weight, and Yes must exceed them.
fn as_consent(rule: Threshold) -> Option<Consent> {
    let min_yes = (rule.base == Base::Eligible).then_some(rule.threshold);
    let is_possible = rule.count == Count::Weight && !min_yes.is_some_and(Ratio::is_one);
    is_possible.then_some(Consent {
        max_objections: 0,
        max_stand_asides: None,
        quorum: Some(rule.quorum),
        silence: Silence::MinBallots(1),
        min_yes,
        min_seats: 0,
        abstain: true,
    })
}
