//! The receipt page, which shows the status of a submitted ballot or order.

use folkmoot_journal::{Model, Step};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;
use serde_json::Value;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Page, Text};

/// The polling interval while the message is pending.
const POLL_SECONDS: u32 = 2;

pub(crate) async fn receipt(req: &RequestContext) -> Reply {
    let (words, id) = (&req.words, req.segment("id"));
    hex::decode(id).map_err(|_| Refusal::missing("receipt-unknown"))?;
    let receipt = req.site.intake.ask(&format!("receipts/{id}"), None).await?;
    let said = |key: &str| receipt[key].as_str().unwrap_or_default();
    let height = receipt["height"].as_u64();
    let model = req.site.model_at(height.unwrap_or_default()).await;
    let mut page = Page::named(req, "receipt");
    page.live(
        (said("state") == "received").then_some(POLL_SECONDS),
        |page| {
            match (said("state"), height) {
                ("received", _) => {
                    page.say("receipt-received");
                    return page.buttons([req.link(
                        "look-again",
                        paths::with(req.uri.path(), &[("paper", req.query_param("paper"))]),
                    )]);
                }
                ("carried", Some(height)) => {
                    let key = if receipt["proposal"].is_null() {
                        "receipt-done-in"
                    } else {
                        "receipt-counted-in"
                    };
                    page.text(Text::from(say!(words, key, height = height)).styled("success"));
                    page.facts([("transaction", Text::code(said("tx")))]);
                    if receipt.get("proof").is_some() {
                        page.text(req.link("receipt-download", format!("/api/v1/receipts/{id}")));
                    }
                }
                ("carried", None) => page.text(req.say("receipt-carried").styled("success")),
                _ => {
                    page.add(Block::alert(
                        words,
                        say!(words, "receipt-refused"),
                        said("reason"),
                    ));
                    if let Some(request) = req
                        .site
                        .signing_requests
                        .get(req.query_param("paper"), req.clock())
                    {
                        page.form(request.submission.edit_button(req, "change"));
                    }
                }
            }
            page.facts(vote(req, &model, &receipt).into_iter().flatten());
            let proposal = proposal(&model, &receipt).map(|path| req.link("to-the-proposal", path));
            page.buttons(
                proposal
                    .into_iter()
                    .chain([req.link("to-what-needs-me", "/")]),
            );
        },
    );
    let seat = serde_json::from_value(receipt["seat"].clone())
        .ok()
        .zip(req.model.group(said("group")));
    let seat = seat
        .map(|(seat, group)| req.seat_link(group, seat))
        .unwrap_or_default();
    page.facts([
        ("group", req.group_link(said("group"))),
        ("member", seat),
        ("receipt", Text::code(id)),
    ]);
    page.finish()
}

/// Returns the proposal that was voted on, and the vote if this is still the seat's latest ballot.
fn vote(req: &RequestContext, model: &Model, receipt: &Value) -> Option<Vec<(&'static str, Text)>> {
    let group = model.group(receipt["group"].as_str()?)?;
    let id = ProposalId(receipt["proposal"].as_u64()?);
    let proposal = group.proposal(id)?;
    let cast = || {
        let seat = serde_json::from_value(receipt["seat"].clone()).ok()?;
        let ballot = group.ballot(proposal, seat)?;
        let (_, last) = group.ballot_transaction(id, seat)?;
        let said = req.words.cast(&ballot.cast, proposal.view.ballot_options);
        (receipt["state"] == "carried" && last == receipt["tx"].as_str()?.parse().ok()?)
            .then(|| ("vote", said.into()))
    };
    Some(
        [("proposal", req.proposal_link(group, proposal))]
            .into_iter()
            .chain(cast())
            .collect(),
    )
}

/// Returns the path of the proposal that was voted on, or of the only proposal that an order's transaction affected.
fn proposal(model: &Model, receipt: &Value) -> Option<String> {
    let group = model.group(receipt["group"].as_str()?)?;
    if let Some(id) = receipt["proposal"].as_u64() {
        return Some(paths::proposal(group.address(), ProposalId(id)));
    }
    let tx = receipt["tx"].as_str()?.parse().ok()?;
    let is_it = |step: &Step| step.place.as_ref().is_some_and(|place| place.tx == tx);
    let above = group
        .state
        .about
        .uplinks
        .iter()
        .filter_map(|link| model.group(&link.group));
    let mut touched = above.chain([group]).flat_map(|group| {
        let found = group
            .history
            .timelines
            .iter()
            .filter(|(_, timeline)| timeline.steps.iter().any(is_it));
        found.map(|(id, _)| paths::proposal(group.address(), *id))
    });
    touched.next().filter(|_| touched.next().is_none())
}
