//! A swimmer answers a federation's invitation for the venture, which is on the Hikers' site.

use harness::venture::{Planned, TERMS, Venture};

use super::Browser;
use super::paired::{Members, press_answer};
use super::remote_steps::save_page;
use super::two_sites::TwoSites;

/// Has the Rowers invite the venture. Returns their address, their members and their plan.
async fn invite(site: &Venture) -> (String, [Browser; 3], Planned) {
    let (club, mut rowers) = Box::pin(site.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let terms = TERMS.map(|(field, value)| match field {
        "name" => (field, "Lake League"),
        "partner-1" => (field, "Summer Committee"),
        _ => (field, value),
    });
    let plan = site.plan(&mut rowers[0], &club, &terms).await;
    (club, rowers, plan)
}

/// The Hikers only vote.
async fn join(sites: &TwoSites, inviting: &Venture, members: &mut Members) {
    let (club, mut rowers, plan) = invite(inviting).await;
    let sam = &mut members.1[0];
    let link = format!("{}{}", inviting.url(), plan.links[0]);
    sam.open("/ventures/answer")
        .await
        .send("open-invitation", &[("partner-link", &link)])
        .await;
    sites
        .until(sam, &plan.links[0], "Answer for Summer Committee")
        .await;
    let copy = press_answer(sam).await;
    sites.until(sam, &copy.page, "form-agree").await;
    save_page(sam, "forwarded-answer");
    sam.open("/").await.shows(200, &copy.page);
    assert_eq!(sam.open(&plan.links[0]).await.path, copy.page);
    Box::pin(sites.put_to_vote(&sites.country, sam, &copy)).await;
    Box::pin(sites.put_to_vote(inviting, &mut rowers[0], &plan)).await;
    sites.wait(1).await;
    let ballot = sites.country.newest(&sites.country.swimmers).await;
    save_page(
        sam.open(&ballot).await.shows(200, "Lake League"),
        "forwarded-proposal",
    );
    Box::pin(sites.both_agree(members)).await;
    inviting.decide(&club, &mut rowers, "yes").await;
    sites.wait(3 * super::DAY).await;
    let sue = &mut members.1[1];
    sites.until(sue, &copy.page, "Everybody has agreed").await;
    let league = Venture::started(&mut rowers[0], &plan).await;
    assert_eq!(inviting.view(&league).await.core_seats, 2);
    sites.until(sue, "/groups", "Lake League").await;
}

#[tokio::test]
async fn the_venture_joins_a_federation_on_its_own_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    Box::pin(join(&sites, &sites.town, &mut members)).await;
}

#[tokio::test]
#[ignore = "slow: the_venture_joins_a_federation_on_its_own_site is the quick test"]
async fn the_venture_joins_a_federation_on_the_members_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    Box::pin(join(&sites, &sites.country, &mut members)).await;
}

#[tokio::test]
async fn the_member_learns_that_another_group_has_used_the_link() {
    let (sites, ([hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_funded_venture()).await;
    let town = &sites.town;
    let (_, _, plan) = Box::pin(invite(town)).await;
    let link = sites.carry_link(&mut sam, &plan).await;
    town.set_connected(false).await;
    let copy = press_answer(&mut sam).await;
    let route = format!("/api/v1/groups/{}/partner-links", town.hikers);
    let body = serde_json::json!({ "secret": link.strip_prefix("/partner/") });
    let (status, answer) = town.club.while_polling(hana.api_post(&route, &body)).await;
    assert_eq!(status, 200, "{answer}");
    town.set_connected(true).await;
    sites
        .until(&mut sam, &copy.page, "This link has been used")
        .await;
    sam.lacks("form-agree");
}
