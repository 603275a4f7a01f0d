//! Choosing a wallet, and signing in. Naming a wallet is enough for public pages; only private pages need a session.

use folkmoot_api::wallet::Wallet;
use folkmoot_words::say;
use serde_json::{Value, json};

use super::advice::{UNSYNCED, wallet_apps, warn_if_unsynced};
use super::prepare::sign_in;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::sessions::Session;
use crate::ui::{Block, Form, Island, Page, Text};

/// Signed when an Ethereum account is connected, to detect smart accounts. The signature grants nothing.
const TEST_TEXT: &str =
    "Folkmoot is checking that this wallet can sign. This casts no vote and moves no money.";

/// The messages `wallet-{key}` that the scripts can show.
const SENTENCES: [&str; 20] = [
    "connect",
    "sign",
    "sign-text",
    "passkey-create",
    "passkey-use",
    "passkey-sign",
    "created",
    "not-created",
    "untested",
    "unusable",
    "none",
    "waiting",
    "refused",
    "locked",
    "account",
    "chain",
    "unsupported",
    "address",
    "offline",
    "failed",
];

/// Adds buttons that fill in a form by calling a wallet.
pub(crate) fn island(page: &mut Page<'_>, task: &str, form: &str, mut setup: Value) {
    let req = page.req;
    setup["say"] = SENTENCES
        .into_iter()
        .map(|key| (key, say!(req.words, format!("wallet-{key}"), name = "%")))
        .collect();
    for (key, value) in [
        ("task", task),
        ("form", form),
        ("chain", &req.site.settings.chain_id),
    ] {
        setup[key] = value.into();
    }
    if let Some(endpoints) = &*req.site.endpoints.borrow() {
        setup["suggest"] = json!({ "rpc": endpoints.rpc, "rest": endpoints.rest, "prefix": req.site.settings.prefix, "denom": req.site.settings.denom });
    }
    if (req.site.host.get()).is_some_and(|host| host.public_url().is_none()) {
        setup["noPasskeys"] = true.into();
        page.say("no-passkeys-yet");
    }
    page.add(Block::Island(Island {
        setup: setup.to_string(),
    }));
}

pub(crate) async fn choose_wallet(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "wallet");
    let invited = req
        .model
        .groups
        .values()
        .find(|group| req.query_param("back") == paths::below(group.address(), "invitations"));
    if let Some(group) = invited {
        page.text(say!(
            req.words,
            "invited-to",
            group = req.words.quoted(group.name())
        ));
    }
    if !req.form_value("assertion").is_empty() {
        return switch(req, passkey(req)?.to_string()).await;
    }
    if let Some(wallet) = &req.wallet {
        let forget = Form::new(req, "forget");
        if forget.is_sent() {
            return switch(req, String::new()).await;
        }
        page.facts([("wallet", Text::code(wallet))]);
        warn_if_unsynced(&mut page);
        page.buttons(invited.map(|_| req.link("keep-wallet", req.query_param("back"))));
        page.form(forget);
        page.text(req.link("page-my-words", "/my-words"));
        page.heading("another-wallet");
    }
    page.say("wallet-why");
    let setup = json!({ "wallets": [], "testText": TEST_TEXT });
    island(&mut page, "connect", "wallet", setup);
    wallet_apps(&mut page, &[], &paths::wallet(req.query_param("back")));
    let mut form = Form::new(req, "wallet");
    let wallet = form.wallet();
    if let Some(wallet) = form.submitted(wallet) {
        check_test_signature(req, &wallet)?;
        return switch(req, wallet.to_string()).await;
    }
    page.form(form);
    page.say("passkey-trust");
    page.finish()
}

/// Ends the session, and remembers another wallet. An empty `wallet` means none.
async fn switch(req: &RequestContext, wallet: String) -> Reply {
    req.site
        .tokens
        .take::<Session>(req.cookie("session"), req.clock())
        .await?;
    let unsynced = if req.form_value(UNSYNCED).is_empty() {
        ""
    } else {
        "yes"
    };
    Ok(Answer::Redirect(
        req.query_param("back").to_owned(),
        vec![
            ("wallet", wallet),
            ("session", String::new()),
            ("seen", String::new()),
            (UNSYNCED, unsynced.to_owned()),
        ],
    ))
}

/// An address that was typed comes without a signature, and is not checked.
fn check_test_signature(req: &RequestContext, wallet: &Wallet) -> Result<(), Refusal> {
    let Some(answer) = req.posted.get("test-signature") else {
        return Ok(());
    };
    // No typed data was signed, so pass an unpredictable digest for it.
    folkmoot_wallets::normalize_signature(wallet, &json!(answer), &rand::random(), TEST_TEXT)
        .map(drop)
        .map_err(|_| Refusal::forbidden("cannot-sign"))
}

/// Identifies a passkey from an assertion. A signature fits two public keys, so this picks the one that has or had a
/// seat.
fn passkey(req: &RequestContext) -> Result<Wallet, Refusal> {
    let keys = folkmoot_wallets::passkeys_of(
        &serde_json::from_str(req.form_value("assertion")).unwrap_or_default(),
    );
    let has_seat = |wallet: &Wallet| {
        req.model
            .groups
            .values()
            .any(|group| group.state.seats.last_of(wallet.key()).is_some())
    };
    keys.into_iter()
        .find(has_seat)
        .ok_or_else(|| Refusal::missing("passkey-unknown"))
}

/// Explains that a wallet, or a different one, is needed, and links to the page for choosing it.
pub(crate) fn ask_for_wallet(page: &mut Page<'_>) {
    let req = page.req;
    page.say(if req.wallet.is_some() {
        "problem-not-a-member"
    } else {
        "wallet-needed"
    });
    page.buttons([req.link("choose-wallet", paths::wallet(req.local_url()))]);
}

/// Returns the signed-in wallet. Without a session, it adds the sign-in form and echoes any posted text so that it
/// isn't lost.
pub(crate) async fn require_sign_in<'v>(page: &mut Page<'v>) -> Option<&'v str> {
    let req = page.req;
    let signed_in = req.signed_in();
    match &req.wallet {
        _ if signed_in.is_some() => {}
        None => ask_for_wallet(page),
        Some(wallet) => {
            let form = Form::new(req, "sign-in");
            if form.is_sent() {
                page.attempt(sign_in(req, wallet).await);
            } else if !req.posted.is_empty() {
                page.refusal(&Refusal::forbidden("signed-out"));
                for (_, typed) in req
                    .posted
                    .iter()
                    .filter(|(name, _)| req.words.knows(&format!("field-{name}")))
                {
                    page.text(Text::quote(typed));
                }
            }
            page.say("sign-in-needed");
            page.form(form);
        }
    }
    signed_in
}
