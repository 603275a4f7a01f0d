//! A partner whose site runs less than the minimum release.

use std::time::Duration;

use folkmoot_protocol::links::{AttachmentPage, LinkStatus};
use folkmoot_services::health::Level;
use folkmoot_services::link_health;
use folkmoot_words::Words;
use harness::browser::form;
use harness::venture::books::{CONFIRM, PAY_SHARE, follow, today};
use harness::venture::{BARBECUE, Venture, at};
use serde_json::{Value, json};

use super::bank_transfers::open_in;
use super::rules_editor::change_links;
use super::two_sites::TwoSites;
use super::{Browser, DAY};

const WAITS: &str = "needs an upgrade to Folkmoot 0.1.4 or later";
const PAYMENT_REFUSED: &str = "/problems/payments-need-newer-partner";

/// Returns each attachment's kind or, for an item, the first part of its key.
fn kinds(pages: &[AttachmentPage]) -> Vec<&str> {
    let attachments = pages.iter().flat_map(|page| &page.items);
    let keys = attachments.map(|item| item.body["key"].as_str().unwrap_or(&item.kind));
    keys.map(|key| key.split('/').next().unwrap()).collect()
}

/// Returns the answers to a request for payment, and to the same payment as a member's own proposal.
async fn try_payment(town: &Venture, hana: &Browser) -> [Value; 2] {
    let request = json!({ "amount": 100, "description": "Ropes", "payee": "me" });
    let route = format!("/api/v1{}", at(&town.venture, "books/payments"));
    let (_, requested) = hana.api_post(&route, &request).await;
    let amount = json!([{ "amount": "100", "denom": "books~USD" }]);
    let spend = json!({ "spend": { "to": town.hikers, "amount": amount } });
    let proposal = json!({ "title": "Ropes", "actions": [spend] });
    let act = json!({ "propose_upstream": { "group": town.venture, "proposal": proposal } });
    let route = format!("/api/v1{}", at(&town.hikers, "prepare"));
    let (_, prepared) = hana.api_post(&route, &json!({ "act": act })).await;
    [requested, prepared]
}

/// The Swimmers pay their share, and Hana records its transfer and confirms its entry.
async fn transfer_share(sites: &TwoSites, hana: &mut Browser, sam: &mut Browser) {
    let TwoSites { town, country } = sites;
    country.complete(sam, PAY_SHARE, "pay-share").await;
    sites.settles().await;
    let day = today(hana, &town.hikers).await;
    open_in(follow(hana, CONFIRM).await, &town.venture, "to-confirm").await;
    let arrived = form(hana, "transfer-arrived");
    hana.send(&arrived, &[("amount", "200"), ("date", &day)])
        .await;
    town.complete(hana, CONFIRM, "confirm-entry").await;
    sites.settles().await;
}

fn link_with(site: &Venture, release: Option<&str>) -> LinkStatus {
    LinkStatus {
        partner_release: release.map(str::to_owned),
        ..site.link()
    }
}

/// Returns the pages that follow a cursor, for a partner that announces `release` and stores every page.
async fn pages_for(
    site: &Venture,
    release: Option<&str>,
    after: Option<&str>,
) -> Vec<AttachmentPage> {
    let attachments = site.club.relay.site().unwrap().attachments();
    let link = link_with(site, release);
    let mut cursor = after.map(str::to_owned);
    let mut pages = Vec::new();
    while let Some(page) = attachments
        .outgoing(&link, cursor.as_deref())
        .await
        .unwrap()
    {
        cursor = Some(page.cursor.clone());
        pages.push(page);
        assert!(pages.len() < 20, "the pages never end: {cursor:?}");
    }
    pages
}

