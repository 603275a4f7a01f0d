//! The printable record of a decision, and its download.

use folkmoot_hub::Download;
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
        // The status can differ from the outcome, after a veto or a failed payment.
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
    page.buttons([visit.link(
        "download-record",
        format!("{}.json?signed=true", visit.uri.path()),
    )]);
    page.done()
}

/// The signature is added only on request, because released readers of a record refuse unknown fields.
pub(crate) async fn download(visit: &Visit) -> Reply {
    let (group, proposal) = visit.proposal()?;
    let record = Record::of(&visit.model, group, proposal);
    let record = record.ok_or_else(|| Refusal::missing("undecided"))?;
    let mut file = serde_json::json!(record);
    let signer = visit.site.intake.group_signer(group.address());
    if let Some(signer) = signer.filter(|_| visit.asked("signed") == "true") {
        let chain_id = &visit.site.settings.chain_id;
        if let Err(error) = Download::Record
            .sign(&mut file, chain_id, group, &*signer)
            .await
        {
            tracing::warn!(%error, "a decision's record is sent unsigned");
        }
    }
    let name = format!("decision-{}.json", proposal.view.proposal);
    Ok(Answer::File(name, format!("{file:#}").into()))
}
