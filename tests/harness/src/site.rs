//! A default site: the contracts, the relayer and its runtime, with a mail server.
//!
//! Start with [`DefaultSite::with_club`]. Call an operation with the context of a member's [visit](DefaultSite::visit), and
//! have the member [sign](DefaultSite::sign) the message that it returns. Everybody uses a passkey, and is identified by name.
//!
//! The time starts on 1 January 2026, and each block adds a second. [`DefaultSite::wait`] and [`DefaultSite::wait_until`]
//! move it for the contracts and the operations together. The relayer's timers are stopped, so it never retries a failed job,
//! and sends mail only when a test calls [`DefaultSite::mail`].

mod founding;
mod linked;
pub(crate) mod mail;
mod money;
mod signing;
mod visit;
mod waiting;

use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_daemon::config::{self, Config, Secret};
use folkmoot_daemon::relay::Relay;
use folkmoot_mail::Mail;
use folkmoot_runtime::Site;
use serde::de::DeserializeOwned;
use serde_json::Value;

pub(crate) use self::linked::carrier;
pub use self::linked::{heights, settle_linked, start_relay};
pub use self::visit::Visit;
use crate::club::{HIKERS, NewClub};
use crate::keys::Passkey;
use crate::mailbox::Mailbox;
use crate::setup::Setup;
use crate::world::World;

pub struct DefaultSite {
    pub relay: Relay,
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
        let site = Self::serving("", world, config, mailbox).await;
        site.relay.settle().await.unwrap();
        site.follow_new_groups();
        site
    }

    /// Starts a site that leaves all waiting to the test. `club` is as in [`start_relay`].
    pub(crate) async fn serving(
        club: &str,
        world: World,
        config: Config,
        mailbox: Mailbox,
    ) -> Self {
        Self {
            relay: start_relay(&world, &config, club).await,
            world,
            config,
            mailbox,
        }
    }

    /// Stops the site, runs `meanwhile`, and starts the site again. A step that creates a group then needs
    /// [`Self::while_polling`].
    pub async fn restarted(mut self, meanwhile: impl AsyncFnOnce(&World, &mut Config)) -> Self {
        self.relay.stop().await.unwrap();
        meanwhile(&self.world, &mut self.config).await;
        self.relay = start_relay(&self.world, &self.config, "").await;
        self.settles().await;
        self
    }

    /// Lets a test call the operations that create a group without [`Self::while_polling`].
    pub(crate) fn follow_new_groups(&self) {
        let (site, stop) = (Arc::clone(self.relay.site().unwrap()), self.relay.stopper());
        tokio::spawn(async move { stop.run_until_cancelled(index_new_groups(&site)).await });
    }

    /// Returns the site's runtime, which the operations on ventures take too.
    pub fn host(&self) -> &Site {
        self.relay.site().unwrap()
    }

    /// Returns a site with a club of the [`HIKERS`], and the club's address. Hana is its treasurer and secretary, and Hedy
    /// its chair.
    pub async fn with_club() -> (Self, String) {
        static SETUP: Setup = Setup::new();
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

    /// Returns whether the web app still has `text`: anywhere in SQLite's files, or in a row of PostgreSQL.
    pub async fn stores(&self, text: &str) -> bool {
        let Some(Secret(url)) = &self.config.postgres else {
            return self.world.has_on_disk(text);
        };
        let query = sqlx::query_scalar(
            "SELECT count(*) > 0 FROM (SELECT t::text FROM posts t UNION ALL SELECT t::text FROM subscriptions t \
             UNION ALL SELECT t::text FROM private_texts t UNION ALL SELECT t::text FROM invitees t UNION ALL SELECT body FROM unread_items \
             UNION ALL SELECT t::text FROM link_evidence t \
             UNION ALL SELECT t::text FROM bank_details t UNION ALL SELECT encode(content, 'escape') FROM files) AS stored (line) WHERE strpos(line, $1) > 0",
        );
        let db = sqlx::PgPool::connect(url).await.unwrap();
        query.bind(text).fetch_one(&db).await.unwrap()
    }

    /// Changes the web app's database, as an earlier release would have.
    pub async fn writes(&self, statement: &'static str) {
        let file = self.config.database.with_extension("pages.sqlite");
        let url = match &self.config.postgres {
            Some(Secret(url)) => url.clone(),
            None => format!("sqlite://{}", file.display()),
        };
        let db = sqlx::AnyPool::connect(&url).await.unwrap();
        sqlx::query(statement).execute(&db).await.unwrap();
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
