//! Starts the links with groups on other sites.

use std::net::SocketAddr;

use folkmoot_engine::TaskGroup;
use folkmoot_engine::links::TransportSettings;
use folkmoot_outbound::{GuardedClient, Policy};
use folkmoot_pages::Pages;
use folkmoot_protocol::links::Links;
use folkmoot_services::link_health;

use super::error::RelayError;
use crate::api::AppState;
use crate::config::Config;

/// The proxy contract, which a relayer uploads for its first link.
pub static PROXY_WASM: &[u8] = include_bytes!("../../files/folkmoot_proxy.wasm");

pub(super) fn settings(
    config: &Config,
    listen: SocketAddr,
) -> Result<TransportSettings, RelayError> {
    let own_url = match config.pages {
        Some(_) => config.origin(listen),
        None => config.peers.own.clone(),
    };
    let policy = Policy::of_site(&own_url)
        .allowing(&config.links.private_sites)
        .trusting(&config.tls.read_authorities()?);
    Ok(TransportSettings {
        own_url,
        enabled: config.links.enabled,
        blocked: config.links.blocked_sites.clone(),
        client: GuardedClient::new(policy),
        wasm: PROXY_WASM,
    })
}

pub(super) fn spawn(state: &AppState, pages: Option<&Pages>, tasks: &mut TaskGroup) {
    let restored_at = pages.and_then(Pages::chain_restored_at);
    let attachments = pages.map(Pages::attachments);
    tasks.spawn("links", state.links.start(attachments, restored_at));
    let links = state.links.clone();
    state.checks.watch_all(link_health::NAME, move || {
        let statuses = links.statuses().into_iter();
        statuses.map(link_health::check).collect()
    });
}
