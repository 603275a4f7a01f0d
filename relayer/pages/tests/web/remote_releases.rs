//! Content that a site can't read or has no room for, and content that arrives late.

use folkmoot_protocol::links::{LinkFault, LinkStatus};
use folkmoot_services::health::Level;
use folkmoot_services::link_health;
use folkmoot_words::Words;
use harness::browser::upload;
use harness::venture::{BARBECUE, Venture, at};
use serde_json::{Value, json};

use super::remote_steps::{NO_CONTENT, save_page};
use super::two_sites::TwoSites;
use super::{Browser, between};

const BALLOT: &str = "id=\"form-vote\"";
const NEEDS_UPGRADE: &str = "This site needs an upgrade";

/// Has the country receive a proposal with a field that it doesn't know. Returns the page of the Swimmers' vote.
async fn propose_as_a_later_release(sites: &TwoSites, hana: &mut Browser) -> String {
    let TwoSites { town, country } = sites;
    country.set_connected(false).await;
    sites.hikers_propose(hana, &BARBECUE).await;
    let honest = town.shared_json().await;
    let later = honest.replace("\"view\":{", "\"view\":{\"colour\":1,");
    assert_ne!(later, honest);
    country.accept_json(&later).await;
    country.set_connected(true).await;
    sites.settles().await;
    country.newest(&country.swimmers).await
}

fn link_level(site: &Venture) -> Level {
    link_health::check(site.link()).level
}

async fn accept_with(site: &Venture, honest: &str, attachments: &[Value]) {
    let mut page: Value = serde_json::from_str(honest).unwrap();
    page["items"]
        .as_array_mut()
        .unwrap()
        .extend_from_slice(attachments);
    site.accept_json(&page.to_string()).await;
}

#[tokio::test]
async fn the_readiness_probe_checks_each_link() {
    let (sites, _) = Box::pin(TwoSites::with_venture()).await;
    sites.settles().await;
    let club = &sites.town.club;
    let (_, ready) = club.world.get(&club.relay, "/readyz").await;
    let mut checks = ready["checks"].as_array().unwrap().iter();
    let link = checks.find(|check| check["name"] == "links").unwrap();
    assert_eq!(link["level"], "ok", "{link}");

    let reason = "refused".to_owned();
    let unreachable = LinkStatus {
        fault: Some(LinkFault::Unreachable { reason }),
        waiting: 1,
        waiting_since: Some(1),
        ..sites.town.link()
    };
    let skewed = LinkStatus {
        skew: Some(600),
        ..sites.town.link()
    };
    for (status, expected) in [(unreachable, "waiting"), (skewed, "clocks differ")] {
        let check = link_health::check(status);
        assert_eq!(check.level, Level::Warning);
        let found = check.report(&Words::default()).found;
        assert!(found.contains(expected), "{found}");
    }
}

