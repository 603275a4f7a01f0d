//! The three clubs, and the requests that their members make.
//!
//! The sites' futures are boxed here. A debug build would otherwise copy them into the stack frame of every caller.

use cosmwasm_std::Uint256;
use folkmoot_rules::Status as ProposalStatus;
use folkmoot_services::books::{ObligationKind, ObligationView, Status};
use folkmoot_services::groups::types::ProposalSummary;
use folkmoot_services::paging::Paged;
use harness::setup::{Part, Parts, Setup, array};
use harness::site::heights;
use harness::venture::{TERMS, Venture};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::two_sites::TwoSites;
use crate::{Browser, DAY, key_of};

/// The Swimmers have their own site. The others share the venture's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ClubName {
    Hikers,
    Swimmers,
    Rowers,
}

impl ClubName {
    pub(super) const ALL: [Self; 3] = [Self::Hikers, Self::Swimmers, Self::Rowers];

    pub(super) fn named(name: &str) -> Self {
        let mut all = Self::ALL.into_iter();
        all.find(|club| format!("{club:?}") == name).expect(name)
    }
}

pub(super) fn cents(amount: Uint256) -> i64 {
    amount.to_string().parse().unwrap()
}

pub(super) fn dollars(cents: i64) -> String {
    format!("{:.2}", cents as f64 / 100.0)
}

pub(super) struct Clubs {
    pub(super) sites: TwoSites,
    rowers: String,
    /// In the order of [`ClubName::ALL`]. A club's first member keeps its books, and represents it.
    pub(super) members: [[Browser; 3]; 3],
    /// A club whose members do nothing.
    pub(super) silent: Option<ClubName>,
}

#[derive(Clone, Copy)]
pub(super) struct Member<'a> {
    pub(super) site: &'a Venture,
    pub(super) browser: &'a Browser,
    /// The address of the member's club.
    pub(super) home: &'a str,
    /// The venture's address on the member's site.
    pub(super) venture: &'a str,
}

impl Parts for Clubs {
    fn into_parts(self) -> Vec<Part> {
        let [hikers, swimmers, rowers] = self.members;
        let mut town = self
            .sites
            .town
            .into_part(hikers.into_iter().chain(rowers).collect());
        town.groups.push(self.rowers);
        vec![town, self.sites.country.into_part(swimmers.into())]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [mut town, country] = array(parts);
        let address = town.groups.pop().unwrap();
        let (town, mut hikers) = Venture::from_part(town);
        let (country, swimmers) = Venture::from_part(country);
        let rowers = hikers.split_off(3);
        Self {
            sites: TwoSites { town, country },
            rowers: address,
            members: [hikers, swimmers, rowers].map(array),
            silent: None,
        }
    }
}

impl Clubs {
    /// Each club has $1,000. The Hikers and the Swimmers have agreed to [`TERMS`], and haven't paid in.
    pub(super) async fn with_venture(holder: ClubName) -> Self {
        static SETUPS: [Setup; 2] = [Setup::new(), Setup::new()];
        let build = move || async move {
            let (mut sites, mut members) = TwoSites::with_clubs().await;
            let number = (holder as usize).to_string();
            let terms = [&TERMS[..], &[("holder", number.as_str())]].concat();
            Box::pin(sites.form_venture(&mut members, &terms)).await;
            let (address, rowers) = sites.town.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
            Self {
                sites,
                rowers: address,
                members: [members.0, members.1, rowers],
                silent: None,
            }
        };
        SETUPS[holder as usize].copy(build).await
    }

    pub(super) async fn stop(self) {
        for site in [self.sites.town, self.sites.country] {
            site.club.site.relay.stop().await.unwrap();
            site.club.site.world.stopped().await;
        }
    }

