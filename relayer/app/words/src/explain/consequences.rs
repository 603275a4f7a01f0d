//! Explains the consequences that a charter implies but doesn't state.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{Basis, CharterSpec, Covers, Procedure};
use folkmoot_rules::{Base, Consent, Count, Ratio, Rule, Silence, Threshold};

use super::procedure::may_cover;
use crate::say;
use crate::words::Words;

impl Words {
    pub(super) fn consequences(&self, charter: &CharterSpec) -> Vec<String> {
        let by = |kind| {
            let found = charter
                .procedures
                .iter()
                .find(|procedure| may_cover(&procedure.covers, kind));
            found.map_or_else(
                || say!(self, "nobody"),
                |procedure| self.quoted_name(&procedure.name),
            )
        };
        let mut lines = vec![
            say!(self, "follows-charter", by = by(ActionKind::AmendCharter)),
            say!(self, "follows-seats", by = by(ActionKind::Seats)),
            self.payments(charter),
            say!(self, "follows-what-pays"),
        ];
        lines.extend(self.ballots(charter));
        lines.extend((charter.weighting.basis != Basis::Equal).then(|| self.large_seats(charter)));
        lines.extend([say!(self, "follows-silence"), say!(self, "follows-anybody")]);
        lines
    }

    fn payments(&self, charter: &CharterSpec) -> String {
        let mut ways = Vec::new();
        for procedure in charter
            .procedures
            .iter()
            .filter(|one| may_cover(&one.covers, ActionKind::Spend))
        {
            ways.push(self.quoted_name(&procedure.name));
            if !matches!(procedure.covers, Covers::SpendsAbove(_)) {
                break;
            }
        }
        let smaller = ways.pop().unwrap_or_else(|| say!(self, "nobody"));
        if ways.is_empty() {
            say!(self, "follows-payments", by = smaller)
        } else {
            say!(
                self,
                "follows-payments-by-size",
                larger = self.either(ways),
                smaller = smaller
            )
        }
    }

    /// Explains the effects of a single objection, silence, abstentions and ties.
    fn ballots(&self, charter: &CharterSpec) -> Vec<String> {
        let rules = || {
            charter
                .procedures
                .iter()
                .filter_map(Procedure::round)
                .map(|round| round.rule)
        };
        let threshold = |holds: &dyn Fn(Threshold) -> bool| {
            rules().any(|rule| matches!(rule, Rule::Threshold(rule) if holds(rule)))
        };
        let consent = |holds: fn(Consent) -> bool| {
            rules().any(|rule| matches!(rule, Rule::Consent(rule) if holds(rule)))
        };
        let above_half = |rule: Threshold| rule.strict && rule.threshold == Ratio::HALF;
        let of_all = |rule: Threshold| rule.base == Base::Eligible || rule.count == Count::Both;
        let by_heads = |rule: Threshold| {
            charter.weighting.basis == Basis::Equal || rule.count != Count::Weight
        };
        let needs_both = |rule| matches!(rule, Rule::Threshold(rule) if above_half(rule) && of_all(rule) && by_heads(rule));
        self.messages_if([
            ("follows-both", rules().all(needs_both)),
            (
                "follows-one-stops",
                consent(|rule| rule.max_objections == 0),
            ),
            (
                "follows-lazy",
                consent(|rule| rule.silence == Silence::Lazy),
            ),
            ("follows-tie", threshold(&above_half)),
            ("follows-abstaining", threshold(&|rule| !of_all(rule))),
            ("follows-like-no", threshold(&of_all)),
            ("follows-too-few", true),
        ])
    }

    /// Explains what a seat with a large weight can decide alone.
    fn large_seats(&self, charter: &CharterSpec) -> String {
        let by_weight = |procedure: &&Procedure| matches!(procedure.round().map(|round| round.rule), Some(Rule::Threshold(rule)) if rule.count == Count::Weight);
        let names = charter
            .procedures
            .iter()
            .filter(by_weight)
            .map(|procedure| self.quoted_name(&procedure.name));
        match names.reduce(|first, last| self.list([first, last])) {
            Some(names) => say!(self, "follows-large-alone", names = names),
            None => say!(self, "follows-never-alone"),
        }
    }
}
