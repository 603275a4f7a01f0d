//! The figures and notes on the dues page.

use cosmwasm_std::Coin;
use folkmoot_services::books::{self, accounts};
use serde_json::json;

use super::{Club, rate};

impl Club {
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
    let club = Club::new().await;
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
