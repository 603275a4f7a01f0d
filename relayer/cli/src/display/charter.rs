//! Describes charters and their procedures.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{
    Basis, CharterSpec, Covers, ElectorateKind, Procedure, Round, Stage, Weighting,
};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_rules::{QuorumMissed, ThresholdMissed, Translation};
use folkmoot_words::{Section, Words, say};

use super::{oversight, sanitize};
use crate::output::indent;

/// Describes a group's charter, and then its special rules, such as a board's powers.
pub fn rules(named: &Words, spec: &CharterSpec, special: &SpecialRules) -> String {
    let mut parts = vec![charter(named, spec)];
    parts.extend(named.explain_special(special).iter().map(section));
    parts.join("\n")
}

pub fn section(section: &Section) -> String {
    format!("{}:\n{}", section.title, indent(&section.lines.join("\n")))
}

/// Names each office that could decide these actions instead of the members, with its limits.
pub fn other_deciders(named: &Words, special: &SpecialRules, actions: &[Action]) -> Vec<String> {
    let mut lines = Vec::new();
    for rule in &special.rules {
        if let Some(office) = rule.office.as_ref().filter(|_| rule.has_topics_of(actions)) {
            let role = named.quoted_name(office);
            lines.push(say!(named, "cli-office-decides-too", role = role));
            lines.extend(named.office_limits(rule).iter().map(|limit| indent(limit)));
        }
    }
    lines
}

/// Describes a whole charter, over several lines.
pub fn charter(named: &Words, charter: &CharterSpec) -> String {
    let charter = &sanitize::sanitized(charter);
    let mut lines = vec![weighting(named, charter.weighting)];
    lines.push(say!(named, "cli-procedures"));
    let procedures = charter.procedures.iter();
    lines.extend(procedures.map(|one| indent(&procedure(named, one))));
    let (buffer, window) = (charter.relay_buffer, charter.execution_window);
    let (wallet, weight) = (charter.key_notice, charter.weight_notice);
    lines.extend([
        say!(named, "cli-upstream"),
        indent(&round(named, &charter.upstream.round)),
        indent(&translation(named, &charter.upstream.translation)),
        say!(named, "cli-windows", buffer = buffer, window = window),
        say!(named, "cli-notices", wallet = wallet, weight = weight),
    ]);
    if !charter.group_accounts.is_empty() {
        let all = named.list(charter.group_accounts.iter().cloned());
        lines.push(say!(named, "cli-accounts", all = all));
    }
    if !charter.trusted_code.is_empty() {
        let all = named.list(charter.trusted_code.iter().map(|sum| sum.to_hex()));
        lines.push(say!(named, "cli-trusted-code", all = all));
    }
    lines.join("\n")
}

fn weighting(words: &Words, weighting: Weighting) -> String {
    let basis = match weighting.basis {
        Basis::Equal => say!(words, "cli-basis-equal"),
        Basis::ByMembers => say!(words, "cli-basis-by-members"),
        Basis::Fixed => say!(words, "cli-basis-fixed"),
        Basis::ByContribution => say!(words, "cli-basis-by-contribution"),
    };
    match weighting.cap {
        Some(cap) => say!(words, "cli-basis-capped", basis = basis, cap = cap),
        None => basis,
    }
}

/// Describes what a procedure covers, and its stages.
pub fn procedure(named: &Words, procedure: &Procedure) -> String {
    let procedure = &sanitize::sanitized(procedure);
    let covered = covers(named, &procedure.covers);
    let mut head = vec![format!("{} ({covered}).", procedure.name)];
    head.extend(match &procedure.electorate {
        ElectorateKind::CoreSeats => None,
        ElectorateKind::GroupSeats => Some(say!(named, "cli-only-groups")),
        ElectorateKind::Representatives => Some(say!(named, "cli-only-representatives")),
        ElectorateKind::Role(role) => Some(say!(named, "cli-only-role", role = role)),
    });
    let stages = procedure.stages.iter().map(|stage| match stage {
        Stage::Decide(decide) => round(named, decide),
        Stage::Delay { duration } => say!(named, "cli-delay", time = duration),
        Stage::Refer(refer) => oversight::refer(named, refer),
    });
    let stages: Vec<String> = stages.collect();
    format!("{}\n{}", head.join(" "), indent(&stages.join(" ")))
}

fn covers(words: &Words, covers: &Covers) -> String {
    match covers {
        Covers::Everything {} => say!(words, "covers-the-rest"),
        Covers::Kinds(kinds) => {
            words.list(kinds.iter().map(|one| words.term("kind", one.as_str())))
        }
        Covers::SpendsAbove(bar) => say!(words, "covers-above", coins = words.coins(bar)),
    }
}

fn round(words: &Words, round: &Round) -> String {
    let key = match (round.early_finish, round.revoting) {
        (true, _) => "cli-round-early",
        (false, true) => "cli-round-revoting",
        (false, false) => "cli-round-whole",
    };
    let period = say!(words, key, time = round.period);
    format!("{} {period}", words.rule(&round.rule))
}

fn translation(words: &Words, translation: &Translation) -> String {
    match translation {
        Translation::Split {} => say!(words, "cli-split"),
        Translation::Signal {
            threshold_missed,
            no_quorum,
        } => {
            let missed = match threshold_missed {
                ThresholdMissed::Abstain => say!(words, "choice-abstain"),
                ThresholdMissed::No => say!(words, "choice-no"),
            };
            let silent = match no_quorum {
                QuorumMissed::NotCast => say!(words, "choice-not_cast"),
                QuorumMissed::Abstain => say!(words, "choice-abstain"),
            };
            say!(words, "cli-signal", missed = missed, silent = silent)
        }
    }
}
