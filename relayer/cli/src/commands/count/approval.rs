//! Counts and reports an approval election.

use folkmoot_counting::approval;
use folkmoot_input::blt::Election;
use serde::Serialize;

use super::lot::Lot;
use super::report::{Summary, Tie, column, names, table};
use crate::{Report, display};

#[derive(Serialize)]
pub struct ApprovalReport<'a> {
    method: &'static str,
    min_votes: u64,
    votes: Vec<u64>,
    tie: Option<Tie>,
    #[serde(flatten)]
    pub summary: Summary<'a>,
}

pub fn count<'a>(election: &'a Election, lot: &Lot, min_votes: u64) -> ApprovalReport<'a> {
    let mut votes = vec![0; election.candidates.len()];
    for ballot in &election.ballots {
        for &candidate in &ballot.ranking {
            votes[candidate] += ballot.count;
        }
    }
    let mut winners = approval::count(&votes, election.places, min_votes);
    let lot_may_matter = !winners.tied.is_empty();
    let mut tie = None;
    if lot_may_matter && lot.is_drawn() {
        let tied = std::mem::take(&mut winners.tied);
        let drawn = lot
            .order
            .iter()
            .filter(|candidate| tied.contains(candidate));
        winners.elected.extend(drawn);
        winners.elected.truncate(election.places);
        tie = Some(Tie {
            candidates: names(election, &tied),
            broken_by: lot.source,
        });
    }
    ApprovalReport {
        method: "approval",
        min_votes: min_votes.max(1),
        summary: Summary::new(election, &winners, lot_may_matter),
        votes,
        tie,
    }
}

impl Report for ApprovalReport<'_> {
    fn words(&self) -> String {
        let votes = column("Votes", self.votes.iter().map(u64::to_string));
        let mut sections = vec![table(&self.summary.labels(), &[votes])];
        sections.extend(self.tie.iter().map(Tie::sentence));
        let minimum = display::count(self.min_votes, "vote");
        self.summary.around(
            &format!("Approval voting, with a minimum of {minimum}."),
            &sections,
        )
    }
}
