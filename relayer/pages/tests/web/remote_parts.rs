//! Settlements between partners on two sites.

use harness::browser::form;
use harness::venture::books::{
    CONFIRM, PAY, PAY_SHARE, RECORD, assert_balance, assert_plain, follow, pay, today,
};
use harness::venture::{Venture, at};

use super::bank_accounts::set_account;
use super::bank_transfers::DIFFERENCE;
use super::partner_checks::{funded, request_payment};
use super::payments_to_check::{confirm_twice, record_fee};
use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

const BALANCE: &str = "Settle your group&#39;s balance with a venture";
const CORRECT: &str = "Bring a venture&#39;s books up to date";

/// The Hikers, as the only partner left, record and confirm money from the time of both partners.
async fn record_late(town: &Venture, hikers: &mut [Browser; 3], form: &str, amount: &str) {
    let fields = [
        ("amount", amount),
        ("income-for", "Summer fair"),
        ("date", "2025-12-31"),
    ];
    town.act(&mut hikers[0], &at(&town.venture, "books"), form, &fields)
        .await;
    town.complete(&mut hikers[0], CONFIRM, "confirm-entry")
        .await;
    town.pass_in(&town.hikers, hikers).await;
}

#[tokio::test]
async fn a_leaver_confirms_a_waiting_fee_and_bears_its_fraction() {
    let (sites, (mut hikers, [mut sam, _, mut sol])) = Box::pin(funded()).await;
    let TwoSites { town, country } = &sites;
    Box::pin(record_fee(country, &mut sam, "3")).await;
    sites.wait(1).await;
    Box::pin(town.leave(&town.hikers, &mut hikers, "$400")).await;
    save_page(
        follow(&mut hikers[0], CONFIRM)
            .await
            .shows(200, "It is $400 so far"),
        "waiting-refund",
    );
    town.complete(&mut hikers[0], CONFIRM, "confirm-entry")
        .await;
    sites.wait(1).await;
    confirm_twice(&mut sam, &mut sol, "$398").await;
    pay(&mut sam, "Pay $398 to “Hikers”").await;
    assert_plain(
        sam.open(&at(&country.venture, "treasury"))
            .await
            .shows(200, "Income less costs")
            .shows(200, "$199"),
    );
    save_page(&sam, "parts");
}

#[tokio::test]
pub(crate) async fn a_leaver_confirms_an_entry_and_reads_its_balance_on_its_own_site() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    town.record_tickets(&mut hikers[0], &town.venture, "30")
        .await;
    country
        .record_tickets(&mut swimmers[0], &country.venture, "300")
        .await;
    sites.wait(1).await;
    Box::pin(country.leave(&country.swimmers, &mut swimmers, "$200")).await;
    sites.wait(1).await;
    country
        .complete(&mut swimmers[0], CONFIRM, "confirm-entry")
        .await;
    sites.wait(1).await;
    let hana = follow(&mut hikers[0], CONFIRM).await;
    hana.send(
        &form(hana, "confirm-entry"),
        &[
            ("button", "discard-entry"),
            ("discard-reason", "Not on the statement"),
        ],
    )
    .await;
    town.club.while_polling(hana.sign()).await;
    pay(hana, "Pay $210").await;
    sites.wait(1).await;
    swimmers[0]
        .open("/")
        .await
        .shows(200, "Not on the statement");
    country.receive(&mut swimmers).await;
    let balance = at(
        &country.swimmers,
        &format!("books/balances/{}", country.venture),
    );
    swimmers[0]
        .open(&balance)
        .await
        .shows(200, "Nothing is left to transfer")
        .shows(200, "Not on the statement");

    Box::pin(record_late(town, &mut hikers, "record-income", "300")).await;
    save_page(
        follow(&mut hikers[0], CORRECT)
            .await
            .shows(200, "show $100 more"),
        "correction",
    );
    town.complete(&mut hikers[0], CORRECT, "correct-books")
        .await;
    sites.wait(1).await;
    let sam = swimmers[0].open(&balance).await;
    assert_plain(
        sam.shows(200, "The venture owes $100")
            .shows(200, "Summer fair")
            .shows(200, "1/3"),
    );
    save_page(sam, "balance");
    pay(&mut hikers[0], "Pay $100").await;
    sites.wait(1).await;
    country.receive(&mut swimmers).await;
    assert_balance(&mut swimmers[0], &country.swimmers, "$1,110").await;
    hikers[0]
        .open(&at(&town.hikers, "books"))
        .await
        .lacks("id=\"differences\"");
}

