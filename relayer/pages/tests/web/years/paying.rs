//! A treasurer at the bank. She sees only her own account, and pays whatever is listed without a warning.

use folkmoot_services::books::{DebtStep, ObligationKind, ObligationView, Role, SideView};
use serde_json::{Value, json};

use super::History;
use super::bank::Purpose;
use super::clubs::ClubName;

pub(super) fn side_of(obligation: &ObligationView, club: ClubName) -> Option<&SideView> {
    let mut sides = obligation.sides.iter();
    sides.find(|side| ClubName::named(&side.account_holder.name) == club)
}

pub(super) fn record(amount: i64) -> Value {
    json!({ "record": { "amount": amount } })
}

impl History {
    async fn own_obligation(&self, club: ClubName, id: &str) -> ObligationView {
        let treasurer = self.clubs.treasurer(club);
        treasurer.obligation(treasurer.home, id).await
    }

    pub(super) async fn update(
        &self,
        club: ClubName,
        obligation: &ObligationView,
        step: Value,
    ) -> ObligationView {
        let treasurer = self.clubs.treasurer(club);
        let side = side_of(obligation, club).unwrap();
        println!(
            "  {}: {step} for {:?}",
            treasurer.browser.name(),
            obligation.heading
        );
        let update = json!({ "id": obligation.id, "role": side.role, "version": side.version, "step": step });
        serde_json::from_value(
            treasurer
                .post_twice(treasurer.home, "books/transfers", update)
                .await,
        )
        .unwrap()
    }

    /// Records a transfer, perhaps after a typing error that she takes back.
    async fn record_transfer(
        &mut self,
        club: ClubName,
        mut obligation: ObligationView,
        amount: i64,
    ) {
        if self.has_mishap(8) {
            obligation = self
                .update(club, &obligation, record(amount.abs() * 10))
                .await;
            self.clubs.sync().await;
            let number = side_of(&obligation, club).unwrap().version - 1;
            obligation = self
                .update(
                    club,
                    &obligation,
                    json!({ "take_back": { "number": number } }),
                )
                .await;
        }
        self.update(club, &obligation, record(amount)).await;
    }

    /// Records the money that has come in or come back. A payment that arrived whole needs only its entry.
    pub(super) async fn read_statement(&mut self, club: ClubName) -> bool {
        let mut has_worked = false;
        for obligation in self.clubs.treasurer(club).obligations().await {
            let Some(side) = side_of(&obligation, club) else {
                continue;
            };
            let unrecorded = self.bank.moved(club, Purpose::of(&obligation)) - side.paid;
            let is_news = match side.role {
                _ if obligation.kind == ObligationKind::Lost => false,
                Role::Payer => unrecorded < 0,
                Role::Payee if self.is_calm && unrecorded == side.owed => false,
                Role::Payee => {
                    unrecorded != 0 && (side.paid != 0 || side.owed != 0 || side.version > 0)
                }
            };
            if is_news {
                self.record_missing(club, obligation, unrecorded).await;
                has_worked = true;
            }
        }
        has_worked
    }

    async fn record_missing(&mut self, club: ClubName, obligation: ObligationView, amount: i64) {
        for earlier in &side_of(&obligation, club).unwrap().earlier {
            if self.own_obligation(club, &earlier.id).await.kind == ObligationKind::Lost {
                self.update(
                    club,
                    &obligation,
                    json!({ "count_earlier": { "id": earlier.id } }),
                )
                .await;
                self.bank.unread.insert(club);
                return;
            }
        }
        self.record_transfer(club, obligation, amount).await;
    }

    /// Returns false if the money should be in this club's account, and her statement doesn't show it.
    pub(super) async fn can_vouch_for(&self, club: ClubName, group: &str, id: &str) -> bool {
        let obligation = self.clubs.treasurer(club).obligation(group, id).await;
        let Some(side) = side_of(&obligation, club).filter(|side| side.role == Role::Payee) else {
            return true;
        };
        let moved = self.bank.moved(club, Purpose::of(&obligation));
        match side.version {
            _ if obligation.is_balance => moved == side.paid + side.owed,
            0 => moved == side.paid + side.owed,
            _ => moved == side.paid,
        }
    }

