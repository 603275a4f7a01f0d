//! The reference model of a review. It tracks what should be true without querying a contract.

use anyhow::{Context, Result, ensure};
use folkmoot_group::msg::ProposalId;
use folkmoot_rules::HouseWord;

use super::scenario::{EXECUTION, RESPONSE, WINDOW};

/// A proposed veto.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stop {
    pub(super) veto: ProposalId,
    /// The veto's voting deadline.
    pub(super) decided: u64,
    /// The time until which the veto holds up the decision.
    pub(super) held_until: u64,
    /// Whether an attempt to deliver it has failed.
    pub(super) failed: bool,
    pub(super) votes: Vec<Option<bool>>,
}

/// The expected state of a review.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Count {
    ratifies: bool,
    /// When the review began.
    pub(super) begun: u64,
    /// When the oversight group accepted the referral.
    taken: Option<u64>,
    /// When a referral first failed.
    missed: Option<u64>,
    /// When a referral failed again, in a later block.
    unanswered: Option<u64>,
    /// Whether a concern has extended the window.
    pub(super) extended: bool,
    pub(super) stops: Vec<Stop>,
    /// Whether a veto was delivered.
    pub(super) vetoed: bool,
    /// The votes on the mirror.
    votes: Vec<Option<bool>>,
    /// When the ratification arrived.
    ratified: Option<u64>,
    /// Whether the oversight group answered with anything but yes.
    pub(super) refused: bool,
}

impl Stop {
    fn passes(&self) -> bool {
        passes(&self.votes)
    }

    /// Whether the veto can no longer pass.
    fn has_failed(&self, now: u64) -> bool {
        let all_yes: Vec<Option<bool>> = self
            .votes
            .iter()
            .map(|vote| Some(vote.unwrap_or(true)))
            .collect();
        !passes(&all_yes) || (now >= self.decided && !self.passes())
    }
}

impl Count {
    pub(super) fn new(ratifies: bool, members: u8, begun: u64) -> Self {
        Self {
            ratifies,
            begun,
            taken: None,
            missed: None,
            unanswered: None,
            extended: false,
            stops: vec![],
            vetoed: false,
            votes: vec![None; usize::from(members)],
            ratified: None,
            refused: false,
        }
    }

    /// An empty vote for each member.
    pub(super) fn nobody(&self) -> Vec<Option<bool>> {
        vec![None; self.votes.len()]
    }

    fn voting(&mut self) -> &mut Vec<Option<bool>> {
        match self.stops.last_mut() {
            Some(stop) => &mut stop.votes,
            None => &mut self.votes,
        }
    }

    /// The first member who hasn't voted on the current veto or mirror.
    pub(super) fn silent(&self) -> Option<u8> {
        let votes = self.stops.last().map_or(&self.votes, |stop| &stop.votes);
        let first = votes.iter().position(Option::is_none)?;
        u8::try_from(first).ok()
    }

    pub(super) fn voted(&mut self, member: u8, yes: bool) {
        if let Some(vote) = self.voting().get_mut(usize::from(member)) {
            *vote = Some(yes);
        }
    }

    pub(super) fn referred(&mut self, now: u64, answered: bool) {
        if self.taken.is_some() {
            return;
        }
        if answered {
            self.taken = Some(now);
        } else if !self.ratifies {
            match self.missed {
                None => self.missed = Some(now),
                Some(first) if first < now => {
                    self.unanswered = self.unanswered.or(Some(now));
                }
                Some(_) => {}
            }
        }
    }

    /// Records an attempt to deliver a veto, which succeeded if `told`. A second failure is pruned from the search: it
    /// only increments the attempt counter, which would make the state space infinite.
    pub(super) fn delivered(&mut self, place: usize, told: bool) -> Result<()> {
        self.vetoed |= told;
        let stop = self.stops.get_mut(place).context("no veto")?;
        ensure!(told || !stop.failed, "it fails again");
        stop.failed = !told;
        Ok(())
    }

    /// Records the report of a failed veto. Reporting the latest veto also releases the earlier ones, because each had
    /// failed before the next was proposed.
    pub(super) fn reported(&mut self, place: usize, now: u64) {
        if place + 1 == self.stops.len() {
            for stop in &mut self.stops {
                stop.held_until = stop.held_until.min(now);
            }
        }
    }

