//! Keeps a members-only group's data from strangers on a relayer that follows a site's chain with a member's token.
//!
//! Such a relayer has no sign-in of its own. It asks the site whether the caller's token may read the group.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use reqwest::Url;

use super::access::{
    ADVICE, group_in, has_reason, members_only, not_followed, respond, withhold_reasons,
};
use super::{Api, ApiError};
use crate::client_addr::ClientAddr;

/// `{"treasury":{}}` in base64. Nobody outside a group gets any part of the answer.
const PROBE: &str = "eyJ0cmVhc3VyeSI6e319";
const TIMEOUT: Duration = Duration::from_secs(10);
const REASON_WITHHELD: &str = "it was not accepted, and only the group's members can read why: send it again with a \
                               token from the group's site, or to that site";

/// The site whose chain this relayer reads.
pub struct FollowedSite {
    /// Without the relayer's own token.
    rpc: Url,
    http: reqwest::Client,
    /// By group. A group's level never changes.
    is_public: Mutex<BTreeMap<String, bool>>,
}

impl FollowedSite {
    /// Returns the first node that is a site's, and whose URL has a token.
    pub(super) fn among(nodes: &[String]) -> Option<Arc<Self>> {
        let mut urls = nodes
            .iter()
            .filter_map(|node| Url::parse(node.trim_end_matches('/')).ok());
        let mut rpc = urls.find(|url| url.password().is_some() && url.path() == "/rpc")?;
        rpc.set_password(None).ok()?;
        rpc.set_username("").ok()?;
        Some(Arc::new(Self {
            rpc,
            http: folkmoot_chain::http(TIMEOUT).ok()?,
            is_public: Mutex::default(),
        }))
    }

    async fn shows(&self, group: &str, credential: Option<&HeaderValue>) -> Result<bool, Problem> {
        let url = format!(
            "{}/cosmwasm/wasm/v1/contract/{group}/smart/{PROBE}",
            self.rpc
        );
        let mut request = self.http.get(url);
        if let Some(credential) = credential {
            request = request.header(header::AUTHORIZATION, credential);
        }
        match request.send().await.map(|response| response.status()) {
            Ok(StatusCode::OK) => Ok(true),
            Ok(StatusCode::UNAUTHORIZED | StatusCode::BAD_REQUEST) => Ok(false),
            _ => {
                let detail = detail!("site-not-responding");
                Err(Problem::new(Code::NodeGone, detail))
            }
        }
    }

    /// Whether the site shows a group to strangers.
    pub async fn is_public(&self, group: &str) -> Result<bool, Problem> {
        let levels = || {
            self.is_public
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        let known = levels().get(group).copied();
        let is_public = match known {
            Some(is_public) => is_public,
            None => self.shows(group, None).await?,
        };
        levels().insert(group.to_owned(), is_public);
        Ok(is_public)
    }

    async fn admits(&self, state: &Api, head: &Parts) -> Result<bool, Problem> {
        let group = group_in(head);
        let is_public = self.is_public(group).await?;
        let credential = head.headers.get(header::AUTHORIZATION);
        if is_public || credential.is_none() {
            return Ok(is_public);
        }
        let ClientAddr(from) = head.extensions.get().copied().unwrap_or_default();
        state.intake.count_node_request(from)?;
        self.shows(group, credential).await
    }
}

/// Guards the routes that name a group.
pub(super) async fn guard(
    State(state): State<Api>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let Some(site) = &state.followed_site else {
        return Ok(next.run(request).await);
    };
    let (head, body) = request.into_parts();
    let (path, group) = (head.uri.path(), group_in(&head));
    let answer = next.run(Request::from_parts(head.clone(), body));
    if group.is_empty() {
        return Ok(answer.await);
    }
    if !state.context.follows(group) {
        return Err(not_followed(&state.context, group).into());
    }
    if path.ends_with("/ballots") || path.ends_with("/orders") {
        let response = answer.await;
        if !has_reason(&response) || site.admits(&state, &head).await? {
            return Ok(response);
        }
        return Ok(withhold_reasons(response, members_only(REASON_WITHHELD)).await);
    }
    if !site.admits(&state, &head).await? {
        return Ok(respond(Problem::new(Code::SignInRequired, ADVICE)));
    }
    Ok(answer.await)
}
