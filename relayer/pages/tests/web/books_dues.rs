//! Dues, the year's report, and the currencies that books can be kept in.

use cosmwasm_std::Binary;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::SeatId;
use harness::club::NewClub;
use serde_json::json;

use super::books_steps::{Books, column};
use super::remote_steps::save_page;
use super::{Club, DAY, between};

async fn make_treasurer(books: &mut Books, seat: SeatId) {
    let appoint = Action::Appoint {
        seat,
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
        .shows(200, "the rest of it is credited")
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
    // Cy may confirm the entry, by its amounts and days.
    books.members[2]
        .open(&books.coop.at("books"))
        .await
        .shows(200, "form-confirm-entry")
        .shows(200, "€10 · From a member");
    assert_hidden(&mut books).await;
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
    books.coop.wait(64 * DAY).await;
    let own = books.get("Ada", "books/dues").await;
    assert_eq!(
        [&own["own"]["due"], &own["own"]["owed"]],
        ["3500", "2500"],
        "{own}"
    );
    assert_eq!(own["terms"]["next_day"], "2026-06-01");
    books.members[0].open("/").await.shows(200, "Pay your dues");
}

#[tokio::test]
async fn without_a_treasurer_a_statement_tells_an_ordinary_member_nothing_about_payers() {
    let mut books = Books::with_vacant_offices().await;
    let rows = [
        "2026-01-01,Ada Quill,10.00",
        "2026-01-01,MARSH B dues,12.00",
        "2026-01-01,Fee,-1",
    ];
    let statement = books.import_rows(&rows).await;
    books.enter("books/statement/record", json!({})).await;
    assert_hidden(&mut books).await;
    let row = json!({ "id": statement["rows"][0]["id"], "change": "new" });
    for (route, body) in [("rows", row), ("reading", json!({})), ("record", json!({}))] {
        let route = format!("books/statement/{route}");
        books.refused("Cy", &route, body, "officers-only").await;
    }

    // Cy can still import a file, but a right guess in it looks like a wrong one.
    let mut results = Vec::new();
    for name in ["Ada Quill", "Bo Marsh"] {
        let file = format!("Date,Description,Amount\n2026-01-01,{name},10.00");
        let content = json!({ "content": Binary::from(file.as_bytes()) });
        books.post("Cy", "books/statement", content).await;
        let mut own = books.get("Cy", "books/statement").await;
        assert_eq!(own["rows"][0]["description"], name);
        let row = own["rows"][0].take();
        let comparison = ["agrees", "absent", "unseen"].map(|name| &own["comparison"][name]);
        results.push(json!([
            row["state"],
            row["entries"],
            own["open_entries"],
            comparison
        ]));
    }
    assert_eq!(results[0], results[1]);
    assert!(!results[0].to_string().contains("Quill"), "{}", results[0]);
}

#[tokio::test]
async fn once_dues_are_set_only_an_officer_downloads_the_archive() {
    let mut books = Books::with_vacant_offices().await;
    make_treasurer(&mut books, SeatId(2)).await;
    // Eve invited everybody, and so keeps the register without holding a role.
    books.get("Eve", "archive").await;
    let rate = json!({ "amount": 1_000, "every": "year", "first_day": "2026-01-01" });
    books
        .post("Ada", "books/dues", json!({ "rate": rate }))
        .await;
    let (status, problem) = books.coop.eve.api_get(&books.coop.api("archive")).await;
    assert_eq!(status, 403);
    assert_eq!(problem["type"], "/problems/archive-shows-dues");
}

/// Cy holds no office, and must find out by no route that Ada has paid.
async fn assert_hidden(books: &mut Books) {
    let cy = &mut books.members[2];
    for page in [
        "books",
        "books?table=books&format=csv",
        "books?table=bank&format=csv",
        "treasury",
        "treasury?table=movements&format=json",
        "dues",
        "dues?table=arrears&format=csv",
        "dues?amount=10&first-day=2026-01-01&table=dues&format=csv",
        "dues/review",
        "dues/payments",
        "dues/capital",
        "report",
        "statement",
    ] {
        cy.open(&books.coop.at(page)).await;
        // The form for income offers every member as a payer.
        cy.html = cy.html.replace("<option value=\"2\">Ada Quill", "");
        cy.lacks("Ada Quill").lacks("MARSH");
    }
    cy.open(&books.coop.at("treasury?search=quill"))
        .await
        .lacks("+€10");
    for route in [
        "books",
        "books/ledger",
        "books/bank-ledger",
        "books/reversible",
        "books/arrears",
        "books/statement",
        "books/report",
        "books/dues",
        "books/accounts",
        "books/accounts/2",
        "books/member-payments",
        "books/obligations",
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
        let answers = NewClub::new(currency, &["Evelyn Oakes"]).with(&[("currency", currency)]);
        let group = club.create(&answers, &mut eve).await;
        club.confirm_officers(&group, std::slice::from_mut(&mut eve))
            .await;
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

#[tokio::test]
async fn a_payment_that_awaits_confirmation_is_noted_for_its_payer_and_the_officers() {
    let mut books = Books::new().await;
    let rate = json!({ "amount": 1_000, "every": "year", "first_day": "2026-01-01" });
    books
        .post("Eve", "books/dues", json!({ "rate": rate }))
        .await;
    let income = json!({ "amount": 600, "description": "Cash", "payer": 2 });
    books.sign("Eve", "books/income", income).await;
    let page = books.coop.at("dues");
    let note = "€6 is waiting for confirmation";
    let in_list = "To confirm: €6";
    books.coop.eve.open(&page).await.shows(200, in_list);
    save_page(&books.coop.eve, "dues-unconfirmed");
    books.members[0].open(&page).await.shows(200, note);
    books.members[2].open(&page).await.lacks(note);
    let arrears = books.get("Eve", "books/arrears").await;
    assert_eq!(
        column(&arrears["items"], "unconfirmed"),
        json!([null, 600, null, null])
    );
    books.confirm().await;
    books.coop.eve.open(&page).await.lacks(in_list);
}
