//! The receipt page, which shows the status of a submitted ballot or order.

use folkmoot_journal::{Model, Step};
use folkmoot_protocol::intake::{Receipt, ReceiptState};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::request::SigningRequest;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Page, Text};

/// The polling interval while the message is pending.
const POLL_SECONDS: u32 = 2;

pub(crate) async fn receipt(req: &RequestContext) -> Reply {
    let (words, id) = (&req.words, req.segment("id"));
    hex::decode(id).map_err(|_| Refusal::missing("receipt-unknown"))?;
    let receipt = req.site.intake.service().receipt(id).await?;
    let height = receipt.height;
    let model = req.site.model_at(height.unwrap_or_default()).await;
    let request = req.site.tokens.get(req.query_param("paper"), req.clock());
    let request: Option<SigningRequest> = request.await.unwrap_or_default();
    let mut page = Page::named(req, "receipt");
    page.live(
        (receipt.state == ReceiptState::Received).then_some(POLL_SECONDS),
        |page| {
            match (&receipt.state, height) {
                (ReceiptState::Received, _) => {
                    page.say("receipt-received");
                    return page.buttons([req.link(
                        "look-again",
                        paths::with(req.uri.path(), &[("paper", req.query_param("paper"))]),
                    )]);
                }
                (ReceiptState::Carried, Some(height)) => {
                    let key = if receipt.proposal.is_none() {
                        "receipt-done-in"
                    } else {
                        "receipt-counted-in"
                    };
                    page.text(Text::from(say!(words, key, height = height)).styled("success"));
                    let tx = receipt.tx.as_deref().unwrap_or_default();
                    page.facts([("transaction", Text::code(tx))]);
                    if receipt.proof.is_some() {
                        page.text(req.link("receipt-download", format!("/api/v1/receipts/{id}")));
                    }
                }
                (ReceiptState::Carried, None) => {
                    page.text(req.say("receipt-carried").styled("success"))
                }
                _ => {
                    page.add(Block::alert(
                        words,
                        say!(words, "receipt-refused"),
                        receipt.reason.as_deref().unwrap_or_default(),
                    ));
                    if let Some(request) = &request {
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
    let seat = seat_of(&receipt).zip(req.model.group(&receipt.group));
    let seat = seat
        .map(|(seat, group)| req.seat_link(group, seat))
        .unwrap_or_default();
    page.facts([
        ("group", req.group_link(&receipt.group)),
        ("member", seat),
        ("receipt", Text::code(id)),
    ]);
    page.finish()
}

fn seat_of(receipt: &Receipt) -> Option<SeatId> {
    u32::try_from(receipt.seat?).ok().map(SeatId)
}

/// Returns the proposal that was voted on, and the vote if this is still the seat's latest ballot.
fn vote(
    req: &RequestContext,
    model: &Model,
    receipt: &Receipt,
) -> Option<Vec<(&'static str, Text)>> {
    let group = model.group(&receipt.group)?;
    let id = receipt.proposal?;
    let proposal = group.proposal(id)?;
    let cast = || {
        let seat = seat_of(receipt)?;
        let ballot = group.ballot(proposal, seat)?;
        let (_, last) = group.ballot_transaction(id, seat)?;
        let said = req.words.cast(&ballot.cast, proposal.view.ballot_options);
        (receipt.state == ReceiptState::Carried && last == receipt.tx.as_ref()?.parse().ok()?)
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
fn proposal(model: &Model, receipt: &Receipt) -> Option<String> {
    let group = model.group(&receipt.group)?;
    if let Some(id) = receipt.proposal {
        return Some(paths::proposal(group.address(), id));
    }
    let tx = receipt.tx.as_ref()?.parse().ok()?;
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
