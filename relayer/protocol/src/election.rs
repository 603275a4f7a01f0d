//! Figures about an election that the ballot box doesn't store.

use folkmoot_api::ballot_box::VoteView;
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
