//! Co-ops that vote through delegates, their dues, and the federation's officers.

use serde_json::{Value, json};

use super::valley::{BAKERY, BANK, HIKERS, MILL, Valley, assert_refused, sign_prepared};
use crate::remote_steps::save_page;
use crate::{DAY, between};

const REPLACE: &str = "federation/replace?account=4";
const DIRK: [(&str, &str); 3] = [
    ("coop-name", "Bakery"),
    ("delegate-name", "Dirk"),
    ("newcomer-email", "dirk@example.org"),
];
const FIRST_DEBTS: [&str; 3] = ["Bakery 30000", "Hikers 12000", "Mill 12000"];

fn bakery_delegate(account: Option<u32>) -> Value {
    json!({ "invite_delegate": { "coop": "Bakery", "delegate": "Dirk", "email": "dirk@example.org", "account": account } })
}

#[tokio::test]
async fn coops_owe_different_dues_and_one_that_leaves_gets_nothing_back() {
    let (site, mut valley, ..) = Valley::founded().await;
    assert_eq!(site.view(&valley.address).await.proposals, 0);
    assert_eq!(valley.debts().await, FIRST_DEBTS);
    let [page, others_account, leave, money] =
        ["federation", "dues/accounts/5", "do/leave", "treasury"].map(|page| valley.at(page));
    let reference = valley.reference(BAKERY).await;
    let dana = &mut valley.delegates[0];
    dana.open("/").await.shows(200, "Pay your dues");
    dana.open(&page)
        .await
        .shows(200, "Bakery owes $300")
        .shows(200, BANK)
        .shows(200, &reference);
    save_page(dana, "federation");
    dana.open(&others_account).await.shows(403, "");

    valley
        .correct(json!({ "charge": { "account": HIKERS, "first_day": "2026-01-01", "amount": 0 } }))
        .await;
    valley
        .record(
            &site,
            json!({ "amount": 12_000, "description": "Dues", "payer": MILL }),
        )
        .await;
    site.act(&mut valley.delegates[1], &leave, "review", &[])
        .await;
    valley
        .tess
        .open("/")
        .await
        .shows(200, "Mill has left the federation");
    valley.tess.open(&money).await.shows(200, "$6,120");
    site.wait(366 * DAY).await;
    assert_eq!(valley.debts().await, ["Bakery 60000", "Hikers 12000"]);
}

#[tokio::test]
async fn one_proposal_readmits_a_coop_that_left_and_it_keeps_its_account() {
    let (site, mut valley, ..) = Valley::founded().await;
    let route = valley.api("federation/proposal");
    let page = valley.at("federation");
    let reference = valley.reference(BAKERY).await;
    let again = bakery_delegate(Some(BAKERY));
    assert_refused(
        &valley.cora,
        &route,
        bakery_delegate(None),
        "coop-is-member",
    )
    .await;
    assert_refused(
        &valley.cora,
        &route,
        bakery_delegate(Some(2)),
        "coop-unknown",
    )
    .await;
    assert_refused(
        &valley.cora,
        &route,
        again.clone(),
        "delegate-needs-handover",
    )
    .await;
    let leave = valley.at("do/leave");
    site.act(&mut valley.delegates[0], &leave, "review", &[])
        .await;
    valley.propose(&site, REPLACE, &DIRK).await;
    assert_refused(&valley.tess, &route, again.clone(), "delegate-proposed").await;
    valley.agree(&site, 1).await;
    assert_refused(&valley.tess, &route, again, "delegate-invited").await;
    assert_eq!(
        valley.coops().await,
        ["Bakery invited", "Hikers delegate", "Mill delegate"]
    );

    let mut dirk = valley.welcome(&site, 2, "Dirk").await;
    assert_eq!(site.view(&valley.address).await.electorate.seats, 3);
    assert_eq!(valley.debts().await, FIRST_DEBTS);
    // The Bakery's standing order still has its first number.
    valley
        .record(
            &site,
            json!({ "amount": 10_000, "description": reference, "payer": BAKERY }),
        )
        .await;
    dirk.open(&page)
        .await
        .shows(200, "Bakery owes $200")
        .shows(200, &reference);
    site.wait(366 * DAY).await;
    assert_eq!(
        valley.debts().await,
        ["Bakery 50000", "Hikers 24000", "Mill 24000"]
    );
}

