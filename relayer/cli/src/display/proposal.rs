//! Describes a proposal's title, status and tally.

use folkmoot_api::msg::{Origin, ProposalView};
use folkmoot_rules::{
    BallotOptions, Count, Electorate, Measure, Outcome, Phase, Rule, Status, Tally,
};
use folkmoot_words::Words;

use super::locale::locale;
use super::numbers::{count, instant, until};
use super::sanitize;

/// Formats a proposal's number and title, and where it came from.
pub fn proposal_title(view: &ProposalView) -> String {
    proposal_title_in(locale(), view)
}

/// Like [`proposal_title`], with the group names that `named` knows.
pub fn proposal_title_in(named: &Words, view: &ProposalView) -> String {
    let title = sanitize::line(&view.title);
    match &view.origin {
        Origin::Own { .. } => format!("#{} {title}", view.proposal),
        Origin::Outside { proposer } => {
            format!("#{} {title} (opened by {proposer})", view.proposal)
        }
        Origin::Mirror {
            group, proposal, ..
        } => {
            format!(
                "#{} {title} (mirror of #{proposal} of group {})",
                view.proposal,
                named.address(group)
            )
        }
        Origin::Review {
            group, proposal, ..
        } => {
            format!(
                "#{} {title} (whether to ratify #{proposal} of group {})",
                view.proposal,
                named.address(group)
            )
        }
    }
}

/// Describes a proposal's status in a phrase.
pub fn status(view: &ProposalView, now: u64) -> String {
    let open = match view.consent.map(|course| course.phase) {
        Some(Phase::Fallback) => "could not be resolved; everyone votes again",
        _ => "open",
    };
    match view.status {
        Status::Open => match view.outcome {
            Outcome::Undecided => format!("{open} until {}", until(view.deadline, now)),
            decided => format!(
                "decided: {}; voting stays open until {}",
                outcome(decided),
                until(view.deadline, now)
            ),
        },
        Status::Resolving { until: end } => {
            format!("blocked; it can be resolved until {}", until(end, now))
        }
        Status::Delayed { until: end } => format!("passed; delayed until {}", until(end, now)),
        Status::Referred { until: end } if view.outcome == Outcome::Blocked => format!(
            "blocked and escalated; the oversight group can decide until {}",
            until(end, now)
        ),
        Status::Referred { until: end } if end <= now => {
            "passed; the review period is over, but the number of blocks \
            that the charter requires has not been reached"
                .to_owned()
        }
        Status::Referred { until: end } => {
            format!(
                "passed; under review by an oversight group until {}",
                until(end, now)
            )
        }
        Status::Vetoed => "passed, but vetoed by an oversight group".to_owned(),
        Status::Lapsed => {
            "passed, but lapsed: an oversight group did not ratify it in time".to_owned()
        }
        Status::Passed if view.origin.is_mirror() => "passed".to_owned(),
        Status::Passed => "passed, and may be executed".to_owned(),
        Status::ExecutionFailed => {
            let reason = view.failure.as_deref().unwrap_or("no reason was recorded");
            format!(
                "passed, but its execution failed and no money was moved: {}. Anyone can retry it until it expires. \
                 To prevent that, propose --rescind {}",
                sanitize::line(&locale().reason(reason)),
                view.proposal
            )
        }
        Status::Expired => "passed, but not executed in time".to_owned(),
        Status::NoQuorum => outcome(Outcome::NoQuorum).to_owned(),
        other => other.as_str().replace('_', " "),
    }
}

/// Lists the choices as they are typed, separated by `|`.
pub fn choices(ballot_options: BallotOptions) -> String {
    match ballot_options {
        BallotOptions::Circle => "consent|object".to_owned(),
        other => other.as_str().replace(", ", "|"),
    }
}

/// Names an outcome.
pub fn outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Undecided => "undecided",
        Outcome::Passed => "passed",
        Outcome::Rejected => "rejected",
        Outcome::NoQuorum => "no quorum",
        Outcome::Blocked => "blocked",
    }
}

