//! Decides whether a site's outages kept an oversight group from reviewing a decision.

use std::ops::Range;

use folkmoot_rules::{Facts, Later, Review, Seconds};

/// A shorter outage, such as a restart, matters only to a review that is itself very short.
pub const NOTICEABLE: Seconds = Seconds::minutes(60);

/// Whether an outage cut one of a proposal's reviews short. The oversight group's silence is then no approval, and the
/// site doesn't execute the proposal. A ratification needs no such check, because silence never approves one.
pub fn has_interrupted_review(facts: &Facts, outages: &[Range<u64>]) -> bool {
    facts.later.iter().any(|stage| match stage {
        Later::Refer(review) => {
            veto_period(review).is_some_and(|period| is_interrupted(&period, outages))
        }
        Later::Delay(_) => false,
    })
}

/// Returns the time in which the oversight group can stop the decision, including a vote on a veto.
fn veto_period(review: &Review) -> Option<Range<u64>> {
    if !review.by_notice() || review.facts.word.is_some() {
        return None;
    }
    let start = review.facts.asked.or(review.facts.unanswered)?;
    Some(start.at..review.held(review.window_end()?.at))
}

/// A period is interrupted if less time is left after an outage than the outage took, or if most of it is lost.
fn is_interrupted(period: &Range<u64>, outages: &[Range<u64>]) -> bool {
    let whole = length(period);
    let shortest = NOTICEABLE.0.min(whole / 10);
    let mut lost = 0;
    for outage in outages.iter().filter(|outage| length(outage) >= shortest) {
        let overlap = outage.start.max(period.start)..outage.end.min(period.end);
        if length(&overlap) > length(&(overlap.end..period.end)) {
            return true;
        }
        lost += length(&overlap);
    }
    lost > whole / 2
}

const fn length(period: &Range<u64>) -> u64 {
    period.end.saturating_sub(period.start)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_review_is_interrupted_only_by_a_long_outage_or_one_near_its_end() {
        let hours = |from: u64, to: u64| from * 3_600..to * 3_600;
        let review = hours(100, 200);
        let restart = review.end - 60..review.end + 60;
        for (outages, expected) in [
            (vec![hours(0, 100), hours(200, 900)], false),
            (vec![hours(110, 150)], false),
            (vec![hours(110, 160)], true),
            (vec![hours(198, 199)], false),
            (vec![hours(199, 201)], true),
            (vec![restart], false),
            (vec![hours(100, 130), hours(135, 160)], true),
        ] {
            assert_eq!(is_interrupted(&review, &outages), expected, "{outages:?}");
        }
    }
}
