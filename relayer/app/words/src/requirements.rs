//! Explains which of a rule's requirements a tally meets, and how many more votes it needs.

use folkmoot_rules::{
    BallotOptions, Base, Consent, Count, Electorate, Measure, Outcome, Ratio, Rule, Silence, Tally,
    Threshold, UNITS_PER_WEIGHT, early_outcome, outcome,
};

use crate::say;
use crate::words::Words;

/// One requirement of a voting rule. A proposal passes if and only if it meets all of them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Test {
    /// The requirement's label, such as the quorum.
    pub name: String,
    /// Whether the tally currently satisfies the requirement.
    pub is_met: bool,
    /// The actual and the required value.
    pub detail: String,
}

/// Ballots counted by weight or by seats.
struct Counted<'a> {
    by: &'static str,
    measure: &'a Measure,
    all: u128,
    /// The size of one seat, or of a weight of 1, in the units of `measure`.
    unit: u128,
}

impl<'a> Counted<'a> {
    fn weight(electorate: &Electorate, tally: &'a Tally) -> Self {
        let by = if is_alike(electorate) {
            "votes"
        } else {
            "weight"
        };
        Self {
            by,
            measure: &tally.weight,
            all: electorate.units(),
            unit: UNITS_PER_WEIGHT,
        }
    }

    fn seats(electorate: &Electorate, tally: &'a Tally) -> Self {
        Self {
            by: "seats",
            measure: &tally.seats,
            all: electorate.seats.into(),
            unit: 1,
        }
    }
}

/// Whether every seat has a weight of 1, in which case both measures agree.
fn is_alike(electorate: &Electorate) -> bool {
    electorate.weight == u64::from(electorate.seats)
}

impl Words {
    /// Checks a tally against each requirement of the rule.
    pub fn tests(&self, rule: &Rule, electorate: &Electorate, tally: &Tally) -> Vec<Test> {
        let (weight, seats) = (
            Counted::weight(electorate, tally),
            Counted::seats(electorate, tally),
        );
        let Threshold {
            quorum,
            threshold,
            strict,
            base,
            count,
        } = match rule {
            Rule::Threshold(rule) => *rule,
            Rule::Consent(rule) => return self.consent_tests(rule, electorate, tally),
        };
        let counted = match count {
            Count::Weight => vec![(weight, base)],
            Count::Seats => vec![(seats, base)],
            Count::Both => vec![(weight, base), (seats, Base::Eligible)],
        };
        let of = |(counted, base)| {
            [
                self.quorum_test(quorum, &counted),
                self.share_test(threshold, strict, base, &counted),
            ]
        };
        counted.into_iter().flat_map(of).collect()
    }

    fn quorum_test(
        &self,
        quorum: Ratio,
        Counted {
            by,
            measure,
            all,
            unit,
        }: &Counted<'_>,
    ) -> Test {
        let needed = least(all / unit, |present| {
            quorum.reached_by(present * unit, *all)
        });
        let present = self.weight(measure.present() * (UNITS_PER_WEIGHT / unit));
        Test {
            name: self.term("test-quorum", by),
            is_met: measure.present() > 0 && quorum.reached_by(measure.present(), *all),
            detail: say!(self, "test-of-needed", has = present, needed = needed),
        }
    }

    fn share_test(
        &self,
        share: Ratio,
        strict: bool,
        base: Base,
        Counted {
            by, measure, all, ..
        }: &Counted<'_>,
    ) -> Test {
        let (key, base) = match base {
            Base::Cast => ("test-share-of-cast", measure.cast()),
            Base::Eligible => ("test-share-of-all", *all),
        };
        let is_enough = if strict {
            share.exceeded_by(measure.yes, base)
        } else {
            share.reached_by(measure.yes, base)
        };
        Test {
            name: self.term("test-share", by),
            is_met: measure.yes > 0 && is_enough,
            detail: say!(
                self,
                key,
                has = self.percentage(measure.yes, base.max(1)),
                needed = self.bar(share, strict)
            ),
        }
    }

    fn consent_tests(&self, rule: &Consent, electorate: &Electorate, tally: &Tally) -> Vec<Test> {
        let (weight, seats) = (Counted::weight(electorate, tally), &tally.seats);
        let at_least = |name: &str, has: u128, needed: u32| Test {
            name: say!(self, name),
            is_met: has >= needed.into(),
            detail: say!(self, "test-of-needed", has = has, needed = needed),
        };
        let at_most = |name: &str, has: u128, allowed: u32| Test {
            name: say!(self, name),
            is_met: has <= allowed.into(),
            detail: say!(self, "test-of-allowed", has = has, allowed = allowed),
        };
        let own_yes = u128::from(tally.proposer_yes && electorate.seats > 1);
        let silence = match rule.silence {
            Silence::AllMustAnswer => {
                Some(at_least("test-answers", seats.present(), electorate.seats))
            }
            Silence::MinBallots(count) => (count > 1)
                .then(|| at_least("test-answers", seats.present(), count.min(electorate.seats))),
            Silence::Lazy => Some(at_least(
                "test-other-yes",
                seats.yes.saturating_sub(own_yes),
                1,
            )),
        };
        let all = [
            rule.quorum.map(|quorum| self.quorum_test(quorum, &weight)),
            silence,
            Some(at_most(
                "test-objections",
                seats.block,
                rule.passes_over(electorate.seats),
            )),
            (tally.concerned_objections > 0)
                .then(|| at_most("test-concerned", tally.concerned_objections.into(), 0)),
            rule.max_stand_asides
                .map(|allowed| at_most("test-stand-asides", seats.stand_aside, allowed)),
            Some(match rule.min_yes {
                Some(share) => self.share_test(share, true, Base::Eligible, &weight),
                None => at_least("test-yes", seats.yes, 1),
            }),
        ];
        all.into_iter().flatten().collect()
    }