    /// Returns false if she pays nothing now.
    pub(super) async fn pay(&mut self, club: ClubName, id: &str, warning: Option<String>) -> bool {
        self.check_warning(warning.as_deref());
        let obligation = self.own_obligation(club, id).await;
        let purpose = Purpose::of(&obligation);
        let SideView {
            paid,
            owed,
            version,
            ..
        } = *side_of(&obligation, club).unwrap();
        let is_share = purpose.kind == ObligationKind::Share;
        if owed <= 0 || (is_share && self.slow_payer == Some(club)) {
            return false;
        }
        let unrecorded = self.bank.moved(club, purpose) - paid;
        if unrecorded > 0 {
            assert!(
                warning.is_some(),
                "a payment repeats without a warning: {obligation:#?}"
            );
            self.record_missing(club, obligation, unrecorded).await;
            return true;
        }
        let amount = if self.has_mishap(3) {
            self.dice.pick(&[self.amount(1, owed), 2 * owed])
        } else {
            owed
        };
        self.bank.transfer(purpose, amount);
        if amount != owed || version > 0 || !self.mark_as_paid(club, id).await {
            self.record_transfer(club, obligation, amount).await;
        }
        true
    }

    /// Presses the button for a whole payment. Returns false if there is none.
    async fn mark_as_paid(&self, club: ClubName, id: &str) -> bool {
        let treasurer = self.clubs.treasurer(club);
        let books = treasurer.books(treasurer.home).await;
        if books
            .debts
            .iter()
            .any(|debt| debt.id == id && debt.step == Some(DebtStep::Pay))
        {
            treasurer
                .act(treasurer.home, "books/record-debt", json!({ "id": id }))
                .await;
        } else if books.to_pay.iter().any(|payment| payment.id == id) {
            treasurer
                .post_twice(
                    treasurer.home,
                    "books/mark-paid",
                    json!({ "id": id, "reference": "TX" }),
                )
                .await;
        } else {
            return false;
        }
        true
    }

    /// Pays the rest, returns an excess, or has a supplier return one.
    pub(super) async fn sort_out(&mut self, club: ClubName, id: &str) -> bool {
        let all = self.clubs.treasurer(club).obligations().await;
        // One of her other tasks may have ended it.
        let Some(obligation) = all.into_iter().find(|obligation| obligation.id == id) else {
            return false;
        };
        let purpose = Purpose::of(&obligation);
        let purpose = self.bank.stray_share(purpose).unwrap_or(purpose);
        let SideView {
            role,
            owed,
            paid,
            to_enter,
            may_propose_paying,
            ..
        } = *side_of(&obligation, club).unwrap();
        if to_enter != 0 {
            let treasurer = self.clubs.treasurer(club);
            treasurer
                .act(
                    treasurer.home,
                    "books/enter-difference",
                    json!({ "id": id, "role": role }),
                )
                .await;
            return true;
        }
        if may_propose_paying {
            let treasurer = self.clubs.treasurer(club);
            treasurer
                .act(
                    treasurer.home,
                    "books/pay-claim",
                    json!({ "id": id, "role": role }),
                )
                .await;
            self.clubs.decide().await;
            return true;
        }
        if role == Role::Payer && owed > 0 {
            return self.pay(club, id, obligation.warning).await;
        }
        // The payer says that it has sent a share which the books no longer expect, so she checks her statement.
        let arrived = self.bank.moved(club, purpose);
        if role == Role::Payee && (paid, owed) == (0, 0) && arrived > 0 {
            self.record_transfer(club, obligation, arrived).await;
            return true;
        }
        if role == Role::Payee && obligation.is_balance && arrived > paid {
            self.record_transfer(club, obligation, arrived - paid).await;
            return true;
        }
        let can_return = role == Role::Payee || purpose.to.is_none();
        if owed >= 0 || !can_return || paid != self.bank.moved(club, purpose) {
            return false;
        }
        self.bank.transfer(purpose, owed);
        self.record_transfer(club, obligation, owed).await;
        true
    }
}
