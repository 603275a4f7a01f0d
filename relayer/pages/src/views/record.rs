//! The record of a decision: all of it on one page, to be printed.

use folkmoot_journal::Record;

use super::{content, proposal, tally};
use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::ui::{Page, Text};
use crate::visit::Visit;

pub(crate) fn show(visit: &Visit) -> Reply {
    let (group, decided) = visit.proposal()?;
    let receipt = decided
        .receipt
        .as_ref()
        .ok_or_else(|| Refusal::missing("undecided"))?;
    let mut page = Page::named(visit, "record");
    page.is_whole = true;
    let head = [
        ("proposal", visit.proposal_link(group, decided)),
        (
            "group",
            visit.group_link(group.address()).noted(format!(
                "{} · {}",
                receipt.chain_id,
                group.address()
            )),
        ),
        (
            "outcome",
            Text::from(visit.words.term("status", receipt.outcome.as_str())).styled("lead"),
        ),
        // a veto or a failed payment may have come after the count
        ("status", visit.status(decided.view.status)),
        ("decided", visit.instant(receipt.decided_at)),
        ("version", Text::of(receipt.version)),
        ("hash", Text::code(&receipt.content_hash)),
    ];
    page.facts(
        head.into_iter()
            .chain(proposal::origin(visit, group, decided)),
    );
    content::whole(&mut page, group, decided);
    page.heading("the-count");
    tally::standing(&mut page, decided);
    proposal::course(&mut page, group, decided);
    page.heading("col-receipt");
    page.say("how-to-verify");
    page.buttons([visit.link("download-record", format!("{}.json", visit.uri.path()))]);
    page.done()
}

pub(crate) fn download(visit: &Visit) -> Reply {
    let (group, proposal) = visit.proposal()?;
    let record = Record::of(&visit.model, group, proposal)
        .and_then(|record| serde_json::to_vec_pretty(&record).ok());
    Ok(Answer::File(
        format!("decision-{}.json", proposal.view.proposal),
        record.ok_or_else(|| Refusal::missing("undecided"))?,
    ))
}
