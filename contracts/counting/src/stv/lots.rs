//! Finds out whom a tie affects, by trying every way to break it.

use super::ballot::Ballot;
use super::result::{Count, Tie, TieBreak};
use super::run_off::{self, MAX_TRIAL_ROUNDS, certain_winners, exclude_together};
use super::state::{Choice, State};

/// Divided by the cost of a round, this gives the number of trial rounds. Small elections tie most, and get the most.
const TRIAL_WORK: u64 = 200_000;

/// Elects the candidates who win under every lot, and lists those who win under only some as tied.
pub(super) fn count_without_lot(start: State) -> Count {
    let mut state = start.clone();
    run_off::count(&mut state);
    let mut count = state.into_count();
    let mut search = Search::new(&start, Vec::new());
    if !count.winners.tied.is_empty() && search.explore(start).is_some() {
        search.narrow(&mut count);
    }
    count
}

/// Breaks ties by later preferences. A tie that remains goes to a run-off, if that can only give a result that some lot
/// gives. Otherwise the lower index wins the tie.
pub(super) fn count_by_preferences(mut state: State, ballots: &[Ballot]) -> Count {
    let mut search = Search::new(&state, preferences(state.indexes().len(), ballots));
    while let Some(mut choice) = state.next_choice() {
        if search.advance(&mut state, &mut choice) {
            continue;
        }
        search.outcomes.clear();
        let is_complete = search.explore(state.clone()).is_some();
        if is_complete && search.outcomes.len() > 1 {
            let mut count = state.clone().into_count();
            search.narrow(&mut count);
            if search.allows_any_of(&count) {
                return count;
            }
        }
        let chosen = if choice.is_surplus {
            choice.options.first()
        } else {
            choice.options.last()
        };
        let Some(&chosen) = chosen else { break };
        let tie = Tie {
            candidates: choice.options,
            broken_by: if is_complete && search.outcomes.len() == 1 {
                TieBreak::NoEffect
            } else {
                TieBreak::Lot
            },
        };
        state.advance(chosen, Some(tie));
    }
    state.into_count()
}

/// Returns each candidate's numbers of first, second and later preferences.
fn preferences(candidates: usize, ballots: &[Ballot]) -> Vec<Vec<u64>> {
    let mut all: Vec<_> = (0..candidates).map(|_| vec![0_u64; candidates]).collect();
    for ballot in ballots {
        for (rank, &candidate) in ballot.ranking.iter().enumerate() {
            if let Some(total) = all.get_mut(candidate).and_then(|ranks| ranks.get_mut(rank)) {
                *total = total.saturating_add(ballot.count);
            }
        }
    }
    all
}

struct Search {
    rounds_left: u64,
    /// Empty if later preferences break no ties.
    preferences: Vec<Vec<u64>>,
    /// Each different set of winners found so far.
    outcomes: Vec<Vec<usize>>,
}

impl Search {
    fn new(state: &State, preferences: Vec<Vec<u64>>) -> Self {
        let candidates = state.indexes().len() as u64;
        let cost = candidates
            .saturating_mul(candidates)
            .saturating_add(state.valid_ballots());
        let rounds = TRIAL_WORK.checked_div(cost).unwrap_or(0);
        Self {
            rounds_left: rounds.max(MAX_TRIAL_ROUNDS as u64),
            preferences,
            outcomes: Vec::new(),
        }
    }

    /// Counts one round. If that takes a lot, returns false and leaves the lot's candidates in `choice`.
    fn advance(&self, state: &mut State, choice: &mut Choice) -> bool {
        if choice.options.len() > 1 {
            // Excluding other candidates together would skip totals that can break a later tie.
            let have_no_votes = choice
                .options
                .iter()
                .all(|&option| state.votes(option) == 0);
            if have_no_votes && exclude_together(state, &choice.options) {
                return true;
            }
            choice.tie = Some(Tie {
                candidates: choice.options.clone(),
                broken_by: TieBreak::Lot,
            });
            let all = choice
                .options
                .iter()
                .filter_map(|&option| self.preferences.get(option));
            let extreme = if choice.is_surplus {
                all.max()
            } else {
                all.min()
            };
            choice
                .options
                .retain(|&option| self.preferences.get(option) == extreme);
        }
        let [only] = *choice.options else {
            return false;
        };
        state.advance(only, choice.tie.take());
        true
    }

    /// Collects the winners under every lot. Returns `None` if the trial rounds run out.
    fn explore(&mut self, mut state: State) -> Option<()> {
        let choice = loop {
            if let Some(winners) = certain_winners(&state) {
                let is_same =
                    |known: &Vec<usize>| known.iter().all(|winner| winners.contains(winner));
                if !self.outcomes.iter().any(is_same) {
                    self.outcomes.push(winners);
                }
                return Some(());
            }
            let mut choice = state.next_choice()?;
            if !self.advance(&mut state, &mut choice) {
                break choice;
            }
            self.rounds_left = self.rounds_left.checked_sub(1)?;
        };
        self.rounds_left = self.rounds_left.checked_sub(choice.options.len() as u64)?;
        choice.options.into_iter().try_for_each(|option| {
            let mut branch = state.clone();
            branch.advance(option, None);
            self.explore(branch)
        })
    }

    /// Elects the tied candidates who win in every outcome, and drops those who win in none.
    fn narrow(&self, count: &mut Count) {
        for candidate in std::mem::take(&mut count.winners.tied) {
            let wins = self
                .outcomes
                .iter()
                .filter(|winners| winners.contains(&candidate));
            match wins.count() {
                0 => {}
                wins if wins == self.outcomes.len() => count.winners.elected.push(candidate),
                _ => count.winners.tied.push(candidate),
            }
        }
    }

    /// Whether every way to fill the open places from the tied candidates is one of the outcomes. With two separate
    /// ties it isn't: a run-off could give both places to the candidates of one tie.
    fn allows_any_of(&self, count: &Count) -> bool {
        let places = self.outcomes.first().map_or(0, Vec::len);
        let open = places.saturating_sub(count.winners.elected.len()) as u64;
        let tied = count.winners.tied.len() as u64;
        let ways = (0..open).try_fold(1_u64, |ways, filled| {
            ways.checked_mul(tied.checked_sub(filled)?)?
                .checked_div(filled.saturating_add(1))
        });
        ways == Some(self.outcomes.len() as u64)
    }
}
