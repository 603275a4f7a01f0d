//! What two sites know of each other after a member's erasure, and after a group has left.

use harness::browser::{form, upload};
use harness::venture::books::{CONFIRM, PAY_SHARE};
use harness::venture::{BARBECUE, Backup, Venture, at};
use serde_json::Value;

use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY};

#[tokio::test]
async fn a_claim_hides_its_members_number_and_a_restore_undoes_no_erasure_at_the_partner() {
    let (mut sites, ([mut hana, ..], [mut sam, ..])) =
        Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    let claim = [("form", "review"), ("title", "Charcoal"), ("amount", "20")];
    sam.open(&at(&country.venture, "payments/new?payee=me"))
        .await;
    upload(&mut sam, &claim, "a till receipt").await;
    country.club.while_polling(sam.sign()).await;
    sites.wait(1).await;
    let [there, here] = sites.paths_of(1);
    sam.open(&here)
        .await
        .send("post", &[("words", "Two sacks")])
        .await;
    sites.settles().await;
    hana.open(&there)
        .await
        .shows(200, "to Sam (Swimmers)")
        .shows(200, "Two sacks");
    let items = country.shared_page().await.items;
    let mut texts = items
        .iter()
        .filter_map(|item| item.body["item"]["text"]["body"].as_str());
    let request = texts.find(|text| text.contains("partner_member")).unwrap();
    let request: Value = serde_json::from_str(request).unwrap();
    assert_eq!(request["payee"]["partner_member"]["seat"], 0);
    assert!(country.club.stores("payee_seat").await);
    assert!(!town.club.stores("payee_seat").await);

    let mut backup = Backup::default();
    sites.country = Box::pin(sites.country.backed_up(&mut backup)).await;
    let erasure = form(sam.open("/my-data").await, "erase-data");
    sam.send(&erasure, &[]).await.shows(200, "has been erased");
    sites.settles().await;
    hana.open(&there).await.shows(200, "A member (Swimmers)");
    sites.town.set_connected(false).await;
    sites.country = Box::pin(sites.country.restored(&backup)).await;
    sites.town.set_connected(true).await;
    sites.wait(1).await;
    assert!(sites.country.shared_json().await.contains("Two sacks"));
    assert_eq!(sites.town.link().position.partner_restores, 1);
    hana.open(&there)
        .await
        .shows(200, "A member (Swimmers)")
        .lacks("Two sacks");
}

async fn group_summaries(site: &Venture) -> Vec<Value> {
    let items = site.shared_page().await.items.into_iter();
    let bodies = items.map(|item| item.body);
    bodies
        .filter(|body| body["item"]["group"].is_object())
        .collect()
}

/// Follows the link from the Swimmers' own books to their copy of the venture's.
async fn open_copy<'b>(site: &Venture, member: &'b mut Browser) -> &'b mut Browser {
    let copy = at(&site.swimmers, &format!("books/former/{}", site.venture));
    member
        .open(&at(&site.swimmers, "books"))
        .await
        .shows(200, &copy);
    member.open(&copy).await
}

#[tokio::test]
async fn a_group_that_has_left_receives_its_own_lines_and_neither_site_reports_other_news() {
    let (sites, ([mut hana, ..], mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    country
        .complete(&mut swimmers[0], PAY_SHARE, "pay-share")
        .await;
    sites.settles().await;
    country.swimmers_leave(&mut swimmers).await;
    sites.wait(3 * DAY).await;
    sites.wait(60).await;
    let sam = &mut swimmers[0];
    open_copy(country, sam)
        .await
        .shows(200, "Our copy")
        .lacks("Payment from");
    let at_departure = group_summaries(country).await;

    town.complete(&mut hana, CONFIRM, "confirm-entry").await;
    town.record_tickets(&mut hana, &town.venture, "77.31").await;
    country
        .submit(sam, &country.swimmers, "statement", &BARBECUE)
        .await;
    sites.wait(1).await;
    open_copy(country, sam)
        .await
        .shows(200, "Payment from")
        .shows(200, "200.00");
    sam.open(&at(&country.swimmers, "books"))
        .await
        .shows(200, "owes us $200")
        .lacks("We owe");
    assert!(!town.shared_json().await.contains("\"7731\""));
    assert_eq!(group_summaries(country).await, at_departure);
}

#[tokio::test]
async fn a_group_that_leaves_a_vanished_venture_keeps_its_copy_of_the_books() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    town.set_connected(false).await;
    let statement = at(&country.venture, "propose/statement");
    country
        .act(&mut swimmers[0], &statement, "review", &BARBECUE)
        .await;
    country
        .leave(&country.swimmers, &mut swimmers, "$200")
        .await;
    sites.wait(1).await;
    let overview = format!("/groups/{}", country.swimmers);
    swimmers[0]
        .open(&overview)
        .await
        .shows(200, "Swimmers")
        .lacks("private or erased");
    let sol = open_copy(country, &mut swimmers[2]).await;
    sol.shows(200, "400.00").shows(200, "200.00");
    save_page(sol, "former-books");
    let page = sol.path.clone();
    let route = format!("/api/v1{page}");
    let (_, lines) = sol.api_get(&route).await;
    assert_eq!(lines["items"][1]["amount"], "40000", "{lines}");
    let mut stranger = country.signed_in("Zed").await;
    stranger.open(&page).await.shows(403, "").lacks("400.00");
    assert_eq!(stranger.api_get(&route).await.0, 403);
}

#[tokio::test]
async fn on_one_site_a_former_partner_reads_no_later_lines_of_others() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::funded()).await;
    site.leave(&site.swimmers, &mut swimmers, "$200").await;
    site.club.world.advance(60).await;
    site.record_tickets(&mut hikers[0], &site.venture, "77.31")
        .await;
    site.complete(&mut hikers[0], CONFIRM, "confirm-entry")
        .await;
    open_copy(&site, &mut swimmers[2])
        .await
        .shows(200, "400.00")
        .lacks("77.31");
}
