//! The rule of a group that elects in the room, and only confirms the winners on its site.

use folkmoot_api::changes::{quorum_of, with_quorum};
use folkmoot_api::charter::Round;
use folkmoot_api::special_rules::{SpecialRules, Topic};
use folkmoot_rules::{Consent, Fallback, Resolving, Rule, Seconds, Silence};

/// How long members can object to an appointment.
pub(crate) const OBJECTION_PERIOD: Seconds = Seconds::days(7);

const CONFIRMATION: Rule = Rule::Consent(Consent {
    max_objections: 0,
    max_stand_asides: None,
    quorum: None,
    silence: Silence::MinBallots(3),
    min_yes: None,
    min_seats: 0,
    abstain: false,
});

/// Returns the members' rule for [`Topic::Elect`], in a group that has decided appointments by `previous`.
///
/// The vote after an objection keeps the previous quorum. With a lower one, two members could win because a third objected.
#[must_use]
pub fn round(previous: &Round) -> Round {
    let quorum = quorum_of(&previous.rule).or_else(|| quorum_of(&fallback(previous)?.rule));
    Round {
        rule: CONFIRMATION,
        period: OBJECTION_PERIOD,
        early_finish: true,
        revoting: false,
        resolving: Some(Resolving {
            period: Seconds::days(1),
            fallback: Fallback::Rule {
                rule: with_quorum(Rule::majority(), quorum),
                period: Seconds::days(14),
            },
        }),
    }
}

/// Returns the vote that decides after an objection, if the round has one.
#[must_use]
pub fn fallback(round: &Round) -> Option<Round> {
    match round.resolving?.fallback {
        Fallback::Rule { rule, period } => Some(Round::new(rule, period)),
        _ => None,
    }
}

/// Whether three unopposed voters can appoint an officer, even if the group has since changed the rule's periods.
#[must_use]
pub fn is_used(rules: &SpecialRules) -> bool {
    let rule = rules.members_rule(&Topic::Elect);
    rule.is_some_and(|rule| match rule.round.rule {
        Rule::Consent(consent) => {
            consent.quorum.is_none() && consent.silence == Silence::MinBallots(3)
        }
        Rule::Threshold(_) => false,
    })
}
