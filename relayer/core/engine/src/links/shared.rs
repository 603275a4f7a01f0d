//! What all links share: the engine, the database, the guarded client and the host's rules.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Pace;
use folkmoot_outbound::{GuardedClient, Limits};
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::links::{Attachments, LinkError, MAX_ENVELOPE_BYTES};
use folkmoot_store::LinkStore;

use super::sites::Sites;
use crate::context::Context;
use crate::handle::Handle;
use crate::site::SiteHooks;

/// Longer than a partner takes to hold a request, or to put statements in a block of a public chain.
const LIMITS: Limits = Limits {
    time: Duration::from_secs(35),
    bytes: MAX_ENVELOPE_BYTES,
};

pub(super) struct Shared {
    pub engine: Handle,
    pub store: LinkStore,
    pub client: GuardedClient,
    pub sites: Sites,
    /// Empty if the relayer has no public address.
    pub own_url: String,
    pub site: Option<Arc<dyn SiteHooks>>,
}

impl Shared {
    pub(super) fn context(&self) -> &Context {
        self.engine.context()
    }

    pub(super) fn attachments(&self) -> Option<&dyn Attachments> {
        let site: &dyn Attachments = self.site.as_deref()?;
        Some(site)
    }

    /// Returns the time of the chain's latest restore in Unix seconds, or 0 if there was none.
    pub(super) fn restored_at(&self) -> u64 {
        let site = self.site.as_ref();
        site.and_then(|site| site.chain_restored_at()).unwrap_or(0)
    }

    pub(super) fn is_suspended(&self, group: &str) -> bool {
        let site = self.site.as_ref();
        site.is_some_and(|site| site.is_suspended(group))
    }

    /// Whether the site's own chain has the right time. It doesn't while it is paused or catching up.
    pub(super) fn is_on_time(&self) -> bool {
        self.context().clock.uptime().pace == Pace::Running
    }

    pub(super) fn check_site(&self, url: &str) -> Result<(), LinkError> {
        self.sites.check(url)?;
        self.client.check(url).map_err(|error| failed(url, &error))
    }

    /// Sends a request with the guarded client's usual limits, and returns the body of a successful response.
    pub(super) async fn request(
        &self,
        url: &str,
        path: &str,
        body: Option<Vec<u8>>,
    ) -> Result<Vec<u8>, LinkError> {
        self.send(&self.client, url, path, body).await
    }

    /// Like [`Self::request`], for a response that may take a while.
    pub(super) async fn post_patiently(
        &self,
        url: &str,
        path: &str,
        body: Vec<u8>,
    ) -> Result<Vec<u8>, LinkError> {
        let client = self.client.with_limits(LIMITS);
        self.send(&client, url, path, Some(body)).await
    }

    async fn send(
        &self,
        client: &GuardedClient,
        url: &str,
        path: &str,
        body: Option<Vec<u8>>,
    ) -> Result<Vec<u8>, LinkError> {
        self.check_site(url)?;
        // Joining drops the address's own path and query, so that a partner can't choose where the request goes.
        let target = reqwest::Url::parse(url).and_then(|site| site.join(path));
        let target = target.map_err(|_| failed(url, &folkmoot_outbound::Error::Malformed))?;
        let response = match body {
            Some(body) => client.post(target.as_str(), &[], body).await,
            None => client.get(target.as_str()).await,
        };
        let response = response.map_err(|error| failed(url, &error))?;
        if response.status.is_success() {
            return Ok(response.body);
        }
        Err(LinkError::Refused {
            site: url.to_owned(),
            status: response.status.as_u16(),
            problem: serde_json::from_slice::<Box<Problem>>(&response.body).ok(),
        })
    }
}

fn failed(url: &str, error: &folkmoot_outbound::Error) -> LinkError {
    let site = url.to_owned();
    let reason = match error {
        // A `LinkError` already says that the site can't be reached.
        folkmoot_outbound::Error::Unreachable { reason, .. } => reason.clone(),
        _ => error.to_string(),
    };
    if error.is_refusal() {
        LinkError::Address { site, reason }
    } else {
        LinkError::Unreachable { site, reason }
    }
}
