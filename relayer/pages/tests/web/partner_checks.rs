//! What the account holder's site does with the claims of the joint group's site.

use harness::mutation::{change, mutate};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};

use super::DAY;
use super::books::upload;
use super::joint_steps::{CONFIRM, PAY, PAY_SHARE, follow, pay};
use super::paired::Members;
use super::two_sites::TwoSites;
use super::venture::{TERMS, at};

const UNCONFIRMED: &str = "been able to confirm it";
const MUTATIONS: usize = 60;

/// The Swimmers hold the $600 of a joint group on the Hikers' site, which has approved $500 for a caterer.
async fn with_approved_payment() -> (TwoSites, Members) {
    let mut sites = Box::pin(TwoSites::start()).await;
    let mut members = Box::pin(sites.add_clubs()).await;
    let terms = [&TERMS[..], &[("holder", "1")]].concat();
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    let TwoSites { town, country } = &sites;
    let ([hana, ..], [sam, ..]) = &mut members;
    for (task, form) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
        country.complete(sam, task, form).await;
        town.complete(hana, task, form).await;
        sites.settles().await;
    }
    let request = [
        ("form", "review"),
        ("title", "Barbecue"),
        ("amount", "500"),
        ("supplier", "Lakeside"),
        ("supplier-bank", "US12 3456"),
    ];
    hana.open(&at(&town.venture, "propose/spend")).await;
    upload(hana, &request, "the invoice").await;
    town.club.while_polling(hana.sign()).await;
    sites.both_agree(&mut members).await;
    sites.wait(3 * DAY).await;
    (sites, members)
}

/// Returns the joint group's movements in a page of attachments.
fn movements<'a>(page: &'a mut Value, joint: &str) -> &'a mut Vec<Value> {
    let mut items = page["items"].as_array_mut().unwrap().iter_mut();
    let books = items.find(|item| item["body"]["item"]["books"]["group"] == joint);
    let found = books.and_then(|item| item.pointer_mut("/body/item/books/history/movements"));
    found.unwrap().as_array_mut().unwrap()
}

#[tokio::test]
async fn the_account_holder_pays_only_what_it_can_confirm_and_only_once() {
    let (sites, mut members) = Box::pin(with_approved_payment()).await;
    let TwoSites { town, country } = &sites;
    let (hikers, [sam, ..]) = &mut members;
    hikers[1]
        .open(&at(&town.venture, "proposals/1"))
        .await
        .shows(200, "counted the ballots of “Swimmers” again");
    let books = follow(sam, PAY).await.lacks(UNCONFIRMED).path.clone();
    let honest = json!(town.shared_page().await);
    let lying = |change: fn(&mut Value)| {
        let mut page = honest.clone();
        change(movements(&mut page, &town.venture).last_mut().unwrap());
        page.to_string()
    };

    country.set_connected(false).await;
    let larger = lying(|payment| payment["coin"]["amount"] = json!("59000"));
    country.accept_json(&larger).await;
    sam.open(&books)
        .await
        .shows(200, UNCONFIRMED)
        .lacks("Pay $590");
    country.accept_json(&honest.to_string()).await;
    pay(sam, "Pay $500 to “Lakeside”").await;
    // At another height, the payment no longer matches the treasurer's mark.
    let again = lying(|payment| payment["height"] = json!(9_999));
    country.accept_json(&again).await;
    sam.open(&books)
        .await
        .shows(200, UNCONFIRMED)
        .lacks("form-mark-paid");
    country.accept_json(&honest.to_string()).await;
    country.set_connected(true).await;
    sites.settles().await;

    town.leave(&town.hikers, hikers, "$66.67").await;
    sites.wait(1).await;
    pay(sam, "Pay $66.67 to “Hikers”").await;
    sam.lacks(UNCONFIRMED);
}

#[tokio::test]
#[ignore = "opens hundreds of pages: .ci/full partners"]
async fn no_changed_attachment_breaks_a_page() {
    let (sites, (_, [mut sam, ..])) = Box::pin(with_approved_payment()).await;
    let TwoSites { town, country } = &sites;
    let honest = town.shared_page().await;
    country.set_connected(false).await;
    let attachments = country.club.relay.pages().unwrap().attachments();
    let pages = [
        at(&country.venture, "proposals/1"),
        at(&country.venture, "treasury"),
        at(&country.swimmers, "books"),
        "/".to_owned(),
    ];
    let mut runner = TestRunner::deterministic();
    for (round, place) in (0..honest.items.len()).cycle().take(MUTATIONS).enumerate() {
        let mut page = honest.clone();
        let change = change().new_tree(&mut runner).unwrap().current();
        page.items[place].body = mutate(page.items[place].body.take(), change);
        let changed = page.items[place].body.clone();
        attachments.accept(&country.link(), page).await.unwrap();
        for path in &pages {
            let status = sam.open(path).await.status;
            assert!(
                status < 500,
                "round {round}: {status} at {path} after {changed}"
            );
        }
    }
}
