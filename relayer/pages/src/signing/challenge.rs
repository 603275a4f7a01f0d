//! Signing in with one signature. The page's script asks for a challenge, has it signed, and posts the signature.

use axum::http::StatusCode;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_protocol::site::SignInChallenge;
use folkmoot_rules::Seconds;
use folkmoot_services::secret::random_token;
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::prepare::{SIGN_IN_LIFETIME, sign_in_service};
use super::request::parse_answer;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};

/// The form field with the keys that fitted the visitor's previous signature.
pub(super) const CANDIDATES: &str = "candidates";

#[derive(Serialize, Deserialize)]
struct Challenge {
    /// The [`RequestContext::browser_id`] of the only browser that may answer.
    browser: String,
    /// `None` for an existing passkey, which doesn't reveal its key before it signs.
    wallet: Option<Wallet>,
    nonce: String,
    issued: u64,
}

impl Expiring for Challenge {
    const KIND: &'static str = "challenge";
    const LIFETIME: Seconds = SIGN_IN_LIFETIME;
}

/// Who signed a challenge.
pub(crate) enum Signer {
    Known(Wallet),
    /// A passkey's signature fits two keys, and the site knows neither. A second signature shows which is real.
    OneOf(Vec<Wallet>),
}

/// Issues a challenge for the posted wallet, or for any passkey, and responds with its token and its text as JSON.
pub(crate) async fn issue(req: &RequestContext) -> Reply {
    let wallet = match req.form_value("wallet") {
        "" => None,
        text => Some(req.read_wallet(text).map_err(|fault| {
            Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "refused").because(fault)
        })?),
    };
    create(req, wallet).await.map(Answer::json)
}

pub(crate) async fn create(
    req: &RequestContext,
    wallet: Option<Wallet>,
) -> Result<SignInChallenge, Refusal> {
    let (nonce, issued) = (random_token(), req.clock());
    let text = sign_in_service(req).challenge(wallet.as_ref(), &nonce, issued);
    let challenge = Challenge {
        browser: req.browser_id(),
        wallet,
        nonce,
        issued,
    };
    let token = req.store(&challenge).await?;
    Ok(SignInChallenge {
        challenge: token,
        text,
    })
}

/// Uses up the posted challenge, and verifies the posted signature of it.
pub(crate) async fn verify(req: &RequestContext) -> Result<Signer, Refusal> {
    let answer = parse_answer(req.form_value("signature"));
    redeem(req, req.form_value("challenge"), &answer).await
}

/// Uses up a challenge, and verifies a wallet's response to it.
pub(crate) async fn redeem(
    req: &RequestContext,
    token: &str,
    answer: &Value,
) -> Result<Signer, Refusal> {
    let Challenge {
        wallet,
        nonce,
        issued,
        ..
    } = take(req, token).await?;
    let refusal = Refusal::forbidden(match wallet {
        Some(Wallet::Ethereum(_)) => "cannot-sign",
        _ => "signature-foreign",
    });
    let mut keys = Vec::new();
    let signers = sign_in_service(req).verify(wallet.as_ref(), &nonce, issued, answer);
    for verified in signers.unwrap_or_default() {
        check_origin(req, &verified)?;
        keys.push(verified.wallet);
    }
    match keys.as_slice() {
        [] => Err(refusal),
        [only] => Ok(Signer::Known(only.clone())),
        several => Ok(match several.iter().find(|key| is_known(req, key)) {
            Some(key) => Signer::Known(key.clone()),
            None => Signer::OneOf(keys),
        }),
    }
}

async fn take(req: &RequestContext, token: &str) -> Result<Challenge, Refusal> {
    let tokens = &req.site.tokens;
    let now = req.clock();
    let expired = || Refusal::forbidden("challenge-expired");
    let found: Option<Challenge> = tokens.get(token, now).await?;
    if found.is_none_or(|challenge| challenge.browser != req.browser_id()) {
        return Err(expired());
    }
    tokens.take(token, now).await?.ok_or_else(expired)
}

/// Refuses a passkey's signature that was made on another site.
pub(crate) fn check_origin(
    req: &RequestContext,
    verified: &WalletSignature,
) -> Result<(), Refusal> {
    if !sign_in_service(req).is_own_origin(verified) {
        return Err(Refusal::forbidden("other-origin").because(&req.site.settings.origin));
    }
    Ok(())
}

/// Whether this key has appeared before. Both keys fit the signature, so this only has to rule out the accidental one.
pub(super) fn is_known(req: &RequestContext, wallet: &Wallet) -> bool {
    let key = wallet.key();
    let has_seat = |group: &Group| {
        group.state.seats.last_of(key).is_some() || !group.recoveries_for(key).is_empty()
    };
    req.wallet.as_ref() == Some(wallet)
        || req.form_value(CANDIDATES).split(' ').any(|one| one == key)
        || req.chain.groups.values().any(|group| has_seat(group))
        || req.site.listed_founders().iter().any(|one| one == key)
        || req.site.registers.restrictions.names_host(key)
}
