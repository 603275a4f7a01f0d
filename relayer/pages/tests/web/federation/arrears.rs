//! Co-ops that are late with their dues, or leave without paying them.

use harness::venture::at;
use serde_json::json;

use super::groups::admit_swimmers;
use super::valley::{BANK, MILL, Valley};
use crate::DAY;
use crate::two_sites::TwoSites;

#[tokio::test]
async fn a_coop_whose_vote_is_suspended_stays_a_member_and_owes_its_dues() {
    let (site, mut valley, ..) = Valley::founded().await;
    let page = valley.at("federation");
    valley
        .cora
        .open(&page)
        .await
        .shows(200, "propose/suspend?voters-5=on");
    let mill = [("title", "The vote of the Mill"), ("voters-5", "on")];
    valley.propose(&site, "propose/suspend", &mill).await;
    valley.agree(&site, 0).await;
    site.wait(366 * DAY).await;
    assert_eq!(
        valley.coops().await,
        ["Bakery delegate", "Hikers delegate", "Mill suspended"]
    );
    assert_eq!(
        valley.debts().await,
        ["Bakery 60000", "Hikers 24000", "Mill 24000"]
    );
    valley.delegates[1]
        .open(&page)
        .await
        .shows(200, "Mill owes $240")
        .lacks("federation/pass-vote");
    valley
        .cora
        .open(&page)
        .await
        .shows(200, "propose/restore-vote?voters-5=on")
        .lacks("Appoint Mill");

    valley.propose(&site, "propose/restore-vote", &mill).await;
    valley.agree(&site, 0).await;
    assert_eq!(valley.coops().await[2], "Mill delegate");
}

#[tokio::test]
async fn an_officers_coop_leaves_in_arrears_and_pays_later() {
    let (site, mut valley, ..) = Valley::founded().await;
    let [page, handover, leave, account] = [
        "federation",
        "federation/hand-over?account=5",
        "do/leave",
        "dues/accounts/5",
    ]
    .map(|page| valley.at(page));
    let appointment = [
        ("title", "Our secretary"),
        ("seat", "5"),
        ("role", "secretary"),
    ];
    valley.propose(&site, "propose/appoint", &appointment).await;
    valley.agree(&site, 0).await;
    valley
        .cora
        .open(&handover)
        .await
        .shows(200, "The present delegate holds an office");

    let milo = &mut valley.delegates[1];
    Box::pin(site.act(milo, &leave, "review", &[])).await;
    milo.open("/").await.shows(200, &account);
    milo.open(&account).await.shows(200, "owes $120");
    valley
        .cora
        .open(&page)
        .await
        .shows(200, "<p>It owes $120.")
        .shows(200, "vacan");
    site.wait(366 * DAY).await;
    assert_eq!(valley.debts().await[2], "Mill 12000");
    let payment = json!({ "amount": 12_000, "description": "Arrears", "payer": MILL });
    valley.record(&site, payment).await;
    assert_eq!(valley.debts().await, ["Bakery 60000", "Hikers 24000"]);
}

#[tokio::test]
async fn a_coop_on_another_site_leaves_in_arrears_and_is_reminded_until_it_pays() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let TwoSites { town, country } = &sites;
    let mut valley = Box::pin(Valley::found(town)).await;
    let copy = Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    let leave = at(&country.swimmers, "propose/leave-group");
    let fields = [("title", "Leave"), ("group", copy.as_str())];
    Box::pin(country.act(&mut swimmers[0], &leave, "review", &fields)).await;
    Box::pin(country.decide(&country.swimmers, &mut swimmers, "yes")).await;
    sites.wait(DAY).await;
    assert_eq!(valley.coops().await[3], "Swimmers left");

    let account = at(&copy, "dues/accounts/7");
    let sam = &mut swimmers[0];
    sam.open("/").await.shows(200, &account);
    sam.open(&account)
        .await
        .shows(200, "Swimmers (has left) owes $120")
        .shows(200, BANK);
    let payment = json!({ "amount": 12_000, "description": "Arrears", "payer": 7 });
    valley.record(town, payment).await;
    sites.wait(1).await;
    sam.open("/").await.lacks(&account);
}
