//! Starts and ends sessions.

use axum::http::header;
use folkmoot_api::wallet::Wallet;
use folkmoot_runtime::UserAgent;
use folkmoot_runtime::sessions::{Device, Session};

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext, SEED_COOKIE};

/// The form field and the cookie that mark a passkey without a backup. Only the browser can tell.
pub(super) const UNSYNCED: &str = "unsynced";

/// The form field and the cookie with the credential ID of the passkey that signed in, in hexadecimal. A device that has this
/// passkey is refused a second one, which would be no backup.
pub(super) const PASSKEY_ID: &str = "passkey-id";
/// The longest credential ID that WebAuthn allows, in bytes.
const MAX_PASSKEY_ID: usize = 1_023;

pub(super) fn passkey_id(text: &str) -> Option<Vec<u8>> {
    let id = hex::decode(text).ok();
    id.filter(|id| (1..=MAX_PASSKEY_ID).contains(&id.len()))
}

/// The names and values of cookies, for [`Answer::Redirect`].
type Cookies = Vec<(&'static str, String)>;

/// Signs this browser in, in place of its current session. The caller must know that the visitor controls the wallet.
pub(crate) async fn start_session(
    req: &RequestContext,
    wallet: &Wallet,
) -> Result<Cookies, Refusal> {
    let token = create_session(req, wallet).await?;
    switch(req, Some(wallet), token).await
}

/// Stores a session, and returns its token. The caller must know that the visitor controls the wallet.
pub(crate) async fn create_session(
    req: &RequestContext,
    wallet: &Wallet,
) -> Result<String, Refusal> {
    let agent = req.headers.get(header::USER_AGENT);
    let agent = agent.and_then(|agent| agent.to_str().ok());
    let agent = UserAgent::parse(agent.unwrap_or_default());
    let mut device = Device::new(wallet.key(), agent, &req.chain, req.clock());
    device.is_card = req.presents_card();
    req.store(&Session::Device(device)).await
}

/// Ends this browser's session, and remembers a wallet that hasn't signed anything. That is enough for public pages.
pub(super) async fn name_wallet(req: &RequestContext, wallet: &Wallet) -> Reply {
    let cookies = switch(req, Some(wallet), String::new()).await?;
    Ok(back(req, cookies))
}

/// Ends this browser's session, and forgets its wallet and unsent forms.
pub(crate) async fn sign_out(req: &RequestContext) -> Reply {
    req.forget_unsent().await?;
    Ok(back(req, switch(req, None, String::new()).await?))
}

/// Redirects to the page from which the visitor came to sign in.
pub(crate) fn back(req: &RequestContext, cookies: Cookies) -> Answer {
    Answer::Redirect(req.query_param("back").to_owned(), cookies)
}

async fn switch(
    req: &RequestContext,
    wallet: Option<&Wallet>,
    session: String,
) -> Result<Cookies, Refusal> {
    let tokens = &req.site.tokens;
    let old = tokens.take::<Session>(req.cookie("session"), req.clock());
    old.await?;
    let key = wallet.map(ToString::to_string).unwrap_or_default();
    let ends_session = session.is_empty();
    let mut cookies = vec![("wallet", key), ("session", session)];
    let is_other = wallet != req.wallet.as_ref();
    if is_other {
        cookies.push(("seen", String::new()));
    }
    if (is_other || ends_session) && !req.cookie(SEED_COOKIE).is_empty() {
        cookies.push((SEED_COOKIE, String::new()));
    }
    match passkey_id(req.form_value(PASSKEY_ID)) {
        Some(id) => cookies.push((PASSKEY_ID, hex::encode(id))),
        None if is_other && !req.cookie(PASSKEY_ID).is_empty() => {
            cookies.push((PASSKEY_ID, String::new()));
        }
        None => {}
    }
    match req.posted.get(UNSYNCED) {
        Some(flag) if !flag.is_empty() => cookies.push((UNSYNCED, "yes".to_owned())),
        None if !is_other => {}
        _ => cookies.push((UNSYNCED, String::new())),
    }
    Ok(cookies)
}
