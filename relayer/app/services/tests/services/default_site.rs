//! A default site: the contracts, the relayer and its runtime, with a mail server.
//!
//! Start with [`DefaultSite::with_club`]. Call an operation with the context of a member's [visit](DefaultSite::visit), and
//! have the member [sign](DefaultSite::sign) the message that it returns. Everybody uses a passkey, and is identified by name.
//!
//! The time starts on 1 January 2026, and each block adds a second. [`DefaultSite::wait`] and [`DefaultSite::wait_until`]
//! move it for the contracts and the operations together. The relayer's timers are stopped, so it never retries a failed job,
//! and sends mail only when a test calls `send_mail`.

mod clock;
mod founding;
mod money;
mod setup;
mod signing;

use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_daemon::config::{self, Config};
use folkmoot_daemon::relay::{Environment, Relay, start};
use folkmoot_mail::Mail;
use folkmoot_runtime::Site;
use harness::club::NewClub;
pub use harness::club::{HIKERS, SWIMMERS};
use harness::keys::Passkey;
use harness::mailbox::Mailbox;
use harness::world::World;
use serde::de::DeserializeOwned;
use serde_json::Value;

use self::clock::ClockWithOutages;
pub use self::setup::Setup;
use crate::site::Visit;

pub struct DefaultSite {
    pub relay: Relay,
    pub clock: Arc<ClockWithOutages>,
    pub world: World,
    pub config: Config,
    pub mailbox: Mailbox,
}

/// Reads an operation's input from JSON, as the REST API does. Optional fields can be left out.
pub fn input<T: DeserializeOwned>(json: Value) -> T {
    serde_json::from_value(json).unwrap()
}

impl DefaultSite {
    /// Starts a site without groups.
    pub async fn empty() -> Self {
        Self::in_world(World::with(&["carrier"]).await).await
    }

    /// Like [`Self::empty`], on a chain whose groups run an earlier release's contract, such as `0.4.3`.
    pub async fn with_group_version(version: &'static str) -> Self {
        Self::in_world(World::with_group_version(&["carrier"], version).await).await
    }

    async fn in_world(world: World) -> Self {
        let mailbox = Mailbox::open();
        let config = Self::config(&world, &mailbox);
        Self::start(world, config, mailbox).await
    }

    pub fn config(world: &World, mailbox: &Mailbox) -> Config {
        let mut config = Config {
            pages: Some(config::Site {
                code_id: Some(1),
                mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
                ..config::Site::default()
            }),
            ..world.config("relay.db")
        };
        config.peers.own = "https://clubs.example.org".to_owned();
        config.limits.max_acts_per_day = NonZeroU32::new(10_000).unwrap();
        config
    }

    pub async fn start(world: World, config: Config, mailbox: Mailbox) -> Self {
        let clock = Arc::new(ClockWithOutages::new(Arc::clone(&world.clock)));
        let starting = start(
            &config,
            World::signers(&[]),
            Environment::new(clock.clone()),
        );
        let relay = starting.await.unwrap();
        relay.settle().await.unwrap();
        let (site, stop) = (Arc::clone(relay.site().unwrap()), relay.stopper());
        tokio::spawn(async move { stop.run_until_cancelled(index_new_groups(&site)).await });
        Self {
            relay,
            clock,
            world,
            config,
            mailbox,
        }
    }

    /// Returns the site's runtime, which the operations on ventures take too.
    pub fn host(&self) -> &Site {
        self.relay.site().unwrap()
    }

    /// Returns a site with a club of the [`HIKERS`], and the club's address. Hana is its treasurer and secretary, and Hedy
    /// its chair.
    pub async fn with_club() -> (Self, String) {
        static SETUP: Setup<1> = Setup::new();
        let build = async || {
            let site = Self::empty().await;
            let club = site.add_club("Hikers", &HIKERS).await;
            (site, [club])
        };
        let (site, [club]) = SETUP.copy(build).await;
        (site, club)
    }

    /// Like [`Self::with_club`], but the founder has named no officers. Every member may then keep the books.
    pub async fn with_vacant_offices() -> (Self, String) {
        let site = Self::empty().await;
        let club = NewClub::new("Hikers", &HIKERS).without_officers();
        let address = site.found(&club, HIKERS.len()).await;
        (site, address)
    }

    /// Returns a signed-in person's view of the latest block. Visit again to see later blocks.
    pub async fn visit(&self, name: &str) -> Visit {
        Visit::of(self.relay.site().unwrap(), Some(&Passkey::of(name).key())).await
    }

    /// Lets time pass, and has the engine do everything that is then due.
    pub async fn wait(&self, seconds: u64) {
        self.world.advance(seconds).await;
        self.settle().await;
    }

    async fn settle(&self) {
        self.relay.settle().await.unwrap();
    }

    /// Like [`Self::wait`], up to a time such as `2026-03-01T00:00Z`.
    pub async fn wait_until(&self, time: &str) {
        let seconds = unix_time(time).checked_sub(self.world.now().await);
        self.wait(seconds.expect("that time has passed")).await;
    }
}

/// Creating a group waits for the journal, whose own timer is stopped.
async fn index_new_groups(site: &Site) {
    loop {
        tokio::time::sleep(Duration::from_millis(20)).await;
        let (served, model) = (
            site.engine.context().accounts.operated(),
            site.exchange.chain(),
        );
        if served.iter().any(|group| model.group(group).is_none()) {
            drop(site.engine.settle().await);
            drop(Box::pin(site.indexer.catch_up()).await);
        }
    }
}

pub fn unix_time(time: &str) -> u64 {
    let time: jiff::Timestamp = time.parse().unwrap();
    time.as_second().cast_unsigned()
}
