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
mod setup;
mod signing;
mod ventures;

use folkmoot_database::Source;
use harness::club::NewClub;
pub use harness::club::{HIKERS, SWIMMERS};
use harness::keys::Passkey;
use harness::world::World;
use serde::de::DeserializeOwned;
use serde_json::Value;

use self::relayer::Relayer;
pub use self::setup::Setup;
use crate::site::{Site, Visit};

const ORIGIN: &str = "https://clubs.example.org";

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
    /// Starts a site without groups.
    pub async fn empty() -> Self {
        Self::in_world(World::with(&["carrier"]).await).await
    }

    /// Like [`Self::empty`], on a chain whose groups run an earlier release's contract, such as `0.4.3`.
    pub async fn with_group_version(version: &'static str) -> Self {
        Self::in_world(World::with_group_version(&["carrier"], version).await).await
    }

    async fn in_world(world: World) -> Self {
        let database = Source::File(world.folder.path().join("services.db"));
        Self {
            relayer: Relayer::start(&world).await,
            site: Site::with_database(&world, &[], database).await,
            world,
        }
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
