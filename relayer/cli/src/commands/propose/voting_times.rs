//! The voting times of a proposal that has just opened.

use folkmoot_api::bylaws::Formalities;
use folkmoot_rules::ProposalId;

use crate::ballot_box::progress::Progress;
use crate::chain::reader::Reader;
use crate::display;

/// Says when members can vote. The proposal is already open, so a failed query doesn't fail the command.
pub(super) async fn schedule(
    reader: &Reader<'_>,
    proposal: ProposalId,
    deadline: Option<u64>,
) -> (Option<Formalities>, Vec<String>) {
    let Some(deadline) = deadline else {
        return (None, Vec::new());
    };
    let progress = Progress::read(reader, proposal).await.ok().flatten();
    let is_in_notice = progress.as_ref().is_some_and(Progress::is_in_notice);
    let formalities = progress.map(|progress| progress.formalities);
    let end = display::instant(
        formalities
            .as_ref()
            .map_or(deadline, |found| found.closes_at),
    );
    let mut lines = vec![match &formalities {
        Some(found) if is_in_notice => format!(
            "Its notice period lasts until {}. Voting then runs until {end}.",
            display::instant(found.opens_at)
        ),
        _ => format!("Voting is open until {end}."),
    }];
    if let Some(found) = &formalities {
        lines.extend(found.secret.then(|| {
            format!(
                "Ballots are secret, and the tellers can count until {}.",
                display::instant(deadline)
            )
        }));
        lines.extend(found.election.iter().map(|_| {
            format!(
                "To stand: folkmoot election stand {} {proposal}",
                reader.address()
            )
        }));
    }
    (formalities, lines)
}
