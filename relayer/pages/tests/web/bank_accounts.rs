//! Everybody who owes a group or its member is told where to send the money.

use harness::browser::{form, upload};
use harness::venture::at;
use harness::venture::books::{PAY_SHARE, follow};
use serde_json::{Value, json};

use super::coop::Coop;
use super::remote_steps::save_page;
use super::transfer::{IMPORT, new_host};
use super::two_sites::TwoSites;
use super::{Browser, DAY, ethereum};

const SIGN: &str = "Check and sign the group&#39;s bank account";

/// Has the first member enter an account, and the second sign it.
pub(super) async fn set_account(
    first: &mut Browser,
    second: &mut Browser,
    group: &str,
    details: &str,
) {
    first.open(&at(group, "bank-account")).await;
    first
        .send("enter-account", &[("bank-details", details)])
        .await;
    if first.path.starts_with("/sign/") {
        first.sign().await;
    }
    follow(second, SIGN).await;
    save_page(second, "bank-account");
    second
        .send(&form(second, "sign-account"), &[])
        .await
        .shows(200, details);
    second.sign().await;
    second.shows(200, "Approved by");
}

#[tokio::test]
pub(crate) async fn members_hear_of_a_change_and_one_objection_leads_to_a_vote() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let [_, bo, cy] = &mut members;
    set_account(&mut coop.eve, bo, &coop.group, "First Bank 111").await;
    set_account(&mut coop.eve, bo, &coop.group, "Second Bank 222").await;
    cy.open("/")
        .await
        .shows(200, "bank account changes on")
        .lacks("Second Bank");
    cy.open(&coop.at("bank-account")).await;
    cy.send(&form(cy, "object-to-account"), &[])
        .await
        .shows(200, "only if the group votes for it");
    save_page(cy, "bank-account-disputed");
    let propose = form(cy, "propose-account");
    coop.act(cy, "bank-account", &propose, &[]).await;
    coop.passes(&mut members, "").await;

    let ada = members[0].open(&coop.at("bank-account")).await;
    ada.send(&form(ada, "apply-account"), &[])
        .await
        .shows(200, "It takes effect on");
    ada.open(&coop.at("funding/pay-in"))
        .await
        .shows(200, "First Bank 111");
    coop.wait(7 * DAY).await;
    ada.open(&coop.at("funding/pay-in"))
        .await
        .shows(200, "Second Bank 222");
    ada.open("/").await.shows(200, "bank account has changed");
}

#[tokio::test]
async fn a_signature_over_rest_must_be_the_members_own() {
    let (coop, [_, bo, _]) = Coop::with_members("members").await;
    let route = coop.api("books/bank-account");
    let mistyped = json!({ "details": "NL91 ABNA 0417 1643 01" });
    assert_eq!(
        coop.eve.api_post(&route, &mistyped).await.1["type"],
        "/problems/wrong-iban"
    );
    let (_, accounts) = coop
        .eve
        .api_post(&route, &json!({ "details": "First Bank" }))
        .await;
    let id = json!({ "id": accounts["current"]["id"] });
    let (_, message) = bo.api_post(&format!("{route}/form"), &id).await;
    for (signer, expected) in [("Eve", 403), ("Bo", 200)] {
        assert_eq!(bo.api_get(&route).await.1["is_confirmed"], false);
        let signature = bo.sign_as(signer, message["text"].as_str().unwrap());
        let body = json!({ "request": message["request"], "signature": signature });
        assert_eq!(
            bo.api_post(&format!("{route}/sign"), &body).await.0,
            expected
        );
    }
    assert_eq!(bo.api_get(&route).await.1["is_confirmed"], true);
    assert_eq!(coop.club.member("Fay").await.api_get(&route).await.0, 403);
}

#[tokio::test]
async fn an_archive_brings_the_account_but_cannot_confirm_it() {
    let (mut coop, [_, mut bo, _]) = Coop::with_members("members").await;
    set_account(&mut coop.eve, &mut bo, &coop.group, "First Bank").await;
    let download = coop.at("move?download=archive");
    let mut archive: Value = serde_json::from_str(&coop.eve.open(&download).await.html).unwrap();
    let forged = json!({ "id": "1", "details": "Eve", "is_vouched_for": true, "entered_at": 1, "changed_at": 1 });
    let value = json!({ "current": forged }).to_string();
    archive["books_settings"] = json!([{ "name": "account", "value": value }]);

    let (_host, mut eve) = Box::pin(new_host(&coop, &ethereum("Eve").address())).await;
    upload(&mut eve, &IMPORT, &archive.to_string()).await;
    eve.open(&coop.at("bank-account"))
        .await
        .shows(200, "First Bank")
        .shows(200, "Unconfirmed");
}

