//! Finds out what the caller of a request may read of the site's own chain.

use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, header};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::api_tokens;
use folkmoot_services::chain_access::ChainAccess;

use crate::error::Refusal;
use crate::request::{RequestContext, bearer_of};
use crate::site::Pages;

impl Pages {
    /// Returns what the request's session or token allows.
    ///
    /// # Errors
    /// The database can't say who the caller is.
    pub async fn chain_access(&self, head: &Parts) -> Result<ChainAccess, Problem> {
        if let Some(access) = self.access_of_session(bearer_of(&head.headers)).await? {
            return Ok(access);
        }
        Ok(Box::pin(self.identify(head)).await?.chain_access())
    }

    /// A wallet app sends its session with each step of a vote, so this loads no register and builds no view.
    async fn access_of_session(&self, bearer: &str) -> Result<Option<ChainAccess>, Refusal> {
        if bearer.is_empty() || api_tokens::is_token(bearer) {
            return Ok(None);
        }
        let (site, chain) = (&self.site, self.site.exchange.chain());
        let found = site.session(bearer, &chain);
        let Some((session, sum_of_versions)) = found.await? else {
            return Ok(None);
        };
        site.registers.refresh_to(&site.db, sum_of_versions).await?;
        let access = ChainAccess::of_stranger(&site.registers, &chain);
        Ok(session.wallet().map(|wallet| access.for_wallet(wallet)))
    }

    /// Like [`Self::chain_access`], once the journal has the latest block, in which a member may have joined or left.
    ///
    /// # Errors
    /// The database can't say who the caller is.
    pub async fn latest_chain_access(&self, head: &Parts) -> Result<ChainAccess, Problem> {
        self.site.catch_up().await;
        let req = Box::pin(self.identify(head)).await?;
        let is_host = req.services().is_host().await.map_err(Refusal::from)?;
        let access = req.chain_access();
        let host = self.site.host.as_ref().filter(|_| req.grant.is_none());
        let wallet = host.zip(req.signed_in());
        if is_host || wallet.is_some_and(|(host, wallet)| host.is_operator(wallet)) {
            return Ok(access.for_host());
        }
        Ok(access)
    }

    /// A cookie counts too, so that a member can download the chain. Other sites' pages can't read the response.
    async fn identify(&self, head: &Parts) -> Result<RequestContext, Refusal> {
        let mut head = head.clone();
        if !head.headers.contains_key(header::AUTHORIZATION) {
            let mut req = RequestContext::new(self, &head);
            req.load_session().await;
            if req.is_session_unknown {
                return Err(Refusal::try_later());
            }
            return Ok(req);
        }
        if let Some(bearer) = password_as_bearer(&head.headers) {
            head.headers.insert(header::AUTHORIZATION, bearer);
        }
        RequestContext::of_bearer(self, &mut head).await
    }
}

impl RequestContext {
    /// Whether the groups are on a chain that the site doesn't run, and so can't guard.
    pub(crate) fn is_chain_public(&self) -> bool {
        self.site.host.is_none()
    }

    /// Returns what a founder should know about fees and about the chain.
    pub(crate) fn who_pays(&self) -> String {
        if self.is_chain_public() {
            format!("{} {}", self.t("who-pays"), self.t("chain-is-public"))
        } else {
            self.t("who-pays")
        }
    }
}

/// Clients of a node take no token, but most send a URL's password as basic authentication.
fn password_as_bearer(headers: &HeaderMap) -> Option<HeaderValue> {
    let value = headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, encoded) = value.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("basic") {
        return None;
    }
    let credentials = String::from_utf8(BASE64_STANDARD.decode(encoded.trim()).ok()?).ok()?;
    let (_, password) = credentials.split_once(':')?;
    HeaderValue::from_str(&format!("Bearer {password}")).ok()
}
