//! Clubs on two sites that pair through the pages: the Hikers in the town, and the Swimmers in the country.

use std::time::Duration;

use harness::club::{HIKERS, SWIMMERS};
use harness::setup::Setup;
use harness::site::{heights, settle_linked};
use harness::venture::{Planned, TERMS, Venture};

use super::Browser;
use super::two_sites::TwoSites;

const OPEN_VENTURE: &str = "button primary full\" href=\"/groups/";

/// The members of the Hikers and of the Swimmers.
pub(super) type Members = ([Browser; 3], [Browser; 3]);

impl TwoSites {
    /// Creates `town.hikers` and `country.swimmers`, each with $1,000.
    pub(super) async fn add_clubs(&mut self) -> Members {
        let (address, hikers) = self.town.add_club("Hikers", HIKERS).await;
        self.town.hikers = address;
        let (address, swimmers) = self.country.add_club("Swimmers", SWIMMERS).await;
        self.country.swimmers = address;
        (hikers, swimmers)
    }

    /// Returns sites with the clubs of [`Self::add_clubs`], and no link.
    pub(super) async fn with_clubs() -> (Self, Members) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let mut sites = Self::start().await;
            let members = Box::pin(sites.add_clubs()).await;
            (sites, members)
        };
        SETUP.copy(build).await
    }

    /// Has both clubs agree to these terms. `town.venture` is then the joint group, and `country.venture` its proxy.
    pub(super) async fn form_venture(&mut self, members: &mut Members, terms: &[(&str, &str)]) {
        let (hikers, swimmers) = members;
        let Self { town, country } = &*self;
        let plan = town.plan(&mut hikers[0], &town.hikers, terms).await;
        let copy = self.answer(&mut swimmers[0], &plan).await;
        self.put_to_vote(country, &mut swimmers[0], &copy).await;
        self.put_to_vote(town, &mut hikers[0], &plan).await;
        country.decide(&country.swimmers, swimmers, "yes").await;
        town.decide(&town.hikers, hikers, "yes").await;
        self.until(&mut hikers[0], &plan.page, OPEN_VENTURE).await;
        self.until(&mut swimmers[0], &copy.page, OPEN_VENTURE).await;
        self.town.venture = Venture::started(&mut hikers[0], &plan).await;
        self.country.venture = Venture::started(&mut swimmers[0], &copy).await;
        self.wait(1).await;
    }

    /// Returns sites whose clubs have agreed to [`TERMS`]. Each club's first member represents it.
    pub(super) async fn with_venture() -> (Self, Members) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (mut sites, mut members) = Self::with_clubs().await;
            Box::pin(sites.form_venture(&mut members, &TERMS)).await;
            (sites, members)
        };
        SETUP.copy(build).await
    }

    /// Has the Swimmers oversee the Hikers. `copy` is the Swimmers' page for the plan that they have answered.
    pub(super) async fn agree_on_oversight(
        &self,
        members: &mut Members,
        plan: &Planned,
        copy: &Planned,
    ) {
        let (hikers, swimmers) = members;
        let Self { town, country } = self;
        self.put_to_vote(country, &mut swimmers[0], copy).await;
        self.decide_on_rules(country, &country.swimmers, swimmers)
            .await;
        self.put_to_vote(town, &mut hikers[0], plan).await;
        self.decide_on_rules(town, &town.hikers, hikers).await;
        for (member, plan) in [(&mut hikers[0], plan), (&mut swimmers[0], copy)] {
            self.until(member, &plan.page, "Reviews have started").await;
        }
    }

    /// Like [`Venture::decide_on_rules`], with time passing on both sites.
    pub(super) async fn decide_on_rules(
        &self,
        site: &Venture,
        group: &str,
        voters: &mut [Browser],
    ) {
        self.wait(7 * super::DAY).await;
        site.decide(group, voters, "yes").await;
        self.wait(14 * super::DAY).await;
        self.wait(1).await;
    }

    /// Takes a plan's first link to the country's site, as its holder would, and returns its path there.
    pub(super) async fn carry_link(&self, member: &mut Browser, plan: &Planned) -> String {
        let link = &plan.links[0];
        let mut visitor = Browser::of(&self.town.club.relay, "Visitor").await;
        let site = self.country.url();
        visitor
            .open(link)
            .await
            .shows(200, "Our group is on another site")
            .send("other-site", &[("own-site", &site)])
            .await;
        let href = format!("href=\"{site}{link}");
        let query = super::between(&visitor.shows(200, &href).html, &href, "\"");
        member.open(&format!("{link}{query}")).await;
        member.send("open-invitation", &[]).await;
        self.until(member, link, "form-agree").await;
        link.clone()
    }

    /// Answers a plan's first link for the member's group in the country, and returns the copy of the plan.
    pub(super) async fn answer(&self, member: &mut Browser, plan: &Planned) -> Planned {
        self.carry_link(member, plan).await;
        press_answer(member).await
    }

    pub(super) async fn put_to_vote(&self, site: &Venture, member: &mut Browser, plan: &Planned) {
        self.until(member, &plan.page, "form-agree").await;
        site.agree(member, &plan.page).await;
    }

    /// Reloads a page until it has a text.
    pub(super) async fn until(&self, member: &mut Browser, path: &str, text: &str) {
        self.until_page(member, path, |html| html.contains(text))
            .await;
    }

    /// Reloads a page until it passes a check. The sites' clocks run meanwhile, so that they exchange their progress.
    pub(super) async fn until_page(
        &self,
        member: &mut Browser,
        path: &str,
        is_ready: impl Fn(&str) -> bool,
    ) {
        let clubs = [&self.town.club.site, &self.country.club.site];
        let mut settled_at = Vec::new();
        for _ in 0..3_000 {
            if heights(&clubs).await != settled_at {
                settled_at = settle_linked(&clubs).await;
            }
            if is_ready(&member.open(path).await.html) {
                return;
            }
            for club in clubs {
                club.waits(Duration::from_secs(1)).await;
            }
        }
        panic!("{path} never showed the expected text:\n{}", member.html);
    }
}

/// Sends the form of the invitation that the member has open.
pub(super) async fn press_answer(member: &mut Browser) -> Planned {
    member.send("agree", &[]).await.shows(200, "The terms");
    Planned {
        page: member.path.clone(),
        links: Vec::new(),
    }
}
