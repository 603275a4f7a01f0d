//! Members' accounts. Amounts are in cents, and the first member keeps the books.

mod ambiguous_files;
mod capital;
mod charges;
mod corrections;
mod listed;
mod names;
mod obligations;
mod overview;
mod reports;
mod statements;
mod stored;
mod upgrade;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::Error;
use folkmoot_services::books::accounts::{
    self, CorrectionAnswer, Fund, MemberAccount, MemberPayment, WaitingCorrection,
};
use folkmoot_services::books::{self, DuesAccount};
use harness::club::HIKERS;
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

struct DuesBook {
    site: DefaultSite,
    address: String,
    voters: Vec<&'static str>,
}

fn rate(amount: u64, every: &str, first_day: &str) -> Value {
    json!({ "amount": amount, "every": every, "first_day": first_day })
}

impl DuesBook {
    fn of_hikers((site, address): (DefaultSite, String)) -> Self {
        Self {
            site,
            address,
            voters: HIKERS.into(),
        }
    }

    async fn new() -> Self {
        Self::of_hikers(DefaultSite::with_club().await)
    }

    async fn without_treasurer() -> Self {
        Self::of_hikers(DefaultSite::with_vacant_offices().await)
    }

    async fn appoint(&self, seat: u32) {
        self.decide(json!({ "appoint": { "seat": seat, "role": "treasurer" } }))
            .await;
    }

    async fn decide(&self, action: Value) {
        self.decide_in(&self.address, &self.voters, action).await;
    }

    async fn decide_in(&self, group: &str, voters: &[&str], action: Value) {
        let proposal =
            json!({ "propose": { "proposal": { "title": "A change", "actions": [action] } } });
        self.site
            .sign(voters[0], group, input::<ExecuteMsg>(proposal))
            .await;
        if action.get("amend_charter").is_some() {
            // A change of the rules has a week's notice.
            self.site.wait(7 * 86_400).await;
        }
        let mut status = self.site.decide(group, voters, Choice::Yes).await;
        // A vote on the rules doesn't finish early.
        if status == Status::Open {
            self.site.wait(31 * 86_400).await;
            status = self.site.decide(group, &[], Choice::Yes).await;
        }
        assert_eq!(status, Status::Executed, "{action}");
    }

    async fn resign(&self, name: &str, role: &str) {
        let message: ExecuteMsg = input(json!({ "resign": { "role": role } }));
        self.site.sign(name, &self.address, message).await;
    }

    async fn leave(&self, name: &str) {
        self.site
            .sign(
                name,
                &self.address,
                input::<ExecuteMsg>(json!({ "leave": {} })),
            )
            .await;
    }

    async fn wait_until(&self, day: &str) {
        self.site.wait_until(&format!("{day}T12:00Z")).await;
    }

    /// Returns whether it waits for a second member.
    async fn set_dues(&self, rate: Value) -> bool {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let result = books::set_dues(cx, group, input(json!({ "rate": rate }))).await;
        result.unwrap().is_waiting
    }

    async fn pay(&self, seat: u32, amount: u64) {
        self.site
            .record_income(self.voters[0], &self.address, amount, Some(SeatId(seat)))
            .await;
        self.site.confirm(self.voters[1], &self.address).await;
    }

    /// Returns whether it waits for a second member.
    async fn try_to_correct(&self, name: &str, change: Value) -> Result<bool, Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let new = input(json!({ "change": change, "reason": "As agreed" }));
        Ok(accounts::correct(cx, group, new).await?.is_waiting)
    }

    async fn correct(&self, change: Value) -> bool {
        self.try_to_correct(self.voters[0], change).await.unwrap()
    }

    async fn waiting(&self, name: &str) -> Vec<WaitingCorrection> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        accounts::waiting_corrections(cx, group).await.unwrap()
    }

    /// Answers the oldest waiting correction.
    async fn answer(&self, name: &str, confirm: bool) -> Result<(), Error> {
        let id = self.waiting(name).await[0].id;
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        accounts::answer_correction(
            cx,
            group,
            CorrectionAnswer {
                id,
                confirm,
                reason: String::new(),
            },
        )
        .await
        .map(drop)
    }

    async fn account(&self, name: &str, number: u32) -> Result<MemberAccount, Error> {
        let visit = self.site.visit(name).await;
        accounts::account(visit.context(), &self.address, SeatId(number)).await
    }

    async fn accounts(&self) -> Vec<DuesAccount> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        accounts::accounts_page(cx, group, &input(json!({})))
            .await
            .unwrap()
            .items
    }

    /// Returns everybody's debt, and checks that each account's lines add up to the figure in the list.
    async fn owed(&self) -> Vec<i64> {
        let mut all = Vec::new();
        for listed in self.accounts().await {
            let account = self.account(self.voters[0], listed.member.0).await.unwrap();
            let last = account.lines.iter().rfind(|line| line.fund == Fund::Dues);
            assert_eq!(last.map_or(0, |line| line.balance), account.owed);
            assert_eq!(listed.owed.to_string(), account.owed.max(0).to_string());
            all.push(account.owed);
        }
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let accounts = accounts::DuesAccounts::of_all(cx, group).await.unwrap();
        let (behind, total) = accounts.behind();
        let debts = all.iter().filter(|owed| **owed > 0);
        assert_eq!(behind.len(), debts.clone().count());
        assert_eq!(total, debts.sum::<i64>());
        all
    }

    async fn payments(&self, only_questions: bool) -> Vec<MemberPayment> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        accounts::payments_page(cx, group, only_questions, &input(json!({})))
            .await
            .unwrap()
            .items
    }
}
