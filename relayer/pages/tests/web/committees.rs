//! A private club creates a committee from its own members, funds it, and gets the rest back.

use folkmoot_api::funding::CycleBudget;
use folkmoot_group::msg::SubgroupView;
use harness::venture::{Venture, at};

use super::joint_updates::is_told;
use super::plain_words::crawl;
use super::{Browser, DAY, between};

/// Waits until the site serves a group's newest committee, and returns its address.
pub(super) async fn committee_of(site: &Venture, parent: &str, member: &Browser) -> String {
    let query = serde_json::json!({ "subgroups": {} });
    let client = &site.club.world.client;
    let found: Vec<SubgroupView> = client.smart(parent, &query).await.unwrap();
    let address = found.last().unwrap().group.clone();
    let path = format!("/api/v1/groups/{address}/meetings");
    let is_served = async || member.api_get(&path).await.0 == 200;
    site.club
        .while_polling(site.club.world.until("it is served", is_served))
        .await;
    address
}

#[tokio::test]
pub(crate) async fn a_committee_of_ticked_members_spends_a_budget_and_returns_the_rest() {
    let (site, mut hikers, [mut sam, ..]) = Venture::clubs().await;
    let club = format!("/groups/{}", site.hikers);
    let people = at(&site.hikers, "seats");
    hikers[0]
        .open(&at(&site.hikers, "propose/committee"))
        .await
        .shows(200, "Hedy")
        .send("review", &[("name", "Trails"), ("denom", "books~USD")])
        .await
        .shows(422, "Choose at least one member");
    let fields = [
        ("name", "Trails"),
        ("committee-2", "on"),
        ("committee-3", "on"),
        ("committee-budget", "300"),
        ("denom", "books~USD"),
    ];
    site.submit(&mut hikers[0], &site.hikers, "committee", &fields)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    let trails = committee_of(&site, &site.hikers, &hikers[1]).await;
    is_told(&site, &mut hikers[2], &["You are on the committee Trails"]).await;
    assert!(!site.club.world.raw_state(&trails).await.contains("Hedy"));
    sam.open(&at(&trails, "seats"))
        .await
        .shows(403, "For members only");
    hikers[0]
        .open(&at(&trails, "seats"))
        .await
        .shows(200, "Hugo")
        .shows(200, "Hedy");
    hikers[0]
        .open(&club)
        .await
        .shows(200, ">$700<")
        .open(&people)
        .await
        .shows(200, "$300 left of $300");

    let terms = harness::venture::TERMS;
    let plan = site.plan(&mut sam, &site.swimmers, &terms).await;
    let link = plan.links[0].rsplit('/').next().unwrap();
    let answer = format!("/api/v1/groups/{trails}/partner-links");
    let (_, problem) = hikers[1]
        .api_post(&answer, &serde_json::json!({ "secret": link }))
        .await;
    assert_eq!(problem["type"], "/problems/plan-committee", "{problem}");

    let payment = [
        ("title", "Signposts"),
        ("amount", "120"),
        ("supplier", "Timber Yard"),
    ];
    site.act(
        &mut hikers[1],
        &at(&trails, "payments/new?payee=supplier"),
        "review",
        &payment,
    )
    .await;
    site.wait(1).await;
    assert!(site.club.mail_for("Hedy").await.contains("Signposts"));
    site.decide(&trails, &mut hikers[1..], "yes").await;
    let more = [
        ("group", trails.as_str()),
        ("amount", "50"),
        ("denom", "books~USD"),
    ];
    site.submit(&mut hikers[0], &site.hikers, "top-up", &more)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    hikers[0]
        .open(&club)
        .await
        .shows(200, ">$650<")
        .open(&people)
        .await
        .shows(200, "$230 left of $350");
    assert_eq!(crawl(&mut hikers[0]).await.1, [""; 0]);

    site.submit(
        &mut hikers[1],
        &trails,
        "end-committee",
        &[("committee-ends", "2026-01-20")],
    )
    .await;
    site.decide(&trails, &mut hikers[1..], "yes").await;
    site.wait(20 * DAY).await;
    site.wait(60).await;
    hikers[0]
        .open(&club)
        .await
        .shows(200, ">$880<")
        .open(&people)
        .await
        .shows(200, "Spent $120")
        .lacks("propose/top-up");
    hikers[0]
        .open("/")
        .await
        .shows(200, "The committee Trails has ended");
    hikers[0]
        .open(&at(&site.hikers, "books"))
        .await
        .shows(200, "Timber Yard");
}

