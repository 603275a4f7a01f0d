//! An account holder can make every honest payment of a joint group on another site.

use harness::browser::form;
use harness::venture::books::{CONFIRM, PAY, follow, pay, today};
use harness::venture::{Backup, TERMS, Venture, at};
use serde_json::json;

use super::partner_checks::{
    UNCONFIRMED, funded, funded_with_votes_by_members, pay_shares, request_payment, summary,
};
use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY};

const CHECK: &str = "Check a joint payment";
const ABOVE: &str = "more than the rest";

/// Has two members confirm the payment whose card has this text.
pub(super) async fn confirm_twice(first: &mut Browser, second: &mut Browser, text: &str) {
    for member in [first, &mut *second] {
        follow(member, CHECK).await.shows(200, text).lacks(ABOVE);
        save_page(member, "to-check");
        member.send(&form(member, "confirm-payment"), &[]).await;
    }
    second.shows(200, "To pay").lacks(UNCONFIRMED);
}

pub(super) async fn record_fee(site: &Venture, treasurer: &mut Browser, amount: &str) {
    let day = today(treasurer, &site.venture).await;
    let fields = [
        ("amount", amount),
        ("income-for", "Fee"),
        ("date", day.as_str()),
    ];
    site.act(
        treasurer,
        &at(&site.venture, "books"),
        "record-charge",
        &fields,
    )
    .await;
}

#[tokio::test]
async fn a_discarded_or_disputed_charge_blocks_no_refund() {
    let (sites, (mut hikers, [mut sam, mut sue, mut sol])) = Box::pin(funded()).await;
    let TwoSites { town, country } = &sites;
    Box::pin(record_fee(country, &mut sam, "5")).await;
    sites.wait(1).await;
    let hana = follow(&mut hikers[0], CONFIRM).await;
    hana.send(&form(hana, "confirm-entry"), &[("button", "discard-entry")])
        .await;
    town.club.while_polling(hana.sign()).await;
    sites.wait(DAY).await;
    Box::pin(record_fee(country, &mut sam, "3")).await;
    sites.wait(1).await;
    Box::pin(town.leave(&town.hikers, &mut hikers, "$400")).await;
    let hana = follow(&mut hikers[0], CONFIRM).await;
    hana.send(&form(hana, "confirm-entry"), &[("button", "discard-entry")])
        .await;
    town.club.while_polling(hana.sign()).await;
    sites.wait(1).await;
    sam.open(&at(&country.swimmers, "books"))
        .await
        .shows(200, "also holds $600")
        .lacks("A claim of")
        .lacks("$3.33");

    confirm_twice(&mut sam, &mut sol, "We have recorded $600").await;
    pay(&mut sam, "Pay $400 to “Hikers”").await;
    sue.open("/")
        .await
        .shows(200, "was confirmed by Sam and Sol")
        .lacks(CHECK);
}

#[tokio::test]
pub(crate) async fn a_payment_that_passed_without_the_holder_needs_two_different_members() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(funded_with_votes_by_members()).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    request_payment(town, &mut hikers[0], &town.venture, "500").await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    sites.wait(15 * DAY).await;
    sites.wait(3 * DAY).await;
    country.set_connected(true).await;
    sites.wait(1).await;

    let [sam, sue, _] = &mut swimmers;
    let books = format!("/api/v1{}", at(&country.swimmers, "books"));
    let (_, status) = sam.api_get(&books).await;
    let payment = &status["to_check"][0];
    assert_eq!(status["unconfirmed"], json!([payment["heading"]]));
    let id = json!({ "id": payment["id"] });
    let steps = [
        (&*sam, "confirm"),
        (&*sam, "confirm"),
        (&*sam, "object"),
        (&*sue, "confirm"),
    ];
    for (member, step) in steps {
        let (code, _) = member
            .api_post(&format!("{books}/to-check/{step}"), &id)
            .await;
        assert_eq!(code, 200, "{step}");
        assert_eq!(member.api_get(&books).await.1["to_pay"], json!([]));
    }
    sam.open("/").await.lacks(CHECK).lacks(PAY);
    sam.open(&at(&country.swimmers, "books"))
        .await
        .shows(200, "Objection from Sam")
        .shows(200, "Confirmed by Sue");
    sam.send(&form(sam, "confirm-payment"), &[]).await;
    pay(sam, "Pay $500 to “Lakeside”").await;
}

