//! The page that checks a statement: its pagination, and the rows that are transfers for approved payments.

use harness::venture::books::today;
use serde_json::json;

use super::books_steps::{Books, column};
use super::remote_steps::save_page;
use super::{DAY, between};

#[tokio::test]
async fn crediting_a_row_returns_to_its_page() {
    let mut books = Books::new().await;
    let rows: Vec<_> = (1..=60)
        .map(|cents| format!("2025-12-30,Ada Quill,10.{cents:02}"))
        .collect();
    books
        .import_rows(&rows.iter().map(String::as_str).collect::<Vec<_>>())
        .await;
    let page = books.coop.at("statement?missing=50");
    let eve = books.coop.eve.open(&page).await;
    let form = between(&eve.html, "id=\"form-accept-payer\"", ">");
    let action = between(form, "action=\"", "#").to_owned();
    let suggestion = between(&eve.html, "name=\"suggestion\" value=\"", "\"").to_owned();
    eve.send_to(&action, "accept-payer", &[("suggestion", &suggestion)])
        .await;
    assert_eq!(eve.shows(200, "10.60").lacks(&suggestion).path, page);
}

#[tokio::test]
async fn a_transfer_for_an_approved_bill_is_never_offered_as_a_charge_or_as_income() {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    books.approve("Mill", 12_000).await;
    let day = today(&mut books.coop.eve, &books.coop.group).await;
    let paid = format!("{day},MILL supplies,-120.00");
    let statement = books
        .import_rows(&[&paid, &format!("{day},Fee,-2.00")])
        .await;
    assert_eq!(
        column(&statement["rows"], "state"),
        json!(["matched", "new"])
    );
    let charge = json!({ "charges": true, "rows": [statement["rows"][0]["id"]] });
    books
        .refused("Eve", "books/statement/record", charge, "no-such-row")
        .await;

    let page = books.coop.at("statement");
    let eve = books.coop.eve.open(&page).await;
    eve.shows(200, "Record the transfer");
    save_page(eve, "statement-with-approved-bill");
    let section = between(&eve.html, "id=\"unrecorded\"", "</section>");
    let query = between(section, "payments/transfers", "\"").replace("&#38;", "&");
    let form = page.replace("statement", &format!("payments/transfers{query}"));
    eve.open(&form).await.shows(200, "value=\"120");

    // The treasurer has paid too much, and the supplier sends the excess back.
    let step = json!({ "record": { "amount": 13_000 } });
    let id = &statement["rows"][0]["obligation"];
    let update = json!({ "id": id, "role": "payer", "version": 0, "step": step });
    books.post("Eve", "books/transfers", update).await;
    let rows = [
        format!("{day},MILL supplies,-130.00"),
        format!("{day},MILL refund,10.00"),
    ];
    let statement = books.import_rows(&[&rows[0], &rows[1]]).await;
    assert_eq!(column(&statement["rows"], "obligation"), json!([null, id]));
}

#[tokio::test]
async fn an_unpaid_bill_leaves_a_row_to_the_recorded_transfer_of_the_same_amount() {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    books.approve("Mill", 12_000).await;
    books.approve("Mill", 12_000).await;
    let payment = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    books
        .post(
            "Eve",
            "books/mark-paid",
            json!({ "id": payment, "reference": "TX-1" }),
        )
        .await;
    books.coop.wait(2 * DAY).await;
    let day = today(&mut books.coop.eve, &books.coop.group).await;
    let statement = books.import_rows(&[&format!("{day},MILL,-120.00")]).await;
    let row = &statement["rows"][0];
    assert_eq!(
        json!([row["state"], row["obligation"]]),
        json!(["matched", null])
    );
}
