//! Chooses what happens next, and has the everyday events of a venture.

use folkmoot_services::books::{JointSummary, ReversibleIncome};
use folkmoot_services::paging::Paged;
use serde_json::json;

use super::History;
use super::clubs::{ClubName, Member, cents};

/// What a payment leaves in the account for the bank's charges, in cents.
const RESERVE: i64 = 3_000;

impl History {
    pub(super) async fn live_through_event(&mut self) {
        let partners = self.fair.partners();
        let can_invite =
            partners.contains(&ClubName::Hikers) && !partners.contains(&ClubName::Rowers);
        match self.dice.below(16) {
            0..=3 if can_invite && !self.has_been_refused => Box::pin(self.invite_rowers()).await,
            3 | 4 if partners.len() > 1 => Box::pin(self.leave()).await,
            5 if partners.len() > 1 && self.has_mishap(1) => Box::pin(self.fall_silent()).await,
            6 | 7 => Box::pin(self.ask_for_more()).await,
            8 if self.has_mishap(1) => self.bounce(),
            9 if self.has_mishap(1) => Box::pin(self.make_wrong_entry()).await,
            10 | 11 => Box::pin(self.book_something()).await,
            _ => Box::pin(self.buy_something()).await,
        }
        self.clubs.wait(self.amount(30, 80).cast_unsigned()).await;
    }

    /// Returns the representative of a partner that isn't silent.
    pub(super) fn any_partner(&self) -> Member<'_> {
        let mut partners = self.fair.partners();
        partners.retain(|club| Some(*club) != self.clubs.silent);
        self.clubs.treasurer(self.dice.pick(&partners))
    }

    pub(super) async fn summary(&self) -> JointSummary {
        let member = self.any_partner();
        member.books(member.venture).await.joint.unwrap()
    }

    pub(super) async fn holder(&self) -> ClubName {
        ClubName::named(&self.summary().await.account_holder.name)
    }

    /// Returns a price that the venture can pay, if it has enough money.
    pub(super) async fn affordable_price(&self) -> Option<i64> {
        let summary = self.summary().await;
        let most = cents(summary.available) - cents(summary.reserved) - RESERVE;
        (most > RESERVE).then(|| self.amount(most / 3, most))
    }

    /// Records income, or a charge if the amount is negative.
    pub(super) async fn record_entry(&self, recorder: Member<'_>, amount: i64) {
        let (route, description) = match amount {
            0.. => ("books/income", "Tickets"),
            _ => ("books/charges", "Bank fee"),
        };
        let entry = json!({ "amount": amount.abs(), "description": description });
        recorder.act(recorder.venture, route, entry).await;
        self.clubs.sync().await;
    }

    /// Money arrives in the holder's account, or leaves it.
    pub(super) async fn change_joint_money(&mut self, amount: i64) {
        let holder = self.holder().await;
        println!("the venture's money at the {holder:?} changes by {amount}");
        self.bank.add(holder, amount);
        self.fair.add_joint(amount);
    }

    pub(super) async fn book_something(&mut self) {
        let amount = match self.affordable_price().await {
            Some(_) if self.dice.one_in(3) => -self.amount(100, 499),
            _ => self.amount(1_000, 90_000),
        };
        self.change_joint_money(amount).await;
        self.record_entry(self.any_partner(), amount).await;
    }

    pub(super) async fn request_payment(&self, price: i64) {
        let member = self.any_partner();
        let payee = json!({ "supplier": { "name": "Lakeside" } });
        let request = json!({ "payee": payee, "amount": price, "description": "Barbecue" });
        member.act(member.venture, "books/payments", request).await;
        self.clubs.decide().await;
    }

    async fn buy_something(&mut self) {
        let Some(price) = self.affordable_price().await else {
            return self.book_something().await;
        };
        println!("the venture spends {price}");
        self.request_payment(price).await;
        self.fair.add_joint(-price);
        if !self.has_mishap(5) {
            return;
        }
        let member = self.any_partner();
        for payment in member.books(member.venture).await.to_pay {
            if cents(payment.money.amount) == price && payment.may_propose_cancelling {
                member
                    .act(
                        member.venture,
                        "books/propose-cancellation",
                        json!({ "id": payment.id }),
                    )
                    .await;
                self.clubs.decide().await;
                self.fair.add_joint(price);
                return self.catch_up().await;
            }
        }
    }

    /// Each partner may refuse.
    async fn ask_for_more(&mut self) {
        println!("the venture asks for more");
        let member = self.any_partner();
        let decision = json!({ "request_shares": { "amount": self.amount(3_000, 20_000) } });
        member
            .act(
                member.venture,
                "books/decisions",
                json!({ "decision": decision }),
            )
            .await;
        self.clubs.decide().await;
        for club in self.fair.partners() {
            let member = self.clubs.treasurer(club);
            let books = member.books(member.home).await;
            let amount = cents(books.share_requests[0].money.amount);
            let decision = json!({ "pay_share": { "venture": member.venture } });
            member
                .act(
                    member.home,
                    "books/decisions",
                    json!({ "decision": decision }),
                )
                .await;
            if self.dice.one_in(3) || amount > cents(books.balance) {
                self.clubs.vote(club, "no").await;
            } else {
                self.fair.pay_in(club, amount);
            }
        }
        self.clubs.decide().await;
    }

    /// The latest transfer comes back, whether or not the books have counted it.
    fn bounce(&mut self) {
        if let Some((purpose, amount @ 1..)) = self.bank.last_transfer() {
            println!("a transfer bounces");
            self.bank.transfer(purpose, -amount);
        }
    }

    /// The other partner discards a wrong charge. Wrong income is confirmed, and then reversed.
    async fn make_wrong_entry(&mut self) {
        let amount = self.amount(500, 999);
        println!("somebody records {amount} by mistake");
        if self.dice.one_in(2) && self.affordable_price().await.is_some() {
            self.wrong_entries.push(amount);
            return self.record_entry(self.any_partner(), -amount).await;
        }
        self.record_entry(self.any_partner(), amount).await;
        self.catch_up().await;
        let member = self.any_partner();
        let entries: Paged<ReversibleIncome> = member.get(member.venture, "books/reversible").await;
        let wrong = entries
            .items
            .iter()
            .find(|entry| cents(entry.money.amount) == amount);
        member
            .act(
                member.venture,
                "books/reverse",
                json!({ "id": wrong.unwrap().id }),
            )
            .await;
        self.clubs.sync().await;
    }
}
