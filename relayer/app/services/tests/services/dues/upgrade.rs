//! The dues of release 0.1.1 become lines, and nobody's debt changes.

use folkmoot_services::register::PrivateText;
use harness::site::input;
use serde_json::{Value, json};

use super::{DuesBook, rate};
use crate::site::migrate;

fn imported(date: &str, amount: u64, payer: u32, description: &str) -> Value {
    json!({ "date": date, "amount": amount, "payer": payer, "description": description, "is_imported": true })
}

/// Stores a statement's income and the dues as that release wrote them. Hedy has paid, and left.
async fn released_club() -> DuesBook {
    let club = DuesBook::new().await;
    club.wait_until("2026-05-10").await;
    let items = [
        imported("2025-12-28", 12_000, 2, "Hugo dues"),
        imported("2026-01-05", 14_000, 2, "Hugo 4 tickets"),
        imported("2026-01-05", 12_000, 3, "Hedy dues"),
    ];
    let record = PrivateText::record(&json!({ "items": items, "reverses": null }));
    let amount = cosmwasm_std::Coin::new(38_000_u32, folkmoot_api::books::denom("USD"));
    let entry = json!({ "record_entry": { "amount": amount, "reversal": false, "reference": record.reference().to_string() } });
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    cx.keep_private(&club.address, &[record]).await.unwrap();
    club.site
        .sign(
            "Hana",
            &club.address,
            input::<folkmoot_api::msg::ExecuteMsg>(entry),
        )
        .await;
    club.site.confirm("Hugo", &club.address).await;
    club.leave("Hedy").await;
    let rates = [
        rate(12_000, "year", "2026-01-01"),
        rate(13_000, "year", "2026-04-01"),
    ];
    let plan = json!({ "rates": rates, "bank_details": "", "counts_from": "2026-01-01", "set_by": 1, "set_at": 1 });
    drop(visit);
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    let insert = sqlx::query("INSERT INTO books_settings VALUES ($1, 'dues', $2)");
    insert
        .bind(&club.address)
        .bind(plan.to_string())
        .execute(cx.db.writer())
        .await
        .unwrap();
    assert!(migrate(cx).await);
    assert!(!migrate(cx).await, "the plan is converted once");
    drop(visit);
    club
}

#[tokio::test]
async fn debts_stay_until_the_treasurer_accepts_the_prepared_corrections() {
    let club = released_club().await;
    assert_eq!(club.owed().await, [25_000, 11_000, 0]);
    club.wait_until("2026-06-10").await;
    assert_eq!(club.owed().await, [25_000, 11_000, 0]);
    let tasks = club.site.tasks("Hana", &club.address).await;
    assert_eq!(tasks, ["pay-dues", "confirm-correction", "review-payments"]);
    assert!(club.waiting("Hugo").await.is_empty());

    club.answer("Hana", true).await.unwrap();
    club.answer("Hugo", true).await.unwrap();
    let questions = club.payments(true).await;
    assert_eq!(questions.len(), 2);
    for payment in questions {
        club.correct(json!({ "credit": [{ "id": payment.id, "parts": payment.suggested }] }))
            .await;
    }
    assert_eq!(club.owed().await, [16_000, 4_000, 0]);
    assert_eq!(club.site.tasks("Hana", &club.address).await, ["pay-dues"]);
}

#[tokio::test]
async fn a_plan_that_a_later_release_had_converted_charges_nobody_twice() {
    let club = released_club().await;
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    let rates = [rate(12_000, "year", "2026-01-01")];
    let plan = json!({ "rates": rates, "bank_details": "", "counts_from": "2026-01-01", "set_by": 1, "set_at": 1 });
    let insert = sqlx::query("INSERT INTO books_settings VALUES ($1, 'dues', $2)");
    let insert = insert.bind(&club.address).bind(plan.to_string());
    insert.execute(cx.db.writer()).await.unwrap();
    migrate(cx).await;
    assert_eq!(club.owed().await, [25_000, 11_000, 0]);
}
