//! A default site without its servers: the contracts, the relayer's engine, the journal and the database.
//!
//! Start with [`DefaultSite::with_club`]. Call an operation with the context of a member's [visit](DefaultSite::visit), and
//! have the member [sign](DefaultSite::sign) the message that it returns. Everybody uses a passkey, and is identified by name.
//!
//! The time starts on 1 January 2026, and each block adds a second. [`DefaultSite::wait`] and [`DefaultSite::wait_until`]
//! move it for the contracts and the operations together. The engine's timers are stopped, so it never retries a failed job.

mod founding;
mod money;
mod relayer;
mod signing;
mod ventures;

use harness::keys::Passkey;
use harness::world::World;
use serde::de::DeserializeOwned;
use serde_json::Value;

use self::relayer::Relayer;
use crate::site::{Site, Visit};

const ORIGIN: &str = "https://clubs.example.org";

pub const HIKERS: [&str; 3] = ["Hana", "Hugo", "Hedy"];
pub const SWIMMERS: [&str; 3] = ["Sam", "Sue", "Sol"];

pub struct DefaultSite {
    relayer: Relayer,
    site: Site,
    world: World,
}

/// Reads an operation's input from JSON, as the REST API does. Optional fields can be left out.
pub fn input<T: DeserializeOwned>(json: Value) -> T {
    serde_json::from_value(json).unwrap()
}

impl DefaultSite {
    /// Returns a site with a club of the [`HIKERS`], and the club's address.
    pub async fn with_club() -> (Self, String) {
        let world = World::with(&["carrier"]).await;
        let site = Self {
            relayer: Relayer::start(&world).await,
            site: Site::new(&world, &[]).await,
            world,
        };
        let club = site.add_club("Hikers", &HIKERS).await;
        (site, club)
    }

    /// Returns a signed-in person's view of the latest block. Visit again to see later blocks.
    pub async fn visit(&self, name: &str) -> Visit<'_> {
        self.site.visit(Some(&Passkey::of(name).key())).await
    }

    /// Lets time pass, and has the engine do everything that is then due.
    pub async fn wait(&self, seconds: u64) {
        self.world.advance(seconds).await;
        self.relayer.settle().await;
    }

    /// Like [`Self::wait`], up to a time such as `2026-03-01T00:00Z`.
    pub async fn wait_until(&self, time: &str) {
        let seconds = unix_time(time).checked_sub(self.world.now().await);
        self.wait(seconds.expect("that time has passed")).await;
    }
}

pub fn unix_time(time: &str) -> u64 {
    let time: jiff::Timestamp = time.parse().unwrap();
    time.as_second().cast_unsigned()
}
