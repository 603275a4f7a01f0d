//! Starts and settles sites that may be linked to each other.

use std::sync::Arc;

use folkmoot_chain::Node;
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::{Environment, Relay, Signers, start};
use folkmoot_founding::is_group;

use super::DefaultSite;
use crate::builders::account;
use crate::world::World;

/// Starts a site. `club` is the address of the group of a [`Club`](crate::club::Club), or empty.
pub async fn start_relay(world: &World, config: &Config, club: &str) -> Relay {
    let name = carrier(world.chain.chain_id());
    let key = Arc::new(account(&name));
    let mut signers = Signers::default().with_carrier(key.clone());
    if !club.is_empty() {
        let view = world.contract(club).group().await.unwrap();
        let relayer = account(&format!("{}'s relayer", view.name));
        signers = signers.with_group(club, Arc::new(relayer));
    }
    // The site would find its groups itself, but in a task that `Relayer::settle` doesn't wait for.
    let created = world
        .client
        .contracts_by_creator(&world.address(&name))
        .await;
    for address in created.unwrap() {
        if is_group(&world.client, &address).await.unwrap() {
            signers = signers.with_group(&address, key.clone());
        }
    }
    start(config, signers, Environment::new(world.site_clock.clone()))
        .await
        .unwrap()
}

/// Returns the name of a site's own account. Linked sites have different keys.
pub(crate) fn carrier(chain_id: &str) -> String {
    if chain_id == folkmoot_localnet::Config::default().chain_id {
        "carrier".to_owned()
    } else {
        format!("carrier of {chain_id}")
    }
}

/// Returns when nothing is due on any site, the links have carried what they can, and the pages show it. The result has
/// the [`heights`] at which the sites settled.
pub async fn settle_linked(sites: &[&DefaultSite]) -> Vec<u64> {
    let mut before = Vec::new();
    for _ in 0..100 {
        let mut settled = Vec::new();
        for site in sites {
            site.settles().await;
            settled.extend(heights(&[site]).await);
        }
        for site in sites {
            let links = site.relay.links();
            for link in links.statuses() {
                // A test may have cut the link.
                drop(links.sync_now(&link.own().proxy).await);
            }
        }
        let after = heights(sites).await;
        // A second quiet round carries what the pages made of the first.
        if after == settled && after == before {
            return after;
        }
        before = settled;
    }
    let statuses: Vec<_> = sites
        .iter()
        .map(|site| site.relay.links().statuses())
        .collect();
    panic!("the sites never settled: {statuses:#?}");
}

/// Returns the height of each site's chain.
pub async fn heights(sites: &[&DefaultSite]) -> Vec<u64> {
    let mut heights = Vec::new();
    for site in sites {
        heights.push(site.world.client.status().await.unwrap().height);
    }
    heights
}
