//! Steps that the tests of members on different sites share.

pub(super) use harness::browser::save_page;

use folkmoot_daemon::config::Config;
use folkmoot_protocol::links::{AttachmentPage, LinkStatus};
use harness::world::SavedFiles;
use serde_json::Value;

use super::joint_steps::{CONFIRM, PAY_SHARE};
use super::paired::Members;
use super::plain_words::crawl;
use super::setup::Setup;
use super::two_sites::TwoSites;
use super::venture::{Venture, at};
use super::{Browser, World, between};

pub(super) const NO_CONTENT: &str = "its wording hasn&#39;t arrived";
pub(super) const SENT: &str = "and not counted yet";

/// A site's chain and SQLite databases. A relayer that kept its database would send the lost proposals again.
#[derive(Default)]
pub(super) struct Backup {
    chain: Value,
    files: SavedFiles,
}

impl Venture {
    pub(super) async fn backed_up(self, backup: &mut Backup) -> Self {
        self.restarted(async |world: &World, _: &mut Config| {
            backup.chain = world.snapshot().await;
            backup.files = SavedFiles::read(world.folder.path(), "relay.");
        })
        .await
    }

    /// Puts a backup in the site's place, and starts a new epoch as `folkmoot restore` does. The time doesn't go back.
    pub(super) async fn restored(self, backup: &Backup) -> Self {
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

    /// Returns the site's only link.
    pub(super) fn link(&self) -> LinkStatus {
        self.links().statuses().remove(0)
    }

    pub(super) async fn set_connected(&self, is_connected: bool) {
        self.links().set_enabled(is_connected).await.unwrap();
    }

    /// Returns everything that the site shares on its link, which must fit in one page.
    pub(super) async fn shared_page(&self) -> AttachmentPage {
        let attachments = self.club.relay.site().unwrap().attachments();
        let page = attachments.outgoing(&self.link(), None).await;
        page.unwrap().unwrap()
    }

    pub(super) async fn shared_json(&self) -> String {
        serde_json::to_string(&self.shared_page().await).unwrap()
    }

    /// Stores a page as if the link's partner had sent it.
    pub(super) async fn accept_json(&self, page: &str) {
        let attachments = self.club.relay.site().unwrap().attachments();
        let page = serde_json::from_str(page).unwrap();
        attachments.accept(&self.link(), page).await.unwrap();
    }

    /// Checks that no text is in the state of a group or of a proxy.
    pub(super) async fn assert_off_chain(&self, groups: &[&str], texts: &[&str]) {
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

impl TwoSites {
    /// Like [`Self::with_venture`], with both shares paid and confirmed.
    pub(super) async fn with_funded_venture() -> (Self, Members) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (sites, mut members) = Box::pin(Self::with_venture()).await;
            let Self { town, country } = &sites;
            let ([hana, ..], [sam, ..]) = &mut members;
            country.complete(sam, PAY_SHARE, "pay-share").await;
            sites.settles().await;
            town.complete(hana, CONFIRM, "confirm-entry").await;
            town.complete(hana, PAY_SHARE, "pay-share").await;
            sites.settles().await;
            country.complete(sam, CONFIRM, "confirm-entry").await;
            sites.settles().await;
            (sites, members)
        };
        SETUP.copy(build).await
    }

    /// Proposes a statement in the venture, on the town's site. Returns its number.
    pub(super) async fn hikers_propose(&self, hana: &mut Browser, fields: &[(&str, &str)]) -> u64 {
        let town = &self.town;
        town.submit(hana, &town.venture, "statement", fields).await;
        self.wait(1).await;
        town.view(&town.venture).await.proposals
    }

    /// Returns the paths of a joint proposal in the town and in the country.
    pub(super) fn paths_of(&self, number: u64) -> [String; 2] {
        let page = format!("proposals/{number}");
        [&self.town, &self.country].map(|site| at(&site.venture, &page))
    }

    pub(super) async fn both_agree(&self, (hikers, swimmers): &mut Members) {
        let Self { town, country } = self;
        self.wait(1).await;
        town.decide(&town.hikers, hikers, "yes").await;
        country.decide(&country.swimmers, swimmers, "yes").await;
        self.wait(1).await;
    }
}

/// Deletes the member's first comment on the open page.
pub(super) async fn delete_own_comment(member: &mut Browser) {
    let form = format!("delete{}", between(&member.html, "value=\"delete", "\""));
    member.send(&form, &[]).await.shows(200, "");
}

/// Checks that every page that a member can reach opens, and is in everyday words. Returns their paths.
pub(super) async fn assert_pages_work(member: &mut Browser) -> Vec<String> {
    let (seen, problems) = crawl(member).await;
    assert_eq!(problems, [""; 0]);
    seen.into_iter().collect()
}
