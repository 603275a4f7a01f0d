//! Transactions that a Cosmos wallet sends itself: to pay in coins, or because the wallet can't sign plain messages.

use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_protocol::intake::Call;
use folkmoot_words::say;
use serde_json::json;

use super::advice::wallet_apps;
use super::buttons::wallet_buttons;
use super::screens::{ReceiptScreen, SignScreen, State, Summary};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext, Submission};
use crate::ui::{Page, Text};

/// Like [`transaction_from`], with the visitor's own wallet as the sender.
pub(crate) async fn transaction(
    req: &RequestContext,
    group: &Group,
    message: &ExecuteMsg,
    funds: &[Coin],
    facts: Vec<(&'static str, Text)>,
) -> Reply {
    let Some(Wallet::Cosmos(sender)) = &req.wallet else {
        return Err(Refusal::forbidden("needs-cosmos"));
    };
    transaction_from(req, sender, group, message, funds, facts).await
}

/// Shows the transaction and its fee, and broadcasts it when the form comes back signed.
pub(crate) async fn transaction_from(
    req: &RequestContext,
    sender: &str,
    group: &Group,
    message: &ExecuteMsg,
    funds: &[Coin],
    facts: Vec<(&'static str, Text)>,
) -> Reply {
    let wallet = &Wallet::Cosmos(sender.to_owned());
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
    if let Ok(answer) = serde_json::from_slice(req.form_value("signed").as_bytes()) {
        // An error returns to the form, not to signing. The transaction may still be pending, and the member could pay
        // twice.
        let (height, tx) = Box::pin(intake.send_transaction(call, &answer)).await?;
        req.site.model_at(height).await;
        return receipt(req, group, message, height, &tx);
    }
    let document = Box::pin(intake.draft_transaction(call)).await?;
    let fee: Vec<Coin> =
        serde_json::from_value(document["fee"]["amount"].clone()).unwrap_or_default();
    let mut page = Page::named(req, "sign");
    page.shows_section = false;
    let facts = facts
        .into_iter()
        .chain([("own-fee", words.coins(&fee).into())]);
    let setup = json!({ "wallets": [wallet], "transaction": document });
    let path = paths::wallet(req.local_url());
    let screen = SignScreen {
        req,
        summary: Summary {
            facts: req.facts(facts),
            note: req.t("sign-own-fee"),
            ..Summary::in_group(req, group.address(), "sign-action")
        },
        missing: None,
        buttons: Some(wallet_buttons(req, "sign", "transact", setup)),
        form: Some(Submission::of(req).hidden_form(req, "transact")),
        apps: wallet_apps(req, std::slice::from_ref(wallet), &path),
        manual: None,
        change: Some(Submission::of(req).edit_button(req, "change")),
    };
    page.screen(&screen);
    page.finish()
}

fn receipt(
    req: &RequestContext,
    group: &Group,
    message: &ExecuteMsg,
    height: u64,
    tx: &str,
) -> Reply {
    let address = group.address();
    let (key, next) = match message {
        ExecuteMsg::Vote { proposal, .. } => (
            "receipt-counted-in",
            req.nav_link("to-the-proposal", paths::proposal(address, *proposal)),
        ),
        _ => (
            "receipt-done-in",
            req.nav_link("page-treasury", paths::below(address, "treasury")),
        ),
    };
    let mut page = Page::named(req, "receipt");
    page.shows_section = false;
    let screen = ReceiptScreen {
        req,
        heading: None,
        state: State::Counted,
        is_vote: matches!(message, ExecuteMsg::Vote { .. }),
        summary: None,
        problem: None,
        change: None,
        links: vec![next],
        download: None,
        recorded: Some(say!(req.words, key, height = height)),
        facts: req.facts([("transaction", Text::code(tx))]),
    };
    screen.show_on(&mut page);
    page.finish()
}