/// Describes a tally in the measures that the rule counts, including the missing votes.
pub fn tally(rule: &Rule, electorate: &Electorate, tally: &Tally) -> String {
    let all_seats = u128::from(electorate.seats);
    let seat_words = count(all_seats, "seat");
    let threshold = match rule {
        Rule::Threshold(threshold) => threshold,
        Rule::Consent(_) => return answers(rule.ballot_options(), electorate, tally),
    };
    let weight = |units| locale().weight(units);
    let weights = || {
        let of = format!("a weight of {}", electorate.weight);
        measure(&tally.weight, electorate.units(), weight, &of)
    };
    let seats = || {
        measure(
            &tally.seats,
            all_seats,
            |seats| seats.to_string(),
            &seat_words,
        )
    };
    // If every seat has a weight of 1, both measures are the same.
    let alike = electorate.weight == u64::from(electorate.seats);
    match threshold.count {
        Count::Seats => seats(),
        Count::Weight if alike => measure(&tally.weight, electorate.units(), weight, &seat_words),
        Count::Weight => weights(),
        Count::Both => format!("{}\n{}", weights(), seats()),
    }
}

/// Describes a consent round's tally in seats, with the share of the total weight that took part.
fn answers(ballot_options: BallotOptions, electorate: &Electorate, tally: &Tally) -> String {
    let (seats, all) = (&tally.seats, u128::from(electorate.seats));
    let of = count(all, "seat");
    if seats.answered() == 0 {
        return format!("no answers yet, out of {of}");
    }
    let (consent, object) = match ballot_options {
        BallotOptions::Circle => ("consent", "object"),
        BallotOptions::Vote | BallotOptions::Consensus => ("yes", "block"),
    };
    let parts = [
        (seats.abstain, "abstain"),
        (seats.stand_aside, "stand aside"),
        (seats.not_cast, "not cast"),
        (all.saturating_sub(seats.answered()), "without a ballot"),
    ];
    let parts = parts.into_iter().filter(|(count, _)| *count > 0);
    let parts: Vec<String> = [(seats.yes, consent), (seats.block, object)]
        .into_iter()
        .chain(parts)
        .map(|(count, word)| format!("{count} {word}"))
        .collect();
    format!(
        "{}, of {of}: {} of all weight took part",
        parts.join(", "),
        locale().percent(tally.weight.present(), electorate.units())
    )
}

fn measure(measure: &Measure, all: u128, figure: impl Fn(u128) -> String, of: &str) -> String {
    if measure.answered() == 0 {
        return format!("no votes yet, out of {of}");
    }
    let mut parts = vec![
        format!("{} yes", figure(measure.yes)),
        format!("{} no", figure(measure.no)),
    ];
    if measure.abstain > 0 {
        parts.push(format!("{} abstain", figure(measure.abstain)));
    }
    if measure.not_cast > 0 {
        parts.push(format!("{} not cast", figure(measure.not_cast)));
    }
    let waiting = all.saturating_sub(measure.answered());
    if waiting > 0 {
        parts.push(format!("{} without a ballot", figure(waiting)));
    }
    let share = match measure.cast() {
        0 => "no yes or no yet".to_owned(),
        cast => format!(
            "{} of yes and no are yes",
            locale().percent(measure.yes, cast)
        ),
    };
    format!(
        "{}, of {of}: {share}, {} of all took part",
        parts.join(", "),
        locale().percent(measure.present(), all)
    )
}

/// Describes a mirror's roll-up to its joint group. Returns `None` for other proposals.
pub fn describe_roll_up(named: &Words, view: &ProposalView, now: u64) -> Option<String> {
    let (Origin::Mirror {
        group,
        proposal,
        deadline,
        ..
    }
    | Origin::Review {
        group,
        proposal,
        deadline,
        ..
    }) = &view.origin
    else {
        return None;
    };
    Some(match &view.roll_up {
        Some(roll_up) => format!(
            "submitted as {} on {}: {}{}",
            locale().upstream_ballot(&roll_up.ballot),
            instant(roll_up.at),
            roll_up.verdict.as_str(),
            if roll_up.by_group_account {
                ", signed by a group account"
            } else {
                ""
            }
        ),
        None => format!(
            "its result must be submitted to #{proposal} of group {} before {}",
            named.address(group),
            until(*deadline, now)
        ),
    })
}
