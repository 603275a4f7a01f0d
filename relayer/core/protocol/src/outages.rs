//! Silence is no agreement while nobody can answer. These functions apply that rule to a site's outages, and to the
//! suspensions of its groups.

use std::fmt;
use std::ops::Range;

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::limits::STAKE_NOTICE_SECONDS;
use folkmoot_api::msg::{AskView, BallotView, BooksStep, Cast, ExecuteMsg, ProposalView};
use folkmoot_chain::clock::Uptime;
use folkmoot_rules::{
    Fallback, Later, Outcome, Phase, Review, Rounds, Seconds, Signal, Tally, UNITS_PER_WEIGHT,
    reached, stand,
};

/// A shorter outage, such as a restart, matters only to a period that is itself very short.
pub const NOTICEABLE: Seconds = Seconds::minutes(60);

/// The period that members lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interruption {
    /// The missing ballots could have changed the result, so the proposal must be made again.
    Vote,
    /// The oversight group couldn't veto, so the proposal must be made again.
    Review,
    /// The step is possible once members have had the lost time.
    WaitingPeriod,
}

impl Interruption {
    /// Whether a chain's error gives an interruption as its reason.
    pub fn is_named_in(log: &str) -> bool {
        let all = [Self::Vote, Self::Review, Self::WaitingPeriod];
        all.iter().any(|one| log.contains(&one.to_string()))
    }
}

impl fmt::Display for Interruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (period, remedy) = match self {
            Self::Vote => ("vote", "propose it again"),
            Self::Review => ("review", "propose it again"),
            Self::WaitingPeriod => (
                "waiting period",
                "try again once members have had the lost time",
            ),
        };
        write!(
            f,
            "the site was down or the group suspended during its {period}; {remedy}"
        )
    }
}

/// A proposal, with everything that decides whether its silence counts.
#[derive(Debug, Clone, Copy)]
pub struct Decision<'a> {
    /// The group's address.
    pub group: &'a str,
    /// Read at any time since the vote opened.
    pub view: &'a ProposalView,
    /// `None` for a vote without a notice period or a ballot box.
    pub formalities: Option<&'a Formalities>,
    /// Empty for a mirror.
    pub actions: &'a [Action],
    /// The member groups that can vote.
    pub asks: &'a [AskView],
    /// These need only include the ballots of `asks`.
    pub ballots: &'a [BallotView],
}

impl<'a> Decision<'a> {
    /// Returns why the site doesn't execute the proposal, or doesn't cast a mirror's vote.
    pub fn interruption(&self, uptime: &Uptime) -> Option<Interruption> {
        if self.view.origin.is_mirror() {
            // Any other result is no Yes.
            let is_withheld =
                self.view.outcome == Outcome::Passed && self.has_interrupted_vote(uptime);
            return is_withheld.then_some(Interruption::Vote);
        }
        // Holding back a veto or a cancellation would let the other decision through.
        let only_stops = !self.actions.is_empty() && self.actions.iter().all(stops_a_decision);
        if !only_stops && self.has_interrupted_vote(uptime) {
            return Some(Interruption::Vote);
        }
        let mut waits = false;
        for (later, stage) in self.view.facts.later.iter().zip(&self.view.stages) {
            match (later, &stage.stage, stage.begun) {
                (Later::Refer(review), LaterStage::Refer(refer), _) => {
                    let outages = uptime.outages_of(&refer.house);
                    if veto_period(review).is_some_and(|period| is_interrupted(&period, &outages)) {
                        return Some(Interruption::Review);
                    }
                }
                (Later::Delay(length), _, Some(begun)) if !only_stops => {
                    waits |= is_extended(uptime, self.group, &(begun..length.after(begun)));
                }
                _ => {}
            }
        }
        waits.then_some(Interruption::WaitingPeriod)
    }