#[tokio::test]
async fn a_coop_keeps_its_account_after_a_resignation_and_an_unused_invitation() {
    let (site, mut valley, ..) = Valley::founded().await;
    let leave = valley.at("do/leave");
    site.act(&mut valley.delegates[0], &leave, "review", &[])
        .await;
    valley.propose(&site, REPLACE, &DIRK).await;
    valley.agree(&site, 1).await;
    site.wait(91 * DAY).await;
    valley
        .cora
        .open("/")
        .await
        .shows(200, "Bakery has no delegate");

    let route = valley.api("federation/proposal");
    sign_prepared(&site, &valley.cora, &route, bakery_delegate(Some(BAKERY))).await;
    valley.agree(&site, 1).await;
    valley.welcome(&site, 3, "Dirk").await;
    assert_eq!(
        valley.coops().await,
        ["Bakery delegate", "Hikers delegate", "Mill delegate"]
    );
    assert_eq!(valley.debts().await, FIRST_DEBTS);
}

#[tokio::test]
pub(crate) async fn a_later_coop_owes_dues_and_a_later_officer_has_neither_dues_nor_a_vote() {
    let (site, mut valley, ..) = Valley::founded().await;
    let [page, admit] = ["federation", "federation/admit"].map(|page| valley.at(page));
    let officer = [("name", "Sela"), ("newcomer-email", "sela@example.org")];
    valley.propose(&site, "federation/officer", &officer).await;
    valley.agree(&site, 0).await;
    let mut sela = valley.welcome(&site, 2, "Sela").await;
    sela.open(&admit).await.shows(403, "");
    valley
        .cora
        .open("/")
        .await
        .shows(200, "Sela has joined, and can now be appointed");
    valley.cora.open(&page).await.shows(200, "Appoint Sela");
    let appointment = [
        ("title", "Our secretary"),
        ("seat", "7"),
        ("role", "secretary"),
    ];
    valley.propose(&site, "propose/appoint", &appointment).await;
    valley.agree(&site, 0).await;

    let mut farm = [
        ("coop-name", "Farm"),
        ("delegate-name", "Finn"),
        ("newcomer-email", "finn"),
    ];
    sela.open(&admit)
        .await
        .send("review", &farm)
        .await
        .shows(422, "value=\"Farm\"");
    farm[2].1 = "finn@example.org";
    valley.propose(&site, "federation/admit", &farm).await;
    valley.agree(&site, 0).await;
    assert!(valley.coops().await.contains(&"Farm invited".to_owned()));
    valley.welcome(&site, 3, "Finn").await;
    assert_eq!(site.view(&valley.address).await.electorate.seats, 4);
    assert_eq!(
        valley.debts().await,
        ["Bakery 30000", "Farm 12000", "Hikers 12000", "Mill 12000"]
    );

    let stranger = site.signed_in("Mallory").await;
    assert_eq!(
        stranger.api_get(&valley.api("federation/members")).await.0,
        403
    );
}

#[tokio::test]
async fn all_see_the_officers_and_the_usual_dues_and_only_officers_see_each_debt() {
    let (_site, mut valley, ..) = Valley::founded().await;
    let page = valley.at("federation");
    let route = valley.api("federation/members");
    valley
        .tess
        .open(&page)
        .await
        .shows(200, "Its dues are $300 a year. It owes $300.")
        .shows(200, "Its dues are $120 a year. It owes $120.");
    save_page(&valley.tess, "federation-treasurer");
    let (_, coops) = valley.tess.api_get(&route).await;
    assert_eq!(coops["items"][0]["rate"]["amount"], 30_000);
    assert_eq!(coops["items"][0]["owed"], 30_000);

    let milo = valley.delegates[1].open(&page).await;
    milo.shows(200, "Each co-op pays $120 a year").lacks("$300");
    let officers = between(&milo.html, "id=\"officers\"", "</section>");
    assert!(officers.contains("Tess") && officers.contains("Cora"));
    assert!(!milo.api_get(&route).await.1.to_string().contains("30000"));
}
