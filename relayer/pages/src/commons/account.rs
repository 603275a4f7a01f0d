//! Sign-in through an OpenID Connect provider. Such a session is valid only for the commons, and can't sign anything.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_commons::{Caller, Registration, Rule, Uuid};
use folkmoot_hub::Hub;
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use super::desk::path;
use crate::locker::token;
use crate::respond::{Answer, Reply};
use crate::ui::{Page, Text};
use crate::visit::Visit;
use crate::{Refusal, paths};

/// The path that the provider redirects back to.
pub(crate) const CALLBACK: &str = "/callback";

/// Returns the caller who has signed in, with either a wallet or an account.
pub(super) async fn caller(visit: &Visit, hub: &Hub) -> Result<Option<Caller>, Refusal> {
    if let Some(wallet) = visit.signed_in() {
        let chosen = hub.caller(wallet, visit.cookie("cooperative").parse().ok());
        return Ok(Some(chosen.or_else(|_| hub.caller(wallet, None))?));
    }
    let Some(claims) = visit
        .site
        .accounts
        .get(visit.cookie("session"), visit.clock())
    else {
        return Ok(None);
    };
    match hub.federated(&claims).await {
        // The account was unlinked after the session began.
        Err(refusal) if refusal.rule == Rule::Forbidden => Ok(None),
        caller => Ok(Some(caller?)),
    }
}

/// Adds sign-in links if there is a provider: for the cooperative `only`, or else for each that this server hosts.
pub(super) async fn offer(page: &mut Page<'_>, hub: &Hub, lead: &str, only: Option<Uuid>) {
    let (visit, Some(endpoint)) = (page.visit, hub.authorization_endpoint().await) else {
        return;
    };
    let link = |Registration {
                    domain, legal_name, ..
                }: &Registration| {
        let attempt = format!("{}~{domain}", token());
        let query = [
            ("response_type", "code"),
            ("scope", "openid"),
            ("client_id", &hub.client_id(domain)),
            ("redirect_uri", &redirect_uri(visit)),
            (
                "state",
                &format!("{attempt}~{}", secret(visit, "state", &attempt)),
            ),
            (
                "code_challenge",
                &hashed(&secret(visit, "verifier", &attempt)),
            ),
            ("code_challenge_method", "S256"),
            // On a shared computer, the previous user may still be signed in at the provider.
            ("prompt", "login"),
        ];
        Text::link(
            say!(
                visit.words,
                "commons-account",
                name = visit.words.foreign(legal_name)
            ),
            paths::with(&endpoint, &query),
        )
    };
    page.say(lead);
    hub.read(|state| {
        let own = state
            .cooperatives()
            .filter(|(id, _)| hub.serves(state, *id) && only.is_none_or(|only| only == *id));
        page.buttons(own.map(|(_, one)| link(&one.registration)));
    });
}

/// Handles the provider's redirect. Links the account if the visitor has a wallet session, and otherwise signs them in.
pub(crate) async fn callback(visit: &Visit) -> Reply {
    let hub = super::hub(visit)?;
    let (attempt, mark) = visit.asked("state").rsplit_once('~').unwrap_or_default();
    let (_, domain) = attempt
        .split_once('~')
        .filter(|_| mark == secret(visit, "state", attempt))
        .ok_or_else(|| Refusal::forbidden("forged"))?;
    if visit.asked("code").is_empty() {
        return Ok(Answer::at("/commons"));
    }
    let claims = hub
        .redeem(
            &hub.client_id(domain),
            &redirect_uri(visit),
            visit.asked("code"),
            &secret(visit, "verifier", attempt),
        )
        .await?;
    if visit.signed_in().is_some()
        && let Some(caller) = caller(visit, hub).await?
    {
        hub.bind(&caller, &claims).await?;
        return Ok(Answer::at(path("profile?recorded=yes")));
    }
    let wallet = match hub.federated(&claims).await {
        Err(refusal) if refusal.rule == Rule::Forbidden => {
            hub.note(None, CALLBACK, &refusal).await;
            return Err(Refusal::forbidden("account-unlinked"));
        }
        caller => caller?.wallet,
    };
    let session = visit
        .site
        .accounts
        .put(claims, 0, visit.from, visit.clock());
    Ok(Answer::Elsewhere(
        "/commons".to_owned(),
        vec![("session", session), ("wallet", wallet)],
    ))
}

fn redirect_uri(visit: &Visit) -> String {
    format!("{}{CALLBACK}", visit.site.settings.origin)
}

/// Derives a secret from the browser's CSRF token and session, so the server needs no state between the redirect and
/// the callback.
fn secret(visit: &Visit, purpose: &str, attempt: &str) -> String {
    hashed(&serde_json::json!([purpose, attempt, visit.csrf, visit.cookie("session")]).to_string())
}

fn hashed(text: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(text))
}
