//! Describes changes to named rules and bylaws. It needs no earlier version, so it also suits minutes and other groups.

use folkmoot_api::changes::{Bylaw, BylawChange, ProcedureSetting, RuleChange, with_quorum};
use folkmoot_api::charter::{Covers, Delegating, Procedure, UPSTREAM};
use folkmoot_rules::{Ratio, Resolving, Rule, Seconds};

use super::membership::weighting_key;
use crate::say;
use crate::words::Words;

impl Words {
    /// Says what each changed rule becomes, with one entry for each change.
    pub fn rule_changes(&self, changes: &[RuleChange]) -> Vec<String> {
        changes
            .iter()
            .map(|change| self.rule_change(change))
            .collect()
    }

    /// Says what each changed bylaw becomes.
    pub fn bylaw_changes(&self, changes: &[BylawChange]) -> Vec<String> {
        changes
            .iter()
            .map(|change| self.bylaw(&change.to))
            .collect()
    }

    /// Describes one setting of the bylaws, including one that is switched off.
    #[rustfmt::skip]
    pub fn bylaw(&self, bylaw: &Bylaw) -> String {
        let secrecy = |is_secret: bool, kinds: String| {
            say!(self, if is_secret { "bylaws-secret" } else { "bylaws-not-secret" }, kinds = kinds)
        };
        match bylaw {
            Bylaw::BallotBox(address) => say!(self, "bylaws-box", address = self.foreign(address)),
            Bylaw::Notice(time) => self.timed("bylaws-notice-period", *time),
            Bylaw::NoticeFor(kind, true) => say!(self, "bylaws-needs-notice", kinds = self.term("kind", kind.as_str())),
            Bylaw::NoticeFor(kind, false) => say!(self, "bylaws-no-notice", kinds = self.term("kind", kind.as_str())),
            Bylaw::Counting(time) => self.timed("bylaws-counting", *time),
            Bylaw::SecretFor(kind, is_secret) => secrecy(*is_secret, self.term("kind", kind.as_str())),
            Bylaw::SecretElections(is_secret) => secrecy(*is_secret, say!(self, "bylaws-elections")),
            Bylaw::SecretUpstream(is_secret) => secrecy(*is_secret, say!(self, "bylaws-joint-decisions")),
            Bylaw::SecretOnDemand(Some(share)) => say!(self, "bylaws-demand", share = self.bar(*share, false)),
            Bylaw::SecretOnDemand(None) => say!(self, "bylaws-no-demand"),
            Bylaw::MinSupport(share) => say!(self, "bylaws-min-support", share = self.bar(*share, false)),
            Bylaw::MaxProxies(count) => say!(self, "bylaws-proxies", count = *count),
            Bylaw::Recusal(true) => say!(self, "bylaws-recusal"),
            Bylaw::Recusal(false) => say!(self, "bylaws-no-recusal"),
            other => self.foreign(&format!("{other:?}")),
        }
    }

