//! Removing a partner that ignores joint votes, or whose site has gone.

use harness::venture::{BARBECUE, Planned, Venture, at};
use serde_json::{Value, json};

use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY};

const REMOVE: &str = "Remove silent partners";
pub(super) const SILENT: &str = "answered since";
const OWN_GROUP: &str = "the other partners can remove your group";
const TITLE: [(&str, &str); 1] = [("title", "Remove Swimmers")];

#[tokio::test]
async fn a_club_that_ignores_votes_is_warned_and_removed_and_keeps_its_claim() {
    let (site, mut hikers, [mut sam, ..]) = Box::pin(Venture::funded()).await;
    let overview = format!("/groups/{}", site.venture);
    site.submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.wait(8 * DAY).await;
    hikers[0].open("/").await.lacks(SILENT);
    site.wait(7 * DAY).await;
    hikers[0].open("/").await.shows(200, SILENT);
    hikers[0].open(&overview).await.lacks(REMOVE);
    sam.open("/").await.shows(200, OWN_GROUP);

    site.wait(76 * DAY).await;
    sam.open(&overview).await.lacks(REMOVE);
    save_page(
        hikers[0].open(&overview).await.shows(200, REMOVE),
        "silent-partner",
    );
    let (_, details) = sam.api_get(&format!("/api/v1{overview}")).await;
    assert_eq!(details["silent_partners"][0]["seat"], 2);
    site.submit(&mut hikers[0], &site.venture, "remove-silent", &TITLE)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    let last_chance = site.newest(&site.swimmers).await;
    sam.open(&last_chance)
        .await
        .shows(200, "stops the removal")
        .shows(200, "form-vote");
    save_page(&sam, "silent-removal");
    site.wait(8 * DAY).await;
    site.wait(7 * DAY).await;
    assert_eq!(site.view(&site.venture).await.core_seats, 1);
    sam.open(&at(&site.swimmers, "books"))
        .await
        .shows(200, "owes us $200");
}

#[tokio::test]
async fn a_silence_reaches_other_sites_and_ends_with_one_ballot() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    country
        .decide(&country.swimmers, &mut swimmers[..1], "yes")
        .await;
    sites.wait(8 * DAY).await;
    sites.wait(7 * DAY).await;
    swimmers[0]
        .open("/")
        .await
        .shows(200, SILENT)
        .lacks(OWN_GROUP);

    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    town.decide(&town.hikers, &mut hikers[..1], "no").await;
    sites.wait(8 * DAY).await;
    swimmers[0].open("/").await.lacks(SILENT);
}

#[tokio::test]
async fn a_partner_whose_site_has_gone_is_removed_and_can_be_invited_again() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    sites.wait(2 * DAY).await;
    sites.wait(91 * DAY).await;
    hikers[0].open("/").await.shows(200, "can now remove it");
    town.submit(&mut hikers[0], &town.venture, "remove-silent", &TITLE)
        .await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    sites.wait(12 * DAY).await;
    assert_eq!(town.view(&town.venture).await.core_seats, 1);

    country.set_connected(true).await;
    sites.wait(DAY).await;
    sites
        .until(
            &mut swimmers[0],
            &at(&country.swimmers, "books"),
            "owes us $200",
        )
        .await;

    let invite = format!("/ventures/invite?group={}", town.venture);
    let hana = hikers[0].open(&invite).await;
    let plan = Planned::shown_to(hana.send("terms", &[("partner-1", "Swimmers")]).await);
    let copy = Box::pin(sites.answer(&mut swimmers[0], &plan)).await;
    Box::pin(sites.put_to_vote(town, &mut hikers[0], &plan)).await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    Box::pin(sites.put_to_vote(country, &mut swimmers[0], &copy)).await;
    country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.wait(3 * DAY).await;
    assert_eq!(town.view(&town.venture).await.core_seats, 2);
}

/// Has the Hikers' site hear of one ballot in the Swimmers' newest vote from its summary alone, as from release 0.1.1.
/// `count` is the JSON pointer of a number in that vote.
pub(super) async fn summarise_one_ballot(sites: &TwoSites, count: &str) {
    let TwoSites { town, country } = sites;
    let newest = country.view(&country.swimmers).await.proposals;
    let key = format!("proposal/{}/{newest}", country.swimmers);
    let mut page = country.shared_page().await;
    let mut items = page.items.iter_mut().map(|item| &mut item.body);
    let vote = &mut items.find(|item| item["key"] == key).unwrap()["item"]["proposal"]["proposal"];
    assert!(vote.pointer(count).is_some(), "{vote}");
    let count = vote.pointer_mut(count).unwrap();
    *count = match count {
        Value::String(_) => json!("1"),
        _ => json!(1),
    };
    town.accept_json(&json!(page).to_string()).await;
}

pub(super) async fn until_silence_ends(sites: &TwoSites, member: &mut Browser) {
    sites
        .until_page(member, "/", |html| !html.contains(SILENT))
        .await;
}

#[tokio::test]
async fn a_ballot_that_a_partners_proxy_has_not_reported_stops_its_removal() {
    let (sites, (mut hikers, _)) = Box::pin(TwoSites::with_venture()).await;
    let town = &sites.town;
    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    sites.wait(8 * DAY).await;
    sites.wait(83 * DAY).await;
    town.submit(&mut hikers[0], &town.venture, "remove-silent", &TITLE)
        .await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    sites.wait(8 * DAY).await;
    hikers[0].open("/").await.shows(200, SILENT);

    summarise_one_ballot(&sites, "/view/tally/seats/no").await;
    until_silence_ends(&sites, &mut hikers[0]).await;
    sites.wait(7 * DAY).await;
    assert_eq!(town.view(&town.venture).await.core_seats, 2);
}
