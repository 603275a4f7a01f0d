//! Random mishaps at a modelled bank. The books must explain it at every step, and equal it once all tasks are done.

use folkmoot_rules::Choice;
use folkmoot_services::books::{self, Role, TransferStep};
use folkmoot_services::secret::random_token;
use harness::club::{HIKERS, SWIMMERS};
use harness::site::DefaultSite;
use rand::rngs::StdRng;
use rand::{RngCore, SeedableRng};
use serde_json::json;

use super::{Party, approve, moved, record_debt, sign};

#[derive(Debug, Clone, Copy)]
enum Mishap {
    None,
    Short,
    Double,
    Bounced,
    Mistyped,
    Cancelled,
    PaidAfterCancelling,
}

const MISHAPS: [Mishap; 7] = [
    Mishap::None,
    Mishap::Short,
    Mishap::Double,
    Mishap::Bounced,
    Mishap::Mistyped,
    Mishap::Cancelled,
    Mishap::PaidAfterCancelling,
];

struct History {
    random: StdRng,
    /// The transactions in the payer's and in the payee's bank account, in cents.
    accounts: [Vec<i64>; 2],
}

impl History {
    fn below(&mut self, limit: u32) -> i64 {
        (self.random.next_u32() % limit).into()
    }

    /// Moves money at the bank, and has each treasurer record what her own account shows.
    async fn transfer(&mut self, parties: &[Party<'_>], amount: i64) {
        for (index, party) in parties.iter().enumerate() {
            self.accounts[index].push([-amount, amount][index]);
            party.take(moved(amount)).await.unwrap();
            check_statement(*party, &self.accounts[index]).await;
        }
    }

    /// Returns the amount that is then owed.
    async fn suffer(&mut self, parties: &[Party<'_>], mishap: Mishap, amount: i64) -> i64 {
        let payer = parties[0];
        let part = 1 + self.below(999);
        let (due, transfers) = match mishap {
            Mishap::None | Mishap::Mistyped => (amount, vec![amount]),
            Mishap::Short => (amount, vec![part]),
            Mishap::Double => (amount, vec![amount, amount]),
            Mishap::Bounced => (amount, vec![amount, -amount]),
            Mishap::Cancelled => (0, vec![]),
            Mishap::PaidAfterCancelling => (0, vec![amount]),
        };
        if due == 0 {
            Box::pin(cancel(payer)).await;
        }
        if matches!(mishap, Mishap::Mistyped) {
            payer.take(moved(part)).await.unwrap();
            payer
                .take(TransferStep::TakeBack {
                    number: 0,
                    reason: String::new(),
                })
                .await
                .unwrap();
        }
        for amount in &transfers {
            self.transfer(parties, *amount).await;
            // The entry may be confirmed before the mishap comes to light.
            if self.below(2) == 0 {
                Box::pin(enter(parties)).await;
            }
        }
        due - transfers.iter().sum::<i64>()
    }

    async fn resolve(&mut self, parties: &[Party<'_>], owed: i64) {
        let creditor = parties.get(usize::from(owed > 0));
        match (self.below(3), creditor) {
            (0, _) => self.transfer(parties, owed).await,
            (1, Some(creditor)) => creditor.write_off(Choice::Yes).await.unwrap(),
            _ => {
                for party in parties {
                    party.settle().await;
                }
            }
        }
    }
}

/// Hedy cancels a payment to herself. Any other takes a vote.
async fn cancel(Party { site, club, .. }: Party<'_>) {
    let payment = site.books("Hedy", club).await.to_pay.remove(0);
    let visit = site.visit("Hedy").await;
    let (cx, group) = visit.in_group(club);
    if payment.may_cancel {
        books::cancel_own(cx, group, &payment.id).await.unwrap();
        let treasurer = site.visit("Hana").await;
        let (cx, group) = treasurer.in_group(club);
        let draft = books::return_payment(cx, group, &payment.id, &random_token()).await;
        sign(site, "Hana", draft.unwrap().order).await;
        site.confirm("Hugo", club).await;
    } else {
        let order = books::propose_cancellation(cx, group, &payment.id).await;
        sign(site, "Hedy", order.unwrap()).await;
        site.decide(club, &HIKERS, Choice::Yes).await;
    }
}

/// Makes every entry that the pages offer.
async fn enter(parties: &[Party<'_>]) {
    for party in parties {
        let Party {
            site,
            club,
            members,
            id,
            ..
        } = *party;
        let debts = site.books(members[0], club).await.debts;
        if debts.iter().any(|debt| debt.step.is_some()) {
            record_debt(site, members[0], club, id).await.unwrap();
            site.confirm(members[1], club).await;
        }
        if party.side().await.to_enter != 0 {
            party.enter_difference().await;
        }
    }
}

async fn check_statement(party: Party<'_>, account: &[i64]) {
    let dollars = |cents: i64| format!("{:.2}", cents as f64 / 100.0);
    let visit = party.site.visit(party.members[0]).await;
    let (cx, club) = visit.in_group(party.club);
    let today = books::date_of(cx, cx.now());
    let mut file = "Date,Description,Amount,Balance\n".to_owned();
    let mut balance = 0;
    for (number, amount) in account.iter().enumerate() {
        balance += amount;
        file += &format!(
            "{today},Row {number},{},{}\n",
            dollars(*amount),
            dollars(balance)
        );
    }
    books::import_statement(cx, club, file.as_bytes())
        .await
        .unwrap();
    let bank = books::status(cx, club).await.unwrap().bank.unwrap();
    assert_eq!(bank.expected_balance, balance, "{bank:?}\n{file}");
    assert!(bank.agrees, "{bank:?}\n{file}");
}

async fn live(seed: u64) {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    site.fund(&swimmers, &SWIMMERS).await;
    let mut history = History {
        random: StdRng::seed_from_u64(seed),
        accounts: [vec![100_000], vec![100_000]],
    };
    for mishap in MISHAPS {
        let amount = 1_000 + history.below(4_000);
        let (payee, sides) = match history.below(3) {
            0 => (json!("me"), 1),
            _ => (json!({ "group": swimmers }), 2),
        };
        let case = format!("seed {seed}: {mishap:?}, {amount} to {payee}");
        let id = Box::pin(approve(&site, &hikers, payee, amount)).await;
        let payer = Party::hikers(&site, &hikers, &id, Role::Payer);
        assert_eq!(payer.view().await.warning, None, "{case}");
        let both = [payer, payer.swimmers(&swimmers, Role::Payee)];
        let parties = &both[..sides];
        let mut owed = Box::pin(history.suffer(parties, mishap, amount)).await;
        if let ([_, payee], Mishap::Cancelled | Mishap::PaidAfterCancelling) = (parties, mishap) {
            // The payee keeps its claim, and so may also keep money that it has received.
            assert_eq!(payee.side().await.owed, amount + owed, "{case}");
            match owed {
                0 => payee.settle().await,
                _ => payer.write_off(Choice::Yes).await.unwrap(),
            }
            owed = 0;
        }
        for party in parties {
            assert_eq!(party.side().await.owed, owed, "{case}");
            let tasks = site.tasks(party.members[0], party.club).await;
            assert!(owed == 0 || !tasks.is_empty(), "{case}");
        }
        if owed != 0 {
            Box::pin(history.resolve(parties, owed)).await;
        }
        Box::pin(enter(parties)).await;
        for (party, account) in parties.iter().zip(&history.accounts) {
            let balance = site.balance(party.members[0], party.club).await;
            assert_eq!(balance.cast_signed(), account.iter().sum::<i64>(), "{case}");
            let tasks = site.tasks(party.members[0], party.club).await;
            assert!(tasks.is_empty(), "{case}: {tasks:?}");
            check_statement(*party, account).await;
        }
    }
}

/// `FOLKMOOT_BANK_SEEDS` sets the number of histories.
#[tokio::test]
async fn the_books_equal_the_bank_after_any_mishap() {
    let seeds = std::env::var("FOLKMOOT_BANK_SEEDS").map_or(4, |count| count.parse().unwrap());
    for seed in 0..seeds {
        eprintln!("seed {seed}");
        Box::pin(live(seed)).await;
    }
}