    #[rustfmt::skip]
    fn rule_change(&self, change: &RuleChange) -> String {
        match change {
            RuleChange::Procedure { name, set } if name == UPSTREAM => format!("{}: {}", say!(self, "upstream"), self.setting(set)),
            RuleChange::Procedure { name, set } => say!(self, "set-procedure", name = self.quoted_name(name), text = self.setting(set)),
            RuleChange::AddProcedure { procedure, before } => {
                say!(self, "set-new-procedure", name = self.quoted_name(before), text = self.whole_procedure(procedure))
            }
            RuleChange::Procedures(procedures) => {
                let texts: Vec<_> = procedures.iter().map(|procedure| self.whole_procedure(procedure)).collect();
                say!(self, "set-procedures", text = texts.join(" "))
            }
            RuleChange::SpecialRules { from, to } => self.special_rules_change(from, to),
            RuleChange::Role(role) => self.role(role).join(" "),
            RuleChange::RemoveRole(name) => say!(self, "set-no-role", name = self.quoted_name(name)),
            RuleChange::Weighting(weighting) => {
                let mut lines = vec![say!(self, weighting_key(weighting.basis))];
                lines.extend(weighting.cap.map(|cap| say!(self, "weight-cap", cap = cap)));
                lines.join(" ")
            }
            RuleChange::Translation(translation) => self.translation(&Rule::majority(), translation).join(" "),
            RuleChange::RelayBuffer(time) => self.timed("below-asked", *time),
            RuleChange::ExecutionWindow(time) => self.timed("execution-window", *time),
            RuleChange::GroupAccounts(accounts) => self.joined_or(&self.trust(accounts, &[]), "set-no-accounts"),
            RuleChange::KeyNotice(time) if time.is_zero() => say!(self, "wallets-at-once"),
            RuleChange::KeyNotice(time) => self.timed("wallets-later", *time),
            RuleChange::WeightNotice(time) => say!(self, "weight-changes", rise = self.timed("rise-later", *time)),
            RuleChange::TrustedCode(code) => self.joined_or(&self.trust(&[], code), "set-no-code"),
            RuleChange::Sunset(sunset) => self.joined_or(&self.ending(*sunset, None), "set-no-sunset"),
            RuleChange::Heir(heir) => self.joined_or(&self.ending(None, heir.as_deref()), "set-no-heir"),
            RuleChange::Admission(Some(admission)) => format!("{}: {}", say!(self, "admission"), self.admission(admission).join(" ")),
            RuleChange::Admission(None) => say!(self, "set-no-admission"),
            RuleChange::ContributionDenom(Some(denom)) => say!(self, "weight-denom", denom = self.denomination(denom)),
            RuleChange::ContributionDenom(None) => say!(self, "set-no-denom"),
            RuleChange::ConcernsToExtend(count) => say!(self, "houses-concerns", count = *count),
            RuleChange::CoreLimit(limit) => self.joined_or(&self.roles(&[], *limit), "set-no-core-limit"),
            RuleChange::Delegation(Delegating::Nowhere) => say!(self, "set-no-delegation"),
            RuleChange::Delegation(Delegating::InVotes) => ["delegating", "delegating-in-votes"].map(|key| say!(self, key)).join(" "),
            RuleChange::Delegation(Delegating::Everywhere) => ["delegating", "delegating-everywhere"].map(|key| say!(self, key)).join(" "),
            other => self.foreign(&format!("{other:?}")),
        }
    }

    #[rustfmt::skip]
    fn setting(&self, setting: &ProcedureSetting) -> String {
        match setting {
            ProcedureSetting::Rule(Rule::Threshold(rule)) => say!(self, "set-threshold", yes = self.needed_yes(rule)),
            ProcedureSetting::Rule(consent) => self.rule(&with_quorum(*consent, None)),
            ProcedureSetting::Quorum(None | Some(Ratio::LEAST)) => say!(self, "set-no-quorum"),
            ProcedureSetting::Quorum(Some(share)) => say!(self, "rule-quorum", quorum = self.bar(*share, false)),
            ProcedureSetting::Period(time) => self.timed("set-period", *time),
            ProcedureSetting::EarlyFinish(true) => say!(self, "set-early-finish"),
            ProcedureSetting::EarlyFinish(false) => say!(self, "set-no-early-finish"),
            ProcedureSetting::Revoting(true) => say!(self, "set-revoting"),
            ProcedureSetting::Revoting(false) => say!(self, "set-no-revoting"),
            ProcedureSetting::Resolving(Some(resolving)) => self.resolving_period(resolving),
            ProcedureSetting::Resolving(None) => say!(self, "set-no-resolving"),
            ProcedureSetting::Covers(covers) => self.decides(covers),
            ProcedureSetting::Electorate(kind) => self.voters(kind),
            ProcedureSetting::Proposers(proposers) => self.proposers(proposers, &Covers::Everything {}),
            ProcedureSetting::LaterStages(stages) => self.joined_or(&self.stages(stages, None), "set-no-stages"),
            other => self.foreign(&format!("{other:?}")),
        }
    }

    fn resolving_period(&self, resolving: &Resolving) -> String {
        let left = self.timed("set-resolving", resolving.period);
        self.fallback(&resolving.fallback, left)
    }

    fn whole_procedure(&self, procedure: &Procedure) -> String {
        let mut lines = self.procedure(1, procedure, None).lines;
        lines.insert(0, self.decides(&procedure.covers));
        say!(
            self,
            "set-procedure",
            name = self.quoted_name(&procedure.name),
            text = lines.join(" ")
        )
    }

    fn decides(&self, covers: &Covers) -> String {
        // From the second position on, a procedure that covers everything is described as covering "everything else".
        say!(
            self,
            "set-covers",
            kinds = self.coverage(2, covers, Self::rule_amount)
        )
    }

    fn timed(&self, key: &str, time: Seconds) -> String {
        say!(self, key, time = self.time(time))
    }

    fn joined_or(&self, lines: &[String], key_if_empty: &str) -> String {
        match lines {
            [] => say!(self, key_if_empty),
            _ => lines.join(" "),
        }
    }
}
