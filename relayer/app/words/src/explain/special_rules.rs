//! Explains special rules: the votes on particular matters, an office's powers with their limits, and who calls meetings.

use folkmoot_api::charter::ElectorateKind;
use folkmoot_api::special_rules::{APPEAL_WAIT, Calling, SpecialRule, SpecialRules, Topic};
use folkmoot_rules::Seconds;

use super::Section;
use crate::say;
use crate::words::Words;

impl Words {
    /// Names a matter in lower case, without its limits.
    pub fn topic(&self, topic: &Topic) -> String {
        match topic {
            Topic::Admit => say!(self, "matter-admit"),
            Topic::Suspend => say!(self, "matter-suspend"),
            Topic::Expel => say!(self, "matter-expel"),
            Topic::Elect => say!(self, "matter-elect"),
            Topic::Handover => say!(self, "matter-handover"),
            Topic::Recall => say!(self, "matter-recall"),
            Topic::Statement => say!(self, "kind-statement"),
            Topic::Vacancies => say!(self, "matter-vacancies"),
            Topic::Officers(roles) => {
                let roles = self.list(roles.iter().map(|role| self.quoted_name(role)));
                say!(self, "matter-officers", roles = roles)
            }
            Topic::JointVote(group) => {
                let name = self
                    .names
                    .as_ref()
                    .and_then(|names| names.of_address(&self.group, group));
                let group = name.map_or_else(|| self.foreign(group), |name| self.quoted(name));
                say!(self, "matter-joint-vote", group = group)
            }
            Topic::Pay { .. } => say!(self, "matter-pay"),
            other => self.foreign(&format!("{other:?}")),
        }
    }

    /// Names a rule by its matters, for a heading. A rule that only a proposer can choose has its own name.
    pub fn special_rule_title(&self, rule: &SpecialRule) -> String {
        if rule.topics.is_empty() {
            return self.preset_label(&rule.name);
        }
        // An early handover is a detail of elections.
        let is_detail = |topic: &Topic| *topic == Topic::Handover && rule.has(&Topic::Elect);
        let matters = rule.topics.iter().filter(|topic| !is_detail(topic));
        self.capitalised(&self.list(matters.map(|topic| self.topic(topic))))
    }

    /// Starts a phrase with a capital letter.
    pub fn capitalised(&self, phrase: &str) -> String {
        let mut letters = phrase.chars();
        let first = letters.next().into_iter().flat_map(char::to_uppercase);
        first.chain(letters).collect()
    }

    /// Returns a sentence for each limit of an office's rule.
    pub fn office_limits(&self, rule: &SpecialRule) -> Vec<String> {
        let mut lines = Vec::new();
        if rule.office.is_none() {
            return lines;
        }
        if let Some((each, total)) = rule.payment_limits() {
            lines.push(say!(
                self,
                "power-pay",
                each = self.money(each),
                total = self.money(&total.amount),
                time = self.time(total.period)
            ));
        }
        let admits = rule.has(&Topic::Admit);
        let removes = rule.has(&Topic::Suspend) || rule.has(&Topic::Expel);
        if admits {
            lines.push(say!(self, "power-admit", count = rule.people_per_year));
        }
        if removes {
            lines.push(say!(self, "power-remove", count = rule.people_per_year));
        }
        if admits || removes {
            lines.push(say!(self, "power-appeal", time = self.time(APPEAL_WAIT)));
        }
        if rule.has(&Topic::Vacancies) {
            lines.push(say!(self, "power-vacancies"));
        }
        if rule
            .topics
            .iter()
            .any(|topic| matches!(topic, Topic::JointVote(_)))
        {
            lines.push(say!(self, "power-joint-vote"));
        }
        lines
    }

