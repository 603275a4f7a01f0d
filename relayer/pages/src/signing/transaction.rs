//! Transactions that a Cosmos wallet sends itself: to pay in coins, or because the wallet can't sign plain messages.

use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::advice::wallet_apps;
use super::island;
use crate::intake::{Call, Refusal};
use crate::paths;
use crate::respond::Reply;
use crate::ui::{Filled, Page, Text};
use crate::visit::Visit;

/// Shows the transaction and its fee, and broadcasts it when the form comes back signed.
pub(crate) async fn transaction(
    visit: &Visit,
    group: &Group,
    message: &ExecuteMsg,
    funds: &[Coin],
    facts: Vec<(&'static str, Text)>,
) -> Reply {
    let Some(wallet @ Wallet::Cosmos(sender)) = &visit.wallet else {
        return Err(Refusal::forbidden("needs-cosmos"));
    };
    let (words, intake, call) = (
        &visit.words,
        &visit.site.intake,
        Call {
            from: visit.from.0,
            sender,
            group: group.address(),
            message,
            funds,
        },
    );
    if let Ok(answer) = serde_json::from_str(visit.sent("signed")) {
        // An error returns to the form, not to signing. The transaction may still be pending, and the member could pay
        // twice.
        let (height, tx) = intake.send(call, &answer).await?;
        visit.site.model_at(height).await;
        let (key, next) = match message {
            ExecuteMsg::Vote { proposal, .. } => (
                "receipt-counted-in",
                visit.link(
                    "to-the-proposal",
                    paths::proposal(group.address(), *proposal),
                ),
            ),
            _ => (
                "receipt-done-in",
                visit.link("page-treasury", paths::below(group.address(), "treasury")),
            ),
        };
        let mut page = Page::named(visit, "receipt");
        page.text(Text::from(say!(words, key, height = height)).styled("success"));
        page.facts([("transaction", Text::code(tx))]);
        page.buttons([next]);
        return page.done();
    }
    let document = intake.draft(call).await?;
    let fee: Vec<Coin> =
        serde_json::from_value(document["fee"]["amount"].clone()).unwrap_or_default();
    let mut page = Page::named(visit, "sign");
    page.facts(
        facts
            .into_iter()
            .chain([("own-fee", words.coins(&fee).into())]),
    );
    island(
        &mut page,
        "sign",
        "transact",
        json!({ "wallets": [wallet], "transaction": document }),
    );
    let path = paths::wallet(visit.here());
    wallet_apps(&mut page, std::slice::from_ref(wallet), &path);
    page.form(Filled::of(visit).unseen(visit, "transact"));
    page.form(Filled::of(visit).again(visit, "change"));
    page.done()
}