#[tokio::test]
async fn an_unreadable_proposal_is_reported_and_read_after_an_upgrade_without_the_partner() {
    let (sites, ([mut hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    sites.settles().await;
    for site in [town, country] {
        let link = site.link();
        assert_eq!(
            link.partner_release.as_deref(),
            Some(env!("CARGO_PKG_VERSION"))
        );
        assert!(link.backlog.is_empty(), "{:?}", link.backlog);
        assert_eq!(link_level(site), Level::Ok);
    }

    let vote = Box::pin(propose_as_a_later_release(&sites, &mut hana)).await;
    sam.open(&vote)
        .await
        .shows(200, NEEDS_UPGRADE)
        .lacks(BALLOT);
    save_page(&sam, "needs-upgrade");
    sam.open("/").await.shows(200, "is missing here");
    hana.open(&sites.paths_of(1)[0])
        .await
        .shows(200, "The site of Swimmers needs an upgrade");
    assert_eq!([town, country].map(link_level), [Level::Warning; 2]);

    // Removing the field has the same effect as a release that knows it.
    town.set_connected(false).await;
    country
        .execute("UPDATE unread_items SET body = replace(body, '\"colour\":1,', '')")
        .await;
    country
        .execute("UPDATE link_cursors SET read_by = '0.0.1'")
        .await;
    sites.settles().await;
    sam.open(&vote)
        .await
        .shows(200, BALLOT)
        .shows(200, "By the lake")
        .lacks(NEEDS_UPGRADE);
    town.set_connected(true).await;
    sites.settles().await;
    assert_eq!([town, country].map(link_level), [Level::Ok; 2]);
}

#[tokio::test]
async fn what_an_earlier_release_skipped_comes_again_after_the_upgrade() {
    let (sites, ([mut hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    let vote = Box::pin(propose_as_a_later_release(&sites, &mut hana)).await;
    sites.country.execute("DELETE FROM unread_items").await;
    sites.settles().await;
    sam.open(&vote).await.shows(200, NO_CONTENT);
    sites
        .country
        .execute("UPDATE link_cursors SET read_by = ''")
        .await;
    sites.settles().await;
    sam.open(&vote).await.shows(200, BALLOT);
}

#[tokio::test]
async fn every_item_that_is_set_aside_is_counted_and_can_be_erased() {
    let (sites, _) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    sites.settles().await;
    let honest = town.shared_json().await;
    let strange = [
        json!({ "kind": "item", "body": { "key": "song/1", "item": { "song": "By Hedwiga" } } }),
        json!({ "kind": "news", "body": null }),
        json!({ "kind": "too_large", "body": { "key": "books/x" } }),
        json!({ "kind": "item", "body": { "key": "a\u{0}b", "item": 1 } }),
        json!({ "kind": "part", "body": { "key": "text/x", "offset": 9, "data": "?", "is_last": true } }),
    ];
    accept_with(country, &honest, &strange).await;
    sites.settles().await;
    let backlog = country.link().backlog;
    assert_eq!(
        (backlog.unreadable, backlog.over_quota, backlog.refused),
        (2, 1, 2)
    );
    assert_eq!(town.link().partner_backlog, backlog);
    assert!(country.club.stores("Hedwiga").await);

    let erasure = json!({ "kind": "removed", "body": { "key": "song/1" } });
    accept_with(country, &honest, &[erasure]).await;
    sites.settles().await;
    assert_eq!(country.link().backlog.unreadable, 1);
    assert!(!country.club.stores("Hedwiga").await);
}

async fn request_with_receipt(site: &Venture, member: &mut Browser, title: &str) {
    let request = [
        ("form", "review"),
        ("title", title),
        ("amount", "1"),
        ("supplier", "Lakeside"),
    ];
    member.open(&at(&site.venture, "propose/spend")).await;
    upload(member, &request, &format!("the invoice for {title}")).await;
    site.club.while_polling(member.sign()).await;
}

/// Opens a joint proposal in the town, and then its receipt.
async fn open_receipt<'b>(sites: &TwoSites, hana: &'b mut Browser, number: u64) -> &'b mut Browser {
    hana.open(&sites.paths_of(number)[0])
        .await
        .shows(200, BALLOT);
    let id = between(&hana.html, "/payments/receipts/", "\"");
    let path = at(&sites.town.venture, &format!("payments/receipts/{id}"));
    hana.open(&path).await
}

#[tokio::test]
async fn receipts_come_last_and_never_take_a_proposals_room() {
    let (sites, ([mut hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    town.execute(
        "INSERT INTO received_items (proxy, item, generation, body, post, bytes, quota) \
         SELECT proxy, 'text/earlier', 0, '', 0, 1400000000, 'receipts' FROM link_cursors",
    )
    .await;
    request_with_receipt(country, &mut sam, "Ropes").await;
    sites.wait(1).await;
    assert_eq!(
        open_receipt(&sites, &mut hana, 1).await.html,
        "the invoice for Ropes"
    );

    town.execute("UPDATE received_items SET bytes = 1500000000 WHERE item = 'text/earlier'")
        .await;
    request_with_receipt(country, &mut sam, "Tents").await;
    sites.wait(1).await;
    open_receipt(&sites, &mut hana, 2)
        .await
        .shows(404, "This receipt isn&#39;t on this site");
    let [there, here] = sites.paths_of(2);
    hana.open(&there).await.shows(200, "This site has no room");
    sam.open(&here)
        .await
        .shows(200, "has no room for some of what was sent from here");
    assert_eq!(link_level(town), Level::Warning);

    let first_page = country.shared_json().await;
    assert!(first_page.contains("Tents") && !first_page.contains("\"kind\":\"file\""));

    let host = super::host::become_host(&town.club, "Hal").await;
    super::storage::set_quota(&host, &town.venture, 2_000).await;
    sites.wait(1).await;
    sites.settles().await;
    open_receipt(&sites, &mut hana, 2)
        .await
        .shows(200, "the invoice for Tents");
}

#[tokio::test]
async fn the_ventures_own_site_offers_no_ballot_before_a_partners_wording_arrives() {
    let (sites, ([mut hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    town.set_connected(false).await;
    let statement = at(&country.venture, "propose/statement");
    country.act(&mut sam, &statement, "review", &BARBECUE).await;
    sites.settles().await;
    let mut without_texts = country.shared_page().await;
    without_texts
        .items
        .retain(|item| item.body["item"]["text"].is_null());
    town.accept_json(&json!(without_texts).to_string()).await;
    town.set_connected(true).await;
    sites.wait(1).await;
    let vote = town.newest(&town.hikers).await;
    hana.open(&vote).await.shows(200, NO_CONTENT).lacks(BALLOT);
    town.accept_json(&country.shared_json().await).await;
    hana.open(&vote)
        .await
        .shows(200, "By the lake")
        .shows(200, BALLOT);
}