#[tokio::test]
async fn a_refund_that_release_0_1_1_approved_needs_no_confirmation() {
    let (sites, (mut hikers, [mut sam, ..])) = Box::pin(funded()).await;
    let TwoSites { town, country } = &sites;
    Box::pin(town.leave(&town.hikers, &mut hikers, "$400")).await;
    sites.wait(1).await;
    sam.open("/").await.shows(200, CHECK).lacks(PAY);

    let approval = json!({ "id": "refund-1", "cause": "refund", "payee": town.hikers, "amount": "40000", "denom": "books~USD" });
    let stored = json!({ "payer": country.venture, "path": [], "approval": approval, "held": "0" });
    let proxy = &country.venture;
    let insert = format!(
        "INSERT INTO link_evidence VALUES ('{proxy}', 'approved', 'refund-1', 0, '{stored}', 1)"
    );
    let insert = sqlx::raw_sql(sqlx::AssertSqlSafe(insert));
    let config = &country.club.config;
    if let Some(url) = &config.postgres {
        let db = sqlx::PgPool::connect(&url.0).await.unwrap();
        insert.execute(&db).await.unwrap();
    } else {
        let file = config.database.with_extension("pages.sqlite");
        let db = sqlx::SqlitePool::connect(file.to_str().unwrap()).await;
        insert.execute(&db.unwrap()).await.unwrap();
    }
    let _country = Box::pin(sites.country.restarted(async |_, _| {})).await;
    pay(&mut sam, "Pay $400 to “Hikers”").await;
}

#[tokio::test]
async fn shares_that_the_holder_lost_in_a_restore_cause_only_a_warning() {
    let (mut sites, mut members) = Box::pin(TwoSites::with_clubs()).await;
    let terms = [&TERMS[..], &[("holder", "1")]].concat();
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    let mut backup = Backup::default();
    sites.country = Box::pin(sites.country.backed_up(&mut backup)).await;
    Box::pin(pay_shares(&sites, &mut members)).await;
    let sites = Box::pin(restore_holder(sites, &backup)).await;

    request_payment(&sites.town, &mut members.0[0], &sites.town.venture, "50").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let sam = follow(&mut members.1[0], PAY).await;
    sam.shows(200, ABOVE).lacks(UNCONFIRMED);
    pay(sam, "Pay $50 to “Lakeside”").await;
}

#[tokio::test]
async fn a_vote_that_the_holder_lost_in_a_restore_and_cast_again_counts() {
    let (mut sites, mut members) = Box::pin(funded()).await;
    request_payment(&sites.town, &mut members.0[0], &sites.town.venture, "50").await;
    sites.wait(1).await;
    let mut backup = Backup::default();
    sites.country = Box::pin(sites.country.backed_up(&mut backup)).await;
    sites
        .country
        .decide(&sites.country.swimmers, &mut members.1, "yes")
        .await;
    sites.wait(1).await;
    let sites = Box::pin(restore_holder(sites, &backup)).await;

    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    pay(&mut members.1[0], "Pay $50 to “Lakeside”").await;
}

#[tokio::test]
async fn the_holders_own_share_goes_to_another_holder_only_if_two_members_confirm_it() {
    let (mut sites, mut members) = Box::pin(TwoSites::with_clubs()).await;
    let terms = [&TERMS[..], &[("holder", "1")]].concat();
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    let TwoSites { town, country } = &sites;
    let mut lying = json!(town.shared_page().await);
    summary(&mut lying, &town.venture)["joint_books"]["account_holder"] = json!(town.hikers);
    country.set_connected(false).await;
    country.accept_json(&lying.to_string()).await;

    let books = at(&country.swimmers, "books");
    let [sam, sue, _] = &mut members.1;
    for member in [&mut *sam, sue] {
        member
            .open(&books)
            .await
            .shows(200, "now names another holder")
            .lacks("form-pay-share");
        member.send(&form(member, "confirm-payment"), &[]).await;
    }
    sam.open(&books)
        .await
        .shows(200, "form-pay-share")
        .lacks(UNCONFIRMED);
}

async fn restore_holder(mut sites: TwoSites, backup: &Backup) -> TwoSites {
    sites.town.set_connected(false).await;
    sites.country = Box::pin(sites.country.restored(backup)).await;
    sites.town.set_connected(true).await;
    sites.wait(1).await;
    sites
}
