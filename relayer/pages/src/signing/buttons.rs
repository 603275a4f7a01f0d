//! The buttons that `assets/wallets.js` adds to a page.

use folkmoot_api::wallet::Wallet;
use folkmoot_words::say;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::passkeys;
use super::session::{PASSKEY_ID, passkey_id};
use crate::request::RequestContext;
use crate::ui::WalletButtons;

/// The messages `wallet-{key}` that the scripts can show.
const SENTENCES: [&str; 28] = [
    "connect",
    "ethereum-account",
    "sign",
    "sign-text",
    "passkey-create",
    "passkey-use",
    "passkey-sign",
    "created",
    "not-created",
    "not-signed-in",
    "same-device",
    "no-passkeys",
    "own-link",
    "copy",
    "copied",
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
    "no-challenge",
    "failed",
];

/// The messages that a passkey's prompt for a signature can end in.
const PROMPT_FAILURES: [&str; 3] = ["refused", "address", "failed"];

fn sentence(req: &RequestContext, key: &str) -> Value {
    say!(req.words, format!("wallet-{key}"), name = "%").into()
}

/// False until the host has given the site its address, to which a passkey is bound.
pub(super) fn allows_passkeys(req: &RequestContext) -> bool {
    let host = req.site.host.as_ref();
    host.is_none_or(|host| host.public_url().is_some())
}

/// Returns the settings with which `assets/passkey.js` has one of `wallets` sign a text.
pub(super) fn passkey_setup(req: &RequestContext, wallets: &[Wallet], text: &str) -> Value {
    let sentences = PROMPT_FAILURES.map(|key| (key, sentence(req, key)));
    json!({
        "task": "sign",
        "wallets": wallets,
        "challenge": Sha256::digest(text).to_vec(),
        "expectedPasskey": passkeys::expected(req, wallets),
        "say": Value::from_iter(sentences),
    })
}

/// Returns buttons that fill in a form by calling a wallet. Sentences in `setup.say` replace the usual ones.
pub(crate) fn wallet_buttons(
    req: &RequestContext,
    task: &str,
    form: &str,
    mut setup: Value,
) -> WalletButtons {
    for key in SENTENCES {
        if setup["say"][key].is_null() {
            setup["say"][key] = sentence(req, key);
        }
    }
    for (key, value) in [
        ("task", task),
        ("form", form),
        ("chain", &req.site.settings.chain_id),
    ] {
        setup[key] = value.into();
    }
    if let Some(endpoints) = &req.site.settings.endpoints {
        setup["suggest"] = json!({ "rpc": endpoints.rpc, "rest": endpoints.rest, "prefix": req.site.settings.prefix, "denom": req.site.settings.denom });
        setup["suggest"]["isFree"] = req.site.host.is_some().into();
    }
    if task == "create" {
        if let Some((_, seat)) = req.seats().first() {
            setup["owner"] = seat.name.as_str().into();
        }
        if let Some(id) = passkey_id(req.cookie(PASSKEY_ID)) {
            setup["existingPasskey"] = id.into();
        }
    }
    let has_no_address = !allows_passkeys(req);
    if has_no_address {
        setup["noPasskeys"] = true.into();
    }
    WalletButtons {
        note: has_no_address.then(|| req.t("no-passkeys-yet")),
        setup: setup.to_string(),
    }
}
