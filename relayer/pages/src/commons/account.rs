//! Sign-in through an OpenID Connect provider. Such a session is valid only for the commons, and can't sign anything.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_commons::{Caller, Permission, Registration, Rule, Uuid};
use folkmoot_hub::Hub;
use folkmoot_runtime::sessions::Session;
use folkmoot_services::secret::random_token;
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use super::context::{path, require_hub};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Text};

/// The path that the provider redirects back to.
pub(crate) const CALLBACK: &str = "/callback";

/// Returns the caller who has signed in, with either a wallet or an account.
pub(super) async fn caller(req: &RequestContext, hub: &Hub) -> Result<Option<Caller>, Refusal> {
    if let Some(wallet) = req.signed_in() {
        let chosen = hub.caller_or_former(wallet, req.cookie("cooperative").parse().ok());
        return match chosen.or_else(|_| hub.caller_or_former(wallet, None)) {
            Err(refusal) if refusal.rule == Rule::Forbidden => {
                Err(Refusal::forbidden("sharing-no-partners"))
            }
            caller => Ok(Some(caller?)),
        };
    }
    let claims = match &req.session {
        // The host may have removed or replaced the provider since the session began.
        Some(Session::Account { issuer, claims }) if issuer == issuer_of(hub) => claims,
        _ => return Ok(None),
    };
    match hub.federated(claims).await {
        // The account was unlinked after the session began.
        Err(refusal) if refusal.rule == Rule::Forbidden => Ok(None),
        caller => Ok(Some(caller?)),
    }
}

/// Like [`caller`], but registers a guest who has a seat in a cooperative. A member who is registered already stays as
/// they are, so this never returns a role that a steward has taken away.
pub(crate) async fn member(req: &RequestContext, hub: &Hub) -> Result<Option<Caller>, Refusal> {
    let Some(found) = caller(req, hub).await? else {
        return Ok(None);
    };
    let member = found.actor.and_then(|actor| actor.member);
    let is_new = member.is_some_and(|id| hub.read(|state| state.get(id).is_none()));
    // A guest can still read, so a failure is left for the next page to retry.
    if is_new && !found.may(Permission::TakePart) && hub.register(&found).await.is_ok() {
        return caller(req, hub).await;
    }
    Ok(Some(found))
}

/// Returns sign-in links if there is a provider: for the cooperative `only`, or else for each that this server hosts.
pub(super) async fn provider_links(req: &RequestContext, hub: &Hub, only: Option<Uuid>) -> Buttons {
    let Some(endpoint) = hub.authorization_endpoint().await else {
        return Buttons::default();
    };
    let link = |Registration {
                    domain, legal_name, ..
                }: &Registration| {
        let attempt = format!("{}~{domain}", random_token());
        let query = [
            ("response_type", "code"),
            ("scope", "openid"),
            ("client_id", &hub.client_id(domain)),
            ("redirect_uri", &redirect_uri(req)),
            (
                "state",
                &format!("{attempt}~{}", secret(req, "state", &attempt)),
            ),
            (
                "code_challenge",
                &hashed(&secret(req, "verifier", &attempt)),
            ),
            ("code_challenge_method", "S256"),
            // On a shared computer, the previous user may still be signed in at the provider.
            ("prompt", "login"),
        ];
        Text::link(
            say!(
                req.words,
                "commons-account",
                name = req.words.foreign(legal_name)
            ),
            paths::with(&endpoint, &query),
        )
    };
    hub.read(|state| {
        let own = state
            .cooperatives()
            .filter(|(id, _)| hub.serves(state, *id) && only.is_none_or(|only| only == *id));
        Buttons::new(own.map(|(_, one)| link(&one.registration)))
    })
}

/// Handles the provider's redirect. Links the account if the visitor has a wallet session, and otherwise signs them in.
pub(crate) async fn callback(req: &RequestContext) -> Reply {
    let hub = require_hub(req)?;
    let (attempt, mark) = req
        .query_param("state")
        .rsplit_once('~')
        .unwrap_or_default();
    let (_, domain) = attempt
        .split_once('~')
        .filter(|_| mark == secret(req, "state", attempt))
        .ok_or_else(|| Refusal::forbidden("forged"))?;
    if req.query_param("code").is_empty() {
        return Ok(Answer::redirect("/commons"));
    }
    let claims = hub
        .redeem(
            &hub.client_id(domain),
            &redirect_uri(req),
            req.query_param("code"),
            &secret(req, "verifier", attempt),
        )
        .await?;
    if req.signed_in().is_some()
        && let Some(caller) = caller(req, hub).await?
    {
        hub.bind(&caller, &claims).await?;
        return Ok(Answer::redirect(path("profile?recorded=yes")));
    }
    let wallet = match hub.federated(&claims).await {
        Err(refusal) if refusal.rule == Rule::Forbidden => {
            hub.note(None, CALLBACK, &refusal).await;
            return Err(Refusal::forbidden("account-unlinked"));
        }
        caller => caller?.wallet,
    };
    let issuer = issuer_of(hub).to_owned();
    let account = Session::Account { issuer, claims };
    let session = req.store(&account).await?;
    Ok(Answer::Redirect(
        "/commons".to_owned(),
        vec![("session", session), ("wallet", wallet)],
    ))
}

/// Returns the configured provider's issuer, or an empty string if there is no provider.
fn issuer_of(hub: &Hub) -> &str {
    let provider = hub.settings.provider.as_ref();
    provider.map_or("", |provider| provider.issuer.as_str())
}

fn redirect_uri(req: &RequestContext) -> String {
    format!("{}{CALLBACK}", req.site.settings.origin)
}

/// Derives a secret from the browser's CSRF token and session, so the server needs no state between the redirect and
/// the callback.
fn secret(req: &RequestContext, purpose: &str, attempt: &str) -> String {
    hashed(&serde_json::json!([purpose, attempt, req.csrf, req.cookie("session")]).to_string())
}

fn hashed(text: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(text))
}
