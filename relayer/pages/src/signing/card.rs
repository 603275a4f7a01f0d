//! Support for `assets/card.js`. A voting card holds a P-256 key, which the contract knows as a passkey. The browser
//! creates the key and signs with it, so the server sees only what it sees of a passkey.

use folkmoot_api::wallet::Wallet;
use folkmoot_words::say;
use serde_json::{Value, json};

use super::challenge::is_known;
use crate::error::Refusal;
use crate::request::RequestContext;

/// The messages `card-{key}` that asking for a card can show.
const PROMPT: [&str; 15] = [
    "use",
    "sign",
    "heading",
    "scan",
    "aim",
    "no-camera",
    "scrambled",
    "code",
    "code-hint",
    "continue",
    "cancel",
    "cancelled",
    "mistyped",
    "other",
    "tracking",
];
/// The further messages for printing a new card.
const SHEET: [&str; 8] = [
    "create", "title", "guard", "how", "print", "printed", "check", "not-this",
];

fn sentences(req: &RequestContext, keys: &[&str]) -> Value {
    let origin = req.site.settings.origin.as_str();
    let sentences = keys.iter().map(|key| {
        let key = format!("card-{key}");
        let sentence = say!(req.words, key.as_str(), site = origin);
        (key, Value::from(sentence))
    });
    Value::Object(sentences.collect())
}

/// Returns the script's settings for signing in with a card.
pub(super) fn for_sign_in(req: &RequestContext) -> Value {
    json!({ "say": sentences(req, &PROMPT) })
}

/// Like [`for_sign_in`], and also offers to print a card. `holder` is printed on it.
pub(super) fn for_newcomer(req: &RequestContext, holder: &str) -> Value {
    let keys = [&PROMPT[..], &SHEET[..]].concat();
    let mut say = sentences(req, &keys);
    if let Some(warning) = req.local_link_warning() {
        say["card-warning"] = warning.into();
    }
    json!({ "say": say, "holder": holder })
}

/// Returns the settings for a message that one of `wallets` must sign, or null if the visitor signed in without a card.
pub(crate) fn for_signing(req: &RequestContext, wallets: &[Wallet]) -> Value {
    let is_own = req.wallet.as_ref().is_some_and(|own| wallets.contains(own));
    let is_only = req.has_card_session() && is_own;
    let may_be_card = wallets
        .iter()
        .any(|wallet| matches!(wallet, Wallet::Passkey(_)));
    if is_only || (may_be_card && req.signed_in().is_none()) {
        json!({ "say": sentences(req, &PROMPT), "isOnly": is_only })
    } else {
        Value::Null
    }
}

/// Refuses a card that no group knows, unless its holder is joining or getting back in.
pub(super) fn check_known(req: &RequestContext, wallet: &Wallet) -> Result<(), Refusal> {
    let back = req.query_param("back");
    let may_be_new = back.starts_with("/join/") || back.starts_with("/recover");
    if !req.presents_card() || may_be_new || is_known(req, wallet) {
        Ok(())
    } else {
        Err(Refusal::forbidden("card-unknown"))
    }
}
