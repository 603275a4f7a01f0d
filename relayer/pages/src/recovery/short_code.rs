//! The short code that a member reads to their guardians. It stands for a new passkey, and says nothing about who made it.

use axum::http::StatusCode;
use folkmoot_api::limits::OFFER_SECONDS;
use folkmoot_api::wallet::Wallet;
use folkmoot_rules::Seconds;
use folkmoot_services::sessions::Expiring;
pub(crate) use folkmoot_services::short_code::{code_of, normalised, short_code};
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::request::RequestContext;

/// The most codes that one network address can have at a time.
const MAX_PER_CLIENT: i64 = 10;

#[derive(Serialize, Deserialize)]
struct NewKey(Wallet);

impl Expiring for NewKey {
    const KIND: &'static str = "recovery-request";
    const LIFETIME: Seconds = Seconds(OFFER_SECONDS);
}

/// Whether a key's code is among those that somebody typed.
pub(crate) fn has_code_of(typed: &str, wallet: &Wallet) -> bool {
    normalised(typed).contains(&normalised(&short_code(wallet)))
}

/// Lets guardians find a key by its code for a week.
pub(super) async fn publish(req: &RequestContext, wallet: &Wallet) -> Result<(), Refusal> {
    let (tokens, now) = (&req.site.tokens, req.clock());
    if tokens.count_from::<NewKey>(req.from.0, now).await? >= MAX_PER_CLIENT {
        return Err(Refusal::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too-many-recovery-requests",
        ));
    }
    let code = normalised(&short_code(wallet));
    req.store_as(&code, &NewKey(wallet.clone())).await
}

/// Returns the key that has this code. The code is computed again, so that a changed database can't substitute a key.
pub(crate) async fn find(req: &RequestContext, typed: &str) -> Result<Option<Wallet>, Refusal> {
    let code = normalised(typed);
    let found: Option<NewKey> = req.site.tokens.get(&code, req.clock()).await?;
    Ok(found
        .map(|key| key.0)
        .filter(|wallet| normalised(&short_code(wallet)) == code))
}
