//! Counts without a lot. A candidate is elected only if every possible lot would elect them.
//!
//! Recorded elections were counted with this code, so its results must not change.

use super::result::{Tie, TieBreak};
use super::state::{Choice, State};

/// The most rounds that a large count tries out to find the effect of a tie. This bounds a contract's gas.
pub const MAX_TRIAL_ROUNDS: usize = 256;

/// Counts to the end, or to the first tie that could change the winners.
pub(super) fn count(state: &mut State) {
    while let Some(choice) = state.next_choice() {
        if !advance_without_lot(state, &choice) {
            if every_lot_agrees(state) {
                let order: Vec<usize> = state.indexes().collect();
                state.finish(&order, TieBreak::NoEffect);
            }
            return;
        }
    }
}

/// Counts one round. Returns false, and changes nothing, if the round depends on a lot.
fn advance_without_lot(state: &mut State, choice: &Choice) -> bool {
    if let [only] = *choice.options {
        state.advance(only, choice.tie.clone());
        return true;
    }
    !choice.is_surplus && exclude_together(state, &choice.options)
}

/// Excludes the smallest group of last candidates who can't catch up, if their order can't change the totals.
pub(super) fn exclude_together(state: &mut State, tied: &[usize]) -> bool {
    let mut standings = state.standings();
    let mut cuts = state.open_places()..standings.len();
    let Some(cut) = cuts.rfind(|&cut| leaders_are_safe(state, &standings, cut)) else {
        return false;
    };
    let tie = Tie {
        candidates: tied.to_vec(),
        broken_by: TieBreak::NoEffect,
    };
    let mut after = state.clone();
    after.exclude(standings.split_off(cut), Some(tie));
    // Ballots skip a candidate who reaches the quota midway, so the order would affect any places still open.
    let is_safe = after.open_places() == state.open_places() || after.open_places() == 0;
    if is_safe {
        *state = after;
    }
    is_safe
}

/// Whether each of the first `cut` candidates has more votes than the rest and all surpluses together.
fn leaders_are_safe(state: &State, standings: &[usize], cut: usize) -> bool {
    let Some(([.., last_leader], rest)) = standings.split_at_checked(cut) else {
        return false;
    };
    let surpluses = state.indexes().map(|candidate| state.surplus(candidate));
    let votes = rest.iter().map(|&candidate| state.votes(candidate));
    votes.chain(surpluses).fold(0, u64::saturating_add) < state.votes(*last_leader)
}

/// Returns the winners, in no particular order, if no later round can change them.
pub(super) fn certain_winners(state: &State) -> Option<Vec<usize>> {
    let (standings, open) = (state.standings(), state.open_places());
    let is_certain = open == 0 || leaders_are_safe(state, &standings, open);
    is_certain.then(|| {
        state
            .elected()
            .chain(standings.into_iter().take(open))
            .collect()
    })
}

/// Tries every way to break the remaining ties. Returns false if the winners differ or the rounds run out.
fn every_lot_agrees(state: &State) -> bool {
    let mut search = Search {
        rounds_left: MAX_TRIAL_ROUNDS,
        winners: None,
    };
    search.explore(state.clone()).is_some()
}

struct Search {
    rounds_left: usize,
    /// The winners under the first lot that was tried.
    winners: Option<Vec<usize>>,
}

impl Search {
    /// Returns `None` to abandon the search.
    fn explore(&mut self, mut state: State) -> Option<()> {
        let choice = loop {
            if let Some(winners) = certain_winners(&state) {
                let expected = self.winners.get_or_insert_with(|| winners.clone());
                return winners
                    .iter()
                    .all(|winner| expected.contains(winner))
                    .then_some(());
            }
            let choice = state.next_choice()?;
            if !advance_without_lot(&mut state, &choice) {
                break choice;
            }
            self.rounds_left = self.rounds_left.checked_sub(1)?;
        };
        self.rounds_left = self.rounds_left.checked_sub(choice.options.len())?;
        choice.options.into_iter().try_for_each(|option| {
            let mut branch = state.clone();
            branch.advance(option, None);
            self.explore(branch)
        })
    }
}
