//! Result bars with their pass marks: how much support a proposal has, and how many have voted.

use askama::Template;
use folkmoot_journal::Proposal;
use folkmoot_rules::{Base, Count, Measure, Rule, Threshold, UNITS_PER_WEIGHT};
use folkmoot_words::{Words, say};

use super::components::Bar;

#[derive(Template)]
#[template(path = "components/meter.html")]
pub(crate) struct Meter {
    pub(crate) label: String,
    /// What the rule requires, if it is a single figure.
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
        };
        let Rule::Threshold(rule) = &view.rule else {
            return vec![Self::consent(words, &seats)];
        };
        let is_one_each = electorate.weight == u64::from(electorate.seats);
        let weight = Counted {
            by: if is_one_each { voters } else { "votes" },
            measure: &tally.weight,
            all: electorate.units(),
            unit: UNITS_PER_WEIGHT,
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

    /// The percentage is rounded down, so that it never appears to reach a threshold that it misses.
    fn support(words: &Words, rule: &Threshold, base: Base, counted: &Counted<'_>) -> Self {
        let Counted { by, measure, .. } = counted;
        let (key, whole) = match base {
            Base::Cast => ("meter-support", measure.cast()),
            Base::Eligible => ("meter-support-all", counted.all),
        };
        let percent = measure.yes.saturating_mul(100).checked_div(whole);
        let (part, of) = (rule.threshold.numerator(), rule.threshold.denominator());
        Self {
            label: match percent {
                Some(percent) => say!(words, format!("{key}-{by}"), percent = percent),
                None => say!(words, "meter-no-votes"),
            },
            needs: say!(words, "meter-needs", needed = words.required_share(rule)),
            bar: Bar::new(&[("yes", measure.yes), ("no", measure.no)], whole)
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
