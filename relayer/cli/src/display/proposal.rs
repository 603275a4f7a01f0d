//! Describes a proposal's title, status and tally.

use folkmoot_api::msg::{Origin, ProposalView};
use folkmoot_rules::{
    BallotOptions, Choice, Count, Electorate, Measure, Outcome, Phase, ProposalId, Rule, Status,
    Tally,
};
use folkmoot_services::groups::reviews;
use folkmoot_words::{Words, say};

use super::locale::locale;
use super::numbers::until;
use super::sanitize;

/// Formats a title such as `#4 Buy a van`, made safe for the terminal.
pub fn numbered_title(proposal: ProposalId, title: &str) -> String {
    format!("#{proposal} {}", sanitize::line(title))
}

/// Formats a proposal's number and title, and where it came from.
pub fn proposal_title(view: &ProposalView) -> String {
    proposal_title_in(locale(), view)
}

/// Like [`proposal_title`], with the group names that `named` knows.
pub fn proposal_title_in(named: &Words, view: &ProposalView) -> String {
    let title = numbered_title(view.proposal, &view.title);
    let origin = match &view.origin {
        Origin::Own { .. } => return title,
        Origin::Outside { proposer } => say!(named, "cli-origin-outside", proposer = proposer),
        Origin::Mirror {
            group, proposal, ..
        } => {
            let group = named.address(group);
            say!(named, "cli-origin-mirror", id = proposal, group = group)
        }
        Origin::Review {
            group, proposal, ..
        } => {
            let group = named.address(group);
            say!(named, "cli-origin-review", id = proposal, group = group)
        }
    };
    format!("{title} ({origin})")
}

