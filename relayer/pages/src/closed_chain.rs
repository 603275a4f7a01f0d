//! Keeps the data of a closed chain from everybody but the site's members and its host.

use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, header};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_services::membership::is_site_member;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::{Pages, Site};

const ADVICE: &str = "this site's chain is closed to strangers: sign in as a member, or send a token from \
                      /account/tokens as `Authorization: Bearer TOKEN` or as the password in the URL";

impl Site {
    pub(crate) fn is_chain_closed(&self) -> bool {
        self.host.get().is_some_and(|host| host.is_chain_closed())
    }
}

impl Pages {
    /// Refuses a request for the data of a closed chain, unless it has a member's or the host's credential.
    pub async fn admit_to_chain(&self, head: &Parts) -> Result<(), Problem> {
        if !self.0.is_chain_closed() {
            return Ok(());
        }
        let mut req = self.identify(head).await?;
        if req.signed_in().is_some() && !req.is_site_member() {
            if req.services().is_host().await.map_err(Refusal::from)? {
                return Ok(());
            }
            // The key may have joined in a block that the model doesn't have yet.
            self.0.catch_up().await;
            req = self.identify(head).await?;
        }
        if !req.is_site_member() {
            return Err(Problem::new(Code::SignInRequired, ADVICE));
        }
        Ok(())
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
    fn is_site_member(&self) -> bool {
        let wallet = self.signed_in();
        wallet.is_some_and(|wallet| is_site_member(&self.chain, wallet))
    }

    /// Returns a message that calls something public, with what that means if the chain is closed.
    pub(crate) fn about_public(&self, key: &str) -> String {
        if self.site.is_chain_closed() {
            format!("{} {}", self.t(key), self.t("public-on-closed-chain"))
        } else {
            self.t(key)
        }
    }

    /// Whether even the public groups are hidden from the visitor.
    pub(crate) fn is_shut_out(&self) -> bool {
        self.site.is_chain_closed() && !self.is_site_member()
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