#[tokio::test]
async fn a_leaver_that_never_paid_owes_its_fraction_of_the_costs_directly() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    town.complete(&mut members.0[0], PAY_SHARE, "pay-share")
        .await;
    sites.settles().await;
    country
        .complete(&mut members.1[0], CONFIRM, "confirm-entry")
        .await;
    sites.settles().await;
    request_payment(town, &mut members.0[0], &town.venture, "240").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let (hikers, swimmers) = &mut members;
    pay(&mut hikers[0], "Pay $240").await;
    let leave = at(
        &country.swimmers,
        &format!("books/leave?venture={}", country.venture),
    );
    swimmers[0]
        .open(&leave)
        .await
        .shows(200, "would owe $80 directly");
    Box::pin(country.leave(&country.swimmers, swimmers, "$0")).await;
    sites.wait(1).await;
    country.receive(swimmers).await;
    let [sam, _, sol] = swimmers;
    confirm_twice(sam, sol, "$80").await;
    pay(sam, "Pay $80 to “Hikers”").await;
    assert_balance(sam, &country.swimmers, "$920").await;
    sites.wait(1).await;
    follow(&mut hikers[0], RECORD)
        .await
        .shows(200, "says it has paid $80");
    town.receive(hikers).await;
    for treasurer in [sam, &mut hikers[0]] {
        treasurer
            .open("/")
            .await
            .lacks(PAY)
            .lacks(RECORD)
            .lacks(DIFFERENCE);
    }
}

#[tokio::test]
async fn a_holder_that_leaves_a_vanished_venture_takes_its_own_part() {
    let (sites, (_, mut swimmers)) = Box::pin(funded()).await;
    let country = &sites.country;
    country.set_connected(false).await;
    Box::pin(country.leave(&country.swimmers, &mut swimmers, "$200")).await;
    country.wait(2 * DAY).await;
    let [sam, _, sol] = &mut swimmers;
    country.complete(sam, DIFFERENCE, "transfer-enter").await;
    country.complete(sol, CONFIRM, "confirm-entry").await;
    assert_balance(sam, &country.swimmers, "$1,000").await;
    sam.open(&at(&country.swimmers, "books"))
        .await
        .shows(200, "also holds $400");
}

