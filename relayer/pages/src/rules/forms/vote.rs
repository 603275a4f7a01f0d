//! The fields that every voting rule has: its majority, its quorum and its period.

use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::Round;
use folkmoot_rules::{
    Base, Consent, Count, Fallback, Ratio, Resolving, Rule, Seconds, Silence, Threshold,
};
use folkmoot_services::rules::is_below_half;
use folkmoot_services::ventures::voting_time;
use folkmoot_words::say;

use super::fields::{count, days, format_share, needed_if, option, optional_share, share};
use crate::ui::Form;

pub(super) const MAX_DAYS: u64 = 366;
const MAX_BLOCKS: u32 = 100;
const USUAL_RESOLVING: Seconds = Seconds::days(7);

const MAJORITY: Threshold = Threshold {
    quorum: Ratio::HALF,
    threshold: Ratio::HALF,
    strict: true,
    base: Base::Cast,
    count: Count::Weight,
};
const CONSENSUS: Consent = Consent {
    max_objections: 0,
    max_stand_asides: None,
    quorum: None,
    silence: Silence::MinBallots(1),
    min_yes: None,
    min_seats: 0,
    abstain: true,
};

#[derive(Clone, Copy, PartialEq)]
enum Method {
    Vote,
    Consent,
    ConsentThenVote,
}

const METHODS: [(Method, &str); 3] = [
    (Method::Vote, "vote"),
    (Method::Consent, "consent"),
    (Method::ConsentThenVote, "both"),
];

#[derive(Clone, Copy, PartialEq)]
enum Ending {
    Early,
    Deadline,
    Revoting,
}

/// The circumstances that decide which fields a rule needs.
#[derive(Clone, Copy)]
pub(super) struct Voters {
    pub(super) are_weighted: bool,
    /// The time that is added for passing on the votes of member groups.
    pub(super) relaying: Seconds,
}

pub(super) fn read(form: &mut Form<'_>, old: &Round, voters: Voters) -> Option<Round> {
    let fallback = old.resolving.map(|resolving| resolving.fallback);
    let (old_method, old_vote, old_consent) = initial_values(old.rule, fallback);
    let method = option(form, "rule-method", old_method, &METHODS).unwrap_or(old_method);
    let consent = consent(form, old_consent, method != Method::Vote);
    let needs_resolving = method == Method::ConsentThenVote
        || consent.is_some_and(|consent| consent.max_objections > 0);
    let resolving_days = u64::from(needs_resolving)..=MAX_DAYS;
    let resolving_period = needed_if(
        form,
        method != Method::Vote,
        "rule-consent-days",
        |form, name| days(form, name, resolving_period(old), resolving_days),
    );
    let mut vote = threshold(form, old_vote, voters, method != Method::Consent);
    let has_two_quorums = old_method == Method::ConsentThenVote;
    let second_quorum = has_two_quorums.then(|| {
        needed_if(
            form,
            method == old_method,
            "rule-second-quorum",
            |form, name| share(form, name, Some(old_vote.quorum)),
        )
    });
    let period = period(form, old.period, voters.relaying);
    let ending = ending(form, old);
    let old_quorum = quorum_of(&old.rule).unwrap_or(Ratio::LEAST);
    let quorum = share(form, "rule-quorum", Some(old_quorum));
    if has_two_quorums {
        form.describe_as("rule-first-quorum");
    }
    let quorum = quorum?;
    if let Some(vote) = &mut vote {
        vote.quorum = second_quorum.flatten().unwrap_or(quorum);
    }
    // A second vote keeps a period of its own, until the member changes the rule's.
    let fallback = match (method, fallback) {
        (Method::ConsentThenVote, Some(Fallback::Rule { period: own, .. }))
            if period? == old.period =>
        {
            Fallback::Rule {
                rule: Rule::Threshold(vote?),
                period: own,
            }
        }
        (Method::ConsentThenVote, _) => Fallback::Rule {
            rule: Rule::Threshold(vote?),
            period: period?,
        },
        (_, Some(Fallback::Escalate)) => Fallback::Escalate,
        _ => Fallback::Drop,
    };
    let quorum = Some(quorum).filter(|quorum| *quorum != Ratio::LEAST);
    let resolving_period = resolving_period.filter(|period| !period.is_zero());
    Some(Round {
        rule: match method {
            Method::Vote => Rule::Threshold(vote?),
            Method::Consent | Method::ConsentThenVote => {
                Rule::Consent(Consent { quorum, ..consent? })
            }
        },
        period: period?,
        early_finish: ending? == Ending::Early,
        revoting: ending? == Ending::Revoting,
        resolving: resolving_period.map(|period| Resolving { period, fallback }),
    })
}