    pub(super) fn member(&self, club: ClubName, number: usize) -> Member<'_> {
        let TwoSites { town, country } = &self.sites;
        let (site, home) = match club {
            ClubName::Hikers => (town, &town.hikers),
            ClubName::Swimmers => (country, &country.swimmers),
            ClubName::Rowers => (town, &self.rowers),
        };
        Member {
            site,
            browser: &self.members[club as usize][number],
            home,
            venture: &site.venture,
        }
    }

    pub(super) fn treasurer(&self, club: ClubName) -> Member<'_> {
        self.member(club, 0)
    }

    pub(super) fn active(&self) -> Vec<ClubName> {
        ClubName::ALL
            .into_iter()
            .filter(|club| Some(*club) != self.silent)
            .collect()
    }

    /// The sites hear from each other at least every 80 days, so that waiting isn't silence.
    pub(super) async fn wait(&self, mut days: u64) {
        println!("  {days} days pass");
        while days > 0 {
            let step = days.min(80);
            Box::pin(self.sites.town.club.world.advance(step * DAY)).await;
            Box::pin(self.sites.country.club.world.advance(step * DAY)).await;
            self.sync().await;
            days -= step;
        }
    }

    /// Returns when neither site has anything left to do or to send. Most of a history's time goes here, so it leaves out
    /// the extra round of [`TwoSites::settles`].
    pub(super) async fn sync(&self) {
        let sites = [&self.sites.town.club.site, &self.sites.country.club.site];
        for _ in 0..50 {
            let mut settled_at = Vec::new();
            for site in sites {
                Box::pin(site.relay.settle()).await.unwrap();
                settled_at.push(site.relay.chain_status().moment().next_height - 1);
            }
            for site in sites {
                Box::pin(site.relay.refresh_pages()).await.unwrap();
            }
            for site in [&self.sites.town, &self.sites.country] {
                // The link may be offline.
                drop(site.links().sync_now(&site.link().own().proxy).await);
            }
            if Box::pin(heights(&sites)).await == settled_at {
                return;
            }
        }
        panic!("the sites never settled");
    }

    /// Has the clubs vote Yes on everything that is open.
    pub(super) async fn decide(&self) {
        loop {
            self.sync().await;
            let mut has_voted = false;
            for club in self.active() {
                has_voted |= Box::pin(self.vote(club, "yes")).await;
            }
            if !has_voted {
                return;
            }
        }
    }

    /// Has two members vote on the club's oldest open proposal. Returns false if they have nothing to vote on.
    pub(super) async fn vote(&self, club: ClubName, choice: &str) -> bool {
        let first = self.treasurer(club);
        let open: Paged<ProposalSummary> = first.get(first.home, "proposals?state=open").await;
        let mut open = open.items.into_iter();
        let Some(proposal) =
            open.rfind(|proposal| proposal.status == ProposalStatus::Open && proposal.voted == 0)
        else {
            return false;
        };
        println!("  the {club:?} vote {choice} on {:?}", proposal.title);
        for number in 0..2 {
            let voter = self.member(club, number);
            let path = format!("proposals/{}", proposal.proposal);
            let request = json!({ "wallet": key_of(voter.browser.name()), "choice": choice });
            let form = voter
                .post(voter.home, &format!("{path}/ballot-form"), request)
                .await;
            let ballot = json!({ "choice": choice, "revision": form["revision"], "expires": form["expires"], "signatures": voter.signatures(&form) });
            voter
                .post(voter.home, &format!("{path}/ballots"), ballot)
                .await;
        }
        match club {
            ClubName::Hikers if self.silent.is_none() => Box::pin(first.site.club.settles()).await,
            _ => self.sync().await,
        }
        true
    }
}

impl Member<'_> {
    pub(super) async fn get<T: DeserializeOwned>(self, group: &str, route: &str) -> T {
        let path = format!("/api/v1/groups/{group}/{route}");
        let (status, body) = Box::pin(self.browser.api_get(&path)).await;
        assert_eq!(status, 200, "{} gets {route}: {body}", self.browser.name());
        serde_json::from_value(body).unwrap()
    }

    pub(super) async fn post(self, group: &str, route: &str, body: Value) -> Value {
        let path = format!("/api/v1/groups/{group}/{route}");
        let (status, response) = Box::pin(self.browser.api_post(&path, &body)).await;
        assert!(
            status < 300,
            "{} posts to {route}: {response}\n{body}",
            self.browser.name()
        );
        response
    }

    /// Has the site prepare an action, and signs it.
    pub(super) async fn act(self, group: &str, route: &str, body: Value) {
        println!("  {}: {route} {body}", self.browser.name());
        let prepared = self.post(group, route, body).await;
        Box::pin(self.sign(&prepared["act"])).await;
    }

    pub(super) async fn signed(self, act: &Value) -> Value {
        let request = json!({ "wallet": key_of(self.browser.name()), "act": act });
        let form = self.post(self.home, "order-form", request).await;
        let mut order = form["order"].clone();
        order["signatures"] = self.signatures(&form);
        order
    }

    pub(super) async fn sign(self, act: &Value) {
        let order = Box::pin(self.signed(act)).await;
        let accepted = Box::pin(self.post_twice(self.home, "orders", order)).await;
        let club = &self.site.club;
        Box::pin(club.settles()).await;
        let receipt = club
            .world
            .receipt(&club.relay, accepted["receipt"].as_str().unwrap())
            .await;
        assert_eq!(receipt["state"], "carried", "{receipt}");
    }

    fn signatures(self, form: &Value) -> Value {
        let name = self.browser.name();
        let signature = self.browser.sign_as(name, form["text"].as_str().unwrap());
        json!([{ "wallet": key_of(name), "signature": signature }])
    }

    pub(super) async fn books(self, group: &str) -> Status {
        self.get(group, "books").await
    }

    pub(super) async fn obligation(self, group: &str, id: &str) -> ObligationView {
        self.get(group, &format!("books/obligations/{id}")).await
    }

    /// Leaves out dues.
    pub(super) async fn obligations(self) -> Vec<ObligationView> {
        let page: Paged<ObligationView> = self.get(self.home, "books/obligations?limit=200").await;
        page.items
            .into_iter()
            .filter(|obligation| obligation.kind != ObligationKind::Dues)
            .collect()
    }

    /// Returns a browser with this member's session, for pages and downloads.
    pub(super) fn new_tab(self) -> Browser {
        let mut tab = self.browser.copy_for(&self.site.club.relay);
        // This cookie counts the forms sent. Real tabs share it, but a copy's count is lost with the copy, and the next
        // copy's form would then look like a repeat.
        tab.cookies.remove("folkmoot-csrf");
        tab
    }
}
