//! Sums up each rule as a row of the table of who decides what.

use folkmoot_api::action::ActionKind;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{Basis, Covers, ElectorateKind, Procedure, Round};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_presets::officers::BOARD;
use folkmoot_presets::room_elections;
use folkmoot_rules::{Base, Count, Fallback, Ratio, Rule, Silence, Threshold};
use folkmoot_words::{Words, say};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::rulebook::Rulebook;
use crate::signing::deciding::any_two;

/// Says where a row's rule is stored, and under which name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RuleId {
    Procedure(String),
    SpecialRule(String),
    JointVote,
}

/// The texts are in the reader's language, and their wording can change.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RuleRow {
    pub id: RuleId,
    pub matter: String,
    /// Limits and exceptions, as sentences.
    pub notes: Vec<String>,
    pub decided_by: String,
    pub passes_with: String,
    pub quorum: String,
    pub time: String,
}

/// Returns the offices' rules, and then the members' from the particular to the general. `members` counts the voters.
pub fn rows(words: &Words, rules: &Rulebook, members: u32) -> Vec<RuleRow> {
    let table = Table {
        words,
        rules,
        members,
    };
    let mut special: Vec<_> = rules.special.rules.iter().collect();
    special.sort_by_key(|rule| (rule.office.is_none(), rule.topics.is_empty()));
    let mut rows: Vec<_> = special
        .into_iter()
        .map(|rule| table.special_rule(rule))
        .collect();
    for (number, procedure) in (1..).zip(&rules.charter.procedures) {
        // A lone procedure decides "everything else" if it follows special rules.
        let number = if rows.is_empty() { number } else { number + 1 };
        rows.extend(table.procedure(number, procedure));
    }
    let round = &rules.charter.upstream.round;
    rows.push(table.row(
        RuleId::JointVote,
        say!(words, "upstream"),
        &ElectorateKind::CoreSeats,
        round,
    ));
    rows
}

/// Returns how many of the voters must take part, if each has one vote.
pub(super) fn needed_turnout(rule: &Rule, voters: u32, cap: Option<u32>) -> u32 {
    let quorum = quorum_of(rule).unwrap_or(Ratio::LEAST);
    let count = (quorum.numerator() * u64::from(voters)).div_ceil(quorum.denominator());
    let by_quorum = u32::try_from(count)
        .unwrap_or(voters)
        .min(cap.unwrap_or(voters));
    let Rule::Consent(consent) = rule else {
        return by_quorum;
    };
    match consent.silence {
        Silence::AllMustAnswer => voters,
        Silence::MinBallots(ballots) => by_quorum.max(ballots.min(voters)),
        Silence::Lazy => by_quorum,
    }
}

struct Table<'a> {
    words: &'a Words,
    rules: &'a Rulebook,
    members: u32,
}

