//! The rules of a group's election, which the ballot box and the booth share.

use crate::stv::{self, Ballot};
use crate::{CountError, Winners, approval};

/// The edition of the rules. A result must stay the same, so a vote keeps the edition that it began under.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edition {
    /// Blank ballots reject nobody, and an STV tie sends all continuing candidates to the run-off.
    First,
    /// A candidate who leads a contested election needs only the bylaws' minimum support.
    Second,
    /// The rules for new votes.
    Current,
}

/// The settings and totals of an election.
#[derive(Clone, Copy, Debug)]
pub struct Totals<'a> {
    /// Selects the rules for blank ballots, ties and the support that a winner needs.
    pub edition: Edition,
    /// At least 1.
    pub places: usize,
    /// The most marks on a ballot. `None` if voters rank the candidates.
    pub max_marks: Option<usize>,
    /// Whether an earlier vote chose the candidates.
    pub is_runoff: bool,
    /// The number of ballots that mark or rank each candidate.
    pub support: &'a [u64],
    /// The least support with which the group lets a candidate win or enter a run-off.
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

    /// Returns the number of ballots that must mark or rank a candidate to elect them in this vote.
    #[must_use]
    pub fn votes_needed(&self) -> u64 {
        let places = self.places as u64;
        let by_method = match (self.edition, self.max_marks) {
            (Edition::First, _) => 0,
            (_, Some(max_marks)) if self.is_unopposed(max_marks) => more_than(self.turnout, 2),
            (Edition::Second, _) => 0,
            // The fewest voters who can be sure of a place. With a mark for each place, that is a majority.
            (Edition::Current, Some(max_marks)) => {
                let marks = places.min(max_marks as u64);
                more_than(
                    self.turnout.saturating_mul(marks),
                    places.saturating_add(marks),
                )
            }
            // Each candidate in a ranked run-off had a quota, or half of the ballots, in the first vote.
            (Edition::Current, None) if self.is_runoff => 0,
            (Edition::Current, None) => more_than(self.valid_ballots(), places.saturating_add(1)),
        };
        by_method.max(self.min_votes)
    }

    fn valid_ballots(&self) -> u64 {
        self.turnout.saturating_sub(self.blank.unwrap_or(0))
    }

    fn marks(&self) -> u64 {
        self.support.iter().copied().fold(0, u64::saturating_add)
    }

    /// A voter who could have marked every candidate, at no cost to the others, has said No to the unmarked ones.
    fn is_unopposed(&self, max_marks: usize) -> bool {
        let contends = |votes: &&u64| **votes > 0 || self.edition != Edition::Current;
        self.support.iter().filter(contends).count() <= self.places.min(max_marks)
    }

    /// Leaders with too few votes go to the run-off, unless the voters have already said No to them.
    fn by_marks(&self, max_marks: usize) -> Winners {
        let needed = self.votes_needed();
        if self.edition == Edition::First || self.is_unopposed(max_marks) {
            return approval::count(self.support, self.places, needed);
        }
        let leaders = approval::count(self.support, self.places, self.min_votes);
        let is_doubtful = self.may_hide_blank_majority(max_marks);
        let mut elected = leaders.elected.clone();
        elected.retain(|leader| !is_doubtful && self.support.get(*leader) >= Some(&needed));
        let is_undecided = |candidate: &usize| {
            let leads = leaders.elected.contains(candidate) || leaders.tied.contains(candidate);
            leads && !elected.contains(candidate)
        };
        let tied = (0..self.support.len()).filter(is_undecided).collect();
        Winners { elected, tied }
    }

    /// Secret totals don't show whether many voters set one mark each, or a few voters set many.
    fn may_hide_blank_majority(&self, max_marks: usize) -> bool {
        let highest = self.support.iter().copied().max().unwrap_or(0);
        let fewest_marked = self.marks().div_ceil(max_marks.max(1) as u64).max(highest);
        self.blank.is_none() && fewest_marked.saturating_mul(2) < self.turnout
    }

    /// The usual Scottish count stands, unless it could elect somebody who isn't ranked on a quota of ballots.
    fn by_rankings(&self, ballots: Vec<Ballot>) -> Result<Counted, CountError> {
        let needed = self.votes_needed();
        let falls_short = |votes: &u64| (self.min_votes..needed).contains(votes);
        if self.support.iter().any(falls_short) {
            let usual = self.among_supported(ballots.clone(), self.min_votes)?;
            let leaders = usual.winners.elected.iter().chain(&usual.winners.tied);
            let mut support = leaders.filter_map(|leader| self.support.get(*leader));
            if !support.any(falls_short) || self.is_even_split(&usual.winners) {
                return Ok(usual);
            }
        }
        self.among_supported(ballots, needed)
    }

    /// Whether two candidates tie for the only place with half of the ballots each. Half is one short of a quota, but the
    /// winner of their run-off has one.
    fn is_even_split(&self, winners: &Winners) -> bool {
        let half = self.valid_ballots().div_ceil(2);
        let has_half = |candidate: &usize| self.support.get(*candidate) >= Some(&half);
        self.places == 1 && winners.tied.len() == 2 && winners.tied.iter().all(has_half)
    }

    /// Candidates with less support than `needed` are left out first, as if they had withdrawn.
    fn among_supported(
        &self,
        mut ballots: Vec<Ballot>,
        needed: u64,
    ) -> Result<Counted, CountError> {
        let is_supported = |candidate: &usize| self.support.get(*candidate) >= Some(&needed);
        let entered: Vec<_> = (0..self.support.len()).filter(is_supported).collect();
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
            Edition::Second | Edition::Current => {
                stv::count_by_preferences(entered.len(), self.places, &ballots)?
            }
        };
        let candidates = |positions: &[usize]| {
            positions
                .iter()
                .filter_map(|position| entered.get(*position).copied())
                .collect::<Vec<_>>()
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

/// Returns the smallest whole number above a quotient.
fn more_than(dividend: u64, divisor: u64) -> u64 {
    dividend.checked_div(divisor).unwrap_or(0).saturating_add(1)
}
