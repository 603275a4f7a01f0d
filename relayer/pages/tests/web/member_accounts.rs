//! The pages of members' accounts. Eve is the treasurer.

use harness::browser::upload;
use serde_json::json;

use super::books_steps::{Books, column};
use super::transfer::{IMPORT, new_host};
use super::{Browser, between, ethereum};

const REASON: (&str, &str) = ("correction-reason", "As <b>agreed");

async fn with_dues() -> Books {
    let books = Books::new().await;
    let rate = json!({ "amount": 12_000, "every": "year", "first_day": "2026-01-01" });
    let dues = json!({ "rate": rate, "bank_details": "111 222 333" });
    books.post("Eve", "books/dues", dues).await;
    books
}

/// Credits the first row of the statement that names a member.
pub(super) async fn accept_suggestion(treasurer: &mut Browser) {
    let value = between(&treasurer.html, "name=\"suggestion\" value=\"", "\"").to_owned();
    treasurer
        .send("accept-payer", &[("suggestion", value.as_str())])
        .await;
}

async fn owed(books: &Books) -> serde_json::Value {
    column(&books.get("Eve", "books/accounts").await["items"], "owed")
}

#[tokio::test]
async fn a_member_sees_her_debt_how_to_pay_and_the_reason_for_a_correction() {
    let mut books = with_dues().await;
    let [account, dues, money] =
        ["dues/accounts/2", "dues", "treasury"].map(|page| books.coop.at(page));
    let half = [
        ("dues-period", "2026-01-01"),
        ("charge-amount", "60"),
        REASON,
    ];
    let eve = books.coop.eve.open(&account).await;
    eve.send("change-charge", &half)
        .await
        .shows(200, "Ada Quill owes €60");
    let stale = [
        ("balance-change", "arrears"),
        ("amount", "5"),
        ("version", "0"),
        REASON,
    ];
    eve.send("change-balance", &stale)
        .await
        .shows(409, "have just changed");
    let weekly = [
        ("own-amount", "2"),
        ("dues-every", "week"),
        ("dues-from", "2027-01-01"),
        REASON,
    ];
    eve.send("own-rate", &weekly).await.shows(200, "€2 a week");
    eve.open(&dues)
        .await
        .send("opening-arrears", &[("dues-parts", "Bo March: 30"), REASON])
        .await
        .shows(422, "is called “Bo March”");
    eve.send(
        "opening-arrears",
        &[("dues-parts", "bo marsh\t30\n4: 7.50"), REASON],
    )
    .await
    .shows(200, "is saved");
    assert_eq!(
        owed(&books).await,
        json!(["12000", "6000", "15000", "12750"])
    );

    let [ada, bo, cy] = &mut books.members;
    bo.open("/")
        .await
        .shows(200, "Your account has been corrected");
    ada.open("/")
        .await
        .shows(200, "An individual rate of €2 a week applies");
    ada.open(&money)
        .await
        .shows(200, "You owe €60")
        .shows(200, "data-value=\"111 222 333\"")
        .shows(200, "data-value=\"RF")
        .shows(200, "data-value=\"60.00\"");
    super::remote_steps::save_page(ada, "money-with-dues");
    ada.open(&account)
        .await
        .shows(200, "agreed")
        .lacks("<b>")
        .lacks("form-change-charge");
    cy.open(&account).await.shows(403, "officers");
}

#[tokio::test]
pub(crate) async fn a_suggestion_takes_one_click_before_or_after_recording() {
    let mut books = with_dues().await;
    let [statement, review] = ["statement", "dues/review"].map(|page| books.coop.at(page));
    books
        .import_rows(&["2026-01-01,Ada Quill,120.00", "2026-01-01,MARSH BO,240.00"])
        .await;
    let eve = books
        .coop
        .eve
        .open(&statement)
        .await
        .shows(200, "Credit to Ada Quill");
    accept_suggestion(eve).await;
    eve.shows(200, "dues from Ada Quill");
    books.enter("books/statement/record", json!({})).await;

    let eve = books
        .coop
        .eve
        .open(&review)
        .await
        .shows(200, "Count as €240 of dues from Bo Marsh");
    let value = between(&eve.html, "name=\"credit\" value=\"", "\"").replace("&#34;", "\"");
    eve.send("answer-payment", &[("credit", value.as_str())])
        .await
        .shows(200, "no such payments");
    let id = books.get("Eve", "books/member-payments").await["items"][0]["id"].take();
    let page = books
        .coop
        .at(&format!("dues/payments/{}", id.as_str().unwrap()));
    let parts = [("dues-parts", "Bo Marsh (3): 120\nCy Nunez: 100"), REASON];
    books
        .coop
        .eve
        .open(&page)
        .await
        .send("split-payment", &parts)
        .await
        .shows(200, "is saved");
    assert_eq!(owed(&books).await, json!(["12000", "0", "0", "2000"]));
    books.members[0].open(&page).await.shows(403, "officers");
}

