//! Co-ops and ventures that vote in their own groups, on the federation's site or on another.

use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{ProposalId, Status};
use harness::venture::{Planned, Venture, at};
use harness::wait::wait_for;
use serde_json::json;

use super::valley::{BAKERY, BANK, HIKERS, Valley, assert_refused, sign_prepared};
use crate::remote_steps::{assert_pages_work, save_page};
use crate::two_sites::TwoSites;
use crate::{Browser, between};

const FAIR: [(&str, &str); 1] = [("title", "Hold a fair")];

pub(super) async fn has_passed(site: &Venture, group: &str) -> bool {
    let newest = ProposalId(site.view(group).await.proposals);
    let reader = GroupReader::new(&site.club.world.client, group);
    reader.proposal(newest).await.unwrap().status == Status::Executed
}

/// Returns the number of all voters, and of those that are groups.
async fn voters(site: &Venture, group: &str) -> (u32, u32) {
    let view = site.view(group).await;
    (view.electorate.seats, view.group_electorate.seats)
}

async fn clubs_agree(site: &Venture, hikers: &mut [Browser], swimmers: &mut [Browser]) {
    Box::pin(site.decide(&site.hikers, hikers, "yes")).await;
    Box::pin(site.decide(&site.swimmers, swimmers, "yes")).await;
}

/// Has a delegate choose her own group, and sign the offer. Returns the plan's page.
pub(super) async fn offer_to_hikers(site: &Venture, valley: &Valley, hana: &mut Browser) -> String {
    hana.open(&valley.at("federation/pass-vote")).await;
    hana.send("pass-vote", &[("coop-group", &site.hikers)])
        .await;
    let plan = hana.shows(200, "The dues are $120 a year").path.clone();
    Box::pin(site.agree(hana, &plan)).await;
    plan
}

/// Checks that the first proposal says whose vote a delegate casts, and who reads a co-op member's comment.
async fn assert_names_voter_and_readers(valley: &mut Valley, member: &mut Browser) {
    let page = valley.at("proposals/1");
    member
        .open(&page)
        .await
        .shows(200, "Everybody else in Valley Federation can read it");
    valley.delegates[1]
        .open(&page)
        .await
        .shows(200, "You vote as the delegate of Mill");
}

#[tokio::test]
pub(crate) async fn a_delegate_votes_until_her_coop_has_decided_to_take_over() {
    let (site, mut valley, mut hikers, _) = Valley::founded().await;
    let reference = valley.reference(HIKERS).await;
    let debts = valley.debts().await;
    valley.cora.open(&valley.at("threads/announce")).await;
    let announcement = [("title", "Handbook"), ("text", "For every co-op")];
    let earlier_post = valley
        .cora
        .send("announcement", &announcement)
        .await
        .path
        .clone();
    assert_refused(
        &valley.cora,
        &valley.api("federation/pass-vote"),
        json!({}),
        "delegate-only",
    )
    .await;
    for (choice, groups) in [("no", 0), ("yes", 1)] {
        let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
        valley.delegates[0].open(&plan).await.shows(403, "");
        assert_eq!(voters(&site, &valley.address).await, (3, 0));
        Box::pin(site.agree(&mut hikers[1], &plan)).await;
        Box::pin(site.decide(&site.hikers, &mut hikers, choice)).await;
        assert_eq!(voters(&site, &valley.address).await, (3, groups));
    }
    assert_eq!(site.view(&valley.address).await.proposals, 0);
    assert_eq!(
        valley.coops().await,
        ["Bakery delegate", "Hikers group", "Mill delegate"]
    );
    assert_eq!(valley.debts().await, debts);

    let hugo = &mut hikers[1];
    hugo.open(&earlier_post).await.shows(200, "For every co-op");
    hugo.open(&at(&site.hikers, "about"))
        .await
        .shows(200, "Our vote and our dues");
    hugo.open(&valley.at("federation"))
        .await
        .shows(200, "Hikers owes $120")
        .shows(200, &reference)
        .shows(200, "Let our board cast our vote");
    let query = between(&hugo.html, "payments/new?", "\"").replace("&#38;", "&");
    hugo.open(&at(&site.hikers, &format!("payments/new?{query}")))
        .await
        .shows(200, BANK)
        .shows(200, &reference);

    valley.propose(&site, "propose/statement", &FAIR).await;
    Box::pin(assert_names_voter_and_readers(&mut valley, &mut hikers[1])).await;
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..1], "yes")).await;
    assert!(!has_passed(&site, &valley.address).await);
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    assert!(has_passed(&site, &valley.address).await);

    Box::pin(assert_pages_work(&mut hikers[1])).await;

    // The Hikers go back to a delegate.
    let delegate = [
        ("coop-name", "Hikers"),
        ("delegate-name", "Hal"),
        ("newcomer-email", "hal@example.org"),
    ];
    valley
        .propose(&site, "federation/replace?account=8", &delegate)
        .await;
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..2], "yes")).await;
    let mut hal = valley.welcome(&site, 2, "Hal").await;
    hal.open(&valley.at("federation"))
        .await
        .shows(200, &reference);
    assert_eq!(voters(&site, &valley.address).await, (3, 0));
    assert_eq!(valley.debts().await, debts);
    Box::pin(assert_pages_work(&mut hal)).await;
    Box::pin(assert_pages_work(&mut valley.tess)).await;
}

