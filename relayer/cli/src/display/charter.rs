//! Describes charters and their procedures.

use folkmoot_api::charter::{
    Basis, CharterSpec, Covers, ElectorateKind, Procedure, Round, Stage, Weighting,
};
use folkmoot_rules::{QuorumMissed, ThresholdMissed, Translation};
use folkmoot_words::Words;

use super::numbers::{coins, list};
use super::{oversight, sanitize};
use crate::output::indent;

/// Describes a whole charter, over several lines.
pub fn charter(named: &Words, charter: &CharterSpec) -> String {
    let charter = &sanitize::sanitized(charter);
    let mut lines = vec![weighting(charter.weighting)];
    lines.push("Decisions (the first matching procedure applies):".to_owned());
    lines.extend(
        charter
            .procedures
            .iter()
            .map(|p| indent(&procedure(named, p))),
    );
    lines.push("Votes on joint decisions:".to_owned());
    let upstream = &charter.upstream;
    lines.push(indent(&round(&upstream.round)));
    lines.push(indent(&translation(&upstream.translation)));
    lines.push(format!(
        "Relay buffer {}. A passed proposal may be executed for {}.",
        charter.relay_buffer, charter.execution_window
    ));
    lines.push(format!(
        "The waiting period is {} to remove a wallet, and {} to increase a member group's weight.",
        charter.key_notice, charter.weight_notice
    ));
    if !charter.group_accounts.is_empty() {
        let accounts = list(&charter.group_accounts, "");
        lines.push(format!(
            "Group accounts, which sign the group's results: {accounts}."
        ));
    }
    if !charter.trusted_code.is_empty() {
        let code: Vec<String> = charter
            .trusted_code
            .iter()
            .map(|sum| sum.to_hex())
            .collect();
        lines.push(format!(
            "Linked groups may also run code {}.",
            list(&code, "")
        ));
    }
    lines.join("\n")
}

fn weighting(weighting: Weighting) -> String {
    let basis = match weighting.basis {
        Basis::Equal => "Every core seat has 1 vote",
        Basis::ByMembers => {
            "A member group has 1 vote for each of its core seats, and any other seat has 1"
        }
        Basis::Fixed => "A seat has the number of votes set when it was admitted",
        Basis::ByContribution => {
            "A seat has as many votes as it committed to the last funding cycle"
        }
    };
    match weighting.cap {
        Some(cap) => format!("{basis}. No seat has more than {cap}."),
        None => format!("{basis}."),
    }
}

/// Describes what a procedure covers, and its stages.
pub fn procedure(named: &Words, procedure: &Procedure) -> String {
    let procedure = &sanitize::sanitized(procedure);
    let who = match &procedure.electorate {
        ElectorateKind::CoreSeats => String::new(),
        ElectorateKind::GroupSeats => " Only group seats decide.".to_owned(),
        ElectorateKind::Representatives => " Only representatives decide.".to_owned(),
        ElectorateKind::Role(name) => format!(" Only holders of the role {name} decide."),
    };
    let stages = procedure.stages.iter().map(|stage| match stage {
        Stage::Decide(decide) => round(decide),
        Stage::Delay { duration } => format!("Then it waits for {duration}."),
        Stage::Refer(refer) => oversight::refer(named, refer),
    });
    let stages: Vec<String> = stages.collect();
    let head = format!("{} ({}).{who}", procedure.name, covers(&procedure.covers));
    format!("{head}\n{}", indent(&stages.join(" ")))
}

fn covers(covers: &Covers) -> String {
    match covers {
        Covers::Everything {} => "everything else".to_owned(),
        Covers::Kinds(kinds) => {
            let kinds: Vec<String> = kinds
                .iter()
                .map(|kind| kind.as_str().replace('_', " "))
                .collect();
            list(&kinds, "nothing")
        }
        Covers::SpendsAbove(bar) => format!("payments above {}", coins(bar)),
    }
}

fn round(round: &Round) -> String {
    let end = match (round.early_finish, round.revoting) {
        (true, _) => "or until the remaining votes can't change the outcome",
        (false, true) => "and members can change their vote until then",
        (false, false) => "and never closes early",
    };
    format!(
        "{} Voting is open for {}, {end}.",
        round.rule.describe(),
        round.period
    )
}

fn translation(translation: &Translation) -> String {
    match translation {
        Translation::Split {} => "The group's vote is split the way its members voted.".to_owned(),
        Translation::Signal {
            threshold_missed,
            no_quorum,
        } => {
            let missed = match threshold_missed {
                ThresholdMissed::Abstain => "abstain",
                ThresholdMissed::No => "no",
            };
            let silent = match no_quorum {
                QuorumMissed::NotCast => "not cast",
                QuorumMissed::Abstain => "abstain",
            };
            format!(
                "The group's vote is yes if the proposal passes, no on a tie or more no than yes, {missed} with too \
                 few yes votes, and {silent} without a quorum."
            )
        }
    }
}
