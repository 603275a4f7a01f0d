//! Counts and reports a Scottish STV election.

use folkmoot_counting::CountError;
use folkmoot_counting::stv::{self, Ballot, SCALE, Step, TieBreak, Ties};
use folkmoot_input::blt::{self, Election};
use serde::Serialize;

use super::lot::{BrokenBy, Lot};
use super::report::{Summary, Tie, column, list, names, table};
use crate::Report;

/// Keeps a typical table within 80 columns.
const ROUNDS_PER_TABLE: usize = 4;

#[derive(Serialize)]
pub struct StvReport<'a> {
    method: &'static str,
    quota: u64,
    rounds: Vec<Round>,
    #[serde(flatten)]
    pub summary: Summary<'a>,
}

#[derive(Serialize)]
struct Round {
    number: usize,
    surplus_of: Option<String>,
    excluded: Option<String>,
    tie: Option<Tie>,
    /// Decimal strings, which no JSON parser rounds.
    votes: Vec<String>,
    non_transferable: String,
    elected: Vec<String>,
    /// Whether the round filled the last places under rule 52.
    #[serde(skip)]
    elects_below_quota: bool,
}

pub fn count<'a>(election: &'a Election, lot: &Lot) -> Result<StvReport<'a>, CountError> {
    let ballot = |ballot: &blt::Ballot| Ballot {
        count: ballot.count,
        ranking: ballot.ranking.clone(),
    };
    let ballots: Vec<Ballot> = election.ballots.iter().map(ballot).collect();
    let count_with = |ties| stv::count(election.candidates.len(), election.places, &ballots, ties);
    let without_lot = count_with(Ties::RunOff)?;
    let lot_may_matter = !without_lot.winners.tied.is_empty();
    let count = if lot_may_matter && !lot.is_drawn() {
        without_lot
    } else {
        count_with(Ties::Lot(lot.order.clone()))?
    };
    let round = |(number, round): (usize, &stv::Round)| {
        let (surplus_of, excluded) = match &round.step {
            Step::FirstPreferences => (None, None),
            Step::Surplus(candidate) => (names(election, &[*candidate]).pop(), None),
            Step::Exclusion(candidates) => (None, Some(names(election, candidates).join("; "))),
        };
        Round {
            number,
            surplus_of,
            excluded,
            tie: round.tie.as_ref().map(|tie| named_tie(election, lot, tie)),
            votes: round.votes.iter().copied().map(decimal).collect(),
            non_transferable: decimal(round.non_transferable),
            elected: names(election, &round.elected),
            elects_below_quota: round
                .elected
                .iter()
                .any(|&winner| round.votes_of(winner) / SCALE < count.quota),
        }
    };
    Ok(StvReport {
        method: "scottish-stv",
        quota: count.quota,
        rounds: (1..).zip(&count.rounds).map(round).collect(),
        summary: Summary::new(election, &count.winners, lot_may_matter),
    })
}

fn named_tie(election: &Election, lot: &Lot, tie: &stv::Tie) -> Tie {
    let broken_by = match tie.broken_by {
        TieBreak::EarlierRound(index) => BrokenBy::EarlierRound { round: index + 1 },
        TieBreak::Lot | TieBreak::NoEffect => lot.source,
    };
    Tie {
        candidates: names(election, &tie.candidates),
        broken_by,
    }
}

fn decimal(votes: u64) -> String {
    format!("{}.{:05}", votes / SCALE, votes % SCALE)
}

impl Report for StvReport<'_> {
    fn words(&self) -> String {
        let mut labels = self.summary.labels();
        labels.push("Non-transferable".to_owned());
        let mut sections = Vec::new();
        for rounds in self.rounds.chunks(ROUNDS_PER_TABLE) {
            let columns: Vec<_> = rounds.iter().map(Round::column).collect();
            let notes: Vec<_> = rounds.iter().map(Round::note).collect();
            sections.extend([table(&labels, &columns), notes.join("\n")]);
        }
        self.summary.around(
            &format!("Scottish STV, with a quota of {}.", self.quota),
            &sections,
        )
    }
}

impl Round {
    fn column(&self) -> Vec<String> {
        let zero = decimal(0);
        let totals = self.votes.iter().chain([&self.non_transferable]);
        let cells = totals.map(|total| if *total == zero { "-" } else { total });
        column(&format!("Round {}", self.number), cells.map(str::to_owned))
    }

    fn note(&self) -> String {
        let step = match (self.surplus_of.as_slice(), self.excluded.as_slice()) {
            ([], []) => "First preferences are counted".to_owned(),
            ([], excluded) => format!("{} is excluded", list(excluded)),
            (winner, _) => format!("{}'s surplus is transferred", list(winner)),
        };
        let mut lines = vec![format!("Round {}: {step}.", self.number)];
        lines.extend(self.tie.iter().map(Tie::sentence));
        if self.elects_below_quota {
            lines.push(format!(
                "Elected, as no other candidates remain: {}.",
                list(&self.elected)
            ));
        } else if !self.elected.is_empty() {
            lines.push(format!("Elected with the quota: {}.", list(&self.elected)));
        }
        lines.join("\n  ")
    }
}