#[tokio::test]
pub(crate) async fn a_coop_on_another_site_takes_over_its_vote_and_its_debt_and_then_leaves() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let TwoSites { town, country } = &sites;
    let mut valley = Box::pin(Valley::found(town)).await;
    let reference = valley.reference(BAKERY).await;
    let (_, issued) = valley.delegates[0]
        .api_post(&valley.api("federation/pass-vote"), &json!({}))
        .await;
    let id = issued["id"].as_str().unwrap();
    let link = issued["links"][0]["link"].as_str().unwrap();
    let plan = Planned {
        page: format!("/ventures/{id}"),
        links: vec![link.replace(&town.url(), "")],
    };
    let copy = Box::pin(sites.answer(&mut swimmers[0], &plan)).await;
    swimmers[0].shows(200, "The dues are $300 a year");
    Box::pin(sites.until(&mut valley.delegates[0], &plan.page, "form-agree")).await;
    let dana = &valley.delegates[0];
    assert_refused(
        dana,
        &valley.api(&format!("ventures/{id}/proposal")),
        json!({}),
        "plan-needs-offer",
    )
    .await;
    sign_prepared(
        town,
        dana,
        &valley.api(&format!("ventures/{id}/offer")),
        json!({}),
    )
    .await;
    Box::pin(sites.put_to_vote(country, &mut swimmers[0], &copy)).await;
    Box::pin(country.decide(&country.swimmers, &mut swimmers, "yes")).await;
    sites.wait(1).await;
    assert_eq!(voters(town, &valley.address).await, (3, 1));

    let proxy = country.link().own().proxy.clone();
    let sam = &mut swimmers[0];
    sam.open(&at(&proxy, "federation"))
        .await
        .shows(200, "Swimmers owes $300")
        .shows(200, "Its dues are $300 a year")
        .shows(200, "These offices are filled: chair and treasurer")
        .shows(200, &reference)
        .shows(200, BANK)
        .shows(200, "Pay from Swimmers")
        .shows(200, "2 more co-ops vote through delegates");
    save_page(sam, "remote-federation");
    valley
        .record(
            town,
            json!({ "amount": 30_000, "description": reference, "payer": BAKERY }),
        )
        .await;
    valley.propose(town, "propose/statement", &FAIR).await;
    valley.agree(town, 2).await;
    sites.settles().await;
    sam.open(&at(&proxy, "federation"))
        .await
        .shows(200, "Swimmers owes nothing");
    assert!(!has_passed(town, &valley.address).await);
    Box::pin(country.decide(&country.swimmers, &mut swimmers, "yes")).await;
    sites.wait(1).await;
    assert!(has_passed(town, &valley.address).await);

    Box::pin(assert_pages_work(&mut swimmers[0])).await;
    let leave = at(&country.swimmers, "propose/leave-group");
    Box::pin(country.act(
        &mut swimmers[0],
        &leave,
        "review",
        &[("title", "Leave"), ("group", &proxy)],
    ))
    .await;
    Box::pin(country.decide(&country.swimmers, &mut swimmers, "yes")).await;
    sites.wait(1).await;
    assert_eq!(
        valley.coops().await,
        ["Hikers delegate", "Mill delegate", "Swimmers left"]
    );
    let (_, books) = valley.tess.api_get(&valley.api("books")).await;
    assert_eq!(books["to_pay"], json!([]));
    valley
        .tess
        .open(&at(&valley.address, "treasury"))
        .await
        .shows(200, "$6,300");
}

