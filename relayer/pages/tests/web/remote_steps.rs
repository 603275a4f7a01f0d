//! Steps that the tests of members on different sites share.

pub(super) use harness::browser::save_page;

use harness::setup::Setup;
use harness::venture::at;
use harness::venture::books::{CONFIRM, PAY_SHARE};

use super::paired::Members;
use super::plain_words::crawl;
use super::two_sites::TwoSites;
use super::{Browser, between};

pub(super) const NO_CONTENT: &str = "its wording hasn&#39;t arrived";
pub(super) const SENT: &str = "and not counted yet";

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
