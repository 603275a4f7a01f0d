//! Two sites in one process, each with its own chain, height, clock, key and web address.

use std::sync::Arc;

use folkmoot_chain::Node;
use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_daemon::relay::{Relay, Signers, start};
use folkmoot_pages::{ANYBODY, Mail};
use folkmoot_protocol::links::Links;
use harness::builders::account;
use harness::world::GENESIS;

use super::venture::Venture;
use super::{Club, Mailbox, World};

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
    let mut before = Vec::new();
    for _ in 0..100 {
        let mut heights = Vec::new();
        for site in sites {
            site.club.settles().await;
            heights.push(site.club.world.client.status().await.unwrap().height);
        }
        for site in sites {
            for link in site.links().statuses() {
                // A test may have cut the link.
                drop(site.links().sync_now(&link.own().proxy).await);
            }
        }
        let mut after = Vec::new();
        for site in sites {
            after.push(site.club.world.client.status().await.unwrap().height);
        }
        // A second quiet round carries what the pages made of the first.
        if after == heights && after == before {
            return;
        }
        before = heights;
    }
    let statuses: Vec<_> = sites.iter().map(|site| site.links().statuses()).collect();
    panic!("the sites never settled: {statuses:#?}");
}

impl Venture {
    /// Starts an empty site on its own chain, whose clock is `skew` seconds ahead.
    pub(super) async fn on_chain(chain_id: &str, skew: u64) -> Self {
        let world =
            World::on_chain(&["founder", &carrier(chain_id)], chain_id, GENESIS + skew).await;
        let mailbox = Mailbox::open();
        let site = Site {
            code_id: Some(1),
            founders: vec![ANYBODY.to_owned()],
            mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
            ..Site::default()
        };
        let config = Config {
            pages: Some(site),
            postgres: faults::new_postgres_database().await.map(Secret),
            ..world.config("relay.db")
        };
        let relay = start_relay(&world, &config).await;
        let club = Club {
            // A restart keeps the address.
            config: Config {
                listen: relay.addresses().0,
                ..config
            },
            world,
            relay,
            group: String::new(),
            mailbox,
        };
        club.settles().await;
        Self {
            club,
            hikers: String::new(),
            swimmers: String::new(),
            venture: String::new(),
        }
    }

    pub(super) fn links(&self) -> &dyn Links {
        self.club.relay.links()
    }

    /// Stops a site that [`Self::on_chain`] started, runs `meanwhile`, and starts the site again at the same address.
    pub(super) async fn restarted(mut self, meanwhile: impl AsyncFnOnce(&World, &Config)) -> Self {
        self.club.relay.stop().await.unwrap();
        meanwhile(&self.club.world, &self.club.config).await;
        self.club.relay = start_relay(&self.club.world, &self.club.config).await;
        self.club.settles().await;
        self
    }
}

fn carrier(chain_id: &str) -> String {
    format!("carrier of {chain_id}")
}

async fn start_relay(world: &World, config: &Config) -> Relay {
    let key = account(&carrier(world.chain.chain_id()));
    let signers = Signers::default().with_carrier(Arc::new(key));
    start(config, signers, world.clock.clone()).await.unwrap()
}
