//! Transactions that a Cosmos wallet sends itself: to pay in coins, or because the wallet can't sign plain messages.

use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::advice::wallet_apps;
use super::island;
use crate::Call;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext, Submission};
use crate::ui::{Page, Text};

/// Shows the transaction and its fee, and broadcasts it when the form comes back signed.
pub(crate) async fn transaction(
    req: &RequestContext,
    group: &Group,
    message: &ExecuteMsg,
    funds: &[Coin],
    facts: Vec<(&'static str, Text)>,
) -> Reply {
    let Some(wallet @ Wallet::Cosmos(sender)) = &req.wallet else {
        return Err(Refusal::forbidden("needs-cosmos"));
    };
    let (words, intake, call) = (
        &req.words,
        &req.site.intake,
        Call {
            from: req.from.0,
            sender,
            group: group.address(),
            message,
            funds,
        },
    );
    if let Ok(answer) = serde_json::from_str(req.form_value("signed")) {
        // An error returns to the form, not to signing. The transaction may still be pending, and the member could pay
        // twice.
        let (height, tx) = intake.send(call, &answer).await?;
        req.site.model_at(height).await;
        let (key, next) = match message {
            ExecuteMsg::Vote { proposal, .. } => (
                "receipt-counted-in",
                req.link(
                    "to-the-proposal",
                    paths::proposal(group.address(), *proposal),
                ),
            ),
            _ => (
                "receipt-done-in",
                req.link("page-treasury", paths::below(group.address(), "treasury")),
            ),
        };
        let mut page = Page::named(req, "receipt");
        page.text(Text::from(say!(words, key, height = height)).styled("success"));
        page.facts([("transaction", Text::code(tx))]);
        page.buttons([next]);
        return page.finish();
    }
    let document = intake.draft(call).await?;
    let fee: Vec<Coin> =
        serde_json::from_value(document["fee"]["amount"].clone()).unwrap_or_default();
    let mut page = Page::named(req, "sign");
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
    let path = paths::wallet(req.local_url());
    wallet_apps(&mut page, std::slice::from_ref(wallet), &path);
    page.form(Submission::of(req).hidden_form(req, "transact"));
    page.form(Submission::of(req).edit_button(req, "change"));
    page.finish()
}
