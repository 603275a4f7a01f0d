//! Two sites in one process, each with its own chain, height, clock, key and web address.

use std::sync::Arc;

use folkmoot_chain::Node;
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::{Environment, Relay, Signers, start};
use folkmoot_founding::is_group;
use folkmoot_protocol::links::Links;
use folkmoot_services::founding::links::ANYBODY;
use harness::builders::account;
use harness::world::GENESIS;

use super::setup::Setup;
use super::venture::Venture;
use super::{Club, World};

/// The sites have no groups at first. Create them with `add_club`.
pub(super) struct TwoSites {
    /// The site that hosts the joint group, by convention.
    pub(super) town: Venture,
    /// Its clock is two minutes ahead.
    pub(super) country: Venture,
}

impl TwoSites {
    pub(super) async fn start() -> Self {
        let town = Box::pin(Venture::on_chain("town-1", 0)).await;
        let country = Box::pin(Venture::on_chain("country-1", 120)).await;
        for _ in 0..7 {
            country.club.world.advance(1).await;
        }
        Self { town, country }
    }

    /// Returns when nothing is due on either site, the links have carried what they can, and the pages show it.
    pub(super) async fn settles(&self) {
        settle_sites(&[&self.town, &self.country]).await;
    }

    /// Lets time pass on both chains.
    pub(super) async fn wait(&self, seconds: u64) {
        self.settles().await;
        self.town.club.world.advance(seconds).await;
        self.country.club.world.advance(seconds).await;
        self.settles().await;
    }
}

/// Like [`TwoSites::settles`], for any number of sites. To cut a site off, call `links().set_enabled(false)`.
pub(super) async fn settle_sites(sites: &[&Venture]) {
    settle_clubs(&sites.iter().map(|site| &site.club).collect::<Vec<_>>()).await;
}

/// Like [`settle_sites`]. Returns the [`heights`] at which the sites settled.
pub(super) async fn settle_clubs(clubs: &[&Club]) -> Vec<u64> {
    let mut before = Vec::new();
    for _ in 0..100 {
        let mut settled = Vec::new();
        for club in clubs {
            club.settles().await;
            settled.extend(heights(&[club]).await);
        }
        for club in clubs {
            let links = club.relay.links();
            for link in links.statuses() {
                // A test may have cut the link.
                drop(links.sync_now(&link.own().proxy).await);
            }
        }
        let after = heights(clubs).await;
        // A second quiet round carries what the pages made of the first.
        if after == settled && after == before {
            return after;
        }
        before = settled;
    }
    let statuses: Vec<_> = clubs
        .iter()
        .map(|club| club.relay.links().statuses())
        .collect();
    panic!("the sites never settled: {statuses:#?}");
}

/// Returns the height of each site's chain.
pub(super) async fn heights(clubs: &[&Club]) -> Vec<u64> {
    let mut heights = Vec::new();
    for club in clubs {
        heights.push(club.world.client.status().await.unwrap().height);
    }
    heights
}

impl Venture {
    /// Starts an empty site on its own chain, whose clock is `skew` seconds ahead.
    pub(super) async fn on_chain(chain_id: &str, skew: u64) -> Self {
        let setup = Setup::named(format!("empty site on {chain_id} with skew {skew}"));
        let chain_id = chain_id.to_owned();
        let build = async move || {
            let names = ["founder", &carrier(&chain_id)];
            let world = World::on_chain(&names, &chain_id, GENESIS + skew).await;
            Self::in_world(world, vec![ANYBODY.to_owned()]).await
        };
        setup.copy(build).await
    }

    pub(super) fn links(&self) -> &dyn Links {
        self.club.relay.links()
    }

    /// Stops the site, runs `meanwhile`, and starts the site again at the same address.
    pub(super) async fn restarted(
        mut self,
        meanwhile: impl AsyncFnOnce(&World, &mut Config),
    ) -> Self {
        self.club.relay.stop().await.unwrap();
        meanwhile(&self.club.world, &mut self.club.config).await;
        self.club.relay = start_relay(&self.club.world, &self.club.config, "").await;
        self.club.settles().await;
        self
    }
}

/// Returns the name of a site's own account. Linked sites have different keys.
fn carrier(chain_id: &str) -> String {
    if chain_id == folkmoot_localnet::Config::default().chain_id {
        "carrier".to_owned()
    } else {
        format!("carrier of {chain_id}")
    }
}

/// Starts a site. `club` is the address of the group of [`Club::open`], or empty.
pub(super) async fn start_relay(world: &World, config: &Config, club: &str) -> Relay {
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
    start(config, signers, Environment::new(world.clock.clone()))
        .await
        .unwrap()
}