    /// Says how many more yes votes an undecided proposal needs if nobody else votes.
    pub fn missing_yes(
        &self,
        rule: &Rule,
        electorate: &Electorate,
        tally: &Tally,
    ) -> Option<String> {
        self.missing_yes_from(
            ["more-seats", "more-seats-consent"],
            rule,
            electorate,
            tally,
        )
    }

    /// Like [`Words::missing_yes`], where every voter is a group.
    pub fn missing_yes_of_groups(
        &self,
        rule: &Rule,
        electorate: &Electorate,
        tally: &Tally,
    ) -> Option<String> {
        self.missing_yes_from(
            ["more-groups", "more-groups-consent"],
            rule,
            electorate,
            tally,
        )
    }

    fn missing_yes_from(
        &self,
        [yes_key, consent_key]: [&str; 2],
        rule: &Rule,
        electorate: &Electorate,
        tally: &Tally,
    ) -> Option<String> {
        if early_outcome(rule, electorate, tally) != Outcome::Undecided {
            return None;
        }
        let passes = |extra_units: u128, extra_seats: u128| {
            let mut next = *tally;
            next.weight.yes = next.weight.yes.saturating_add(extra_units);
            next.seats.yes = next.seats.yes.saturating_add(extra_seats);
            outcome(rule, electorate, &next) == Outcome::Passed
        };
        let (units, seats) = tally.silent(electorate);
        if passes(0, 0) {
            return Some(say!(self, "needs-nothing"));
        }
        if !passes(units, seats) {
            return None;
        }
        let weight = least(units.div_ceil(UNITS_PER_WEIGHT), |more| {
            passes(more.saturating_mul(UNITS_PER_WEIGHT).min(units), seats)
        });
        let heads = least(seats, |more| passes(units, more));
        let (voters_key, weight_key) = match rule.ballot_options() {
            BallotOptions::Circle => (consent_key, "more-weight-consent"),
            BallotOptions::Vote | BallotOptions::Consensus => (yes_key, "more-weight"),
        };
        let more_seats = |count: u128| say!(self, voters_key, count = count);
        let more_weight = say!(self, weight_key, count = weight);
        let counted = match rule {
            Rule::Threshold(threshold) => threshold.count,
            // The quorum counts weight, and consent counts seats.
            Rule::Consent(_) => Count::Both,
        };
        let more = match counted {
            _ if is_alike(electorate) => more_seats(weight.max(heads)),
            Count::Seats => more_seats(heads),
            Count::Weight => more_weight,
            Count::Both => self.list([more_weight, more_seats(heads)]),
        };
        Some(say!(self, "needs-more", more = more))
    }
}

/// Finds the smallest number up to `most` for which `enough` holds. `enough` must be monotonic, and hold for `most`.
pub fn least(most: u128, enough: impl Fn(u128) -> bool) -> u128 {
    let (mut low, mut high) = (0, most);
    while low < high {
        let middle = low.midpoint(high);
        if enough(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

#[cfg(test)]
mod tests {
    use folkmoot_rules::{Preset, Voter};

    use super::*;

    #[test]
    fn all_requirements_are_met_exactly_when_the_proposal_passes() {
        const WEIGHTS: [u64; 4] = [1, 1, 2, 5];
        let (words, electorate) = (
            Words::default(),
            Electorate {
                weight: 9,
                seats: 4,
            },
        );
        for rule in Preset::ALL.map(Preset::rule) {
            let choices = rule.ballot_options().choices();
            let ways = choices.len() + 1;
            for case in 0..ways.pow(4) {
                let mut tally = Tally::default();
                for (seat, weight) in (0..).zip(WEIGHTS) {
                    if let Some(choice) = choices.get(case / ways.pow(seat) % ways) {
                        let voter = Voter {
                            is_proposer: seat == 3,
                            is_concerned: seat == 0,
                        };
                        tally
                            .cast(voter, None, folkmoot_rules::Counted::own(*choice, weight))
                            .unwrap();
                    }
                }
                let tests = words.tests(&rule, &electorate, &tally);
                let passes = outcome(&rule, &electorate, &tally) == Outcome::Passed;
                assert_eq!(
                    tests.iter().all(|test| test.is_met),
                    passes,
                    "{rule:?} {tally:?} {tests:?}"
                );
            }
        }
    }
}
