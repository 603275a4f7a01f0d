//! Everyday steps in the books. Amounts are in cents.

use folkmoot_rules::SeatId;
use folkmoot_services::books::{self, NewIncome, Status};
use folkmoot_services::secret::random_token;
use serde_json::json;

use super::{DefaultSite, input};

impl DefaultSite {
    pub async fn books(&self, name: &str, group: &str) -> Status {
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(group);
        books::status(cx, group).await.unwrap()
    }

    pub async fn balance(&self, name: &str, group: &str) -> u64 {
        let balance = self.books(name, group).await.balance;
        balance.to_string().parse().unwrap()
    }

    /// Returns the kinds of the tasks about money that a member finds at home and in mail.
    pub async fn tasks(&self, name: &str, club: &str) -> Vec<String> {
        let visit = self.visit(name).await;
        let (cx, club) = visit.in_group(club);
        let tasks = books::tasks(cx, club).await.unwrap();
        tasks
            .iter()
            .map(|task| task.key.split('/').nth(1).unwrap().to_owned())
            .collect()
    }

    pub async fn record_income(&self, name: &str, group: &str, amount: u64, payer: Option<SeatId>) {
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(group);
        let income = NewIncome {
            amount,
            description: "Takings".to_owned(),
            payer,
            date: None,
            opening: None,
            unrelated: false,
        };
        let draft = books::record_income(cx, group, income, &random_token()).await;
        let order = draft.unwrap().order;
        self.sign(name, &order.group, order.message).await;
    }

    /// Confirms the first entry that waits for this member.
    pub async fn confirm(&self, name: &str, group: &str) {
        let entries = self.books(name, group).await.to_confirm;
        let entry = entries.iter().find(|entry| entry.may_confirm).unwrap();
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(group);
        let order = books::confirm_entry(cx, group, &entry.id).await.unwrap();
        self.sign(name, &order.group, order.message).await;
    }

    /// Has the first member record $1,000, and the second confirm it.
    pub async fn fund(&self, club: &str, members: &[&str]) {
        self.record_income(members[0], club, 100_000, None).await;
        self.confirm(members[1], club).await;
    }

    /// Proposes a payment to the supplier Lakeside.
    pub async fn request_payment(&self, name: &str, group: &str, amount: u64) {
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(group);
        let payee = json!({ "supplier": { "name": "Lakeside" } });
        let request = input(json!({ "payee": payee, "amount": amount, "description": "Barbecue" }));
        let order = books::request_payment(cx, group, request).await.unwrap();
        self.sign(name, &order.group, order.message).await;
    }
}
