//! Dues, the year's report, and the currencies that books can be kept in.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::SeatId;
use serde_json::json;

use super::books_steps::{Books, column};
use super::{Club, DAY, between};

async fn make_eve_treasurer(books: &mut Books) {
    let appoint = Action::Appoint {
        seat: SeatId(1),
        role: Some("treasurer".to_owned()),
        apprentice: false,
    };
    let proposal = ProposalSpec {
        title: "A treasurer".to_owned(),
        text: Text::None,
        actions: vec![appoint],
        parties: Vec::new(),
    };
    books
        .sign(
            "Ada",
            "prepare",
            json!({ "act": ExecuteMsg::Propose { proposal } }),
        )
        .await;
    books.pass().await;
}

#[tokio::test]
async fn dues_are_set_once_and_a_transfer_with_the_reference_pays_them() {
    let mut books = Books::new().await;
    make_eve_treasurer(&mut books).await;
    let page = books.coop.at("dues");
    let dues = [
        ("dues-amount", "10"),
        ("dues-every", "month"),
        ("dues-from", "2026-01-01"),
        ("dues-bank", "DE89 3704 0044 0532 0130 00"),
    ];
    books.members[0]
        .open(&page)
        .await
        .lacks("form-set-dues")
        .send("set-dues", &dues)
        .await
        .shows(403, "Only the treasurer");
    books
        .coop
        .eve
        .open(&page)
        .await
        .shows(200, "Payments dated before the dues begin")
        .send("set-dues", &dues)
        .await
        .shows(200, "0 of 4 members are up to date");
    let ada = books.members[0].open("/").await.shows(200, "Pay your dues");
    ada.open(&page)
        .await
        .shows(200, "You owe €10")
        .shows(200, "DE89 3704")
        .lacks("up to date");
    let reference = between(
        between(&ada.html, "id=\"dues-reference\"", "/strong>"),
        ">",
        "<",
    )
    .to_owned();

    let squeezed = format!(
        "2026-01-05,B MARSH {} 2026,10.00",
        reference.replace(' ', "").to_lowercase()
    );
    let mistyped = format!("2026-01-05,{}3,7.00", reference.strip_suffix('2').unwrap());
    let statement = books.import_rows(&[&squeezed, &mistyped]).await;
    assert_eq!(column(&statement["rows"], "payer"), json!([2, null]));
    books.sign("Eve", "books/statement/record", json!({})).await;
    // Cy may confirm the entry, and so must be able to check it against the bank.
    books.members[2]
        .open(&books.coop.at("books"))
        .await
        .shows(200, "Ada Quill")
        .shows(200, "MARSH");
    books.confirm().await;
    assert_hidden(&mut books).await;
    books.members[0].open("/").await.lacks("Pay your dues");
    assert!(
        books
            .get("Ada", "books/ledger")
            .await
            .to_string()
            .contains("Ada Quill")
    );
    assert_eq!(
        column(&books.get("Eve", "books/arrears").await["items"], "member"),
        json!([1, 3, 4])
    );

    // A new amount leaves January and February as they were.
    let rate = json!({ "amount": 1_500, "every": "quarter", "first_day": "2026-03-01" });
    books
        .post("Eve", "books/dues", json!({ "rate": rate }))
        .await;
    books.coop.wait(50 * DAY).await;
    let own = books.get("Ada", "books/dues").await;
    assert_eq!(
        [&own["own"]["due"], &own["own"]["owed"]],
        ["3500", "2500"],
        "{own}"
    );
    assert_eq!(own["terms"]["next_day"], "2026-06-01");
    books.members[0].open("/").await.shows(200, "Pay your dues");
}

/// Cy holds no office, and must find out by no route that Ada has paid.
async fn assert_hidden(books: &mut Books) {
    let cy = &mut books.members[2];
    for page in [
        "books",
        "books?format=json",
        "books?table=books&format=csv",
        "treasury",
        "treasury?table=movements&format=json",
        "dues",
        "dues?table=arrears&format=csv",
        "dues?amount=10&first-day=2026-01-01&table=dues&format=csv",
        "report",
        "statement",
    ] {
        cy.open(&books.coop.at(page))
            .await
            .lacks("Ada Quill")
            .lacks("MARSH");
    }
    cy.open(&books.coop.at("treasury?search=quill"))
        .await
        .lacks("+€10");
    for route in [
        "books",
        "books/ledger",
        "books/reversible",
        "books/arrears",
        "books/statement",
        "books/report",
    ] {
        let response = cy.api_get(&books.coop.api(route)).await.1.to_string();
        assert!(
            !response.contains("Quill") && !response.contains("MARSH"),
            "{route}: {response}"
        );
    }
}

#[tokio::test]
async fn the_years_report_adds_up_to_the_balance() {
    let mut books = Books::new().await;
    books.income(50_000, "2025-06-01", None).await;
    books.income(3_000, "2026-01-01", Some(2)).await;
    books.income(9_900, "2026-01-01", None).await;
    let mistake = books.get("Eve", "books/reversible").await["items"][0]["id"].take();
    books.enter("books/reverse", json!({ "id": mistake })).await;
    books
        .enter(
            "books/charges",
            json!({ "amount": 450, "description": "Fee" }),
        )
        .await;
    let request = json!({ "payee": { "supplier": { "name": "Millstone" } }, "amount": 4_280, "description": "Flour" });
    books.sign("Ada", "books/payments", request).await;
    books.pass().await;

    let report = books.get("Cy", "books/report").await;
    let totals = ["opening_balance", "income", "spending", "closing_balance"]
        .map(|name| report[name].clone());
    assert_eq!(totals, [50_000, 3_000, 4_730, 48_270], "{report}");
    assert_eq!(books.balance().await, "48270");
    assert_eq!(
        column(&report["spending_by_payee"], "amount"),
        json!([4_280, 450])
    );
    let from_june = books
        .get("Cy", "books/report?year=2025&first_month=6")
        .await;
    assert_eq!(
        column(&from_june["months"], "income"),
        json!([50_000, 0, 0, 0, 0, 0, 0, 3_000, 0, 0, 0, 0])
    );
    let page = books.coop.at("report");
    let cy = books.members[2].open(&page).await;
    cy.shows(200, "January: income €30, spending €47.30")
        .shows(200, "“Millstone”")
        .shows(200, "print-page");
    cy.open(&format!("{page}?year=2025"))
        .await
        .shows(200, "June: income €500")
        .lacks("Millstone");
    cy.open(&format!("{page}?year=3000"))
        .await
        .shows(422, "1970");
}

#[tokio::test]
async fn books_can_be_kept_in_any_currency_with_its_own_decimals() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    for (currency, typed, shown) in [("KWD", "12.5", "12.500 KWD"), ("UGX", "1500", "1,500 UGX")] {
        let fields = [
            ("name", currency),
            ("preset", "association"),
            ("currency", currency),
            ("privacy", "members"),
            ("own-name", "Evelyn Oakes"),
            ("button", "found"),
        ];
        club.while_polling(eve.open("/found/group").await.send("plan", &fields))
            .await;
        let group = eve
            .shows(200, currency)
            .path
            .split(['/', '?'])
            .nth(2)
            .unwrap()
            .to_owned();
        let income = [
            ("amount", typed),
            ("income-for", "Tea"),
            ("date", "2026-01-01"),
        ];
        eve.open(&format!("/groups/{group}/books"))
            .await
            .send("record-income", &income)
            .await
            .shows(200, shown);
    }
}
