//! Computes the outcome of a tally, both at the deadline and early.

use crate::rule::{Base, Count, Rule, Threshold};
use crate::tally::{Measure, Tally};
use crate::vocabulary::{Electorate, Outcome};

/// Returns the outcome at the deadline, when seats without a ballot count as not voting.
#[must_use]
pub fn outcome(rule: &Rule, electorate: &Electorate, tally: &Tally) -> Outcome {
    let threshold = match rule {
        Rule::Threshold(threshold) => threshold,
        Rule::Consent(consent) => return consent.outcome(electorate, tally),
    };
    let views = views(threshold, electorate, tally);
    if !views
        .iter()
        .all(|view| view.has_quorum(threshold, view.cast.present()))
    {
        Outcome::NoQuorum
    } else if views.iter().all(|view| view.passes(threshold, &view.cast)) {
        Outcome::Passed
    } else {
        Outcome::Rejected
    }
}

/// Returns the outcome if no remaining vote can change it, and otherwise [`Outcome::Undecided`]. A seat is still open
/// if it hasn't voted, or if a delegate voted for it. The first can make any choice or none, and the second any choice.
///
/// A Yes never lowers the share of Yes and a No never raises it, by weight or by seats. So the worst case is that all
/// open seats vote No, and the best that all vote Yes. The worst case for the quorum is that nobody else votes.
#[must_use]
pub fn early_outcome(rule: &Rule, electorate: &Electorate, tally: &Tally) -> Outcome {
    let threshold = match rule {
        Rule::Threshold(threshold) => threshold,
        // A seat that hasn't voted, or whose delegate voted for it, can still block.
        Rule::Consent(_) if !tally.has_all(electorate) => return Outcome::Undecided,
        Rule::Consent(consent) => return consent.outcome(electorate, tally),
    };
    let views = views(threshold, electorate, tally);
    let all = |holds: &dyn Fn(&View) -> bool| views.iter().all(holds);
    if !all(&|view| view.has_quorum(threshold, view.cast.present().saturating_add(view.silent))) {
        Outcome::NoQuorum
    } else if !all(&|view| view.has_quorum(threshold, view.cast.present())) {
        Outcome::Undecided
    } else if all(&|view| view.passes(threshold, &view.if_open_say_no())) {
        Outcome::Passed
    } else if all(&|view| view.passes(threshold, &view.if_open_say_yes())) {
        Outcome::Undecided
    } else {
        Outcome::Rejected
    }
}

/// The tally in one of the units that a rule counts, either weight or seats.
pub(crate) struct View {
    cast: Measure,
    all: u128,
    silent: u128,
    /// The part of `cast` that delegates cast, which can still change.
    carried: Measure,
    base: Base,
}

pub(crate) fn views(rule: &Threshold, electorate: &Electorate, tally: &Tally) -> Vec<View> {
    let (silent_units, silent_seats) = tally.silent(electorate);
    let weight = View {
        cast: tally.weight,
        all: electorate.units(),
        silent: silent_units,
        carried: tally.carried.weight,
        base: rule.base,
    };
    let seats = |base| View {
        cast: tally.seats,
        all: electorate.seats.into(),
        silent: silent_seats,
        carried: tally.carried.seats,
        base,
    };
    match rule.count {
        Count::Weight => vec![weight],
        Count::Seats => vec![seats(rule.base)],
        Count::Both => vec![weight, seats(Base::Eligible)],
    }
}

impl View {
    /// An empty electorate never has a quorum, whatever the ratio.
    fn has_quorum(&self, rule: &Threshold, present: u128) -> bool {
        present > 0 && rule.quorum.reached_by(present, self.all)
    }

    fn passes(&self, rule: &Threshold, cast: &Measure) -> bool {
        let base = match self.base {
            Base::Cast => cast.cast(),
            Base::Eligible => self.all,
        };
        let enough = if rule.strict {
            rule.threshold.exceeded_by(cast.yes, base)
        } else {
            rule.threshold.reached_by(cast.yes, base)
        };
        // Require at least one Yes, because 0 out of 0 would reach any ratio.
        cast.yes > 0 && enough
    }

    pub(crate) fn if_open_say_yes(&self) -> Measure {
        let fixed = self.fixed();
        Measure {
            yes: fixed.yes.saturating_add(self.open()),
            ..fixed
        }
    }

    pub(crate) fn if_open_say_no(&self) -> Measure {
        let fixed = self.fixed();
        Measure {
            no: fixed.no.saturating_add(self.open()),
            ..fixed
        }
    }

    /// Returns the totals that no further ballot can change.
    pub(crate) const fn fixed(&self) -> Measure {
        let Measure {
            yes, no, abstain, ..
        } = self.cast;
        Measure {
            yes: yes.saturating_sub(self.carried.yes),
            no: no.saturating_sub(self.carried.no),
            abstain: abstain.saturating_sub(self.carried.abstain),
            ..self.cast
        }
    }

    const fn open(&self) -> u128 {
        self.silent.saturating_add(self.carried.present())
    }
}