#[tokio::test]
async fn payments_wait_for_a_leaving_holder_and_its_short_handover_is_accepted_once() {
    const ACCEPT: &str = "Confirm that a venture&#39;s money has arrived";
    let (sites, (mut hikers, [mut sam, ..])) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    town.record_tickets(&mut hikers[0], &town.venture, "30")
        .await;
    let leave = at(
        &town.hikers,
        &format!("books/leave?venture={}", town.venture),
    );
    save_page(
        hikers[0].open(&leave).await.shows(200, "Tickets"),
        "leaving",
    );
    Box::pin(town.leave(&town.hikers, &mut hikers, "$400")).await;
    sites.wait(1).await;
    let money = at(&country.venture, "treasury");
    sam.open(&money)
        .await
        .shows(200, "payments must wait")
        .lacks("payments/new");
    country.complete(&mut sam, CONFIRM, "confirm-entry").await;
    sites.wait(1).await;
    sam.open(&money).await.shows(200, "payments/new");

    let day = today(&mut sam, &country.swimmers).await;
    let query = between(
        &follow(&mut sam, ACCEPT).await.html,
        "payments/transfers?id=",
        "\"",
    )
    .to_owned();
    sam.open(&at(
        &country.swimmers,
        &format!("payments/transfers?id={query}"),
    ))
    .await;
    let id = form(&sam, "transfer-arrived");
    sam.send(&id, &[("amount", "60"), ("date", &day)]).await;
    save_page(
        follow(&mut sam, ACCEPT)
            .await
            .shows(200, "can spend $60 more"),
        "short-handover",
    );
    country.set_connected(false).await;
    country.complete(&mut sam, ACCEPT, "accept-handover").await;
    sam.open("/").await.lacks(ACCEPT);
    country.set_connected(true).await;
    sites.wait(1).await;
    sam.open("/").await.lacks(ACCEPT);
    let id = form(
        follow(&mut sam, DIFFERENCE).await.shows(200, "$150"),
        "transfer-arrived",
    );
    sam.send(&id, &[("amount", "50"), ("date", &day)]).await;
    follow(&mut sam, ACCEPT)
        .await
        .shows(200, "can spend $50 more");
}

#[tokio::test]
async fn a_holder_on_another_site_shares_a_bill_that_comes_after_closing() {
    let (sites, mut members) = Box::pin(funded()).await;
    let TwoSites { town, country } = &sites;
    town.act(
        &mut members.0[0],
        &at(&town.venture, "books/close"),
        "review",
        &[],
    )
    .await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let ([hana, ..], [sam, sue, sol]) = &mut members;
    Box::pin(record_fee(country, sam, "90")).await;
    sites.wait(1).await;
    town.complete(hana, CONFIRM, "confirm-entry").await;
    sites.wait(1).await;
    hana.open(&at(
        &town.hikers,
        &format!("books/balances/{}", town.venture),
    ))
    .await
    .shows(200, "The venture owes $340")
    .shows(200, "Fee");
    sam.open("/").await.lacks("discarded");
    let books = at(&country.swimmers, "books");
    save_page(
        sue.open(&books).await.shows(200, "An adjustment of $30"),
        "late-cost",
    );
    confirm_twice(sam, sol, "$340").await;
    pay(sam, "Pay $340 to “Hikers”").await;
}

#[tokio::test]
pub(crate) async fn a_former_partner_learns_of_new_bank_accounts_only_until_it_has_paid_its_claim()
{
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;

    Box::pin(country.leave(&country.swimmers, &mut swimmers, "$200")).await;
    sites.wait(1).await;
    pay(&mut hikers[0], "Pay $200").await;
    Box::pin(record_late(town, &mut hikers, "record-charge", "90")).await;
    let [hana, _, hedy] = &mut hikers;
    set_account(hana, hedy, &town.hikers, "Hill Bank").await;
    sites.wait(1).await;
    follow(&mut swimmers[0], BALANCE)
        .await
        .shows(200, "Hill Bank");
    save_page(&swimmers[0], "owed-back");
    let path = swimmers[0].path.clone();
    country
        .complete(&mut swimmers[0], BALANCE, "pay-claim")
        .await;
    country.pass_in(&country.swimmers, &mut swimmers).await;
    let sam = &mut swimmers[0];
    let day = today(sam, &country.swimmers).await;
    let id = form(sam.open(&path).await, "transfer-paid");
    sam.send(&id, &[("amount", "30"), ("date", &day)]).await;
    sites.wait(1).await;
    let day = today(hana, &town.hikers).await;
    follow(hana, BALANCE)
        .await
        .shows(200, "says it has paid $30");
    let id = form(hana, "transfer-arrived");
    hana.send(&id, &[("amount", "30"), ("date", &day)]).await;

    set_account(hana, hedy, &town.hikers, "Dale Bank").await;
    sites.wait(8 * DAY).await;
    hedy.open("/").await.shows(200, "bank account has changed");
    assert!(!country.club.stores("Dale Bank").await);
}