/// Returns the rule's method, and values for the fields of both methods.
fn initial_values(rule: Rule, fallback: Option<Fallback>) -> (Method, Threshold, Consent) {
    match (rule, fallback) {
        (Rule::Threshold(vote), _) => (Method::Vote, vote, CONSENSUS),
        (
            Rule::Consent(consent),
            Some(Fallback::Rule {
                rule: Rule::Threshold(vote),
                ..
            }),
        ) => (Method::ConsentThenVote, vote, consent),
        (Rule::Consent(consent), _) => (Method::Consent, MAJORITY, consent),
    }
}

fn resolving_period(round: &Round) -> Seconds {
    match (round.resolving, round.rule) {
        (Some(resolving), _) => resolving.period,
        (None, Rule::Consent(_)) => Seconds::ZERO,
        (None, Rule::Threshold(_)) => USUAL_RESOLVING,
    }
}

fn threshold(
    form: &mut Form<'_>,
    old: Threshold,
    voters: Voters,
    applies: bool,
) -> Option<Threshold> {
    // "Two thirds" means at least that, but "half" means more. The member has to choose only for other readings.
    let is_usual = old.strict == (old.threshold == Ratio::HALF);
    let threshold = needed_if(form, applies, "rule-vote-share", |form, name| {
        share(form, name, Some(old.threshold))
    });
    let base = option(
        form,
        "rule-vote-base",
        old.base,
        &[(Base::Cast, "cast"), (Base::Eligible, "all")],
    );
    if let Some((share, base)) = threshold.zip(base) {
        check_majority(form, old, share, base);
    }
    let readings = [
        (None, "usual"),
        (Some(false), "passes"),
        (Some(true), "fails"),
    ];
    let strict = option(
        form,
        "rule-vote-exact",
        (!is_usual).then_some(old.strict),
        &readings,
    );
    let mut count = Some(old.count);
    if voters.are_weighted || old.count != Count::Weight {
        let units = [
            (Count::Weight, "votes"),
            (Count::Seats, "members"),
            (Count::Both, "both"),
        ];
        count = option(form, "rule-vote-count", old.count, &units);
    }
    Some(Threshold {
        quorum: old.quorum,
        threshold: threshold?,
        strict: strict?.unwrap_or(threshold? == Ratio::HALF),
        base: base?,
        count: count?,
    })
}

/// A rule may keep a low majority that it already has, so that its other settings can still be changed.
fn check_majority(form: &mut Form<'_>, old: Threshold, share: Ratio, base: Base) {
    let words = &form.req.words;
    let is_changed = share != old.threshold || base != old.base;
    if share == Ratio::LEAST {
        form.add_error("rule-vote-share", say!(words, "fault-rule-no-majority"));
    } else if is_changed && base == Base::Cast && is_below_half(share) {
        let error = say!(words, "fault-rule-minority", share = format_share(share));
        form.add_error("rule-vote-share", error);
    }
}

fn consent(form: &mut Form<'_>, old: Consent, applies: bool) -> Option<Consent> {
    let abstain = option(
        form,
        "rule-consent-answers",
        old.abstain,
        &[(true, "all"), (false, "two")],
    );
    let blocks = needed_if(form, applies, "rule-consent-blocks", |form, name| {
        count(form, name, Some(old.max_objections), 0..=MAX_BLOCKS)
    });
    let min_yes = needed_if(form, applies, "rule-consent-yes", |form, name| {
        optional_share(form, name, old.min_yes)
    });
    Some(Consent {
        max_objections: blocks?,
        min_yes,
        abstain: abstain?,
        ..old
    })
}

fn period(form: &mut Form<'_>, old: Seconds, relaying: Seconds) -> Option<Seconds> {
    let Some(for_members) = voting_time::for_members(old, relaying) else {
        return days(form, "rule-days", old, 1..=MAX_DAYS);
    };
    let period = days(form, "rule-days", for_members, 1..=MAX_DAYS);
    form.describe_as("rule-members-days");
    Some(period?.saturating_add(relaying))
}

fn ending(form: &mut Form<'_>, old: &Round) -> Option<Ending> {
    let current = match (old.early_finish, old.revoting) {
        (true, _) => Ending::Early,
        (false, true) => Ending::Revoting,
        (false, false) => Ending::Deadline,
    };
    let all = [
        (Ending::Early, "early"),
        (Ending::Deadline, "deadline"),
        (Ending::Revoting, "revoting"),
    ];
    option(form, "rule-ending", current, &all)
}
