//! Asks the visitor to sign an order from the books.

use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_services::Error;
use folkmoot_services::books::Order;

use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::signing;

/// The names and values of the fields that the signing page shows.
type Summary = Vec<(&'static str, String)>;

pub(super) fn entry_summary(req: &RequestContext, amount: &Coin, details: &[String]) -> Summary {
    vec![
        ("amount", req.words.money(amount)),
        ("entries", details.join("\n")),
    ]
}

/// Redirects to the signing page. `name` is the key of its subject, unless the order is a proposal.
pub(super) async fn sign(
    req: &RequestContext,
    order: Result<Order, Error>,
    name: &str,
    summary: Summary,
) -> Reply {
    let Order { group, message } = order?;
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let name = match message {
        ExecuteMsg::Propose { .. } | ExecuteMsg::ProposeUpstream { .. } => "page-propose",
        _ => name,
    };
    let group = req.group_at(&group)?;
    // A page has many forms, and its future would otherwise have room for each.
    Box::pin(signing::order(
        req,
        group,
        wallet,
        message,
        name.to_owned(),
        summary,
    ))
    .await
}
