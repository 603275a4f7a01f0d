//! Describes a plan for oversight in sentences.

use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

use super::oversight::Sides;
use super::terms::Topic;
use crate::base::membership::has_partners;
use crate::links::oversight_rules::SMALL_PAYMENTS_PERIOD;
use crate::links::ventures::plan::{Oversight, Plan};

pub(super) fn oversight_terms(
    words: &Words,
    chain: &Model,
    plan: &Plan,
    oversight: Oversight,
) -> Vec<(Topic, String)> {
    let sides = Sides::of(plan, chain);
    let response_time = sides.map(Sides::response_time).filter(|time| time.0 > 0);
    let period = oversight
        .review_period
        .max(response_time.unwrap_or(Seconds::ZERO));
    let (money, privacy) = money_and_privacy_keys(plan, oversight, sides);
    let team = words.foreign(plan.name_of(chain, oversight.team));
    let overseer = words.foreign(plan.name_of(chain, oversight.overseer()));
    let sentence = |key: &str, time| {
        say!(
            words,
            key,
            team = team,
            overseer = overseer,
            time = words.time(time)
        )
    };
    let mut review = vec![sentence("oversight-terms-review", period)];
    match response_time {
        Some(time) => review.push(sentence("oversight-terms-concern", time)),
        None if oversight.is_asked_by_team() => {
            review.push(sentence("oversight-terms-longer", period))
        }
        None => {}
    }
    let mut terms = vec![(Topic::Votes, review.join(" "))];
    let small = plan.small_payments.iter();
    let small = small.map(|total| {
        (
            "oversight-terms-small-payments",
            total,
            SMALL_PAYMENTS_PERIOD,
        )
    });
    let existing = sides.into_iter().flat_map(|sides| sides.allowances(plan));
    let existing = existing.map(|one| ("oversight-terms-allowance", &one.amount, one.period));
    for (key, total, time) in small.chain(existing) {
        let amount = words.money(total);
        let unreviewed = say!(
            words,
            key,
            team = team,
            amount = amount,
            time = words.time(time)
        );
        terms.push((Topic::Money, unreviewed));
    }
    terms.extend([
        (Topic::Money, sentence(money, period)),
        (Topic::Privacy, sentence(privacy, period)),
    ]);
    let overseeing = plan.group_of(chain, oversight.overseer());
    if overseeing.is_some_and(|group| group.is_federation() || has_partners(group)) {
        terms.push((
            Topic::Privacy,
            sentence("oversight-terms-member-groups", period),
        ));
    }
    terms.push((Topic::Leaving, sentence("oversight-terms-ending", period)));
    terms
}

fn money_and_privacy_keys(
    plan: &Plan,
    oversight: Oversight,
    sides: Option<Sides<'_>>,
) -> (&'static str, &'static str) {
    if plan.crosses_sites() {
        ("oversight-terms-no-money", "pairing-terms-reading")
    } else if !oversight.has_funders {
        ("oversight-terms-no-money", "oversight-terms-reading")
    } else if sides.is_none_or(Sides::can_admit_funders) {
        ("oversight-terms-funders", "oversight-terms-observers")
    } else {
        ("oversight-terms-many-funders", "oversight-terms-reading")
    }
}