#[tokio::test]
async fn an_older_site_gets_proposals_and_a_warning_and_the_books_follow_its_upgrade() {
    let (sites, ([mut hana, ..], [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    Box::pin(transfer_share(&sites, &mut hana, &mut sam)).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    let number = sites.hikers_propose(&mut hana, &BARBECUE).await;

    let older = pages_for(town, Some("0.1.3"), None).await;
    let sent = kinds(&older);
    for kind in ["group", "proposal", "text", "needs_release"] {
        assert!(sent.contains(&kind), "{kind}: {sent:?}");
    }
    let cursor = &older.last().unwrap().cursor;
    let upgraded = pages_for(town, Some("0.1.4"), Some(cursor)).await;
    let sent_later = kinds(&upgraded);
    for kind in ["books", "parts", "transfers"] {
        assert!(!sent.contains(&kind), "{kind}: {sent:?}");
        assert!(sent_later.contains(&kind), "{kind}: {sent_later:?}");
    }
    let is_for_older =
        |kind: &&str| ["needs_release", "paid"].contains(kind) || kind.starts_with("joint_");
    assert!(!sent_later.iter().any(is_for_older), "{sent_later:?}");

    // A site that had everything from an earlier release of this one must get the warning too.
    let cursor = &upgraded.last().unwrap().cursor;
    let warned = pages_for(town, Some("0.1.2"), Some(cursor)).await;
    assert!(kinds(&warned).contains(&"needs_release"));
    let unannounced = pages_for(town, None, None).await;
    let request = &unannounced.last().unwrap().items[0];
    assert_eq!(request.kind, "joint_roster");
    assert!(request.body.as_str().unwrap().contains("0.1.4 or later"));

    // The proposal is complete without the books, and the books that had arrived stay.
    for page in &older {
        country.accept_json(&json!(page).to_string()).await;
    }
    sam.open(&sites.paths_of(number)[1])
        .await
        .shows(200, "By the lake");
    let books = format!("/api/v1{}", at(&country.venture, "books"));
    let here = format!("/api/v1{}", at(&town.venture, "books"));
    let balance = hana.api_get(&here).await.1["balance"].take();
    assert_ne!(balance, "0");
    assert_eq!(sam.api_get(&books).await.1["balance"], balance);
}

#[tokio::test]
async fn joint_payments_wait_for_the_upgrade_and_members_and_the_host_learn_why() {
    let (mut sites, ([mut hana, ..], _)) = Box::pin(TwoSites::with_funded_venture()).await;
    sites.country.set_connected(false).await;
    let as_0_1_3 = "UPDATE links SET partner_release = '0.1.3'";
    sites.town = Box::pin(change_links(sites.town, as_0_1_3)).await;
    let TwoSites { town, country } = &sites;

    for refusal in try_payment(town, &hana).await {
        assert_eq!(refusal["type"], PAYMENT_REFUSED, "{refusal}");
        assert!(refusal.to_string().contains("Swimmers"), "{refusal}");
    }
    let number = sites.hikers_propose(&mut hana, &BARBECUE).await;
    let [proposal, _] = sites.paths_of(number);
    hana.open(&proposal).await.shows(200, WAITS);
    for (release, level) in [
        (None, Level::Warning),
        (Some("0.1.3"), Level::Warning),
        (Some("0.1.4"), Level::Ok),
        (Some("0.1.10"), Level::Ok),
        (Some("another program"), Level::Ok),
    ] {
        let link = LinkStatus {
            fault: None,
            ..link_with(town, release)
        };
        let report = link_health::check(link).report(&Words::default());
        assert_eq!(report.level, level, "{report:?}");
        let explains = report.found.contains("Votes still cross");
        assert_eq!(explains, level == Level::Warning, "{report:?}");
    }

    country.set_connected(true).await;
    sites.wait(1).await;
    hana.open(&proposal).await.lacks(WAITS);
    for answer in try_payment(town, &hana).await {
        assert!(answer["type"].is_null(), "{answer}");
    }
}

#[tokio::test]
async fn an_older_site_that_has_gone_silent_blocks_no_payment() {
    let (mut sites, ([hana, ..], _)) = Box::pin(TwoSites::with_funded_venture()).await;
    sites.country.set_connected(false).await;
    let as_0_1_1 = "UPDATE links SET partner_release = NULL";
    sites.town = Box::pin(change_links(sites.town, as_0_1_1)).await;
    let [refusal, _] = try_payment(&sites.town, &hana).await;
    assert_eq!(refusal["type"], PAYMENT_REFUSED, "{refusal}");

    sites.wait(29 * DAY).await;
    sites.town.club.waits(Duration::from_secs(29 * DAY)).await;
    let hana = sites.town.signed_in("Hana").await;
    for answer in try_payment(&sites.town, &hana).await {
        assert!(answer["type"].is_null(), "{answer}");
    }
}

#[tokio::test]
async fn evidence_about_joint_payments_is_not_reported_as_unreadable() {
    let (sites, _) = Box::pin(TwoSites::with_venture()).await;
    let country = &sites.country;
    let items = json!([
        { "kind": "joint_refund", "body": { "to": "wasm1dairy", "amount": "20000" } },
        { "kind": "later_evidence", "body": {} },
    ]);
    let page = json!({ "after": null, "cursor": "|next", "items": items });
    country.accept_json(&page.to_string()).await;
    let attachments = country.club.relay.site().unwrap().attachments();
    let backlog = attachments.backlog(&country.link()).await.unwrap();
    assert_eq!(backlog.unreadable, 1);
}
