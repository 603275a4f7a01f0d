//! Result bars with their pass marks: how much support a proposal has, and how many have voted.

use askama::Template;
use folkmoot_journal::Proposal;
use folkmoot_rules::{Base, Count, Measure, Rule, Status, Threshold, UNITS_PER_WEIGHT};
use folkmoot_services::deciding::any_two;
use folkmoot_words::{Words, say};

use super::components::Bar;

#[derive(Template)]
#[template(path = "components/meter.html")]
pub(crate) struct Meter {
    pub(crate) label: String,
    /// The rule's requirement, if it is a single figure.
    pub(crate) needs: String,
    pub(crate) bar: Bar,
}

impl askama::filters::HtmlSafe for Meter {}

/// The ballots, counted by members or by their votes.
struct Counted<'a> {
    /// The end of the message keys.
    by: &'static str,
    measure: &'a Measure,
    all: u128,
    /// The size of one member or one vote, in the units of `measure`.
    unit: u128,
    /// The part of `all` for which the bar leaves room, because one ballot may outweigh all that have been cast.
    to_come: u128,
}

impl Meter {
    /// Returns a meter for each of the rule's requirements. The first is the one to show where there is room for one.
    pub(crate) fn all(words: &Words, proposal: &Proposal) -> Vec<Self> {
        let view = &proposal.view;
        let (electorate, tally) = (&view.electorate, &view.tally);
        let only_groups =
            !proposal.asks.is_empty() && proposal.asks.len() == electorate.seats as usize;
        let voters = if only_groups { "groups" } else { "members" };
        let seats = Counted {
            by: voters,
            measure: &tally.seats,
            all: electorate.seats.into(),
            unit: 1,
            to_come: 0,
        };
        let Rule::Threshold(rule) = &view.rule else {
            return vec![Self::consent(words, &seats)];
        };
        if any_two::decides(proposal) && Self::counts_heads(proposal) {
            return vec![Self::two_approvals(words, tally.seats.yes)];
        }
        let is_one_each = electorate.weight == u64::from(electorate.seats);
        let weight = Counted {
            by: if is_one_each { voters } else { "votes" },
            measure: &tally.weight,
            all: electorate.units(),
            unit: UNITS_PER_WEIGHT,
            to_come: Self::weight_to_come(proposal).unwrap_or_default(),
        };
        let counted = match rule.count {
            Count::Weight => vec![(weight, rule.base)],
            Count::Seats => vec![(seats, rule.base)],
            Count::Both => vec![(weight, rule.base), (seats, Base::Eligible)],
        };
        let meters = |(counted, base)| {
            [
                Self::support(words, rule, base, &counted),
                Self::turnout(words, rule, &counted),
            ]
        };
        counted.into_iter().flat_map(meters).collect()
    }

    /// Whether every ballot counts the same, so that a count of voters tells the whole story.
    pub(crate) fn counts_heads(proposal: &Proposal) -> bool {
        let view = &proposal.view;
        let Rule::Threshold(rule) = &view.rule else {
            return true;
        };
        let is_one_each = view.electorate.weight == u64::from(view.electorate.seats);
        // A group can split its one vote.
        let is_whole = view.tally.weight.yes == view.tally.seats.yes * UNITS_PER_WEIGHT
            && view.tally.weight.no == view.tally.seats.no * UNITS_PER_WEIGHT;
        rule.count == Count::Seats || (is_one_each && is_whole)
    }

    /// Returns the units that an open vote still waits for, if it is weighted or split.
    pub(crate) fn weight_to_come(proposal: &Proposal) -> Option<u128> {
        let view = &proposal.view;
        let (units, _) = view.tally.silent(&view.electorate);
        (view.status == Status::Open && units > 0 && !Self::counts_heads(proposal)).then_some(units)
    }

    /// The percentage is rounded down, so that it never appears to reach a threshold that it misses.
    fn support(words: &Words, rule: &Threshold, base: Base, counted: &Counted<'_>) -> Self {
        let Counted { by, measure, .. } = counted;
        let (key, whole) = match base {
            Base::Cast => ("meter-support", measure.cast()),
            Base::Eligible => ("meter-support-all", counted.all),
        };
        let percent = measure.yes.saturating_mul(100).checked_div(whole);
        let (part, of) = (rule.threshold.numerator(), rule.threshold.denominator());
        let is_partial = base == Base::Cast && counted.to_come > 0;
        let width = if is_partial {
            whole + counted.to_come
        } else {
            whole
        };
        Self {
            label: match percent {
                Some(percent) if is_partial => {
                    say!(words, "meter-support-so-far", percent = percent)
                }
                Some(percent) => say!(words, format!("{key}-{by}"), percent = percent),
                None => say!(words, "meter-no-votes"),
            },
            needs: say!(words, "meter-needs", needed = words.required_share(rule)),
            bar: Bar::new(&[("yes", measure.yes), ("no", measure.no)], width)
                .with_mark(part.into(), of.into()),
        }
    }

    fn turnout(words: &Words, rule: &Threshold, counted: &Counted<'_>) -> Self {
        let (present, all) = (counted.measure.present(), counted.all / counted.unit);
        let (part, of) = (rule.quorum.numerator(), rule.quorum.denominator());
        let needed = (all * u128::from(part)).div_ceil(of.into()).max(1);
        let voted = words.weight(present * (UNITS_PER_WEIGHT / counted.unit));
        Self {
            label: say!(
                words,
                format!("meter-turnout-{}", counted.by),
                part = voted,
                all = all
            ),
            needs: Self::minimum(words, present / counted.unit, needed),
            bar: Bar::new(&[("abstain", present)], counted.all).with_mark(needed, all),
        }
    }

    /// Describes the turnout that a vote requires, and whether it has been reached.
    pub(crate) fn minimum(words: &Words, voted: u128, needed: u128) -> String {
        let key = if voted >= needed {
            "meter-minimum-reached"
        } else {
            "meter-minimum"
        };
        say!(words, key, needed = needed)
    }

    /// A share of the office would hide that any two holders decide, whatever the others do.
    fn two_approvals(words: &Words, yes: u128) -> Self {
        let approvals = yes.min(2);
        Self {
            label: say!(words, "meter-approvals", count = approvals),
            needs: String::new(),
            bar: Bar::new(&[("yes", approvals)], 2),
        }
    }

    fn consent(words: &Words, Counted { measure, all, .. }: &Counted<'_>) -> Self {
        let parts = [
            ("yes", measure.yes),
            ("abstain", measure.stand_aside + measure.abstain),
            ("no", measure.against()),
        ];
        Self {
            label: say!(
                words,
                "meter-turnout-members",
                part = measure.present(),
                all = *all
            ),
            needs: say!(words, "meter-consent"),
            bar: Bar::new(&parts, *all),
        }
    }
}
