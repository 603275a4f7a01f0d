//! One group's box in the picture of a joint decision.

use askama::Template;
use folkmoot_api::msg::Cast;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Base, Choice, Rule, UNITS_PER_WEIGHT};
use folkmoot_words::{Words, say};

use crate::describe::status;
use crate::request::RequestContext;
use crate::ui::{Bar, Chip, Dots, Link, Meter, Tone};

#[derive(Clone, Template)]
#[template(path = "screens/group_card.html")]
pub(super) struct GroupCard {
    pub(super) name: Link,
    pub(super) is_own: bool,
    rule: Option<String>,
    dots: Option<Dots>,
    /// Replaces the dots in a large, weighted or secret vote.
    bar: Option<Bar>,
    /// The text equivalent of the dots or the bar.
    figures: Vec<String>,
    /// The group's votes in the group above it, if groups have different weights there.
    pub(super) weight: Option<String>,
    pub(super) notes: Vec<String>,
    pub(super) chip: Option<Chip>,
}

impl askama::filters::HtmlSafe for GroupCard {}

impl GroupCard {
    /// Creates the card of a group whose count isn't known.
    pub(super) fn named(name: Link) -> Self {
        Self {
            name,
            is_own: false,
            rule: None,
            dots: None,
            bar: None,
            figures: Vec::new(),
            weight: None,
            notes: Vec::new(),
            chip: None,
        }
    }

    /// Creates a card with a vote's rule and totals, which even the members of other partners may see.
    pub(super) fn of_vote(
        req: &RequestContext,
        group: &Group,
        vote: &Proposal,
        name: Link,
    ) -> Self {
        let is_readable = req.model.group(group.address()).is_some();
        let mut card = Self {
            is_own: is_readable && req.seat_in(group).is_some(),
            rule: Some(rule(&req.words, vote)),
            dots: dots(vote),
            ..Self::named(name)
        };
        if let Some(dots) = &mut card.dots {
            if let Some(class) = own_class(req, group, vote).filter(|_| is_readable) {
                dots.label(class, req.t("nav-you"));
            }
        } else if let Some(meter) = status::meters(&req.words, vote).into_iter().next() {
            card.bar = Some(meter.bar);
            card.figures.push(meter.label);
        }
        card.figures.extend(totals(&req.words, vote));
        if let Some(units) = Meter::weight_to_come(vote).filter(|_| status::has_tally(vote)) {
            let votes = req.words.weight(units);
            let key = if units == UNITS_PER_WEIGHT {
                "flow-one-to-come"
            } else {
                "flow-to-come"
            };
            card.figures.push(say!(req.words, key, votes = votes));
        }
        card
    }

    /// Creates one card that stands for several groups, and counts their votes.
    pub(super) fn summary(words: &Words, cards: &[Self]) -> Self {
        let count = |tone| cards.iter().filter(|card| card.tone() == tone).count() as u128;
        let yes = count(Tone::Good);
        let no = count(Tone::Bad);
        let parts = [("yes", yes), ("no", no)];
        let all = cards.len() as u128;
        let dots = Dots::new(&parts, all);
        let name = Link {
            label: say!(words, "flow-more-groups", count = all),
            href: String::new(),
        };
        Self {
            bar: dots.is_none().then(|| Bar::new(&parts, all)),
            dots,
            figures: vec![say!(words, "flow-more-groups-votes", yes = yes, no = no)],
            ..Self::named(name)
        }
    }

    pub(super) fn tone(&self) -> Tone {
        self.chip.as_ref().map_or(Tone::Neutral, Chip::tone)
    }
}

fn rule(words: &Words, vote: &Proposal) -> String {
    let Rule::Threshold(rule) = &vote.view.rule else {
        return say!(words, "meter-consent");
    };
    if rule.base == Base::Cast || !Meter::counts_heads(vote) {
        return say!(words, "meter-needs", needed = words.required_share(rule));
    }
    let all = u128::from(vote.view.electorate.seats);
    let mut needed = status::share_of(all, rule.threshold);
    if rule.strict && !rule.threshold.exceeded_by(needed, all) {
        needed += 1;
    }
    say!(words, "flow-needs", needed = needed, all = all)
}

/// A secret ballot gets no dots, because a dot looks like a person.
fn dots(vote: &Proposal) -> Option<Dots> {
    if vote.uses_box() || !status::has_tally(vote) || !Meter::counts_heads(vote) {
        return None;
    }
    let counts = status::counts(vote).into_iter();
    let counts: Vec<_> = counts
        .map(|(choice, count)| (status::class_of(choice), count))
        .collect();
    Dots::new(&counts, vote.view.electorate.seats.into())
}

/// Returns the CSS class of the reader's own dot.
fn own_class(req: &RequestContext, group: &Group, vote: &Proposal) -> Option<&'static str> {
    let seat = req.seat_in(group)?.seat;
    if vote.waits_for(seat) {
        return Some(Dots::WAITING);
    }
    match group.ballot(vote, seat)?.cast {
        Cast::Choice(choice) | Cast::Carried { choice, .. } => Some(status::class_of(choice)),
        Cast::Upstream { .. } | Cast::Absent {} => None,
    }
}

/// Counts a weighted or split vote in votes, like its bar. Mentions abstentions only if there are any.
fn totals(words: &Words, vote: &Proposal) -> Option<String> {
    let mut counts = status::counts(vote);
    counts.retain(|(choice, count)| {
        *count > 0 || !matches!(choice, Choice::Abstain | Choice::StandAside)
    });
    let weight = &vote.view.tally.weight;
    let label = |(choice, count)| {
        let units = match choice {
            _ if Meter::counts_heads(vote) => {
                return status::count_label(words, vote, choice, count);
            }
            Choice::Yes => weight.yes,
            Choice::No | Choice::Block => weight.no,
            Choice::Abstain | Choice::StandAside => weight.abstain,
        };
        let choice = words.choice(choice, vote.view.ballot_options);
        format!("{choice}: {}", words.weight(units))
    };
    let labels: Vec<_> = counts.into_iter().map(label).collect();
    (!labels.is_empty()).then(|| labels.join(", "))
}
