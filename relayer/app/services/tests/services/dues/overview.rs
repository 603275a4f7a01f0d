//! The figures and notes on the dues page.

use cosmwasm_std::Coin;
use folkmoot_services::books::{self, accounts};
use serde_json::json;

use super::{DuesBook, rate};

impl DuesBook {
    async fn report(&self, amount: u128) -> String {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let amount = Coin::new(amount, books::denom(cx, group).unwrap());
        let report = accounts::dues(cx, group, &amount, &(0..u64::MAX))
            .await
            .unwrap();
        format!(
            "{} of {}, {} short",
            report.settled, report.owing, report.short
        )
    }
}

#[tokio::test]
async fn a_report_that_was_shown_follows_payments_and_corrections() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    for expected in [
        "0 of 3, 2400 short",
        "1 of 3, 2000 short",
        "1 of 3, 2000 short",
    ] {
        club.pay(2, 600).await;
        assert_eq!(club.report(1_000).await, expected);
    }
    let id = club.payments(false).await.remove(0).id;
    let parts = json!([{ "account": 3, "amount": 600 }]);
    club.correct(json!({ "credit": [{ "id": id, "parts": parts }] }))
        .await;
    assert_eq!(club.report(1_000).await, "1 of 3, 1400 short");
    assert_eq!(club.report(500).await, "2 of 3, 500 short");
}

#[tokio::test]
async fn a_backdated_rate_shows_whose_debt_changes() {
    let club = DuesBook::new().await;
    club.set_dues(rate(12_000, "year", "2026-01-01")).await;
    assert!(club.set_dues(rate(10_000, "year", "2026-01-01")).await);
    let effect = async |name: &str| club.waiting(name).await[0].details[1..].join(" ");
    assert_eq!(
        effect("Hana").await,
        "The debt falls by $20 for Hana, Hugo and Hedy."
    );
    // Hugo has no office, so he is asked only if the treasurer is the last officer.
    club.resign("Hedy", "chair").await;
    assert_eq!(
        effect("Hugo").await,
        "The debt falls by $20 for Hugo, Hana and 1 other member."
    );

    let waiver = json!({ "charge": { "account": 3, "first_day": "2026-01-01", "amount": 0 } });
    club.correct(waiver).await;
    assert_eq!(
        effect("Hana").await,
        "The debt falls by $20 for Hana and Hugo."
    );
    club.answer("Hugo", true).await.unwrap();
    assert_eq!(club.owed().await, [10_000, 10_000, 0]);
}
