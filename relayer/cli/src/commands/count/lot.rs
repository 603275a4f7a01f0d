//! The order that breaks ties which the votes can't.

use folkmoot_input::blt::{Candidate, Election};
use serde::Serialize;

use crate::CliError;

pub struct Lot {
    /// The index of every standing candidate, luckiest first.
    pub order: Vec<usize>,
    /// Whether the user drew the order, or it is the file's order, which may break only ties that decide no place.
    pub source: BrokenBy,
}

/// How a tie was broken. Rounds are numbered from 1.
#[derive(Serialize, Clone, Copy, PartialEq, Eq)]
#[serde(tag = "broken_by", rename_all = "snake_case")]
pub enum BrokenBy {
    EarlierRound { round: usize },
    Lot,
    FileOrder,
}

impl Lot {
    pub fn is_drawn(&self) -> bool {
        self.source == BrokenBy::Lot
    }

    /// Checks the numbers given with `--lot`, which may include withdrawn candidates.
    pub fn new(election: &Election, numbers: &[usize]) -> Result<Self, CliError> {
        let standing = &election.candidates;
        if numbers.is_empty() {
            return Ok(Self {
                order: (0..standing.len()).collect(),
                source: BrokenBy::FileOrder,
            });
        }
        let last = standing.len() + election.withdrawn.len();
        if let Some(number) = numbers.iter().find(|number| !(1..=last).contains(number)) {
            return Err(CliError::refused(format!(
                "--lot lists {number}, but the candidates are numbered from 1 to {last}"
            )));
        }
        for Candidate { number, name, .. } in standing {
            let times = numbers.iter().filter(|listed| *listed == number).count();
            if times != 1 {
                return Err(CliError::refused(format!(
                    "--lot must list every candidate once, but lists candidate {number} ({name}) {times} times"
                )));
            }
        }
        let index = |number: &usize| {
            standing
                .iter()
                .position(|candidate| candidate.number == *number)
        };
        Ok(Self {
            order: numbers.iter().filter_map(index).collect(),
            source: BrokenBy::Lot,
        })
    }
}