/// Has the federation admit the Swimmers from their own site. Returns the address of its copy there.
pub(super) async fn admit_swimmers(
    sites: &TwoSites,
    valley: &mut Valley,
    swimmers: &mut [Browser],
) -> String {
    let TwoSites { town, country } = sites;
    valley
        .cora
        .open(&format!("/ventures/invite?group={}", valley.address))
        .await;
    let plan = Planned::shown_to(
        valley
            .cora
            .send("terms", &[("partner-1", "Swimmers")])
            .await,
    );
    let copy = Box::pin(sites.answer(&mut swimmers[0], &plan)).await;
    Box::pin(sites.until(&mut valley.cora, &plan.page, "form-agree")).await;
    sites.until_linked().await;
    Box::pin(town.agree(&mut valley.cora, &plan.page)).await;
    valley.agree(town, 0).await;
    Box::pin(sites.put_to_vote(country, &mut swimmers[0], &copy)).await;
    Box::pin(country.decide(&country.swimmers, swimmers, "yes")).await;
    sites.wait(1).await;
    country.link().own().proxy.clone()
}

impl TwoSites {
    /// Waits until both sites have created their proxies, and have called each other if they can.
    pub(super) async fn until_linked(&self) {
        for site in [&self.town, &self.country] {
            let has_link = async || !site.links().statuses().is_empty();
            site.club
                .while_polling(wait_for("the proxy", has_link))
                .await;
        }
        self.settles().await;
    }
}

#[tokio::test]
async fn a_group_on_another_site_is_admitted_later() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let town = &sites.town;
    let mut valley = Box::pin(Valley::found(town)).await;
    Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    assert_eq!(voters(town, &valley.address).await, (4, 1));
    swimmers[0]
        .open("/")
        .await
        .shows(200, "/dues/accounts/7")
        .shows(200, "$120");
}

#[tokio::test]
async fn a_venture_joins_a_federation_and_its_clubs_members_vote() {
    let (site, mut valley, mut hikers, mut swimmers) = Valley::founded().await;
    valley
        .cora
        .open(&format!("/ventures/invite?group={}", valley.address))
        .await;
    valley
        .cora
        .send("terms", &[("partner-1", "mill")])
        .await
        .shows(409, "already a member");
    let plan = Planned::shown_to(
        valley
            .cora
            .send("terms", &[("partner-1", "Summer Committee")])
            .await,
    );
    Box::pin(site.agree(&mut swimmers[0], &plan.links[0])).await;
    Box::pin(site.agree(&mut valley.cora, &plan.page)).await;
    valley.agree(&site, 0).await;
    Box::pin(site.agree(&mut swimmers[0], &plan.page)).await;
    clubs_agree(&site, &mut hikers, &mut swimmers).await;
    assert_eq!(voters(&site, &valley.address).await, (4, 1));
    swimmers[1]
        .open(&valley.at("federation"))
        .await
        .shows(200, "Summer Committee owes $120")
        .shows(200, "Pay from Summer Committee");
    // The Hikers hold the venture's bank account.
    hikers[0].open("/").await.shows(200, "/dues/accounts/7");
    swimmers[0]
        .open(&at(&site.venture, "books/close"))
        .await
        .shows(200, "owes $120 of dues");

    valley.propose(&site, "propose/statement", &FAIR).await;
    valley.agree(&site, 1).await;
    assert!(!has_passed(&site, &valley.address).await);
    clubs_agree(&site, &mut hikers, &mut swimmers).await;
    assert!(has_passed(&site, &valley.address).await);
}

#[tokio::test]
async fn a_venture_joins_another_venture_and_its_clubs_members_vote() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (club, mut rowers) = Box::pin(site.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let terms = [("name", "Lake League"), ("partner-1", "Summer Committee")];
    let plan = site.plan(&mut rowers[0], &club, &terms).await;
    Box::pin(site.agree(&mut hikers[0], &plan.links[0])).await;
    clubs_agree(&site, &mut hikers, &mut swimmers).await;
    Box::pin(site.agree(&mut rowers[0], &plan.page)).await;
    Box::pin(site.decide(&club, &mut rowers, "yes")).await;
    let league = Venture::started(&mut rowers[0], &plan).await;

    Box::pin(site.act(
        &mut rowers[0],
        &at(&league, "propose/statement"),
        "review",
        &FAIR,
    ))
    .await;
    Box::pin(site.decide(&club, &mut rowers, "yes")).await;
    assert!(!has_passed(&site, &league).await);
    clubs_agree(&site, &mut hikers, &mut swimmers).await;
    assert!(has_passed(&site, &league).await);
}
