//! A site for the tests that arrange the chain themselves.

use std::sync::Arc;

use folkmoot_daemon::config::{self, Config};
use folkmoot_services::Context;
use folkmoot_services::migrations::{GroupMigrations, convert_database};
use folkmoot_services::register::{Privacy, Profile, Registers};
use harness::site::Visit;
use harness::world::World;

/// A site whose relayer has stopped, so that only the test changes the chain.
pub struct Site(Arc<folkmoot_runtime::Site>);

impl Site {
    /// Takes the names and addresses of the groups.
    pub async fn new(world: &World, groups: &[(&str, &str)]) -> Self {
        let config = Config {
            pages: Some(config::Site::default()),
            ..world.config("relay.db")
        };
        let relay = world.relay_from(&config, groups).await;
        relay.settle().await.unwrap();
        let site = Arc::clone(relay.site().unwrap());
        relay.stop().await.unwrap();
        Self(site)
    }

    /// Makes a group members-only, with books in a currency such as `USD`.
    pub async fn make_private(&self, group: &str, currency: &str) {
        let profile = Profile {
            group: group.to_owned(),
            privacy: Privacy::Members,
            currency: currency.to_owned(),
            ..Profile::default()
        };
        let mut transaction = self.0.db.begin_write().await.unwrap();
        profile.create(transaction.connection()).await.unwrap();
        transaction.commit().await.unwrap();
        self.0.registers.refresh(&self.0.db).await.unwrap();
    }

    pub async fn visit(&self, wallet: Option<&str>) -> Visit {
        Visit::of(&self.0, wallet).await
    }
}

/// Converts stored data as a start does. Returns whether the site had to wait for that.
pub async fn migrate(cx: Context<'_>) -> bool {
    convert_database(cx.db).await.unwrap();
    let registers = Arc::<Registers>::default();
    registers.refresh(cx.db).await.unwrap();
    let migrations = GroupMigrations::load(cx.db, &registers).await.unwrap();
    let had_to_wait = migrations.holds_back(cx.chain).await;
    migrations.run(cx.chain).await.unwrap();
    assert!(!migrations.holds_back(cx.chain).await);
    had_to_wait
}