/// Returns a committee's address. It has $1,000 from a round of $7,000, and has approved a payment of $120.
async fn funded_from_a_round() -> (Venture, [Browser; 3], String) {
    let (site, mut hikers, _) = Venture::clubs().await;
    let club = site.hikers.as_str();
    for (funder, amount) in hikers[1..].iter_mut().zip(["5000", "2000"]) {
        let fields = [("amount", amount), ("for-round", amount)];
        site.act(funder, &at(club, "funding/pay-in"), "review", &fields)
            .await;
    }
    site.act(
        &mut hikers[0],
        &at(club, "funding/round"),
        "review",
        &[("ends-on", "2026-01-25")],
    )
    .await;
    site.wait(1).await;
    site.decide(club, &mut hikers, "yes").await;
    hikers[0]
        .open(&at(club, "propose/committee"))
        .await
        .shows(200, "goes back to the funders")
        .shows(200, "other-fund");
    let fields = [
        ("name", "Trails"),
        ("committee-2", "on"),
        ("committee-3", "on"),
        ("committee-budget", "1000"),
        ("denom", "books~USD"),
    ];
    site.submit(&mut hikers[0], club, "committee", &fields)
        .await;
    site.decide(club, &mut hikers, "yes").await;
    let trails = committee_of(&site, club, &hikers[1]).await;
    let payment = [
        ("title", "Signposts"),
        ("amount", "120"),
        ("supplier", "Timber Yard"),
    ];
    site.act(
        &mut hikers[1],
        &at(&trails, "payments/new?payee=supplier"),
        "review",
        &payment,
    )
    .await;
    site.wait(1).await;
    site.decide(&trails, &mut hikers[1..], "yes").await;
    (site, hikers, trails)
}

async fn end_round(site: &Venture, committee: &str) {
    let query = serde_json::json!({ "cycle_budget": { "committee": committee } });
    let world = &site.club.world;
    let budget: CycleBudget = world.client.smart(&site.hikers, &query).await.unwrap();
    for seconds in [budget.returns_at - world.now().await, 60, 600, 60] {
        site.wait(seconds).await;
    }
}

#[tokio::test]
async fn a_committees_cancelled_payment_returns_to_the_funders() {
    let (site, mut hikers, trails) = Box::pin(funded_from_a_round()).await;
    let club = site.hikers.as_str();
    let hugo = hikers[1].open(&at(&trails, "books")).await;
    let cancel = format!(
        "payments/cancel?{}",
        between(&hugo.html, "payments/cancel?", "\"")
    );
    site.act(hugo, &at(&trails, &cancel), "vote-on-cancelling", &[])
        .await;
    site.wait(1).await;
    site.decide(&trails, &mut hikers[1..], "yes").await;

    let hana = hikers[0].open(&at(club, "books")).await;
    hana.shows(200, "it takes a vote")
        .lacks("form-return-payment");
    site.act(hana, &at(club, &cancel), "vote-on-cancelling", &[])
        .await;
    site.wait(1).await;
    hana.open(&site.newest(club).await)
        .await
        .shows(200, "Timber Yard")
        .lacks("counted twice");
    site.decide(club, &mut hikers, "yes").await;
    end_round(&site, &trails).await;
    hikers[0]
        .open(&at(club, "books"))
        .await
        .shows(200, "Pay $5,000 to Hugo")
        .shows(200, "Pay $2,000 to Hedy")
        .lacks("Signposts");
}

#[tokio::test]
async fn a_committee_is_funded_from_a_round_and_its_rest_is_owed_to_the_funders() {
    let (site, mut hikers, trails) = Box::pin(funded_from_a_round()).await;
    let club = site.hikers.as_str();
    let people = at(club, "seats");
    hikers[0].open(&people).await.shows(
        200,
        "$880 left of $1,000. Unspent money from the funding round",
    );
    assert_eq!(crawl(&mut hikers[0]).await.1, [""; 0]);

    end_round(&site, &trails).await;
    hikers[0].open(&people).await.shows(200, "$0 left of $120");
    hikers[0]
        .open(&at(club, "books"))
        .await
        .shows(200, "Pay $4,914.28 to Hugo")
        .shows(200, "Pay $1,965.71 to Hedy");
    is_told(&site, &mut hikers[1], &["You are owed $4,914.28"]).await;
}
