//! The books of a venture whose partners are on two sites.

use harness::browser::{form, upload};
use harness::venture::at;
use harness::venture::books::{CONFIRM, PAY, PAY_SHARE, RECORD, assert_balance, follow, pay};

use super::remote_steps::assert_pages_work;
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

/// Checks that a former partner's member is told so, finds the refund, and gets no link into the venture.
async fn assert_has_left(member: &mut Browser, own: &str, venture: &str) {
    let books = at(own, "books");
    member
        .open(&at(venture, "treasury"))
        .await
        .shows(403, "“Swimmers” has left “Summer Committee”")
        .shows(403, &books)
        .lacks("another sign-in method");
    member.open(&books).await.shows(200, "owes us $33.33");
    let into_venture = format!("=\"/groups/{venture}");
    member.lacks(&into_venture);
    let mut shows_payment = false;
    for number in 1..=3 {
        let page = at(own, &format!("proposals/{number}"));
        member.open(&page).await.lacks(&into_venture);
        shows_payment |= member.html.contains("Pay $560 to “Lakeside”");
    }
    assert!(shows_payment, "{}", member.html);
}

#[tokio::test]
async fn a_partner_pays_in_records_confirms_and_leaves_from_its_own_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let ([hana, ..], [sam, sue, _]) = &mut members;
    follow(sam, PAY_SHARE)
        .await
        .shows(200, "transfer it to the bank account of “Hikers”");
    country.complete(sam, PAY_SHARE, "pay-share").await;
    sites.settles().await;
    sam.open("/").await.lacks(PAY_SHARE).lacks(CONFIRM);
    let money = at(&country.venture, "treasury");
    let own_entry = form(sam.open(&money).await, "discard-entry").replace("discard", "confirm");
    sam.send(&own_entry, &[])
        .await
        .shows(403, "Somebody else must confirm");
    town.complete(hana, CONFIRM, "confirm-entry").await;
    town.complete(hana, PAY_SHARE, "pay-share").await;
    sites.settles().await;
    country.complete(sam, CONFIRM, "confirm-entry").await;
    sites.settles().await;
    country.record_tickets(sam, &country.venture, "60").await;
    sites.settles().await;
    follow(hana, CONFIRM).await.shows(200, "Tickets");
    town.complete(hana, CONFIRM, "confirm-entry").await;
    sites.settles().await;
    assert_balance(hana, &town.venture, "$660").await;
    assert_balance(sue, &country.venture, "$660").await;
    assert_balance(sue, &country.swimmers, "$800").await;

    // The invoice takes several pages of attachments.
    let invoice = "the invoice ".repeat(40_000);
    let request = [
        ("form", "review"),
        ("title", "Barbecue"),
        ("amount", "560"),
        ("supplier", "Lakeside"),
        ("supplier-bank", "US12 3456"),
    ];
    sam.open(&at(&country.venture, "propose/spend")).await;
    upload(sam, &request, &invoice)
        .await
        .shows(200, "Pay $560 to “Lakeside”");
    country.club.while_polling(sam.sign()).await;
    sites.both_agree(&mut members).await;
    sites.wait(3 * DAY).await;
    let ([hana, ..], swimmers) = &mut members;
    let decision = at(&country.venture, "proposals/1");
    swimmers[1]
        .open(&decision)
        .await
        .shows(200, "waiting for transfer");
    follow(hana, PAY).await.shows(200, "US12 3456");
    let receipt = format!(
        "payments/receipts/{}",
        between(&hana.html, "/payments/receipts/", "\"")
    );
    assert!(hana.open(&at(&town.venture, &receipt)).await.html == invoice);
    pay(hana, "Pay $560 to “Lakeside”").await;
    sites.settles().await;
    swimmers[1]
        .open(&decision)
        .await
        .lacks("waiting for transfer");
    assert_balance(&mut swimmers[1], &country.venture, "$100").await;
    assert_pages_work(&mut swimmers[1]).await;

    country.leave(&country.swimmers, swimmers, "$33.33").await;
    sites.wait(1).await;
    follow(hana, PAY)
        .await
        .shows(200, "no confirmed bank account for “Swimmers”");
    pay(hana, "Pay $33.33 to “Swimmers”").await;
    assert_has_left(&mut swimmers[2], &country.swimmers, &country.venture).await;
    follow(&mut swimmers[0], RECORD)
        .await
        .shows(200, "“Summer Committee” owes us $33.33");
    country.receive(swimmers).await;
    sites.settles().await;
    assert_balance(&mut swimmers[0], &country.swimmers, "$833.33").await;
    assert_balance(hana, &town.venture, "$66.67").await;
    hana.lacks("owe");
    assert_pages_work(hana).await;
    let texts = ["Barbecue", "Lakeside", "US12", "Tickets"];
    town.assert_off_chain(&[&town.venture], &texts).await;
    country.assert_off_chain(&[&country.swimmers], &texts).await;
    for (site, group) in [(town, &town.venture), (country, &country.venture)] {
        assert_eq!(site.club.world.balance(group).await, 0);
        assert!(site.link().backlog.is_empty(), "{:?}", site.link().backlog);
    }
}
