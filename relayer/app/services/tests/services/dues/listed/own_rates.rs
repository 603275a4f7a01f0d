//! A co-op in which each flat has its own fee. The usual dues are $50 a month.

use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use folkmoot_services::books::{self, accounts};
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::propose_list_of;
use folkmoot_services::register::members::{ListKind, ListedFigures};
use harness::site::input;
use serde_json::json;

use super::{DuesBook, rate};

const TASK: &str = "Choose a new member's dues";

impl DuesBook {
    /// Hedy drafts these monthly amounts, and Hana confirms the draft.
    async fn list_dues(&self, first_day: &str, amounts: &[(SeatId, i64)]) {
        let parts = amounts.iter().map(|(account, amount)| {
            input(json!({ "account": account, "fund": "dues", "amount": amount }))
        });
        let listed: Vec<_> = parts.collect();
        let visit = self.site.visit("Hedy").await;
        let (cx, group) = visit.in_group(&self.address);
        let found = accounts::rate_differences(cx, group, &listed, first_day.parse().unwrap());
        let found = found.await.unwrap().into_iter();
        let rates: Vec<_> = found.map(|difference| difference.listed).collect();
        for _ in 0..2 {
            accounts::draft_rates(cx, group, &rates).await.unwrap();
        }
        assert_eq!(self.waiting("Hana").await.len(), 1);
        self.answer("Hana", true).await.unwrap();
    }

    /// Hugo pays $70 and Nora $80 from March. Also returns Nora's number.
    async fn with_fees() -> (Self, SeatId) {
        let (club, nora) = Self::with_absent_members().await;
        let fees = [(SeatId(1), 5_000), (SeatId(2), 7_000), (nora, 8_000)];
        club.list_dues("2026-03-01", &fees).await;
        (club, nora)
    }

    async fn admit_kim(&self, dues: Option<i64>) -> SeatId {
        let kim = Person {
            name: "Kim".to_owned(),
            email: "kim@example.org".to_owned(),
            standing: Standing::Core,
        };
        let figures = ListedFigures {
            dues,
            ..ListedFigures::default()
        };
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let list = propose_list_of(cx, group, vec![kim], ListKind::Members, vec![figures]);
        self.decide(json!({ "invite": list.await.unwrap().spec }))
            .await;
        self.account_named("Kim").await.unwrap()
    }

    async fn dues_page(&self, name: &str) -> String {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let dues = books::own_dues(cx, group).await.unwrap();
        dues.terms.unwrap().sentences.join(" ")
    }
}

#[tokio::test]
async fn a_member_sees_and_is_told_only_his_own_rates() {
    let (club, nora) = DuesBook::with_fees().await;
    club.wait_until("2026-03-20").await;
    assert_eq!(club.debt(nora).await, 13_000);
    club.set_dues(rate(5_150, "month", "2026-04-01")).await;
    club.list_dues("2026-04-01", &[(SeatId(2), 7_210)]).await;

    let page = club.dues_page("Hugo").await;
    assert!(page.contains("70") && page.contains("72.10"), "{page}");
    assert!(!page.contains("Each member"), "{page}");
    assert!(club.has_task("Hugo", "72.10").await);
    assert!(!club.has_task("Hugo", "51.50").await);
    assert!(club.has_task("Hedy", "51.50").await);
}

#[tokio::test]
async fn a_buyer_in_mid_month_owes_nothing_until_the_treasurer_has_chosen() {
    let (club, nora) = DuesBook::with_fees().await;
    club.wait_until("2026-06-16").await;
    club.change(nora, json!("end")).await;
    let kim = club.admit_kim(None).await;
    assert_eq!(club.debt(kim).await, 0);
    club.wait_until("2026-07-03").await;
    assert_eq!(club.debt(kim).await, 0);
    assert!(club.has_task("Hana", TASK).await);

    let fee = rate(8_000, "month", "2026-07-01");
    club.correct(json!({ "rate": { "account": kim, "rate": fee } }))
        .await;
    assert_eq!(club.debt(kim).await, 8_000);
    assert!(!club.has_task("Hana", TASK).await);
}

#[tokio::test]
async fn the_treasurer_can_give_a_buyer_the_usual_rate_from_any_day() {
    let (club, _) = DuesBook::with_fees().await;
    club.wait_until("2026-06-16").await;
    let kim = club.admit_kim(None).await;
    club.correct(json!({ "usual_rate": { "account": kim, "first_day": "2026-06-16" } }))
        .await;
    assert_eq!(club.debt(kim).await, 2_500);
}

#[tokio::test]
async fn a_new_members_listed_dues_are_a_draft_from_the_next_period() {
    let (club, _) = DuesBook::with_absent_members().await;
    club.wait_until("2026-06-16").await;
    let kim = club.admit_kim(Some(9_000)).await;
    assert_eq!(club.debt(kim).await, 0);
    assert!(!club.has_task("Hana", TASK).await);
    club.answer("Hana", true).await.unwrap();
    club.wait_until("2026-07-03").await;
    assert_eq!(club.debt(kim).await, 9_000);
}