    /// Records the roll-up of the mirror's result.
    pub(super) fn answered(&mut self, now: u64) {
        if self.ratified.is_some() || self.refused || now >= WINDOW.after(self.begun) {
            return;
        }
        if passes(&self.votes) {
            self.ratified = Some(now);
        } else {
            self.refused = true;
        }
    }

    /// The end of the veto window, or `None` if it hasn't started.
    fn window_end(&self) -> Option<u64> {
        let end = match (self.taken, self.unanswered) {
            (Some(taken), _) => WINDOW.after(taken),
            (None, Some(unanswered)) => WINDOW.after(WINDOW.after(unanswered)),
            (None, None) => return None,
        };
        Some(if self.extended {
            RESPONSE.after(end)
        } else {
            end
        })
    }

    /// Whether the decision may be executed now (the safety condition).
    pub(super) fn may_go_on(&self, now: u64) -> bool {
        if self.ratifies {
            return self.ratified.is_some();
        }
        let is_stopped = |stop: &Stop| now < stop.held_until && !stop.has_failed(now);
        let over = self.window_end().is_some_and(|end| now >= end);
        over && !self.vetoed && !self.stops.iter().any(is_stopped)
    }

    /// Whether executing the decision now must succeed (the liveness condition).
    pub(super) fn is_free(&self, now: u64) -> bool {
        let from = if self.ratifies {
            self.ratified
        } else {
            let held = self.stops.iter().map(|stop| stop.held_until).max();
            let end = self.window_end().filter(|_| !self.vetoed);
            end.map(|end| end.max(held.unwrap_or_default()))
        };
        from.is_some_and(|from| now >= from && now < EXECUTION.after(from))
    }

    /// Whether the veto window is open.
    pub(super) fn could_be_stopped(&self, now: u64) -> bool {
        let runs = self.window_end().is_some_and(|end| now < end);
        !self.ratifies && runs && self.taken.is_some() && !self.vetoed
    }

    /// The index of a veto that has passed and still holds up the decision, but hasn't been delivered.
    pub(super) fn to_deliver(&self, now: u64) -> Option<usize> {
        let stops = self.stops.iter();
        let holds = |stop: &Stop| stop.passes() && now < stop.held_until && self.counts(stop, now);
        let found = stops.enumerate().find(|(_, stop)| holds(stop));
        found.filter(|_| !self.vetoed).map(|(place, _)| place)
    }

    /// Whether voting on a veto has ended, or it is already certain to pass.
    fn counts(&self, stop: &Stop, now: u64) -> bool {
        let all_no: Vec<Option<bool>> = stop
            .votes
            .iter()
            .map(|vote| Some(vote.unwrap_or(false)))
            .collect();
        now >= stop.decided || passes(&all_no)
    }

    /// Whether the oversight group's ratification is waiting to be rolled up.
    pub(super) fn to_carry(&self, now: u64) -> bool {
        let open = self.ratified.is_none() && !self.refused && now < WINDOW.after(self.begun);
        let decided = self.taken.is_some_and(|taken| {
            let all_no: Vec<Option<bool>> = self
                .votes
                .iter()
                .map(|vote| Some(vote.unwrap_or(false)))
                .collect();
            passes(&all_no) || (now >= RESPONSE.after(taken) && passes(&self.votes))
        });
        self.ratifies && open && decided
    }

    /// Whether the answer that the deciding group has recorded matches the reference model.
    pub(super) fn explains(&self, word: Option<HouseWord>) -> bool {
        match word {
            None => !self.vetoed && self.ratified.is_none() && !self.refused,
            Some(HouseWord::Vetoed) => self.vetoed,
            Some(HouseWord::Yes { at }) => self.ratified == Some(at),
            Some(HouseWord::No | HouseWord::Silent) => self.refused,
            Some(HouseWord::Released { .. }) => false,
        }
    }
}

/// Whether the votes reach a majority, with a quorum of one half.
fn passes(votes: &[Option<bool>]) -> bool {
    let yes = votes.iter().filter(|vote| **vote == Some(true)).count();
    let no = votes.iter().filter(|vote| **vote == Some(false)).count();
    yes > no && 2 * (yes + no) >= votes.len()
}