#[tokio::test]
pub(crate) async fn earlier_shares_need_a_second_member_and_stakes_must_be_switched_on() {
    let mut books = with_dues().await;
    let [capital, dues, money] =
        ["dues/capital", "dues", "treasury"].map(|page| books.coop.at(page));
    let about = books.coop.at("about");
    let offer = "Keep a register of the shares";
    books
        .coop
        .eve
        .open(&about)
        .await
        .shows(200, offer)
        .lacks("Collect a regular payment");
    let shares = [("capital-parts", "Ada Quill: 500"), REASON];
    books
        .coop
        .eve
        .open(&capital)
        .await
        .send("opening-capital", &shares)
        .await
        .shows(200, "once a second member");
    books.members[1]
        .open(&dues)
        .await
        .shows(200, "Ada Quill: add €500 of share capital");
    // Without his office, Bo is still asked, but isn't told whose account it is.
    let chair = [("role", "chair")];
    books
        .coop
        .act(&mut books.members[1], "do/resign", "review", &chair)
        .await;
    let id = books.get("Bo", "books/corrections").await["items"][0]["id"].to_string();
    let bo = books.members[1]
        .open(&dues)
        .await
        .shows(200, "add €500 of share capital")
        .lacks("Quill");
    bo.send(
        &format!("confirm-correction{id}"),
        &[("correction", id.as_str())],
    )
    .await
    .shows(200, "is saved");
    assert_eq!(books.balance().await, "0");
    books.members[0]
        .open(&money)
        .await
        .shows(200, "share capital is €500")
        .lacks("funding/pay-in");

    books.coop.eve.open(&about).await.lacks(offer);
    let eve = books.coop.eve.open(&capital).await.shows(200, "Ada Quill");
    eve.send("stakes-on", &[])
        .await
        .shows(200, "funding/pay-in");
}

#[tokio::test]
async fn an_archive_of_the_last_release_brings_the_same_debts() {
    let books = Books::new().await;
    books.income(2_000, "2025-12-20", Some(2)).await;
    books.income(5_000, "2026-01-01", Some(3)).await;
    let mut archive = books.get("Eve", "archive").await;
    let rate = json!({ "amount": 12_000, "every": "year", "first_day": "2026-01-01" });
    let plan = json!({ "rates": [rate], "bank_details": "", "counts_from": "2026-01-01", "set_by": 1, "set_at": 1 });
    archive["books_settings"] = json!([{ "name": "dues", "value": plan.to_string() }]);

    let (_host, mut eve) = Box::pin(new_host(&books.coop, &ethereum("Eve").address())).await;
    upload(&mut eve, &IMPORT, &archive.to_string()).await;
    let (_, arrears) = eve.api_get(&books.coop.api("books/arrears")).await;
    assert_eq!(
        column(&arrears["items"], "owed"),
        json!(["12000", "12000", "7000", "12000"])
    );
    eve.open(&books.coop.at("dues/review"))
        .await
        .shows(200, "Count as €20 of dues from Ada Quill");
}

#[tokio::test]
async fn a_new_rate_is_suggested_from_the_members_next_due_day() {
    let mut books = with_dues().await;
    let account = books.coop.at("dues/accounts/2");
    let assert_suggests = |treasurer: &Browser, form: &str, day: &str| {
        let html = between(&treasurer.html, &format!("id=\"form-{form}\""), "</form>");
        assert!(html.contains(&format!("value=\"{day}\"")), "{html}");
    };
    let eve = books.coop.eve.open(&account).await;
    assert_suggests(eve, "own-rate", "2027-01-01");
    let own = [
        ("own-amount", "200"),
        ("dues-every", "year"),
        ("dues-from", "2026-02-01"),
        REASON,
    ];
    eve.send("own-rate", &own).await.shows(200, "€200 a year");
    for form in ["own-rate", "usual-rate"] {
        assert_suggests(eve, form, "2026-02-01");
    }
}
