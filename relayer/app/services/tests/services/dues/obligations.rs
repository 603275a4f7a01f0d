//! Dues in the list of obligations, and under the steps for transfers.

use folkmoot_services::Error;
use folkmoot_services::books::{self, ObligationView};
use harness::site::input;
use serde_json::{Value, json};

use super::{DuesBook, rate};

impl DuesBook {
    /// Reads one obligation a page, and returns them in the order of their accounts.
    async fn obligations(&self) -> Vec<ObligationView> {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let mut all = Vec::new();
        let mut cursor: Option<String> = None;
        loop {
            let query = input(json!({ "limit": 1, "cursor": cursor }));
            let page = books::obligations_page(cx, group, &query).await.unwrap();
            all.extend(page.items);
            cursor = page.next;
            if cursor.is_none() {
                all.reverse();
                return all;
            }
        }
    }

    async fn step(&self, name: &str, dues: &ObligationView, step: Value) -> Result<(), Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let version = dues.sides[0].version;
        let update = json!({ "id": dues.id, "role": "payee", "version": version, "step": step });
        books::update_transfers(cx, group, &input(update)).await
    }
}

fn take_back(dues: &ObligationView, reason: &str) -> Value {
    json!({ "take_back": { "number": dues.sides[0].rows[0].number, "reason": reason } })
}

#[tokio::test]
async fn taking_back_a_transfer_reopens_the_obligation_the_account_and_the_task() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    club.pay(2, 1_400).await;
    let id = club.payments(false).await.remove(0).id;
    let parts = json!([{ "account": 2, "amount": 1_000 }, { "account": 3, "amount": 400 }]);
    club.correct(json!({ "credit": [{ "id": id, "parts": parts }] }))
        .await;
    assert!(club.site.tasks("Hugo", &club.address).await.is_empty());

    let dues = club.obligations().await.remove(1);
    let step = take_back(&dues, "It was for tickets");
    let as_chair = club.step("Hedy", &dues, step.clone()).await;
    assert_eq!(as_chair.unwrap_err().code, "treasurer-only");
    // Without an office, she can't learn that Hugo has this obligation.
    club.resign("Hedy", "chair").await;
    for (name, step, code) in [
        ("Hugo", step.clone(), "treasurer-only"),
        ("Hedy", step.clone(), "not-waiting"),
        (
            "Hana",
            json!({ "record": { "amount": 1 } }),
            "dues-need-entry",
        ),
    ] {
        assert_eq!(club.step(name, &dues, step).await.unwrap_err().code, code);
    }
    let unexplained = club.step("Hana", &dues, take_back(&dues, "")).await;
    assert!(unexplained.unwrap_err().detail.contains("reason"));
    club.step("Hana", &dues, step.clone()).await.unwrap();
    let repeated = club.step("Hana", &dues, step).await;
    assert_eq!(repeated.unwrap_err().code, "transfers-changed");

    let listed = club.obligations().await;
    let owed: Vec<_> = listed.iter().map(|dues| dues.sides[0].owed).collect();
    assert_eq!(owed, [1_000, 1_000, 600]);
    assert_eq!(club.owed().await, owed);
    assert_eq!(club.site.tasks("Hugo", &club.address).await, ["pay-dues"]);
    let line = club.account("Hugo", 2).await.unwrap().lines.pop().unwrap();
    assert_eq!(line.note.unwrap(), "Hana: “It was for tickets”");
}

#[tokio::test]
async fn the_treasurer_takes_back_her_own_transfer_only_with_a_second_member() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    club.pay(1, 1_000).await;
    let dues = club.obligations().await.remove(0);
    club.step("Hana", &dues, take_back(&dues, "A gift"))
        .await
        .unwrap();
    let waiting = club.obligations().await.remove(0);
    assert_eq!(waiting.sides[0].owed, 0);
    assert!(waiting.progress[0].contains("second member"));
    club.answer("Hedy", true).await.unwrap();
    assert_eq!(club.owed().await, [1_000; 3]);
}
