//! Members follow the tasks on their home page, and take no step that isn't listed there.

use std::collections::BTreeSet;

use folkmoot_services::books::DebtStep;
use harness::venture::books::{CONFIRM, PAY, RECORD};
use serde_json::json;

use super::History;
use super::clubs::{ClubName, cents};
use crate::between;

/// Positions among a club's members.
const TREASURER: usize = 0;
const CHAIR: usize = 2;

pub(super) const PAY_SHARE: &str = "Pay in your group's share";
const RECORD_SHARE: &str = "Record your group's paid share in the joint books";
const REVERSE_SHARE: &str = "Reverse a share that bounced";
const HAND_OVER: &str = "Transfer a venture's money to its new account holder";
const ACCEPT_HANDOVER: &str = "Confirm that a venture's money has arrived";
const CHECK: &str = "Check a joint payment";
const PUT_BACK: &str = "Put a cancelled payment back in the books";
const BALANCE: &str = "Settle your group's balance with a venture";
const CORRECT: &str = "Bring a venture's books up to date";
const DIFFERENCE: &str = "Sort out a difference at the bank";

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Task {
    title: String,
    url: String,
}

impl History {
    pub(super) async fn tasks(&self, club: ClubName, number: usize) -> BTreeSet<Task> {
        let browser = self.clubs.member(club, number).browser;
        let (_, inbox) = browser.api_get("/api/v1/inbox?limit=200").await;
        let items = inbox["items"].as_array().unwrap().iter();
        let tasks = items
            .filter(|item| item["kind"] == "task")
            .map(|item| Task {
                title: item["title"].as_str().unwrap().to_owned(),
                url: item["url"].as_str().unwrap().to_owned(),
            });
        tasks.collect()
    }

    /// Returns the titles of the treasurer's tasks.
    pub(super) async fn task_titles(&self, club: ClubName) -> Vec<String> {
        let tasks = self.tasks(club, TREASURER).await;
        tasks.into_iter().map(|task| task.title).collect()
    }

    /// Each treasurer may be late.
    pub(super) async fn let_some_work(&mut self) {
        for club in self.clubs.active() {
            if !self.dice.one_in(3) {
                Box::pin(self.work(club)).await;
            }
        }
    }

    /// Lets the treasurers take turns until none can do any more.
    pub(super) async fn catch_up(&mut self) {
        let clubs = self.clubs.active();
        let mut idle = 0;
        for club in clubs.iter().cycle().take(45) {
            idle = if Box::pin(self.work(*club)).await {
                0
            } else {
                idle + 1
            };
            if idle == clubs.len() {
                return;
            }
        }
        panic!("the tasks never end");
    }

    /// Returns whether anybody did anything.
    async fn work(&mut self, club: ClubName) -> bool {
        let mut has_worked = self.bank.unread.remove(&club) && self.read_statement(club).await;
        for number in [TREASURER, CHAIR] {
            for task in self.tasks(club, number).await {
                let is_theirs =
                    number == TREASURER || [CONFIRM, CHECK].contains(&task.title.as_str());
                if is_theirs && Box::pin(self.do_task(club, number, &task)).await {
                    has_worked = true;
                    // The Swimmers see what they have done only once the venture's site has answered.
                    if club == ClubName::Swimmers {
                        self.clubs.sync().await;
                    }
                }
            }
        }
        if has_worked {
            self.clubs.sync().await;
        }
        has_worked
    }

    async fn do_task(&mut self, club: ClubName, number: usize, task: &Task) -> bool {
        let group = || between(&task.url, "/groups/", "/");
        match task.title.as_str() {
            CONFIRM => self.confirm_entries(club, number, group()).await,
            CHECK => self.check_payments(club, number, group()).await,
            PAY => self.make_payments(club, group()).await,
            PAY_SHARE | RECORD_SHARE | REVERSE_SHARE | RECORD => {
                self.record_debts(club, group()).await
            }
            HAND_OVER | ACCEPT_HANDOVER => self.hand_over(club, group()).await,
            PUT_BACK => self.put_back(club, group()).await,
            CORRECT => self.correct_books(club, group()).await,
            DIFFERENCE | BALANCE => {
                assert!(
                    self.has_had_mishap || task.title == BALANCE,
                    "nothing has gone wrong: {task:?}"
                );
                let (_, id) = task.url.split_once("?id=").unwrap();
                self.sort_out(club, id).await
            }
            // The last check fails if such a task remains.
            _ => false,
        }
    }

