//! Compares what the sites show with the models.

use folkmoot_services::books::bank_ledger::BankLedgerRow;
use folkmoot_services::books::{ObligationKind, ObligationView};
use folkmoot_services::paging::Paged;

use super::History;
use super::bank::Purpose;
use super::clubs::{ClubName, cents};

/// Describes what one club owes another, with the figures of both sides.
fn debts_between(obligations: &[ObligationView], from: ClubName, to: ClubName) -> Vec<String> {
    let mut debts = Vec::new();
    for obligation in obligations {
        let purpose = Purpose::of(obligation);
        let owed: Vec<_> = obligation.sides.iter().map(|side| side.owed).collect();
        if (purpose.from, purpose.to) == (Some(from), Some(to)) && owed != [0, 0] {
            debts.push(format!("{purpose:?} leaves {owed:?}"));
        }
    }
    debts.sort();
    debts
}

impl History {
    pub(super) fn check_warning(&self, warning: Option<&str>) {
        assert!(
            self.has_had_mishap || warning.is_none(),
            "nothing has gone wrong: {warning:?}"
        );
    }

    /// Describes every debt between the clubs, and each partner's part.
    pub(super) async fn debts_and_parts(&self) -> Vec<String> {
        let mut all = Vec::new();
        for from in ClubName::ALL {
            let obligations = self.clubs.treasurer(from).obligations().await;
            for to in ClubName::ALL {
                all.extend(debts_between(&obligations, from, to));
            }
        }
        for partner in self.summary().await.partners {
            all.push(format!("{} has {}", partner.group.name, partner.refund));
        }
        all
    }

    pub(super) async fn check_same_debts(&self) {
        let mut lists = Vec::new();
        for club in ClubName::ALL {
            lists.push((club, self.clubs.treasurer(club).obligations().await));
        }
        for (from, of_debtor) in &lists {
            for obligation in of_debtor {
                self.check_warning(obligation.warning.as_deref());
                let owes_balance = obligation.is_balance
                    && obligation.kind == ObligationKind::Claim
                    && Purpose::of(obligation).from == Some(*from)
                    && obligation.sides[0].owed > 0;
                assert!(
                    !owes_balance || !self.fair.partners().contains(from),
                    "a current partner owes more than its shares: {obligation:#?}"
                );
            }
            for (to, of_creditor) in &lists {
                assert_eq!(
                    debts_between(of_debtor, *from, *to),
                    debts_between(of_creditor, *from, *to),
                    "the {from:?} and the {to:?} see different debts"
                );
            }
        }
    }

    /// `stage` names the saved files.
    pub(super) async fn check_after_all_tasks(&mut self, stage: &str) {
        self.slow_payer = None;
        self.catch_up().await;
        self.check_dues().await;
        self.collect_dues().await;
        self.catch_up().await;
        self.pay_share_capital().await;
        for club in ClubName::ALL {
            self.check_nothing_is_left(club).await;
        }
        for club in ClubName::ALL {
            self.check_amounts(club).await;
            self.check_exports(club, stage).await;
        }
    }

    pub(super) async fn check_nothing_is_left(&self, club: ClubName) {
        let mut open = self.clubs.treasurer(club).obligations().await;
        open.retain(|obligation| obligation.is_open);
        assert!(
            open.is_empty(),
            "no task ends these debts of the {club:?}: {open:#?}"
        );
        for number in 0..3 {
            let tasks = self.tasks(club, number).await;
            assert!(tasks.is_empty(), "the {club:?} can't finish {tasks:?}");
        }
    }

    pub(super) async fn check_amounts(&self, club: ClubName) {
        let treasurer = self.clubs.treasurer(club);
        let books = treasurer.books(treasurer.home).await;
        let own = cents(books.balance);
        let held: i64 = books.held.iter().map(|held| cents(held.money.amount)).sum();
        assert_eq!(
            own + held,
            self.bank.balance(club),
            "the books of the {club:?} differ from the bank"
        );
        assert_eq!(
            own,
            self.fair.own(club),
            "the {club:?} have an unfair amount"
        );
        if self.fair.partners().contains(&club) {
            for partner in treasurer
                .books(treasurer.venture)
                .await
                .joint
                .unwrap()
                .partners
            {
                let name = &partner.group.name;
                if self.fair.partners().contains(&ClubName::named(name)) {
                    assert_eq!(
                        cents(partner.refund),
                        self.fair.part(ClubName::named(name)),
                        "the {club:?} see an unfair part for the {name}"
                    );
                }
            }
        }
        let rows: Paged<BankLedgerRow> = treasurer
            .get(treasurer.home, "books/bank-ledger?limit=200")
            .await;
        let amounts = rows.items.iter().map(|row| {
            if row.is_incoming {
                cents(row.money.amount)
            } else {
                -cents(row.money.amount)
            }
        });
        let amounts: Vec<_> = amounts.collect();
        assert_eq!(
            amounts.iter().sum::<i64>(),
            self.bank.balance(club),
            "the transactions of the {club:?} differ from the bank: {amounts:?}"
        );
    }
}
