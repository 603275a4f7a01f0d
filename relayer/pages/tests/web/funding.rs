//! Members' own money in the books: shares, funding rounds, leaving, and a committee's budget.

use folkmoot_group::msg::SubgroupView;
use harness::browser::{form, upload};
use serde_json::json;

use super::books::{DUES, confirm};
use super::coop::Coop;
use super::{Browser, DAY, between};

const IMPORT: [(&str, &str); 1] = [("form", "import-statement")];

/// Returns the markup of a label and its amount.
fn row(label: &str, amount: &str) -> String {
    format!("{label}</span> <strong class=\"num\">{amount}<")
}

/// Lets the relayer send one step for each of several members.
async fn settle(coop: &Coop) {
    for _ in 0..5 {
        coop.wait(1).await;
    }
}

/// Presses a button on the first waiting stake that has this form.
async fn answer(coop: &Coop, member: &mut Browser, kind: &str) {
    let id = form(member.open(&coop.at("treasury")).await, kind);
    member.path = coop.at("funding/waiting");
    member.send(&id, &[]).await;
    coop.club.while_polling(member.sign()).await;
}

async fn mark_all_paid(coop: &mut Coop) {
    let books = coop.at("books");
    while coop.eve.open(&books).await.html.contains("form-mark-paid") {
        let mark = form(&coop.eve, "mark-paid");
        coop.eve
            .send(&mark, &[("bank-reference", "TX")])
            .await
            .shows(200, "Marked as paid");
    }
}

/// Imports a statement with these amounts, all on the day of the latest block.
async fn reconcile<'c>(coop: &'c mut Coop, amounts: &[i64]) -> &'c mut Browser {
    let now = coop.club.world.now().await;
    let day = jiff::Timestamp::from_second(now.cast_signed())
        .unwrap()
        .strftime("%Y-%m-%d")
        .to_string();
    let mut statement = "Date,Text,Amount,Balance".to_owned();
    let mut balance = 0;
    for amount in amounts {
        balance += amount;
        statement += &format!("\n{day},Transfer,{amount}.00,{balance}.00");
    }
    let books = coop.at("books");
    upload(coop.eve.open(&books).await, &IMPORT, &statement).await
}

#[tokio::test]
pub(crate) async fn a_round_pays_a_supplier_and_a_funder_leaves_with_what_is_hers() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let money = coop.at("treasury");
    let [ada, bo, _] = &mut members;
    let paying_in = |amount, for_round| [("amount", amount), ("for-round", for_round)];
    ada.open(&coop.at("do/stake"))
        .await
        .send("review", &paying_in("10", "11"))
        .await
        .shows(422, "at most €10");
    coop.act(ada, "funding/pay-in", "review", &paying_in("6000", "4000"))
        .await;
    bo.open(&money).await.shows(200, "funding/pay-in");
    coop.act(bo, "funding/pay-in", "review", &paying_in("3000", "3000"))
        .await;
    reconcile(&mut coop, &[6000, 3000])
        .await
        .lacks("form-record-missing");

    coop.eve.open("/").await.shows(200, "Start a funding round");
    bo.open(&coop.at("propose/cycle"))
        .await
        .shows(200, "€7,000")
        .shows(200, "Nobody has confirmed that €6,000");
    let ends_on = between(between(&bo.html, "name=\"ends-on\"", ">"), "value=\"", "\"").to_owned();
    coop.act(bo, "funding/round", "review", &[("ends-on", &ends_on)])
        .await;
    let proposal = coop.passes(&mut members, "").await;
    coop.eve
        .open(&proposal)
        .await
        .shows(200, "that Ada Quill has paid in €6,000");
    let request = [
        ("title", "Raised beds"),
        ("amount", "3500"),
        ("supplier", "Timber Yard"),
    ];
    coop.act(
        &mut members[1],
        "payments/new?payee=supplier",
        "review",
        &request,
    )
    .await;
    coop.passes(&mut members, "").await;

    let ada = &mut members[0];
    ada.open(&money)
        .await
        .shows(200, "€3,500 spent")
        .shows(200, "Of €7,000 committed")
        .shows(200, &row("Yours to take back", "€2,000"));
    let (_, data) = ada.api_get("/api/v1/my-data").await;
    assert_eq!(data["groups"][0]["money"]["free"], "200000");
    assert_eq!(data["groups"][0]["stakes"][0]["free"], "200000");
    ada.open(&coop.at("do/leave"))
        .await
        .shows(200, "will owe you €4,000")
        .shows(200, "needs your bank details");
    coop.act(
        ada,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    coop.act(ada, "funding/take-back", "review", &[("amount", "500")])
        .await;
    coop.act(ada, "do/leave", "review", &[]).await;
    settle(&coop).await;
    ada.open(&money).await.shows(403, "For members only");
    ada.open("/").await.shows(200, "You are still owed €4,000");
    ada.open(&coop.at("own-money"))
        .await
        .shows(200, &row("transfer", "€2,000"))
        .lacks("Marsh")
        .lacks("Raised beds");
    let books = coop.at("books");
    coop.eve
        .open(&books)
        .await
        .shows(200, "Pay €500 to Ada Quill")
        .shows(200, "Pay €1,500 to Ada Quill")
        .shows(200, "DE89 3704");
    mark_all_paid(&mut coop).await;
    reconcile(&mut coop, &[6000, 3000, -3500, -500, -1500])
        .await
        .shows(200, "The books agree with the bank: €3,500");

    coop.wait(180 * DAY).await;
    settle(&coop).await;
    coop.eve
        .open(&books)
        .await
        .shows(200, "Pay €2,000 to Ada Quill")
        .shows(200, "Pay €1,500 to Bo Marsh");
    mark_all_paid(&mut coop).await;
    ada.open("/").await.lacks("still owed");
    let export = format!("{books}?table=books&format=csv");
    coop.eve
        .open(&export)
        .await
        .shows(200, "\"stake\",\"Ada Quill\"")
        .shows(200, "\"repayment\",\"Bo Marsh\"");
}