    pub(super) async fn confirm_entries(&self, club: ClubName, number: usize, group: &str) -> bool {
        let member = self.clubs.member(club, number);
        let mut has_worked = false;
        for entry in member.books(group).await.to_confirm {
            if !entry.may_confirm {
                continue;
            }
            if let Some(id) = &entry.obligation
                && !self.can_vouch_for(club, group, id).await
            {
                continue;
            }
            let route = if self.wrong_entries.contains(&cents(entry.money.amount)) {
                "books/discard"
            } else {
                "books/confirm"
            };
            println!("  {}: {route} {}", member.browser.name(), entry.id);
            let prepared = member.post(group, route, json!({ "id": entry.id })).await;
            Box::pin(member.sign(&prepared["act"])).await;
            if route == "books/confirm" {
                Box::pin(self.clubs.treasurer(club).record_again(&prepared["act"])).await;
            }
            if entry.needs_decision {
                self.clubs.decide().await;
            }
            has_worked = true;
        }
        has_worked
    }

    async fn check_payments(&self, club: ClubName, number: usize, group: &str) -> bool {
        let member = self.clubs.member(club, number);
        let mut payments = member.books(group).await.to_check;
        payments.retain(|payment| payment.may_confirm);
        for payment in &payments {
            println!("  {} checks {:?}", member.browser.name(), payment.heading);
            self.check_warning(payment.warning.as_deref());
            member
                .post(group, "books/to-check/confirm", json!({ "id": payment.id }))
                .await;
        }
        !payments.is_empty()
    }

    async fn make_payments(&mut self, club: ClubName, group: &str) -> bool {
        let mut has_worked = false;
        for payment in self.clubs.treasurer(club).books(group).await.to_pay {
            has_worked |= payment.may_pay && self.pay(club, &payment.id, payment.warning).await;
        }
        has_worked
    }

    async fn record_debts(&mut self, club: ClubName, group: &str) -> bool {
        let mut has_worked = false;
        for debt in self.clubs.treasurer(club).books(group).await.debts {
            self.check_warning(debt.warning.as_deref());
            let is_ready = match debt.step {
                None => false,
                Some(DebtStep::Pay) if self.slow_payer == Some(club) => false,
                Some(DebtStep::Pay) => {
                    let has_paid = self.pay(club, &debt.id, debt.warning).await;
                    has_worked |= has_paid;
                    !has_paid
                }
                Some(DebtStep::Receive) => self.can_vouch_for(club, group, &debt.id).await,
            };
            if is_ready {
                let treasurer = self.clubs.treasurer(club);
                treasurer
                    .act(group, "books/record-debt", json!({ "id": debt.id }))
                    .await;
                // The next debt may have to wait for this entry.
                return true;
            }
        }
        has_worked
    }

    async fn hand_over(&mut self, club: ClubName, group: &str) -> bool {
        let mut has_worked = false;
        for handover in self.clubs.treasurer(club).books(group).await.handovers {
            if ClubName::named(&handover.from.name) == club {
                has_worked |= self.pay(club, &handover.id, handover.warning).await;
            } else if handover.may_accept && self.can_vouch_for(club, group, &handover.id).await {
                let treasurer = self.clubs.treasurer(club);
                treasurer
                    .act(group, "books/accept-handover", json!({ "id": handover.id }))
                    .await;
                has_worked = true;
            }
        }
        has_worked
    }

    async fn put_back(&self, club: ClubName, group: &str) -> bool {
        let treasurer = self.clubs.treasurer(club);
        let mut payments = treasurer.books(group).await.to_return;
        payments.retain(|payment| payment.may_return);
        for payment in &payments {
            treasurer
                .act(group, "books/return", json!({ "id": payment.id }))
                .await;
        }
        !payments.is_empty()
    }
}
