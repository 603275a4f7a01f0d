//! Choosing a wallet, and signing in. Naming a wallet is enough for public pages; only private pages need a session.

use folkmoot_api::wallet::Wallet;
use folkmoot_words::say;
use serde_json::{Value, json};

use super::advice::{UNSYNCED, wallet_apps, warn_if_unsynced};
use super::paper::sign_in;
use crate::intake::Refusal;
use crate::paths;
use crate::respond::{Answer, Reply};
use crate::ui::{Block, Form, Island, Page, Text};
use crate::visit::Visit;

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
    let visit = page.visit;
    setup["say"] = SENTENCES
        .into_iter()
        .map(|key| (key, say!(visit.words, format!("wallet-{key}"), name = "%")))
        .collect();
    for (key, value) in [
        ("task", task),
        ("form", form),
        ("chain", &visit.site.settings.chain_id),
    ] {
        setup[key] = value.into();
    }
    if let Some(endpoints) = &*visit.site.endpoints.borrow() {
        setup["suggest"] = json!({ "rpc": endpoints.rpc, "rest": endpoints.rest, "prefix": visit.site.settings.prefix, "denom": visit.site.settings.denom });
    }
    if (visit.site.host.get()).is_some_and(|host| host.public_url().is_none()) {
        setup["noPasskeys"] = true.into();
        page.say("no-passkeys-yet");
    }
    page.add(Block::Island(Island {
        setup: setup.to_string(),
    }));
}

pub(crate) fn choose_wallet(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "wallet");
    let invited = visit
        .model
        .groups
        .values()
        .find(|group| visit.asked("back") == paths::below(group.address(), "invitations"));
    if let Some(group) = invited {
        page.text(say!(
            visit.words,
            "invited-to",
            group = visit.words.quoted(group.name())
        ));
    }
    let switch = |wallet: String| {
        let (session, now) = (visit.cookie("session"), visit.clock());
        visit.site.sessions.take(session, now);
        visit.site.accounts.take(session, now);
        let unsynced = if visit.sent(UNSYNCED).is_empty() {
            ""
        } else {
            "yes"
        };
        Answer::Elsewhere(
            visit.asked("back").to_owned(),
            vec![
                ("wallet", wallet),
                ("session", String::new()),
                ("seen", String::new()),
                (UNSYNCED, unsynced.to_owned()),
            ],
        )
    };
    if !visit.sent("assertion").is_empty() {
        return Ok(switch(passkey(visit)?.to_string()));
    }
    if let Some(wallet) = &visit.wallet {
        let forget = Form::new(visit, "forget");
        if forget.is_sent() {
            return Ok(switch(String::new()));
        }
        page.facts([("wallet", Text::code(wallet))]);
        warn_if_unsynced(&mut page);
        page.buttons(invited.map(|_| visit.link("keep-wallet", visit.asked("back"))));
        page.form(forget);
        page.text(visit.link("page-my-words", "/my-words"));
        page.heading("another-wallet");
    }
    page.say("wallet-why");
    let setup = json!({ "wallets": [], "testText": TEST_TEXT });
    island(&mut page, "connect", "wallet", setup);
    wallet_apps(&mut page, &[], &paths::wallet(visit.asked("back")));
    let mut form = Form::new(visit, "wallet");
    let wallet = form.wallet();
    if let Some(wallet) = form.taken(wallet) {
        check_test_signature(visit, &wallet)?;
        return Ok(switch(wallet.to_string()));
    }
    page.form(form);
    page.say("passkey-trust");
    page.done()
}

/// An address that was typed comes without a signature, and is not checked.
fn check_test_signature(visit: &Visit, wallet: &Wallet) -> Result<(), Refusal> {
    let Some(answer) = visit.posted.get("test-signature") else {
        return Ok(());
    };
    // No typed data was signed, so pass an unpredictable digest for it.
    folkmoot_wallets::collect(wallet, &json!(answer), &rand::random(), TEST_TEXT)
        .map(drop)
        .map_err(|_| Refusal::forbidden("cannot-sign"))
}

/// Identifies a passkey from an assertion. A signature fits two public keys, so this picks the one that has or had a
/// seat.
fn passkey(visit: &Visit) -> Result<Wallet, Refusal> {
    let keys = folkmoot_wallets::passkeys_of(
        &serde_json::from_str(visit.sent("assertion")).unwrap_or_default(),
    );
    let has_seat = |wallet: &Wallet| {
        visit
            .model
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
    let visit = page.visit;
    page.say(if visit.wallet.is_some() {
        "problem-not-a-member"
    } else {
        "wallet-needed"
    });
    page.buttons([visit.link("choose-wallet", paths::wallet(visit.here()))]);
}

/// Returns the signed-in wallet. Without a session, it adds the sign-in form and echoes any posted text so that it
/// isn't lost.
pub(crate) fn require_sign_in<'v>(page: &mut Page<'v>) -> Option<&'v str> {
    let visit = page.visit;
    let signed_in = visit.signed_in();
    match &visit.wallet {
        _ if signed_in.is_some() => {}
        None => ask_for_wallet(page),
        Some(wallet) => {
            let form = Form::new(visit, "sign-in");
            if form.is_sent() {
                page.attempt(Ok(sign_in(visit, wallet)));
            } else if !visit.posted.is_empty() {
                page.refusal(&Refusal::forbidden("signed-out"));
                for (_, typed) in visit
                    .posted
                    .iter()
                    .filter(|(name, _)| visit.words.knows(&format!("field-{name}")))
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