/// Describes a proposal's status in a phrase.
pub fn status(view: &ProposalView, now: u64) -> String {
    let (words, id, decided) = (locale(), view.proposal, outcome(view.outcome));
    let timed = |key: &str, end: u64| say!(words, key, until = until(end, now), outcome = decided);
    let is_fallback = view.consent.map(|course| course.phase) == Some(Phase::Fallback);
    match view.status {
        Status::Open if view.outcome == Outcome::Passed => {
            timed("cli-status-certain", view.deadline)
        }
        Status::Open if view.outcome != Outcome::Undecided => {
            timed("cli-status-decided", view.deadline)
        }
        Status::Open if is_fallback => timed("cli-status-fallback", view.deadline),
        Status::Open => timed("cli-status-open", view.deadline),
        Status::Resolving { until: end } => timed("cli-status-resolving", end),
        Status::Delayed { until: end } => timed("cli-status-delayed", end),
        Status::Referred { until: end } => match view.outcome {
            Outcome::Blocked => timed("cli-status-escalated", end),
            _ if reviews::unsent(view).is_some() => {
                format!("{decided}; {}", say!(words, "status-awaits-review"))
            }
            _ if reviews::needs_yes(view) => timed("cli-status-needs-yes", end),
            _ if end <= now => say!(words, "cli-status-awaiting-blocks"),
            _ => timed("cli-status-referred", end),
        },
        Status::ExecutionFailed => {
            let reason = match view.failure.as_deref() {
                Some(reason) => sanitize::line(&words.reason(reason)),
                None => say!(words, "cli-no-reason"),
            };
            say!(words, "cli-status-failed", reason = reason, id = id)
        }
        Status::Lapsed if reviews::has_lapsed_unreviewed(view) => {
            say!(words, "cli-status-unreviewed")
        }
        Status::Passed if matches!(view.origin, Origin::Mirror { .. }) => {
            say!(words, "cli-own-vote-for")
        }
        Status::Passed if view.origin.is_mirror() => outcome(Outcome::Passed),
        Status::Passed | Status::Executed | Status::Expired | Status::Vetoed | Status::Lapsed => {
            words.term("cli-status", view.status.as_str())
        }
        other => words.term("status", other.as_str()),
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
pub fn outcome(outcome: Outcome) -> String {
    locale().term("status", outcome.as_str())
}

/// Describes a tally in the measures that the rule counts, including the missing votes.
pub fn tally(rule: &Rule, electorate: &Electorate, tally: &Tally) -> String {
    let (words, all_seats) = (locale(), u128::from(electorate.seats));
    let of_seats = say!(words, "cli-seats", count = all_seats);
    let Rule::Threshold(threshold) = rule else {
        return answers(rule.ballot_options(), electorate, tally, &of_seats);
    };
    let of_weight = say!(words, "cli-weight", weight = electorate.weight);
    let weight = |units: u128| words.weight(units);
    let weights = |of: &str| votes(&tally.weight, electorate.units(), weight, of);
    let seats = votes(&tally.seats, all_seats, |one| one.to_string(), &of_seats);
    // If every seat has a weight of 1, both measures are the same.
    let alike = electorate.weight == u64::from(electorate.seats);
    match threshold.count {
        Count::Seats => seats,
        Count::Weight if alike => weights(&of_seats),
        Count::Weight => weights(&of_weight),
        Count::Both => format!("{}\n{seats}", weights(&of_weight)),
    }
}

/// Describes a consent round's tally in seats, with the share of the total weight that took part.
fn answers(options: BallotOptions, electorate: &Electorate, tally: &Tally, of: &str) -> String {
    let (words, all) = (locale(), u128::from(electorate.seats));
    if tally.seats.answered() == 0 {
        return say!(words, "cli-no-answers", of = of);
    }
    let counts = counts(options, &tally.seats, all, |seats| seats.to_string());
    let part = words.percentage(tally.weight.present(), electorate.units());
    say!(words, "cli-answers", counts = counts, of = of, part = part)
}

fn votes(measure: &Measure, all: u128, figure: impl Fn(u128) -> String, of: &str) -> String {
    let key = match (measure.answered(), measure.cast()) {
        (0, _) => "cli-no-votes",
        (_, 0) => "cli-votes-neutral",
        _ => "cli-votes",
    };
    let (words, counts) = (locale(), counts(BallotOptions::Vote, measure, all, figure));
    let yes = words.percentage(measure.yes, measure.cast());
    let part = words.percentage(measure.present(), all);
    say!(words, key, counts = counts, of = of, yes = yes, part = part)
}

/// Lists the counts for and against, followed by every other count that isn't zero.
fn counts(
    options: BallotOptions,
    measure: &Measure,
    all: u128,
    figure: impl Fn(u128) -> String,
) -> String {
    let (words, waiting) = (locale(), all.saturating_sub(measure.answered()));
    let against = match options {
        BallotOptions::Vote => (measure.no, words.choice(Choice::No, options)),
        _ => (measure.block, words.choice(Choice::Block, options)),
    };
    let others = [
        (measure.abstain, say!(words, "choice-abstain")),
        (measure.stand_aside, say!(words, "choice-stand_aside")),
        (measure.not_cast, say!(words, "choice-not_cast")),
        (waiting, say!(words, "cli-without-ballot")),
    ];
    let parts: Vec<String> = [(measure.yes, words.choice(Choice::Yes, options)), against]
        .into_iter()
        .chain(others.into_iter().filter(|(count, _)| *count > 0))
        .map(|(count, label)| format!("{} {label}", figure(count)))
        .collect();
    parts.join(", ")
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
    let Some(roll_up) = &view.roll_up else {
        let (group, end) = (named.address(group), until(*deadline, now));
        let key = "cli-roll-up-due";
        return Some(say!(named, key, id = proposal, group = group, until = end));
    };
    let key = if roll_up.by_group_account {
        "cli-roll-up-signed"
    } else {
        "cli-roll-up"
    };
    let ballot = named.upstream_ballot(&roll_up.ballot);
    let at = named.instant(roll_up.at);
    let verdict = named.term("cli-verdict", roll_up.verdict.as_str());
    Some(say!(
        named,
        key,
        ballot = ballot,
        at = at,
        verdict = verdict
    ))
}
