//! Internal: the rules of a group's election, which the ballot box and the booth share.

use crate::stv::{self, Ballot};
use crate::{CountError, Winners, approval};

/// The edition of the rules. A result must stay the same, so a vote keeps the edition that it began under.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edition {
    /// Blank ballots reject nobody, and an STV tie sends all continuing candidates to the run-off.
    First,
    /// The rules for new votes.
    Current,
}

/// The settings and totals of an election.
#[derive(Clone, Copy, Debug)]
pub struct Totals<'a> {
    /// Selects the rules for blank ballots and ties.
    pub edition: Edition,
    /// At least 1.
    pub places: usize,
    /// The most marks on a ballot. `None` if voters rank the candidates.
    pub max_marks: Option<usize>,
    /// Whether an earlier vote chose the candidates.
    pub is_runoff: bool,
    /// The number of ballots that mark or rank each candidate.
    pub support: &'a [u64],
    /// The least support with which a candidate can win.
    pub min_votes: u64,
    /// Includes blank ballots.
    pub turnout: u64,
    /// `None` if the ballots are secret.
    pub blank: Option<u64>,
}

/// The result of an election.
#[derive(Clone, Debug, Default)]
pub struct Counted {
    /// `tied` lists the candidates of a run-off, who may all fit if it only confirms them.
    pub winners: Winners,
    /// The candidates who entered an STV count, and its rounds, which refer to positions in that list.
    pub stv: Option<(Vec<usize>, stv::Count)>,
}

impl Totals<'_> {
    /// Returns the number of ballots that are known to reject all the candidates.
    #[must_use]
    pub fn rejections(&self) -> u64 {
        // A ranked run-off can be about a minority's place, on which the other voters have no view.
        if self.edition == Edition::First || (self.is_runoff && self.max_marks.is_none()) {
            return 0;
        }
        self.blank
            .unwrap_or(self.turnout.saturating_sub(self.marks()))
    }

    /// Finds the winners. Only a ranked election needs the `ballots`.
    pub fn count(&self, ballots: Vec<Ballot>) -> Result<Counted, CountError> {
        if self.rejections().saturating_mul(2) >= self.turnout {
            return Ok(Counted::default());
        }
        match self.max_marks {
            Some(max_marks) => Ok(Counted {
                winners: self.by_marks(max_marks),
                stv: None,
            }),
            None => self.by_rankings(ballots),
        }
    }

    fn marks(&self) -> u64 {
        self.support.iter().copied().fold(0, u64::saturating_add)
    }

    fn by_marks(&self, max_marks: usize) -> Winners {
        if self.edition == Edition::First {
            return approval::count(self.support, self.places, self.min_votes);
        }
        // A voter who could have marked every candidate, at no cost to the others, has said No to the unmarked ones.
        let min_votes = match self.support.len() <= self.places.min(max_marks) {
            true => self.min_votes.max((self.turnout / 2).saturating_add(1)),
            false => self.min_votes,
        };
        let winners = approval::count(self.support, self.places, min_votes);
        if !self.may_hide_blank_majority(max_marks) {
            return winners;
        }
        let leads = |candidate: &usize| {
            winners.elected.contains(candidate) || winners.tied.contains(candidate)
        };
        Winners {
            elected: Vec::new(),
            tied: (0..self.support.len()).filter(leads).collect(),
        }
    }

    /// Secret totals don't show whether many voters set one mark each, or a few voters set many.
    fn may_hide_blank_majority(&self, max_marks: usize) -> bool {
        let highest = self.support.iter().copied().max().unwrap_or(0);
        let fewest_marked = self.marks().div_ceil(max_marks.max(1) as u64).max(highest);
        self.blank.is_none() && fewest_marked.saturating_mul(2) < self.turnout
    }

    /// Candidates with too little support are left out first, as if they had withdrawn.
    fn by_rankings(&self, mut ballots: Vec<Ballot>) -> Result<Counted, CountError> {
        let is_supported =
            |candidate: &usize| self.support.get(*candidate) >= Some(&self.min_votes);
        let entered = Vec::from_iter((0..self.support.len()).filter(is_supported));
        if entered.len() <= self.places {
            let winners = Winners {
                elected: entered,
                tied: Vec::new(),
            };
            return Ok(Counted { winners, stv: None });
        }
        if entered.len() < self.support.len() {
            for ballot in &mut ballots {
                let positions = ballot
                    .ranking
                    .iter()
                    .filter_map(|candidate| entered.binary_search(candidate).ok());
                ballot.ranking = positions.collect();
            }
        }
        let count = match self.edition {
            Edition::First => stv::count_to_first_tie(entered.len(), self.places, &ballots)?,
            Edition::Current => stv::count_by_preferences(entered.len(), self.places, &ballots)?,
        };
        let candidates = |positions: &[usize]| {
            Vec::from_iter(
                positions
                    .iter()
                    .filter_map(|position| entered.get(*position).copied()),
            )
        };
        let winners = Winners {
            elected: candidates(&count.winners.elected),
            tied: candidates(&count.winners.tied),
        };
        Ok(Counted {
            winners,
            stv: Some((entered, count)),
        })
    }
}