    /// Says who calls meetings, with what notice, and how many members can demand one.
    pub fn calling(&self, rule: Option<&Calling>) -> Vec<String> {
        let usual = Calling::default();
        let rule = rule.unwrap_or(&usual);
        let mut lines = Vec::new();
        if rule.callers.is_empty() {
            lines.push(say!(self, "calling-anybody"));
        } else {
            let roles = self.either(rule.callers.iter().map(|role| self.quoted_name(role)));
            lines.push(say!(self, "calling-roles", roles = roles));
        }
        if rule.notice > 0 {
            lines.push(say!(
                self,
                "calling-notice",
                time = self.time(Seconds(rule.notice))
            ));
        }
        let share = rule.demand_share.map(|share| self.bar(share, false));
        lines.extend(match (share, rule.demand_members) {
            (Some(share), Some(count)) => Some(say!(
                self,
                "calling-demand-both",
                share = share,
                count = count
            )),
            (Some(share), None) => Some(say!(self, "calling-demand-share", share = share)),
            (None, Some(count)) => Some(say!(self, "calling-demand-count", count = count)),
            (None, None) => None,
        });
        lines
    }

    /// Explains every setting, so that two records differ exactly where their explanations do.
    pub fn explain_special(&self, rules: &SpecialRules) -> Vec<Section> {
        let mut sections: Vec<_> = rules
            .rules
            .iter()
            .map(|rule| self.special_rule(rule))
            .collect();
        let cap = rules
            .quorum_cap
            .map(|count| say!(self, "quorum-cap", count = count));
        let staying = rules
            .holdover
            .iter()
            .map(|role| say!(self, "rules-holdover", role = self.quoted_name(role)));
        let calling = rules.calling.as_ref().map(|rule| self.calling(Some(rule)));
        for (title, lines) in [
            ("rules-quorum-heading", cap.into_iter().collect::<Vec<_>>()),
            ("rules-terms-heading", staying.collect()),
            ("page-meetings", calling.unwrap_or_default()),
        ] {
            if !lines.is_empty() {
                let title = say!(self, title);
                sections.push(Section { title, lines });
            }
        }
        sections
    }

    /// Says what each changed part becomes, and which parts end.
    pub(super) fn special_rules_change(&self, from: &SpecialRules, to: &SpecialRules) -> String {
        let old = self.explain_special(from);
        let new = self.explain_special(to);
        let mut sentences = Vec::new();
        for section in new.iter().filter(|section| !old.contains(section)) {
            sentences.push(format!("{}: {}", section.title, section.lines.join(" ")));
        }
        for section in &old {
            if new.iter().all(|kept| kept.title != section.title) {
                sentences.push(say!(
                    self,
                    "special-rule-ends",
                    text = section.lines.join(" ")
                ));
            }
        }
        sentences.join(" ")
    }

    fn matters(&self, rule: &SpecialRule) -> String {
        self.list(rule.topics.iter().map(|topic| self.topic(topic)))
    }

    /// Explains one rule.
    pub fn special_rule(&self, rule: &SpecialRule) -> Section {
        let mut lines = Vec::new();
        if rule.topics.is_empty() {
            lines.push(say!(self, "rule-is-optional"));
        } else {
            lines.push(say!(
                self,
                "special-rule-covers",
                matters = self.matters(rule)
            ));
        }
        if let Some(office) = &rule.office {
            lines.push(self.voters(&ElectorateKind::Role(office.clone())));
            lines.extend(self.office_limits(rule));
            let is_joint_vote = |topic: &Topic| matches!(topic, Topic::JointVote(_));
            if rule.topics.iter().any(is_joint_vote) {
                lines.push(say!(self, "power-joint-vote-returns"));
                if !rule.topics.iter().all(is_joint_vote) {
                    lines.push(say!(self, "power-members-keep-others"));
                }
            } else {
                lines.push(say!(self, "power-members-keep"));
            }
        }
        lines.extend(self.round(&rule.round, None));
        Section {
            title: self.special_rule_name(rule),
            lines,
        }
    }

    /// An office's further rules are stored with a number, which tells a member nothing.
    fn special_rule_name(&self, rule: &SpecialRule) -> String {
        match rule.name.rsplit_once(' ') {
            Some((office, number))
                if rule.office.as_deref() == Some(office) && number.parse::<u32>().is_ok() =>
            {
                say!(
                    self,
                    "special-rule-name-for",
                    name = self.quoted_name(office),
                    matters = self.matters(rule)
                )
            }
            _ => say!(
                self,
                "special-rule-name",
                name = self.quoted_name(&rule.name)
            ),
        }
    }
}
