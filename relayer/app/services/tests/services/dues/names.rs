//! Which names stay when invited people never join.

use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::Directory;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::{forget_unclaimed, propose_list};
use harness::club::{HIKERS, NewClub};
use harness::site::DefaultSite;
use serde_json::json;

use super::{DuesBook, rate};

impl DuesBook {
    async fn invite_by_vote(&self, names: &[&str]) {
        let person = |name: &&str| Person {
            name: (*name).to_owned(),
            email: format!("{name}@example.org"),
            standing: Standing::Core,
        };
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let people = names.iter().map(person).collect();
        let list = propose_list(cx, group, people).await.unwrap();
        self.decide(json!({ "invite": list.spec })).await;
    }

    pub(super) async fn account_named(&self, name: &str) -> Option<SeatId> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        Directory::new(cx, group).find(name).ok()
    }

    pub(super) async fn forget_after_181_days(&self) {
        self.site.wait(181 * 86_400).await;
        let visit = self.site.visit(self.voters[0]).await;
        let cx = visit.context();
        forget_unclaimed(cx.db, cx.registers, cx.chain)
            .await
            .unwrap();
        cx.registers.refresh(cx.db).await.unwrap();
    }
}

#[tokio::test]
async fn a_name_on_the_founding_list_stays() {
    let site = DefaultSite::empty().await;
    let people = [&HIKERS[..], &["Kim"]].concat();
    let answers = NewClub::new("Hikers", &people);
    let address = site.found(&answers, HIKERS.len()).await;
    let club = DuesBook::of_hikers((site, address));
    for _ in 0..2 {
        club.forget_after_181_days().await;
        assert!(club.account_named("Kim").await.is_some());
    }
}

#[tokio::test]
async fn a_name_on_a_later_list_stays_only_if_its_account_has_a_line() {
    let club = DuesBook::new().await;
    club.wait_until("2026-02-20").await;
    club.set_dues(rate(5_000, "month", "2026-02-01")).await;
    let names = ["Charged", "Payer", "Settled", "Stranger"];
    club.invite_by_vote(&names).await;

    let charged = club.account_named("Charged").await.unwrap();
    let own_rate = rate(6_000, "month", "2026-02-01");
    club.correct(json!({ "rate": { "account": charged, "rate": own_rate } }))
        .await;
    let payer = club.account_named("Payer").await.unwrap();
    club.pay(payer.0, 25_000).await;
    let settled = club.account_named("Settled").await.unwrap();
    for amount in [700, -700] {
        club.correct(json!({ "add": [{ "account": settled, "amount": amount }] }))
            .await;
    }

    club.forget_after_181_days().await;
    let mut kept = Vec::new();
    for name in names {
        kept.push(club.account_named(name).await);
    }
    assert_eq!(kept, [Some(charged), Some(payer), Some(settled), None]);

    let visit = club.site.visit(club.voters[0]).await;
    let traces = sqlx::query_scalar(
        "SELECT count(*) FROM invitees WHERE lower(email) = 'stranger@example.org'",
    );
    let traces: i64 = traces
        .fetch_one(visit.context().db.readers())
        .await
        .unwrap();
    assert_eq!(traces, 0);
}