    /// Returns the member groups whose own vote was cut short, unless they have voted Yes or No.
    pub fn unheard_groups(&self, uptime: &Uptime) -> Vec<&'a AskView> {
        let period = self.voting_period(uptime.now);
        let is_unheard = |ask: &&AskView| {
            let (end, signal) = self
                .signal_of(ask)
                .map_or((period.end, Signal::NotCast), |(ballot, signal)| {
                    (ballot.at, signal)
                });
            !matches!(signal, Signal::Yes | Signal::No)
                && is_interrupted(&(period.start..end), &uptime.outages_of(&ask.group))
        };
        self.asks.iter().filter(is_unheard).collect()
    }

    fn signal_of(&self, ask: &AskView) -> Option<(&'a BallotView, Signal)> {
        let view = self.ballots.iter().find(|view| view.seat == ask.seat)?;
        match &view.cast {
            Cast::Upstream { ballot, .. } => Some((view, ballot.signal())),
            _ => None,
        }
    }

    /// Counts these groups as yet to vote. One that wasn't asked, or missed its quorum, is already in the tally.
    fn reopen(&self, tally: &mut Tally, unheard: &[&AskView]) {
        tally.weight.not_cast = 0;
        tally.seats.not_cast = 0;
        for ask in unheard {
            if let Some((ballot, Signal::Abstain)) = self.signal_of(ask) {
                let units = u128::from(ballot.weight) * UNITS_PER_WEIGHT;
                tally.weight.abstain = tally.weight.abstain.saturating_sub(units);
                tally.seats.abstain = tally.seats.abstain.saturating_sub(1);
            }
        }
    }

    /// Whether this may be a removal of silent partners. They are outside its electorate, but any ballot of theirs
    /// stops it, so its result is never certain before the deadline.
    fn may_remove_silent_groups(&self) -> bool {
        let removes = |action: &Action| matches!(action, Action::RemoveSeat { .. });
        !self.view.early_finish && !self.actions.is_empty() && self.actions.iter().all(removes)
    }

    fn has_interrupted_vote(&self, uptime: &Uptime) -> bool {
        let period = self.voting_period(uptime.now);
        let unheard = self.unheard_groups(uptime);
        if unheard.is_empty() && !is_interrupted(&period, &uptime.outages_of(self.group)) {
            return false;
        }
        if self.may_remove_silent_groups() {
            return true;
        }
        let mut rounds = Rounds {
            resolved_at: None,
            ..self.view.rounds
        };
        if !unheard.is_empty() {
            for tally in [&mut rounds.tally, &mut rounds.fallback] {
                self.reopen(tally, &unheard);
            }
        }
        let translation = self.view.translation.as_ref();
        let before_end = stand(
            &rounds,
            true,
            translation,
            None,
            period.end.saturating_sub(1),
        );
        let was_certain = before_end.ripe || before_end.may_resolve;
        !was_certain
    }

    /// Returns the time in which the deciding ballots could be cast.
    fn voting_period(&self, now: u64) -> Range<u64> {
        let rounds = &self.view.rounds;
        let moved_at = self.view.facts.moved.map_or(u64::MAX, |moved| moved.at);
        let last = reached(rounds, moved_at.min(now));
        let fallback = rounds.resolving.map(|resolving| resolving.fallback);
        if let (Phase::Fallback, Some(Fallback::Rule { period, .. })) = (last.phase, fallback) {
            return last.ends.saturating_sub(period.0)..last.ends.min(moved_at);
        }
        let opens_at = self.formalities.map_or(0, |vote| vote.opens_at);
        let in_box = self.formalities.filter(|vote| vote.uses_box());
        let ends = [
            rounds.closed_at,
            in_box.map(|vote| vote.closes_at),
            Some(moved_at),
        ];
        opens_at.max(self.view.opened_at)
            ..ends.into_iter().flatten().fold(rounds.deadline, u64::min)
    }
}

const fn stops_a_decision(action: &Action) -> bool {
    matches!(action, Action::Veto { .. } | Action::Rescind { .. })
}

/// Returns the time in which members can contest a stake that counts from this Unix time.
pub const fn stake_period(counts_at: u64) -> Range<u64> {
    counts_at.saturating_sub(STAKE_NOTICE_SECONDS)..counts_at
}

/// Whether the next step in a group's books would count a stake that members have yet to get their week to contest.
pub fn delays_books_step(uptime: &Uptime, group: &str, step: &BooksStep) -> bool {
    matches!(*step.message, ExecuteMsg::CountStake { .. })
        && is_extended(uptime, group, &stake_period(step.at))
}

/// Whether a group's waiting period was interrupted, and its members haven't had the lost time again yet.
pub fn is_extended(uptime: &Uptime, group: &str, period: &Range<u64>) -> bool {
    end_of_wait(period, &uptime.outages_of(group)) > period.end.max(uptime.now)
}

/// Whether a change has taken effect by time alone, and its member has yet to get the lost time. `notices` are the
/// waiting periods of her changes, oldest first. She corrects a change with another, which is waited for too.
pub fn awaits_correction(uptime: &Uptime, group: &str, notices: &[Range<u64>]) -> bool {
    let outages = uptime.outages_of(group);
    let mut until = 0;
    for notice in notices {
        let end = end_of_wait(notice, &outages);
        let was_cut_short = notice.end < end && notice.end <= uptime.now;
        if was_cut_short || notice.start < until {
            until = until.max(end);
        }
    }
    uptime.now < until
}

/// Returns the end of a waiting period. An interrupted one lasts until members have had its whole length.
/// `outages` must be in order, and must not overlap.
pub fn end_of_wait(period: &Range<u64>, outages: &[Range<u64>]) -> u64 {
    if !is_interrupted(period, outages) {
        return period.end;
    }
    let mut end = period.end;
    for outage in outages {
        if outage.start < end {
            end = end.saturating_add(length(&(outage.start.max(period.start)..outage.end)));
        }
    }
    end
}

/// Returns the time in which the oversight group can stop the decision, including a vote on a veto. A ratification
/// has none, because silence never approves one.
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

    #[test]
    fn an_interrupted_wait_lasts_until_members_have_had_its_whole_length() {
        let hours = |from: u64, to: u64| from * 3_600..to * 3_600;
        let wait = hours(100, 200);
        for (outages, end) in [
            (vec![hours(0, 100), hours(110, 150)], 200),
            (vec![hours(190, 300), hours(400, 500)], 310),
            (vec![hours(0, 400)], 500),
            (vec![hours(190, 300), hours(305, 315)], 320),
        ] {
            assert_eq!(end_of_wait(&wait, &outages), end * 3_600, "{outages:?}");
        }
    }

    #[test]
    fn a_correction_that_begins_in_the_lost_time_is_waited_for() {
        let hours = |from: u64, to: u64| from * 3_600..to * 3_600;
        let cut_short = hours(100, 200);
        for (later, now, expected) in [
            (hours(900, 1_000), 349, true),
            (hours(900, 1_000), 350, false),
            (hours(340, 440), 439, true),
            (hours(360, 460), 400, false),
        ] {
            let uptime = Uptime {
                outages: std::iter::once(hours(150, 300)).collect(),
                now: now * 3_600,
                ..Uptime::default()
            };
            let notices = [cut_short.clone(), later];
            let found = awaits_correction(&uptime, "group", &notices);
            assert_eq!(found, expected, "{notices:?} at hour {now}");
        }
    }
}
