//! Joint books with a treasurer in office, in a federation, and in a joint group that began without any.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::books::{
    CONFIRM, PAY_SHARE, assert_balance, assert_bank_agrees, assert_plain, follow,
};
use harness::venture::{Venture, at};
use serde_json::json;

use super::{Browser, ethereum};

/// Gives a group without a currency its books, as a program would: with a first entry of $1,000.
async fn open_books(site: &Venture, group: &str, [recorder, confirmer]: [&str; 2]) {
    let club = &site.club;
    let reference = format!("private:{}", "07".repeat(32));
    let entry = json!({ "amount": { "denom": "books~USD", "amount": "100000" }, "reference": reference, "reversal": false });
    for (name, message) in [(recorder, "record_entry"), (confirmer, "confirm_entry")] {
        let wallet = ethereum(name);
        let wanted = json!({ "wallet": wallet.address(), "act": { message: entry } });
        let (_, form) = club
            .world
            .post(
                &club.relay,
                &format!("/api/v1/groups/{group}/order-form"),
                &wanted,
            )
            .await;
        let digest = hex::decode(form["digest"].as_str().unwrap()).unwrap();
        let signature = wallet.sign_digest(&digest.try_into().unwrap()).unwrap();
        let mut order = form["order"].clone();
        order["signatures"] =
            json!([{ "wallet": wallet.address(), "signature": hex::encode(signature) }]);
        let (status, answer) = club
            .world
            .post(
                &club.relay,
                &format!("/api/v1/groups/{group}/orders"),
                &order,
            )
            .await;
        assert_eq!(status, 202, "{answer}");
        club.world
            .final_receipt(&club.relay, answer["receipt"].as_str().unwrap())
            .await;
        site.wait(1).await;
    }
}

async fn assert_refused(member: &mut Browser, group: &str) {
    let income = [
        ("amount", "5"),
        ("income-for", "Tickets"),
        ("date", "2026-01-01"),
    ];
    member
        .open(&at(group, "books"))
        .await
        .lacks("form-record-income");
    member
        .send("record-income", &income)
        .await
        .shows(403, "Only the treasurer");
}

#[tokio::test]
async fn any_member_acts_for_a_partner_without_a_treasurer() {
    let (site, _, [mut sam, mut sue, _]) = Venture::running().await;
    site.resign(&mut sam, &site.swimmers, "treasurer").await;
    site.complete(&mut sue, PAY_SHARE, "pay-share").await;
    sam.open("/").await.lacks(PAY_SHARE).lacks(CONFIRM);
}

#[tokio::test]
async fn only_a_partners_treasurer_acts_for_it() {
    let (site, _, [mut sam, mut sue, _]) = Venture::running().await;
    sue.open("/").await.lacks(PAY_SHARE);
    assert_refused(&mut sue, &site.venture).await;
    assert_refused(&mut sue, &site.swimmers).await;
    site.complete(&mut sam, PAY_SHARE, "pay-share").await;
    sue.open(&at(&site.venture, "treasury"))
        .await
        .shows(200, "Swimmers recorded $200")
        .lacks("form-discard");
}

#[tokio::test]
async fn a_ventures_account_holder_also_holds_its_federations_money() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    let (club, mut rowers) = site.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
    let terms = [
        ("name", "Lake League"),
        ("share", "90"),
        ("partner-1", "Summer Committee"),
        ("share-1", "60"),
        ("holder", "1"),
    ];
    let plan = site.plan(&mut rowers[0], &club, &terms).await;
    site.agree(&mut hikers[0], &plan.links[0]).await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&club, &mut rowers, "yes").await;
    rowers[0]
        .open("/")
        .await
        .lacks(PAY_SHARE)
        .lacks("waiting for transfer");
    rowers[0].open(&at(&club, "books")).await.lacks("$90");
    site.pass_jointly(&mut hikers, &mut swimmers).await;
    let league = Venture::started(&mut rowers[0], &plan).await;

    swimmers[0].open("/").await.lacks(PAY_SHARE);
    assert_refused(&mut swimmers[0], &league).await;
    for (task, kind) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
        site.complete(&mut rowers[0], task, kind).await;
        site.complete(&mut hikers[0], task, kind).await;
    }
    assert_balance(&mut swimmers[0], &league, "$150").await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "90.00", "1290.00").await;

    // The venture has $540. The Swimmers' third of it moves together with the federation's $150.
    site.leave(&site.hikers, &mut hikers, "$360").await;
    let accept = "Confirm that a venture&#39;s money has arrived";
    follow(&mut swimmers[0], accept)
        .await
        .shows(200, "must transfer $330");
    site.complete(&mut swimmers[0], accept, "accept-handover")
        .await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "-330.00", "960.00").await;
    assert_bank_agrees(&mut swimmers[0], &site.swimmers, "330.00", "1130.00").await;
}

#[tokio::test]
pub(crate) async fn an_existing_joint_group_starts_books_by_a_decision() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (mill, mut millers) = site
        .found(
            "/found/group",
            &[("name", "Mill"), ("currency", "")],
            ["Mia", "Max", "Mo"],
        )
        .await;
    let (farm, mut farmers) = site.add_club("Farm", ["Fay", "Fin", "Flo"]).await;
    let plan = site
        .plan(
            &mut millers[0],
            &mill,
            &[("name", "Bread"), ("partner-1", "Farm")],
        )
        .await;
    site.agree(&mut farmers[0], &plan.links[0]).await;
    site.agree(&mut millers[0], &plan.page).await;
    site.decide(&mill, &mut millers, "yes").await;
    site.decide(&farm, &mut farmers, "yes").await;
    let joint = Venture::started(&mut millers[0], &plan).await;
    let start = at(&joint, "books/start");
    farmers[0]
        .open(&start)
        .await
        .shows(409, "in the same currency");

    open_books(&site, &mill, ["Mia", "Max"]).await;
    farmers[0]
        .open(&at(&joint, "treasury"))
        .await
        .shows(200, &start);
    let terms = [
        ("books-holder", farm.as_str()),
        ("amount", "100"),
        ("books-split", "equal"),
    ];
    site.act(&mut farmers[0], &start, "review", &terms).await;
    site.decide(&mill, &mut millers, "yes").await;
    site.pass_in(&farm, &mut farmers).await;
    let money = follow(&mut millers[0], "Your group is asked to pay in more").await;
    assert_plain(
        money
            .shows(200, "In the account of Farm")
            .shows(200, "asks “Mill” to pay in $50"),
    );
    site.record_tickets(&mut farmers[0], &joint, "30").await;
    site.complete(&mut millers[0], CONFIRM, "confirm-entry")
        .await;
    assert_balance(&mut millers[0], &joint, "$30").await;
}
