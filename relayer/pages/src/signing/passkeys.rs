//! Remembers which of a device's passkeys belongs to a key, so that a prompt offers only the right one.

use folkmoot_api::wallet::Wallet;

use super::session::{PASSKEY_ID, passkey_id};
use crate::request::{NEW_PASSKEY_COOKIE, RequestContext};

/// Holds a key that isn't signed in, followed by its credential ID in hexadecimal.
const NEW_PASSKEY_ID: &str = "new-passkey-id";

/// Returns the credential ID of the passkey that has signed in.
pub(crate) fn signed_in(req: &RequestContext) -> Option<Vec<u8>> {
    passkey_id(req.cookie(PASSKEY_ID))
}

/// Returns the cookies for a key that this request has proved without signing in.
pub(crate) fn remember_new(req: &RequestContext, key: &Wallet) -> Vec<(&'static str, String)> {
    let key = key.key();
    let id = passkey_id(req.form_value(PASSKEY_ID)).map(|id| format!("{key}{}", hex::encode(id)));
    vec![
        (NEW_PASSKEY_COOKIE, key.to_owned()),
        (NEW_PASSKEY_ID, id.unwrap_or_default()),
    ]
}

/// Returns the credential ID of one of `signers`, if this browser is known to have it.
pub(crate) fn expected(req: &RequestContext, signers: &[Wallet]) -> Option<Vec<u8>> {
    if req.wallet.as_ref().is_some_and(|own| signers.contains(own)) {
        return signed_in(req);
    }
    let new = req.cookie(NEW_PASSKEY_ID);
    signers
        .iter()
        .find_map(|signer| passkey_id(new.strip_prefix(signer.key())?))
}
