//! The printable record of a decision, and its download.

use folkmoot_hub::Download;
use folkmoot_journal::Record;

use super::{content, proposal, tally};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, decided) = req.proposal()?;
    let receipt = decided
        .receipt
        .as_ref()
        .ok_or_else(|| Refusal::missing("undecided"))?;
    let mut page = Page::named(req, "record");
    page.shows_all_rows = true;
    let head = [
        ("proposal", req.proposal_link(group, decided)),
        (
            "group",
            req.group_link(group.address()).noted(format!(
                "{} · {}",
                receipt.chain_id,
                group.address()
            )),
        ),
        (
            "outcome",
            Text::from(req.words.term("status", receipt.outcome.as_str())).styled("lead"),
        ),
        // The status can differ from the outcome, after a veto or a failed payment.
        ("status", req.status(decided.view.status)),
        ("decided", req.instant(receipt.decided_at)),
        ("version", Text::of(receipt.version)),
        ("hash", Text::code(&receipt.content_hash)),
    ];
    page.facts(
        head.into_iter()
            .chain(proposal::origin(req, group, decided)),
    );
    content::whole(&mut page, group, decided);
    page.heading("the-count");
    tally::standing(&mut page, decided);
    proposal::history(&mut page, group, decided);
    page.heading("col-receipt");
    page.say("how-to-verify");
    page.buttons([req.link(
        "download-record",
        format!("{}.json?signed=true", req.uri.path()),
    )]);
    page.finish()
}

/// The signature is added only on request, because released readers of a record refuse unknown fields.
pub(crate) async fn download(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let record = Record::of(&req.model, group, proposal);
    let record = record.ok_or_else(|| Refusal::missing("undecided"))?;
    let mut file = serde_json::json!(record);
    let signer = req.site.intake.group_signer(group.address());
    if let Some(signer) = signer.filter(|_| req.query_param("signed") == "true") {
        let chain_id = &req.site.settings.chain_id;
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
