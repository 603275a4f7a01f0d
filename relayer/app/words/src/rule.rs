//! Describes a voting rule in a sentence or two.

use folkmoot_rules::{Base, Consent, Count, Ratio, Rule, Silence, Threshold};

use crate::say;
use crate::words::Words;

impl Words {
    /// Describes what it takes to pass under a rule.
    pub fn rule(&self, rule: &Rule) -> String {
        match rule {
            Rule::Threshold(rule) => self.threshold(rule),
            Rule::Consent(rule) => self.consent(rule),
        }
    }

    /// Describes the share that must say Yes.
    pub(crate) fn needed_yes(&self, rule: &Threshold) -> String {
        let share = |of| self.share(rule.threshold, rule.strict, of);
        let (weight, seats) = match rule.base {
            Base::Cast => ("of-weight-cast", "of-seats-cast"),
            Base::Eligible => ("of-all-weight", "of-all-seats"),
        };
        match rule.count {
            Count::Weight => share(weight),
            Count::Seats => share(seats),
            Count::Both => say!(
                self,
                "rule-and-of",
                first = share(weight),
                last = share("of-all-seats")
            ),
        }
    }

    fn threshold(&self, rule: &Threshold) -> String {
        let yes = self.needed_yes(rule);
        if rule.quorum == Ratio::LEAST {
            return format!(
                "{} {}",
                say!(self, "set-threshold", yes = yes),
                say!(self, "set-no-quorum")
            );
        }
        let quorum = |of| self.share(rule.quorum, false, of);
        let present = match rule.count {
            Count::Weight => quorum("of-all-weight"),
            Count::Seats => quorum("of-all-seats"),
            Count::Both => self.list([quorum("of-all-weight"), quorum("of-all-seats")]),
        };
        let compares_votes = matches!((rule.count, rule.base), (Count::Weight, Base::Cast));
        if compares_votes && rule.strict && rule.threshold == Ratio::HALF {
            say!(self, "rule-simple-majority", quorum = present)
        } else {
            say!(self, "rule-threshold", yes = yes, quorum = present)
        }
    }

    fn consent(&self, rule: &Consent) -> String {
        let block = if rule.abstain { "block" } else { "objection" };
        let mut head = match rule.max_objections {
            0 => self.term("rule-no", block),
            count => say!(self, format!("rule-at-most-{block}"), count = count),
        };
        head.extend(
            rule.max_stand_asides
                .map(|count| say!(self, "rule-stand-asides", count = count)),
        );
        let mut sentences = vec![match rule.min_yes {
            Some(share) => say!(
                self,
                "rule-min-yes",
                head = head,
                yes = self.share(share, true, "of-all-weight")
            ),
            None => say!(self, "rule-any-yes", head = head),
        }];
        if rule.max_objections > 0 {
            if rule.min_seats > 1 {
                sentences.push(say!(
                    self,
                    format!("rule-min-seats-{block}"),
                    count = rule.min_seats
                ));
            }
            sentences.push(self.term("rule-concerned", block));
        }
        sentences.extend(match rule.silence {
            Silence::AllMustAnswer => Some(say!(self, "rule-all-answer")),
            Silence::Lazy => Some(say!(self, "rule-lazy")),
            Silence::MinBallots(count) => {
                (count > 1).then(|| say!(self, "rule-min-ballots", count = count))
            }
        });
        let quorum = rule
            .quorum
            .filter(|quorum| *quorum != Ratio::LEAST)
            .map(|quorum| self.share(quorum, false, "of-all-weight"));
        sentences.extend(quorum.map(|quorum| say!(self, "rule-quorum", quorum = quorum)));
        sentences.join(" ")
    }

    /// Describes a share of a total. `of` is the catalog key for the total.
    fn share(&self, ratio: Ratio, strict: bool, of: &str) -> String {
        if ratio.is_one() && !strict {
            self.term("all", of)
        } else {
            format!("{} {}", self.bar(ratio, strict), say!(self, of))
        }
    }

    /// Names a share exactly, such as `half`, `62.5%` or `4/7`.
    pub fn fraction(&self, ratio: Ratio) -> String {
        let key = format!("ratio-{}-{}", ratio.numerator(), ratio.denominator());
        match ratio.denominator() {
            _ if self.knows(&key) => say!(self, key),
            100 => say!(self, "ratio-percent", percent = ratio.numerator()),
            whole @ (1 | 1_000 | 10_000) => self.percentage(ratio.numerator().into(), whole.into()),
            _ => ratio.to_string(),
        }
    }

    /// Describes a threshold, such as `more than half` or `at least 60%`.
    pub(crate) fn bar(&self, ratio: Ratio, strict: bool) -> String {
        let share = self.fraction(ratio);
        say!(
            self,
            if strict { "more-than" } else { "at-least" },
            share = share
        )
    }
}

#[cfg(test)]
mod tests {
    use folkmoot_rules::{Preset, Rule};

    use crate::Words;

    #[test]
    fn each_preset_is_described_exactly() {
        let table = [
            (
                Rule::majority(),
                "Passes with more Yes than No votes. Quorum: at least half of all eligible votes, \
                 including abstentions.",
            ),
            (
                Rule::majority_of_all(),
                "Passes if more than half of all eligible votes say Yes. Quorum: at least half of all \
                 eligible votes, including abstentions.",
            ),
            (
                Rule::supermajority(),
                "Passes if at least 66% of the votes for or against say Yes. Quorum: at least half of all \
                 eligible votes, including abstentions.",
            ),
            (
                Rule::two_thirds(),
                "Passes if at least two thirds of the votes for or against say Yes. Quorum: at least half \
                 of all eligible votes, including abstentions.",
            ),
            (
                Rule::three_quarters(),
                "Passes if at least three quarters of the votes for or against say Yes. Quorum: at least \
                 half of all eligible votes, including abstentions.",
            ),
            (
                Rule::double_majority(),
                "Passes if more than half of the votes for or against and more than half of all eligible members \
                 say Yes. Quorum: at least half of all eligible votes and at least half of all eligible \
                 members, including abstentions.",
            ),
            (
                Rule::unanimity(),
                "Passes if all eligible members say Yes. Quorum: all eligible members, including \
                 abstentions.",
            ),
            (
                Preset::Consensus.rule(),
                "Passes if nobody blocks and someone says Yes. Quorum: at least half of all eligible \
                 votes.",
            ),
            (
                Preset::ConsensusMinusOne.rule(),
                "Passes if at most one member blocks and more than half of all eligible votes say Yes. With fewer \
                 than 4 eligible members, every block counts. A block always counts if the proposal would remove \
                 that member or change their membership. Quorum: at least half of all eligible votes.",
            ),
            (
                Preset::SociocraticCircles.rule(),
                "Passes if nobody objects and someone says Yes. Silence counts as consent if a member other than \
                 the proposer says Yes. Quorum: at least half of all eligible votes.",
            ),
        ];
        for (rule, words) in table {
            assert_eq!(Words::default().rule(&rule), words);
        }
    }
}
