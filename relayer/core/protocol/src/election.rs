//! Figures about an election that the ballot box doesn't store.

use folkmoot_api::ballot_box::{ElectionResult, VoteView};
use folkmoot_api::bylaws::{Method, Seating};
use folkmoot_rules::SeatId;

/// Counts the ballots that are known to be blank, given the marks on each open ballot. Secret totals reveal them only if
/// a ballot has at most one mark.
pub fn blank_ballots(vote: &VoteView, open: impl IntoIterator<Item = impl AsRef<[SeatId]>>) -> u64 {
    match &vote.question {
        Some(asked) if asked.max_marks == 1 => {
            u64::from(vote.turnout).saturating_sub(vote.totals.iter().sum())
        }
        _ => open
            .into_iter()
            .filter(|marks| marks.as_ref().is_empty())
            .count() as u64,
    }
}

/// Replaces the count's winners and outgoing holders with those who really took, left and kept office.
#[must_use]
pub fn as_seated(count: &ElectionResult, seating: Option<&Seating>) -> ElectionResult {
    let mut result = count.clone();
    if let Some(seating) = seating {
        result.elected.clone_from(&seating.seated);
        result.leaving.clone_from(&seating.released);
        result.staying.clone_from(&seating.staying);
    }
    result
}

/// Whether the candidates listed as tied include a leader whose support a run-off has to confirm.
#[must_use]
pub fn needs_confirmation(vote: &VoteView, count: &ElectionResult) -> bool {
    let election = vote.formalities.election.as_ref();
    let Some(election) = election.filter(|election| election.method != Method::ScottishStv) else {
        return false;
    };
    let places = election.places as usize;
    let all = vote.candidates.iter().zip(&count.support);
    let tied = all.filter(|(candidate, _)| count.tied.contains(&candidate.seat));
    let votes = tied.map(|(_, votes)| votes);
    let is_tie =
        count.elected.len() + count.tied.len() > places && votes.clone().min() == votes.max();
    !count.tied.is_empty() && !is_tie
}