#[tokio::test]
pub(crate) async fn every_member_is_told_of_a_share_and_a_contested_one_needs_a_vote() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let money = coop.at("treasury");
    let [ada, bo, cy] = &mut members;
    coop.act(ada, "funding/pay-in", "review", &[("amount", "100")])
        .await;
    ada.open(&money).await.lacks("form-confirm-stake");
    let mut eve = coop.eve.copy_for(&coop.club.relay);
    eve.open("/").await.shows(200, "money has arrived");
    answer(&coop, &mut eve, "confirm-stake").await;
    cy.open("/")
        .await
        .shows(200, "Ada Quill paid in €100. It counts");
    let mail = coop.club.mail().await.concat();
    assert!(mail.contains("unless a member contests it"), "{mail}");
    coop.wait(7 * DAY).await;
    ada.open(&money)
        .await
        .shows(200, &row("Yours to take back", "€100"));

    coop.act(
        &mut eve,
        "funding/record",
        "review",
        &[("seat", "3"), ("amount", "900")],
    )
    .await;
    answer(&coop, cy, "contest-stake").await;
    coop.wait(7 * DAY).await;
    bo.open(&money)
        .await
        .shows(200, "Cy Núñez has contested it")
        .shows(200, &row("Yours to take back", "€0"));
    coop.act(bo, "funding/accept?member=3", "review", &[]).await;
    coop.passes(&mut members, "").await;
    let bo = &mut members[1];
    bo.open(&money)
        .await
        .shows(200, &row("Yours to take back", "€900"))
        .lacks("seat~3</strong>");
    let step = json!({ "step": { "commit": { "amount": 90_001 } } });
    let (status, refusal) = bo.api_post(&coop.api("books/stakes"), &step).await;
    assert_eq!(status, 400, "{refusal}");
    coop.act(bo, "funding/commit", "review", &[("amount", "400")])
        .await;
    coop.eve
        .open(&money)
        .await
        .shows(200, "€400 is committed to the next funding round");
}

/// Has the members found a committee of Ada and Bo with €200, and returns its address once the site serves it.
async fn found_committee(coop: &Coop, members: &mut [Browser]) -> String {
    let fields = [
        ("name", "Fair"),
        ("committee-2", "on"),
        ("committee-3", "on"),
        ("committee-budget", "200"),
        ("committee-ends", "2026-03-01"),
        ("denom", "books~EUR"),
    ];
    coop.act(&mut members[0], "propose/committee", "review", &fields)
        .await;
    coop.passes(members, "").await;
    let world = &coop.club.world;
    let query = json!({ "subgroups": {} });
    let all: Vec<SubgroupView> = world.client.smart(&coop.group, &query).await.unwrap();
    let path = format!("/api/v1/groups/{}/books", all[0].group);
    let is_served = async || members[0].api_get(&path).await.0 == 200;
    coop.club
        .while_polling(world.until("it is served", is_served))
        .await;
    all[0].group.clone()
}

#[tokio::test]
async fn the_parents_treasurer_pays_for_a_committee_and_gets_the_rest_back() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut members[1]).await;
    coop.act(
        &mut members[0],
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    let committee = found_committee(&coop, &mut members).await;
    let books = coop.at("books");
    coop.eve
        .open(&books)
        .await
        .shows(200, "also holds €200")
        .shows(200, "No approved payment is waiting")
        .lacks("We owe");

    let parent = std::mem::replace(&mut coop.group, committee);
    members[0]
        .open(&coop.at("books"))
        .await
        .shows(200, "bank account of “Corner Shop”")
        .lacks("form-record-income");
    members[0]
        .open(&coop.at("treasury"))
        .await
        .shows(200, "€200")
        .lacks("funding/pay-in");
    coop.act(
        &mut members[0],
        "payments/new",
        "review",
        &[("title", "Posters"), ("amount", "80")],
    )
    .await;
    coop.passes(&mut members[..2], "").await;
    // These wait for the key notice, because they would replace the details in the parent.
    let stolen = [("bank-details", "A thief")];
    coop.act(&mut members[0], "bank-details", "review", &stolen)
        .await;
    coop.group = parent;
    coop.eve
        .open(&books)
        .await
        .shows(200, "Pay €80")
        .shows(200, "DE89 3704");
    mark_all_paid(&mut coop).await;

    coop.wait(40 * DAY).await;
    settle(&coop).await;
    let money = coop.at("treasury");
    coop.eve
        .open(&money)
        .await
        .shows(200, "€220")
        .shows(200, "Unspent budget");
    coop.eve
        .open(&books)
        .await
        .lacks("also holds")
        .lacks("owes us");
    let statement =
        "Date,Text,Amount,Balance\n2026-01-01,Dues,300.00,300.00\n2026-01-28,Posters,-80.00,220.00";
    upload(&mut coop.eve, &IMPORT, statement)
        .await
        .shows(200, "The books agree with the bank: €220");

    let metrics = coop.club.relay.metrics().text().unwrap();
    let series = r#"folkmoot_duties_done_total{kind="settle_books"} "#;
    let runs: u64 = between(&metrics, series, "\n").parse().unwrap();
    assert_eq!(runs, 1, "one job returns the budget");
}
