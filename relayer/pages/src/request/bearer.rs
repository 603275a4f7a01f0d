//! Identifies the caller of a REST route.

use axum::extract::{FromRequestParts, Path};
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use folkmoot_runtime::sessions::Session;
use folkmoot_services::api_tokens;

use super::context::RequestContext;
use crate::error::Refusal;
use crate::site::Pages;

impl RequestContext {
    /// Creates the context of a REST request. Cookies are ignored, so another site can't act through a member's browser.
    pub(crate) async fn of_bearer(pages: &Pages, head: &mut Parts) -> Result<Self, Refusal> {
        head.headers.remove(header::COOKIE);
        let mut req = Self::new(pages, head);
        // No browser has an empty token, so programs and browsers can't answer each other's sign-in challenges.
        req.csrf.clear();
        req.visit.words.isolates = false;
        if let Ok(Path(segments)) = Path::from_request_parts(head, pages).await {
            req.segments = segments;
            req.visit.words.group = req.segment("group").to_owned();
        }
        let site = &pages.site;
        let mut sum_of_versions = None;
        if api_tokens::is_token(req.bearer()) {
            req.visit.grant =
                api_tokens::authenticate(&site.db, &req.chain, req.bearer(), req.clock()).await?;
            let wallet = req.grant.as_ref().map(|grant| grant.wallet.clone());
            req.session = wallet.map(Session::Wallet);
        } else {
            let found = site.session(req.bearer(), &req.chain).await?;
            (req.session, sum_of_versions) = found.unzip();
        }
        let key = req.session.as_ref().and_then(Session::wallet);
        req.wallet = key.and_then(|key| folkmoot_wallets::wallet_of(key).ok());
        req.load_registers(sum_of_versions).await?;
        req.remember_credential(req.bearer());
        Ok(req)
    }

    pub(crate) fn bearer(&self) -> &str {
        bearer_of(&self.headers)
    }
}

/// Returns the token in the `Authorization` header, or an empty string.
pub(crate) fn bearer_of(headers: &HeaderMap) -> &str {
    let value = headers.get(header::AUTHORIZATION);
    match value.and_then(|value| value.to_str().ok()?.split_once(' ')) {
        Some((scheme, token)) if scheme.eq_ignore_ascii_case("bearer") => token.trim(),
        _ => "",
    }
}
