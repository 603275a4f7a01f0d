//! A count in progress. Validation bounds the votes, so the arithmetic on them never saturates.

use super::ballot::Ballot;
use super::result::{Count, Round, SCALE, Step, Tie, TieBreak};
use crate::Winners;

#[derive(Clone)]
pub(super) struct State<'a> {
    /// In units of 0.00001 votes, like every total here.
    quota: u64,
    valid_votes: u64,
    open_places: usize,
    candidates: Vec<Candidate>,
    parcels: Vec<Parcel<'a>>,
    rounds: Vec<Round>,
}

#[derive(Clone)]
struct Candidate {
    votes: u64,
    /// Neither elected nor excluded.
    continuing: bool,
}

/// Identical ballots, which always move together.
#[derive(Clone, Copy)]
struct Parcel<'a> {
    count: u64,
    /// The transfer value of each ballot.
    value: u64,
    /// The candidate who holds the parcel, then the later preferences.
    ranking: &'a [usize],
}

/// The candidates that the next round may act on. Several options call for a lot.
pub(super) struct Choice {
    pub is_surplus: bool,
    pub options: Vec<usize>,
    /// A tie that an earlier round has already broken.
    pub tie: Option<Tie>,
}

impl<'a> State<'a> {
    /// Counts the first preferences and sets the quota (rules 45 and 46).
    pub fn new(candidates: usize, places: usize, ballots: &'a [Ballot], votes: u64) -> Self {
        let share = votes
            .checked_div((places as u64).saturating_add(1))
            .unwrap_or(0);
        let parcel = |ballot: &'a Ballot| Parcel {
            count: ballot.count,
            value: SCALE,
            ranking: &ballot.ranking,
        };
        let mut state = Self {
            quota: share.saturating_add(1).saturating_mul(SCALE),
            valid_votes: votes.saturating_mul(SCALE),
            open_places: places,
            candidates: vec![
                Candidate {
                    votes: 0,
                    continuing: true
                };
                candidates
            ],
            parcels: ballots.iter().map(parcel).collect(),
            rounds: Vec::new(),
        };
        for parcel in &mut state.parcels {
            parcel.credit_next(&mut state.candidates);
        }
        state.end_round(Step::FirstPreferences, None);
        state
    }

    /// Counts to the end, breaking ties by `order` and recording them as `broken_by`.
    pub fn finish(&mut self, order: &[usize], broken_by: TieBreak) {
        while let Some(Choice {
            is_surplus,
            options,
            tie,
        }) = self.next_choice()
        {
            let mut drawn = order.iter().filter(|candidate| options.contains(candidate));
            let chosen = if is_surplus {
                drawn.next()
            } else {
                drawn.next_back()
            };
            let Some(&chosen) = chosen else { return };
            let lot = (options.len() > 1).then_some(Tie {
                candidates: options,
                broken_by,
            });
            self.advance(chosen, lot.or(tie));
        }
    }

    pub fn into_count(self) -> Count {
        let tied = if self.open_places == 0 {
            Vec::new()
        } else {
            self.continuing().collect()
        };
        let winners = Winners {
            elected: self.elected().collect(),
            tied,
        };
        Count {
            quota: self.quota / SCALE,
            rounds: self.rounds,
            winners,
        }
    }

    /// Finds the largest surplus, or else the fewest votes (rules 49 and 51). Returns `None` when the count is over.
    pub fn next_choice(&self) -> Option<Choice> {
        if self.open_places == 0 || self.continuing().next().is_none() {
            return None;
        }
        let mut options: Vec<usize> = self
            .indexes()
            .filter(|&candidate| self.surplus(candidate) > 0)
            .collect();
        let is_surplus = !options.is_empty();
        if !is_surplus {
            options.extend(self.continuing());
        }
        let mut choice = Choice {
            is_surplus,
            options,
            tie: None,
        };
        choice.narrow(self.rounds.last()?);
        if choice.options.len() > 1 {
            choice.look_back(&self.rounds);
        }
        Some(choice)
    }

    /// Counts a round for one of the options of [`Self::next_choice`].
    pub fn advance(&mut self, candidate: usize, tie: Option<Tie>) {
        if self.surplus(candidate) > 0 {
            self.transfer(candidate, self.quota);
            self.end_round(Step::Surplus(candidate), tie);
        } else {
            self.exclude(vec![candidate], tie);
        }
    }

    /// Counts a round that excludes candidates (rule 50).
    pub fn exclude(&mut self, excluded: Vec<usize>, tie: Option<Tie>) {
        self.discontinue(&excluded);
        // Rule 52(2) forbids a transfer once the last places can be filled.
        if self.continuing().count() > self.open_places {
            for &candidate in &excluded {
                self.transfer(candidate, 0);
            }
        }
        self.end_round(Step::Exclusion(excluded), tie);
    }

    pub fn indexes(&self) -> std::ops::Range<usize> {
        0..self.candidates.len()
    }

    pub fn valid_ballots(&self) -> u64 {
        self.valid_votes / SCALE
    }

    pub fn open_places(&self) -> usize {
        self.open_places
    }

    pub fn votes(&self, candidate: usize) -> u64 {
        self.candidates
            .get(candidate)
            .map_or(0, |found| found.votes)
    }

    pub fn surplus(&self, candidate: usize) -> u64 {
        self.votes(candidate).saturating_sub(self.quota)
    }

    pub fn elected(&self) -> impl Iterator<Item = usize> {
        self.rounds.iter().flat_map(|round| &round.elected).copied()
    }

    /// Returns the continuing candidates, with the most votes first.
    pub fn standings(&self) -> Vec<usize> {
        // An insertion sort keeps the standard library's sort out of a contract's wasm.
        let mut sorted = Vec::new();
        for candidate in self.continuing() {
            let position =
                sorted.partition_point(|&other| self.votes(other) >= self.votes(candidate));
            sorted.insert(position, candidate);
        }
        sorted
    }

    fn continuing(&self) -> impl Iterator<Item = usize> {
        let candidates = self.candidates.iter().enumerate();
        candidates.filter_map(|(index, candidate)| candidate.continuing.then_some(index))
    }

    fn discontinue(&mut self, indexes: &[usize]) {
        for &index in indexes {
            if let Some(candidate) = self.candidates.get_mut(index) {
                candidate.continuing = false;
            }
        }
    }

    /// Passes on all of a candidate's ballots, at a value that leaves the candidate `keep` votes (rules 48 and 50).
    fn transfer(&mut self, from: usize, keep: u64) {
        let Some(candidate) = self.candidates.get_mut(from) else {
            return;
        };
        let total = std::mem::replace(&mut candidate.votes, keep);
        let moving = u128::from(total.saturating_sub(keep));
        for parcel in &mut self.parcels {
            if parcel.ranking.first() == Some(&from) {
                let value = moving
                    .saturating_mul(parcel.value.into())
                    .checked_div(total.into());
                parcel.value = value.and_then(|value| value.try_into().ok()).unwrap_or(0);
                parcel.credit_next(&mut self.candidates);
            }
        }
    }

    /// Elects candidates who have the quota or are unopposed (rules 47 and 52), and records the round.
    fn end_round(&mut self, step: Step, tie: Option<Tie>) {
        let mut elected = self.standings();
        if elected.len() > self.open_places {
            elected.retain(|&candidate| self.votes(candidate) >= self.quota);
        }
        self.discontinue(&elected);
        self.open_places = self.open_places.saturating_sub(elected.len());
        let votes: Vec<u64> = self
            .candidates
            .iter()
            .map(|candidate| candidate.votes)
            .collect();
        let non_transferable = votes
            .iter()
            .copied()
            .fold(self.valid_votes, u64::saturating_sub);
        self.rounds.push(Round {
            step,
            tie,
            votes,
            non_transferable,
            elected,
        });
    }
}

