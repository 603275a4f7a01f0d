//! Credits one awkward month's statement to nine people.

use folkmoot_services::books;
use harness::club::NewClub;
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

use super::reports::listed;
use super::{DuesBook, rate};

const PEOPLE: [&str; 9] = [
    "Ann Lee",
    "Ben Cho",
    "Cleo Park",
    "Dan Park",
    "Eva Müller",
    "Finn Hart",
    "Gus Ode",
    "Ida Fenn",
    "Kim Late",
];

const MONTH: &str = "Date,Name,Description,Amount,Balance
2026-01-28,Ben Cho,Dues for the coming year,120.00,1120.00
2026-02-03,Cleo Park,REF_2 REF_3,240.00,1360.00
2026-02-03,EVA MUELLER,Beitrag,120.00,1480.00
2026-02-04,Finn Hart,4 tickets for the regatta dinner,140.00,1620.00
2026-02-04,Gus Ode,Direct debit REF_6,120.00,1740.00
2026-02-05,Ida Fenn,Dues part 1,50.00,1790.00
2026-02-05,Kim Late,Dues,120.00,1910.00
2026-02-16,Ida Fenn,Dues part 2,30.00,1940.00
2026-02-17,Gus Ode,Returned direct debit REF_6,-120.00,1820.00
2026-02-18,Ann Lee,Cash from the cake stall,310.00,2130.00";

/// Kim is invited, and hasn't joined.
async fn rowers() -> DuesBook {
    let site = DefaultSite::empty().await;
    let address = site.found(&NewClub::new("Rowers", &PEOPLE), 8).await;
    let club = DuesBook {
        site,
        address,
        voters: PEOPLE[..8].into(),
    };
    club.wait_until("2026-02-20").await;

    club.set_dues(rate(12_000, "year", "2026-02-01")).await;
    club
}

async fn record(club: &DuesBook, selection: Value) {
    let visit = club.site.visit("Ann Lee").await;
    let (cx, group) = visit.in_group(&club.address);
    let draft = books::record_rows(cx, group, &input(selection), "key")
        .await
        .unwrap();
    club.site
        .sign("Ann Lee", &club.address, draft.order.message)
        .await;
    club.site.confirm("Ben Cho", &club.address).await;
}

/// Records every row as it is offered.
async fn import(club: &DuesBook, file: &str) {
    let mut file = file.to_owned();
    for (place, account) in club.accounts().await.iter().enumerate() {
        file = file.replace(&format!("REF_{place}"), &account.reference);
    }
    let visit = club.site.visit("Ann Lee").await;
    let (cx, group) = visit.in_group(&club.address);
    books::import_statement(cx, group, file.as_bytes())
        .await
        .unwrap();
    let rows = books::statement_view(cx, group).await.unwrap().rows;
    let charges: Vec<_> = rows
        .iter()
        .filter(|row| row.amount < 0)
        .map(|row| &row.id)
        .collect();
    record(club, json!({})).await;
    record(club, json!({ "rows": charges, "charges": true })).await;
}

async fn read_by_finn(club: &DuesBook) -> String {
    let visit = club.site.visit("Finn Hart").await;
    let (cx, group) = visit.in_group(&club.address);
    let titles: Vec<_> = books::announcements(cx, group)
        .await
        .unwrap()
        .into_iter()
        .map(|notice| notice.title)
        .collect();
    json!([titles, books::ledger(cx, group).await.unwrap()]).to_string()
}

#[tokio::test]
async fn one_answer_for_each_unclear_row_gives_everybody_the_right_debt() {
    let club = rowers().await;
    import(&club, MONTH).await;
    assert_eq!(
        club.owed().await[..8],
        [12_000; 8],
        "a name alone credits nothing"
    );
    let seen = read_by_finn(&club).await;
    assert!(!seen.contains("Gus") && !seen.contains("Kim"), "{seen}");

    let questions = club.payments(true).await;
    assert_eq!(questions.len(), 8, "Gus's two rows have his reference");
    for mut payment in questions {
        if payment.description.contains("tickets") || payment.description.contains("cake") {
            payment.suggested.clear();
        }
        assert!(
            !club
                .correct(json!({ "credit": [{ "id": payment.id, "parts": payment.suggested }] }))
                .await
        );
    }
    assert!(club.payments(true).await.is_empty());
    club.site
        .join_late("Ann Lee", &club.address, "Kim Late")
        .await;
    assert_eq!(
        club.owed().await,
        [12_000, 0, 0, 0, 0, 12_000, 12_000, 4_000, 0]
    );
    for reader in ["Ann Lee", "Finn Hart"] {
        assert_eq!(
            listed(&club.year_report(reader, None).await.income_by_source),
            [
                ("Dues and other payments from members", 68_000),
                ("Other income", 45_000)
            ]
        );
    }
    assert_eq!(
        club.exported().await,
        [("dues", 68_000), ("income", 45_000), ("opening", 100_000)]
    );
    let seen = read_by_finn(&club).await;
    assert!(!seen.contains("Ida") && !seen.contains("Cleo"), "{seen}");
}

#[tokio::test]
async fn an_invited_person_has_a_reference_and_unclear_returns_are_private_questions() {
    let club = rowers().await;
    let kim = club.accounts().await[8].member;
    club.correct(json!({ "rate": { "account": kim, "rate": rate(6_000, "year", "2026-02-01") } }))
        .await;
    let file = "Date,Description,Amount
2026-02-14,REF_8 2026,50.00
2026-02-14,REF_6,120.00
2026-02-17,Unpaid G ODE,-120.00
2026-02-17,Fee for REF_6,-3.00
2026-02-18,Account fee,-4.50";
    import(&club, file).await;
    assert_eq!(club.owed().await[6..], [0, 12_000, 1_000]);
    let seen = read_by_finn(&club).await;
    assert!(
        seen.contains("Account fee") && !seen.contains("ODE") && !seen.contains("RF"),
        "{seen}"
    );
    let questions = club.payments(true).await;
    assert_eq!(questions.len(), 2);
    let parts = json!([{ "account": 7, "amount": 12_000 }]);
    club.correct(json!({ "credit": [{ "id": questions[1].id, "parts": parts }] }))
        .await;
    club.site
        .join_late("Ann Lee", &club.address, "Kim Late")
        .await;
    assert_eq!(club.owed().await[6..], [12_000, 12_000, 1_000]);
}
