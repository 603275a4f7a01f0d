//! A site whose groups are linked to groups on other sites.

use folkmoot_daemon::config::{Config, Secret};
use folkmoot_protocol::links::{AttachmentPage, LinkStatus, Links};
use folkmoot_services::founding::links::ANYBODY;
use serde_json::Value;

use super::Venture;
use crate::setup::Setup;
use crate::site::{carrier, settle_linked};
use crate::world::{GENESIS, SavedFiles, World};

/// A site's chain and SQLite databases. A relayer that kept its database would send the lost proposals again.
#[derive(Default)]
pub struct Backup {
    chain: Value,
    files: SavedFiles,
}

/// Like [`settle_linked`]. To cut a site off, call `set_connected(false)`.
pub async fn settle_sites(sites: &[&Venture]) {
    settle_linked(&sites.iter().map(|site| &site.club.site).collect::<Vec<_>>()).await;
}

impl Venture {
    /// Starts an empty site on its own chain, whose clock is `skew` seconds ahead.
    pub async fn on_chain(chain_id: &str, skew: u64) -> Self {
        let setup = Setup::named(format!("empty site on {chain_id} with skew {skew}"));
        let chain_id = chain_id.to_owned();
        let build = async move || {
            let names = ["founder", &carrier(&chain_id)];
            let world = World::on_chain(&names, &chain_id, GENESIS + skew).await;
            Self::in_world(world, vec![ANYBODY.to_owned()]).await
        };
        setup.copy(build).await
    }

    pub fn links(&self) -> &dyn Links {
        self.club.relay.links()
    }

    /// Like [`DefaultSite::restarted`](crate::site::DefaultSite::restarted). The site keeps its address.
    pub async fn restarted(mut self, meanwhile: impl AsyncFnOnce(&World, &mut Config)) -> Self {
        self.club.site = self.club.site.restarted(meanwhile).await;
        self
    }

    /// Returns the address that this site gives to others.
    pub fn url(&self) -> String {
        self.club.relay.site().unwrap().url().to_owned()
    }

    pub async fn backed_up(self, backup: &mut Backup) -> Self {
        self.restarted(async |world: &World, _: &mut Config| {
            backup.chain = world.snapshot().await;
            backup.files = SavedFiles::read(world.folder.path(), "relay.");
        })
        .await
    }

    /// Puts a backup in the site's place, and starts a new epoch as `folkmoot restore` does. The time doesn't go back.
    pub async fn restored(self, backup: &Backup) -> Self {
        let site = self
            .restarted(async |world: &World, config: &mut Config| {
                let before = world.now().await;
                world.roll_back(backup.chain.clone()).await;
                world
                    .advance(before.saturating_sub(world.now().await) + 1)
                    .await;
                // The files get new names, because SQLite may still be closing the old ones.
                backup.files.write(world.folder.path(), "restored-");
                config.database.set_file_name("restored-relay.db");
            })
            .await;
        let link = site.link();
        site.links().start_epoch(&link.own().proxy).await.unwrap();
        site
    }

    /// Changes the web app's database, to give it the state that another release or a long life would have left.
    pub async fn execute(&self, statement: &'static str) {
        let config = &self.club.config;
        let changed = match &config.postgres {
            Some(Secret(url)) => {
                let db = sqlx::PgPool::connect(url).await.unwrap();
                sqlx::query(statement)
                    .execute(&db)
                    .await
                    .unwrap()
                    .rows_affected()
            }
            None => {
                let file = config.database.with_extension("pages.sqlite");
                let db = sqlx::SqlitePool::connect(file.to_str().unwrap())
                    .await
                    .unwrap();
                sqlx::query(statement)
                    .execute(&db)
                    .await
                    .unwrap()
                    .rows_affected()
            }
        };
        assert!(changed > 0, "{statement}");
    }

    /// Returns the site's only link.
    pub fn link(&self) -> LinkStatus {
        self.links().statuses().remove(0)
    }

    pub async fn set_connected(&self, is_connected: bool) {
        self.links().set_enabled(is_connected).await.unwrap();
    }

    /// Returns everything that the site shares on its link, which must fit in one page.
    pub async fn shared_page(&self) -> AttachmentPage {
        let attachments = self.club.relay.site().unwrap().attachments();
        let page = attachments.outgoing(&self.link(), None).await;
        page.unwrap().unwrap()
    }

    pub async fn shared_json(&self) -> String {
        serde_json::to_string(&self.shared_page().await).unwrap()
    }

    /// Stores a page as if the link's partner had sent it.
    pub async fn accept_json(&self, page: &str) {
        let attachments = self.club.relay.site().unwrap().attachments();
        let page = serde_json::from_str(page).unwrap();
        attachments.accept(&self.link(), page).await.unwrap();
    }

    /// Checks that no text is in the state of a group or of a proxy.
    pub async fn assert_off_chain(&self, groups: &[&str], texts: &[&str]) {
        let links = self.links().statuses();
        let proxies = links.iter().map(|link| link.own().proxy.as_str());
        for contract in proxies.chain(groups.iter().copied()) {
            let state = self.club.world.raw_state(contract).await;
            for text in texts {
                assert!(!state.contains(text), "{contract} has {text}");
            }
        }
    }
}