#[tokio::test]
async fn an_archive_of_release_0_1_1_brings_its_dues_and_an_unconfirmed_account() {
    let (mut coop, _) = Coop::with_members("members").await;
    let download = coop.at("move?download=archive");
    let mut archive: Value = serde_json::from_str(&coop.eve.open(&download).await.html).unwrap();
    let rate = json!({ "amount": 4_321, "every": "year", "first_day": "2026-01-01" });
    let plan = json!({ "rates": [rate], "bank_details": "Old Bank", "counts_from": "2026-01-01", "set_by": 1, "set_at": 1 });
    archive["books_settings"] = json!([{ "name": "dues", "value": plan.to_string() }]);

    let (_host, mut eve) = Box::pin(new_host(&coop, &ethereum("Eve").address())).await;
    upload(&mut eve, &IMPORT, &archive.to_string()).await;
    eve.open(&coop.at("dues")).await.shows(200, "43.21");
    eve.open(&coop.at("bank-account"))
        .await
        .shows(200, "Old Bank")
        .shows(200, "Unconfirmed");
    let again: Value = serde_json::from_str(&eve.open(&download).await.html).unwrap();
    assert!(!again["books_settings"].to_string().contains("Old Bank"));
}

#[tokio::test]
async fn a_partner_on_another_site_sees_the_holders_account_and_its_change() {
    let (sites, ([mut hana, _, mut hedy], [mut sam, ..])) =
        Box::pin(TwoSites::with_venture()).await;
    let hikers = &sites.town.hikers;
    follow(&mut sam, PAY_SHARE)
        .await
        .shows(200, "no confirmed bank account");
    set_account(&mut hana, &mut hedy, hikers, "First Bank").await;
    sites.settles().await;
    follow(&mut sam, PAY_SHARE)
        .await
        .shows(200, "First Bank")
        .shows(200, "data-value=\"Swimmers / Summer Commi ");
    set_account(&mut hana, &mut hedy, hikers, "Second Bank").await;
    sites.settles().await;
    follow(&mut sam, PAY_SHARE)
        .await
        .shows(200, "will be replaced on")
        .lacks("Second Bank");
    save_page(&sam, "share-with-account");
    sam.open("/")
        .await
        .shows(200, "Check the bank account of")
        .shows(200, "so that its partners know where to pay");
    sites.wait(7 * DAY).await;
    follow(&mut sam, PAY_SHARE)
        .await
        .shows(200, "Second Bank")
        .shows(200, "is new since");
}

#[tokio::test]
async fn after_a_departure_only_the_debtor_gets_the_others_account() {
    let (sites, ([mut hana, _, mut hedy], mut swimmers)) =
        Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    Box::pin(country.leave(&country.swimmers, &mut swimmers, "$200")).await;
    sites.wait(1).await;
    let [sam, _, sol] = &mut swimmers;
    sam.open("/").await.shows(200, "know where to pay");
    set_account(sam, sol, &country.swimmers, "Lake Bank").await;
    sites.wait(1).await;
    hana.open(&at(&town.hikers, "books"))
        .await
        .shows(200, "Lake Bank");
    set_account(&mut hana, &mut hedy, &town.hikers, "Hill Bank").await;
    sites.wait(1).await;
    assert!(!country.club.stores("Hill Bank").await);
}

#[tokio::test]
async fn a_members_request_takes_his_details_to_the_holders_site_until_he_erases_them() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    let request = at(&country.venture, "payments/new?payee=me");
    let sam = members.1[0].open(&request).await;
    sam.shows(200, "Add your bank details before");
    let details = [("bank-details", "Heron Bank 77")];
    country
        .act(
            sam,
            &at(&country.swimmers, "bank-details"),
            "review",
            &details,
        )
        .await;
    sam.open(&request)
        .await
        .shows(200, "saved bank details are sent");
    let claim = [("form", "review"), ("title", "Charcoal"), ("amount", "20")];
    upload(sam, &claim, "a till receipt").await;
    country.club.while_polling(sam.sign()).await;
    sites.wait(1).await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;

    let ([hana, ..], [sam, sue, _]) = &mut members;
    hana.open(&at(&town.hikers, "books"))
        .await
        .shows(200, "Heron Bank 77");
    sue.open(&at(&country.venture, "books"))
        .await
        .shows(200, "Charcoal")
        .lacks("Heron Bank");
    hana.open(&at(&town.venture, "move?download=archive"))
        .await
        .shows(200, "Charcoal")
        .lacks("Heron Bank");
    let erasure = form(sam.open("/my-data").await, "erase-data");
    sam.send(&erasure, &[]).await.shows(200, "has been erased");
    sites.settles().await;
    assert!(!town.club.stores("Heron Bank").await);
    assert!(!country.club.stores("Heron Bank").await);
}
