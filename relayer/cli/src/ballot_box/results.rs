//! Describes the result of an election.

use folkmoot_api::ballot_box::{BallotContent, ElectionResult, VoteView};
use folkmoot_booth::{ElectionCount, StvCount};
use folkmoot_counting::stv::{Round, SCALE, Step, TieBreak};
use folkmoot_rules::SeatId;

use crate::display;

/// Formats a member's seat and name.
pub type Namer<'a> = &'a dyn Fn(SeatId) -> String;

fn list(seats: &[SeatId], name: Namer<'_>) -> String {
    match seats {
        [] => "nobody".to_owned(),
        _ => display::locale().list(seats.iter().copied().map(name)),
    }
}

/// Lists the winners, and any tied candidates and outgoing holders.
pub fn winners(result: &ElectionResult, name: Namer<'_>) -> Vec<String> {
    let others = [
        ("Tied or unconfirmed", &result.tied),
        ("Leaving office", &result.leaving),
        ("Staying until a successor is elected", &result.staying),
    ];
    let others = others.into_iter().filter(|(_, seats)| !seats.is_empty());
    let all = [("Winners", &result.elected)].into_iter().chain(others);
    all.map(|(label, seats)| format!("{label}: {}", list(seats, name)))
        .collect()
}

/// Returns the candidates on a ballot, unless it is secret.
pub fn open_marks(ballot: &BallotContent) -> Option<&[SeatId]> {
    match ballot {
        BallotContent::Open(marks) => Some(marks),
        BallotContent::Secret(_) => None,
    }
}

/// Lists each candidate's support, and the rounds of an STV count.
pub fn figures(vote: &VoteView, count: &ElectionCount, blank: u64, name: Namer<'_>) -> Vec<String> {
    let support = vote.candidates.iter().zip(&count.result.support);
    let mut lines: Vec<String> = support
        .map(|(one, ballots)| {
            let name = name(one.seat);
            match count.stv {
                Some(_) => format!("{name}: ranked on {}", display::count(*ballots, "ballot")),
                None => format!("{name}: {}", display::count(*ballots, "vote")),
            }
        })
        .collect();
    lines.extend((blank > 0).then(|| display::count(blank, "blank ballot")));
    if let Some(stv) = &count.stv {
        lines.push(format!("The quota is {}.", stv.count.quota));
        for (number, one) in (1..).zip(&stv.count.rounds) {
            lines.push(format!(
                "Round {number}: {}",
                round(stv, one, name).join("\n  ")
            ));
        }
    }
    lines
}

fn round(stv: &StvCount, round: &Round, name: Namer<'_>) -> Vec<String> {
    let names = |indexes: &[usize]| {
        let seats = indexes
            .iter()
            .filter_map(|index| stv.candidates.get(*index));
        list(&seats.copied().collect::<Vec<_>>(), name)
    };
    let mut lines = vec![match &round.step {
        Step::FirstPreferences => "first preferences".to_owned(),
        Step::Surplus(winner) => format!("transferring the surplus of {}", names(&[*winner])),
        Step::Exclusion(last) => format!("excluding {}", names(last)),
    }];
    if let Some(tie) = &round.tie {
        let tied = names(&tie.candidates);
        match tie.broken_by {
            TieBreak::EarlierRound(index) => {
                lines.push(format!("Round {} broke the tie between {tied}.", index + 1))
            }
            TieBreak::Lot => lines.push(format!(
                "Later preferences, or else seniority, broke the tie between {tied}."
            )),
            TieBreak::NoEffect => {}
        }
    }
    let labels = stv
        .candidates
        .iter()
        .copied()
        .map(name)
        .chain(["non-transferable".to_owned()]);
    let totals = round.votes.iter().copied().chain([round.non_transferable]);
    let rows = totals.zip(labels).filter(|(votes, _)| *votes > 0);
    lines.extend(
        rows.map(|(votes, label)| format!("{:4}.{:05}  {label}", votes / SCALE, votes % SCALE)),
    );
    if !round.elected.is_empty() {
        lines.push(format!("Elected: {}", names(&round.elected)));
    }
    lines
}
