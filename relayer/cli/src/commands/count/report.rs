//! The parts of a count's report that both methods share.

use folkmoot_counting::Winners;
use folkmoot_input::blt::{Candidate, Election};
use serde::Serialize;

use super::lot::BrokenBy;
use crate::{display, output};

#[derive(Serialize)]
pub struct Summary<'a> {
    title: &'a str,
    places: usize,
    valid_ballots: u64,
    blank_ballots: u64,
    candidates: &'a [Candidate],
    withdrawn: &'a [Candidate],
    /// False only if every lot elects the same candidates.
    lot_may_matter: bool,
    elected: Vec<String>,
    /// The candidates between whom a lot has yet to decide.
    pub tied: Vec<String>,
}

impl<'a> Summary<'a> {
    pub fn new(election: &'a Election, winners: &Winners, lot_may_matter: bool) -> Self {
        let total = |blank: bool| {
            let ballots = election
                .ballots
                .iter()
                .filter(|ballot| ballot.ranking.is_empty() == blank);
            ballots.map(|ballot| ballot.count).sum()
        };
        Self {
            title: &election.title,
            places: election.places,
            valid_ballots: total(false),
            blank_ballots: total(true),
            candidates: &election.candidates,
            withdrawn: &election.withdrawn,
            lot_may_matter,
            elected: names(election, &winners.elected),
            tied: names(election, &winners.tied),
        }
    }

    /// Returns the whole report, with a method's own sections between the heading and the winners.
    pub fn around(&self, method: &str, sections: &[String]) -> String {
        let places = display::count(self.places as u64, "place");
        let valid = display::count(self.valid_ballots, "valid ballot");
        let mut lines = vec![
            output::bold(&display::line(self.title)),
            format!("{places}, {valid}, {} blank. {method}", self.blank_ballots),
        ];
        let withdrawn = self
            .withdrawn
            .iter()
            .map(|candidate| display::line(&candidate.name));
        lines.extend(withdrawn.map(|name| format!("{name} has withdrawn.")));
        lines.push(format!("\n{}\n", sections.join("\n\n")));
        if !self.tied.is_empty() {
            lines.push(output::warn(&format!("Tied: {}", list(&self.tied))));
        }
        let open = self.places.saturating_sub(self.elected.len());
        if open > 0 {
            lines.push(format!(
                "Not filled: {}",
                display::count(open as u64, "place")
            ));
        }
        lines.push(output::good(&format!("Elected: {}", list(&self.elected))));
        lines.join("\n")
    }

    /// Returns a table's first column: a heading, then each candidate's number and name.
    pub fn labels(&self) -> Vec<String> {
        let width = self
            .candidates
            .last()
            .map_or(0, |last| last.number.to_string().len());
        let label = |candidate: &Candidate| {
            format!(
                "{:width$} {}",
                candidate.number,
                display::line(&candidate.name)
            )
        };
        column("Candidate", self.candidates.iter().map(label))
    }
}

#[derive(Serialize)]
pub struct Tie {
    pub candidates: Vec<String>,
    #[serde(flatten)]
    pub broken_by: BrokenBy,
}

impl Tie {
    pub fn sentence(&self) -> String {
        let rule = match self.broken_by {
            BrokenBy::EarlierRound { round } => &format!("their votes in round {round}"),
            BrokenBy::Lot => "lot",
            BrokenBy::FileOrder => "their order in the file",
        };
        format!("A tie ({}) was broken by {rule}.", list(&self.candidates))
    }
}

/// Returns the candidates' names. Namesakes get their numbers too, so that a result is never ambiguous.
pub fn names(election: &Election, indexes: &[usize]) -> Vec<String> {
    let all = &election.candidates;
    let name = |Candidate { name, number, .. }: &Candidate| match all
        .iter()
        .filter(|other| other.name == *name)
        .count()
    {
        1 => name.clone(),
        _ => format!("{name} (candidate {number})"),
    };
    indexes
        .iter()
        .filter_map(|index| all.get(*index))
        .map(name)
        .collect()
}

/// Joins names for printing.
pub fn list(names: &[String]) -> String {
    match names {
        [] => "nobody".to_owned(),
        _ if names.iter().any(|name| name.contains(',')) => display::line(&names.join("; ")),
        _ => display::line(&names.join(", ")),
    }
}

pub fn column(heading: &str, cells: impl Iterator<Item = String>) -> Vec<String> {
    std::iter::once(heading.to_owned()).chain(cells).collect()
}

/// Lays out left-aligned labels next to right-aligned columns.
pub fn table(labels: &[String], columns: &[Vec<String>]) -> String {
    let widest = |cells: &[String]| {
        cells
            .iter()
            .map(|cell| cell.chars().count())
            .max()
            .unwrap_or(0)
    };
    // `format!` panics at a width above 65,535, which a name could have.
    let padding = |cell: &str, width: usize| " ".repeat(width - cell.chars().count());
    let width = widest(labels);
    let mut rows: Vec<String> = labels
        .iter()
        .map(|label| format!("{label}{}", padding(label, width)))
        .collect();
    for column in columns {
        let width = widest(column) + 2;
        for (row, cell) in rows.iter_mut().zip(column) {
            row.push_str(&padding(cell, width));
            row.push_str(cell);
        }
    }
    rows.join("\n")
}
