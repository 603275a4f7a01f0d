//! The year's report against the bank, also once the year is long past.

use harness::venture::books::today;
use serde_json::{Value, json};

use super::DAY;
use super::books_steps::{Books, column};
use super::remote_steps::save_page;

/// Lets time pass, during which Eve and Bo keep their sessions.
async fn wait(books: &mut Books, days: u64) {
    for _ in 0..days / 20 {
        books.coop.wait(20 * DAY).await;
        books.coop.eve.open("/account").await;
        books.members[1].open("/account").await;
    }
}

fn figures(report: &Value) -> Value {
    let bank = &report["bank"];
    json!([
        report["closing_balance"],
        bank["unpaid"],
        bank["in_transit"],
        bank["expected_balance"],
        bank["statement"]["bank_balance"]
    ])
}

#[tokio::test]
async fn a_year_from_april_is_remembered_and_still_reconciles_a_year_later() {
    let mut books = Books::new().await;
    books
        .import("Date,Text,Amount,Balance\n2025-06-02,Grant,900,900\n2025-12-30,Raffle,30,930")
        .await;
    books.enter("books/statement/record", json!({})).await;
    let request = json!({ "payee": { "supplier": { "name": "Mill" } }, "amount": 5_000, "description": "Flour" });
    books.sign("Ada", "books/payments", request).await;
    books.pass().await;
    books
        .refused(
            "Eve",
            "books/financial-year",
            json!({ "first_month": 13 }),
            "refused",
        )
        .await;
    let page = books.coop.at("report");
    let eve = books.coop.eve.open(&page).await;
    eve.send("report-year", &[("year", "2025"), ("first-month", "4")])
        .await;
    books.members[1]
        .open(&page)
        .await
        .shows(200, "1 April 2025 to 31 March 2026")
        .shows(200, "Approved but not yet paid")
        .shows(200, "agree with the bank");
    save_page(&books.members[1], "year-report");
    save_page(&books.coop.eve, "year-report-of-treasurer");

    wait(&mut books, 80).await;
    let payment = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    books
        .post(
            "Eve",
            "books/mark-paid",
            json!({ "id": payment, "reference": "TX-1" }),
        )
        .await;
    wait(&mut books, 380).await;
    let day = today(&mut books.coop.eve, &books.coop.group).await;
    let statement = books
        .import(&format!("Date,Text,Amount,Balance\n{day},Fee,-2,878"))
        .await;
    assert_eq!(
        statement["rows"].as_array().unwrap().len(),
        1,
        "no second opening balance"
    );
    assert_eq!(statement["comparison"]["expected_balance"], 88_000);
    let first = books.get("Bo", "books/report?year=2025").await;
    assert_eq!(figures(&first), json!([88_000, 5_000, 0, 93_000, 93_000]));
    let third = books.get("Bo", "books/report").await;
    assert_eq!(third["first_day"], "2027-04-01");
    assert_eq!(figures(&third), json!([88_000, 0, 0, 88_000, 87_800]));

    // Corrections of a past year reach the totals that later years begin with.
    let raffle = books.get("Eve", "books/reversible").await["items"][0]["id"].take();
    books.enter("books/reverse", json!({ "id": raffle })).await;
    books.income(700, "2025-07-01", None).await;
    assert_eq!(
        books.get("Bo", "books/report").await["opening_balance"],
        85_700
    );
    assert_eq!(
        books.get("Eve", "books").await["bank"]["expected_balance"],
        85_700
    );
}

#[tokio::test]
async fn share_capital_that_has_bought_a_building_is_no_shortfall() {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    let shares = json!({ "add": [{ "account": 2, "amount": 900_000, "fund": "capital" }] });
    let correction = json!({ "change": shares, "reason": "Flat 2" });
    books.post("Eve", "books/corrections", correction).await;
    let waiting = books.get("Bo", "books/corrections").await;
    let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
    books.post("Bo", "books/corrections/answer", answer).await;
    let page = books.coop.at("report");
    let eve = books.coop.eve.open(&page).await;
    eve.shows(200, "Capital that has been spent")
        .shows(200, "8,000");
    save_page(eve.lacks("Shortfall"), "spent-capital");
}

#[tokio::test]
async fn a_transfer_that_is_marked_late_has_the_banks_date_in_the_report_and_the_download() {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    books.approve("Mill", 12_000).await;
    let paid_on = today(&mut books.coop.eve, &books.coop.group).await;
    wait(&mut books, 40).await;
    let file = format!("Date,Text,Amount,Balance\n{paid_on},Mill,-120,880");
    books.import(&file).await;
    let payment = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    books
        .post(
            "Eve",
            "books/mark-paid",
            json!({ "id": payment, "reference": "TX-1" }),
        )
        .await;
    assert_eq!(books.get("Eve", "books").await["bank"]["agrees"], true);
    let report = books.get("Bo", "books/report").await;
    assert_eq!(report["bank"]["statement"]["expected_balance"], 88_000);

    // The transfer was made in January, the last month of this year, and marked in the next.
    let check = async |books: &Books| {
        let report = books
            .get("Bo", "books/report?year=2025&first_month=2")
            .await;
        assert_eq!(figures(&report), json!([88_000, 0, 0, 88_000, 88_000]));
        assert_eq!(report["position"]["owes"], json!([]));
        let download = books.get("Eve", "books/bank-ledger").await;
        assert_eq!(
            column(&download["items"], "date"),
            json!(["2025-12-01", paid_on])
        );
        let ledger = books.get("Eve", "books/ledger").await;
        assert_eq!(ledger["items"][1]["paid_on"], json!(paid_on));
    };
    check(&books).await;
    // The statement's rows are deleted after some months.
    wait(&mut books, 300).await;
    let day = today(&mut books.coop.eve, &books.coop.group).await;
    books
        .import(&format!("Date,Text,Amount,Balance\n{day},Fee,-2,878"))
        .await;
    check(&books).await;
}
