//! The buttons that `assets/wallets.js` adds to a page.

use folkmoot_words::say;
use serde_json::{Value, json};

use crate::ui::{Block, Island, Page};

/// The messages `wallet-{key}` that the scripts can show.
const SENTENCES: [&str; 21] = [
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
    "no-challenge",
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