impl Table<'_> {
    fn special_rule(&self, rule: &SpecialRule) -> RuleRow {
        let words = self.words;
        let voters = rule
            .office
            .clone()
            .map_or(ElectorateKind::CoreSeats, ElectorateKind::Role);
        let id = RuleId::SpecialRule(rule.name.clone());
        let mut row = self.row(id, words.special_rule_title(rule), &voters, &rule.round);
        row.notes = words.office_limits(rule);
        if rule.topics.is_empty() {
            row.notes.push(say!(words, "rule-is-optional"));
        }
        if rule.has(&Topic::Elect) {
            row.notes.push(say!(words, "rules-contested"));
            if self.rules.elects_in_room() {
                row.notes.push(say!(words, "rules-room-quorum"));
            }
            if rule.has(&Topic::Handover) {
                row.notes.push(say!(words, "rules-hands-over"));
            }
        }
        if any_two::is_used(&self.rules.charter, rule) {
            self.describe_any_two(rule, &mut row);
        }
        row
    }

    /// A share such as a quarter would hide that the rule means two people.
    fn describe_any_two(&self, rule: &SpecialRule, row: &mut RuleRow) {
        let words = self.words;
        let office = rule.office.as_deref().unwrap_or_default();
        let places = self
            .rules
            .charter
            .role(office)
            .map_or(0, |role| role.places);
        if places < 2 {
            return;
        }
        row.passes_with = match office {
            BOARD => say!(words, "rule-pay-by-two"),
            _ => say!(words, "passes-any-two"),
        };
        row.quorum = say!(words, "turnout-of", count = 2_u32, all = places);
        row.notes.push(say!(words, "rules-any-two-risk"));
    }

    fn procedure(&self, number: usize, procedure: &Procedure) -> Option<RuleRow> {
        let words = self.words;
        let id = RuleId::Procedure(procedure.name.clone());
        let matter = words.procedure_heading(number, procedure);
        let mut row = self.row(id, matter, &procedure.electorate, procedure.round()?);
        let has_exceptions = self
            .rules
            .special
            .rules
            .iter()
            .any(|rule| rule.office.is_none() && !rule.topics.is_empty());
        let kinds = crate::links::oversight_rules::action_kinds(procedure);
        if has_exceptions && kinds.contains(&ActionKind::Seats) {
            row.notes.push(say!(words, "rules-unless-above"));
        }
        if procedure.stages.len() > 1 {
            row.notes.push(say!(words, "rules-more-stages"));
        }
        row.notes.extend(self.notice_period(procedure));
        Some(row)
    }

    /// Says which of a procedure's decisions wait for the notice period, which the row's time leaves out.
    fn notice_period(&self, procedure: &Procedure) -> Option<String> {
        let words = self.words;
        let bylaws = self.rules.bylaws.as_ref()?;
        let is_decided_here = |kind: &&ActionKind| {
            let mut procedures = self.rules.charter.procedures.iter();
            let deciding = procedures.find(|other| match &other.covers {
                Covers::Kinds(kinds) => kinds.contains(kind),
                Covers::SpendsAbove(_) => **kind == ActionKind::Spend && *other == procedure,
                Covers::Everything {} => true,
            });
            deciding == Some(procedure)
        };
        let kinds = bylaws.notice_for.iter().filter(is_decided_here);
        let kinds: Vec<_> = kinds
            .map(|kind| words.term("kind", kind.as_str()))
            .collect();
        (!kinds.is_empty()).then(|| {
            say!(
                words,
                "bylaws-notice",
                time = words.time(bylaws.notice),
                kinds = words.list(kinds)
            )
        })
    }

    fn row(&self, id: RuleId, matter: String, voters: &ElectorateKind, round: &Round) -> RuleRow {
        let words = self.words;
        let charter = &self.rules.charter;
        let (decided_by, count) = match voters {
            ElectorateKind::CoreSeats => {
                let is_countable = charter.weighting.basis == Basis::Equal && self.members > 1;
                (
                    say!(words, "deciders-members"),
                    is_countable.then_some(self.members),
                )
            }
            ElectorateKind::GroupSeats => (say!(words, "deciders-groups"), None),
            ElectorateKind::Representatives => (say!(words, "deciders-representatives"), None),
            ElectorateKind::Role(name) => (
                words.capitalised(&words.preset_label(name)),
                charter.role(name).map(|role| role.places),
            ),
        };
        let cap = self
            .rules
            .special
            .quorum_cap
            .filter(|_| !voters.is_office());
        let mut quorum = self.quorum(&round.rule, count, cap);
        if let Some(vote) = room_elections::fallback(round) {
            let second = self.quorum(&vote.rule, count, cap);
            if second != quorum {
                quorum = say!(words, "turnout-two-votes", first = quorum, second = second);
            }
        }
        RuleRow {
            id,
            matter,
            notes: Vec::new(),
            decided_by,
            passes_with: words.capitalised(&self.majority(round)),
            quorum,
            time: words.time(round.period),
        }
    }

    fn quorum(&self, rule: &Rule, voters: Option<u32>, cap: Option<u32>) -> String {
        let words = self.words;
        let today = voters.map(|all| {
            say!(
                words,
                "turnout-of",
                count = needed_turnout(rule, all, cap),
                all = all
            )
        });
        let Some(share) = quorum_of(rule).filter(|share| *share != Ratio::LEAST) else {
            return match needed_turnout(rule, self.members, cap) {
                0 | 1 => say!(words, "turnout-any"),
                count => today.unwrap_or_else(|| count.to_string()),
            };
        };
        let mut text = words.capitalised(&words.fraction(share));
        if let Some(cap) = cap {
            text = say!(words, "turnout-capped", share = text, count = cap);
        }
        match today {
            Some(today) => format!("{text} ({today})"),
            None => text,
        }
    }

    fn majority(&self, round: &Round) -> String {
        let words = self.words;
        let consent = match &round.rule {
            Rule::Threshold(rule) => return self.threshold(rule),
            Rule::Consent(consent) => consent,
        };
        let mut text = match consent.max_objections {
            0 => say!(words, "passes-no-block"),
            count => say!(words, "passes-few-blocks", count = count),
        };
        if let Some(share) = consent.min_yes {
            text = say!(
                words,
                "passes-min-yes",
                first = text,
                share = words.fraction(share)
            );
        }
        if let Some(resolving) = &round.resolving
            && let Fallback::Rule {
                rule: Rule::Threshold(vote),
                ..
            } = &resolving.fallback
        {
            text = say!(
                words,
                "passes-or-vote",
                first = text,
                vote = self.threshold(vote)
            );
        }
        text
    }

    fn threshold(&self, rule: &Threshold) -> String {
        let words = self.words;
        let share = if !rule.strict {
            words.fraction(rule.threshold)
        } else if rule.threshold == Ratio::HALF {
            say!(words, "passes-majority")
        } else {
            words.required_share(rule)
        };
        let text = match rule.base {
            Base::Cast => share,
            Base::Eligible => say!(words, "passes-of-all", share = share),
        };
        match rule.count {
            Count::Both => say!(words, "passes-double", share = text),
            Count::Weight | Count::Seats => text,
        }
    }
}