impl Parcel<'_> {
    /// Gives the parcel to its highest continuing preference, if it has one.
    fn credit_next(&mut self, candidates: &mut [Candidate]) {
        while let Some((&next, later)) = self.ranking.split_first() {
            if let Some(candidate) = candidates.get_mut(next).filter(|found| found.continuing) {
                let votes = self.count.saturating_mul(self.value);
                candidate.votes = candidate.votes.saturating_add(votes);
                return;
            }
            self.ranking = later;
        }
    }
}

impl Choice {
    /// Keeps the options with the most votes in `round` for a surplus, or the fewest for an exclusion.
    fn narrow(&mut self, round: &Round) {
        let totals = self.options.iter().map(|&option| round.votes_of(option));
        let extreme = if self.is_surplus {
            totals.max()
        } else {
            totals.min()
        };
        self.options
            .retain(|&option| Some(round.votes_of(option)) == extreme);
    }

    /// Narrows a tie by earlier rounds, latest first.
    fn look_back(&mut self, rounds: &[Round]) {
        let candidates = self.options.clone();
        for (index, (round, next)) in rounds.iter().zip(rounds.iter().skip(1)).enumerate().rev() {
            // If two options gained from a joint exclusion, its order could have put either of them ahead.
            let is_joint = matches!(&next.step, Step::Exclusion(excluded) if excluded.len() > 1);
            let gained = |&&option: &&usize| next.votes_of(option) > round.votes_of(option);
            if is_joint && self.options.iter().filter(gained).count() > 1 {
                return;
            }
            self.narrow(round);
            if self.options.len() == 1 {
                self.tie = Some(Tie {
                    candidates,
                    broken_by: TieBreak::EarlierRound(index),
                });
                return;
            }
        }
    }
}
