//! A site is restored from a backup, after money has moved at the bank.

use folkmoot_database::Database;
use folkmoot_services::books::LedgerRow;
use folkmoot_services::books::bank_ledger::BankLedgerRow;
use folkmoot_services::paging::Paged;
use folkmoot_services::{database, restores};
use futures::future::LocalBoxFuture;
use harness::venture::{Backup, Venture};
use serde_json::json;

use super::History;
use super::clubs::{ClubName, Clubs, cents};
use super::paying::{record, side_of};

/// What happens between the backup and the restore.
#[derive(Debug, Clone, Copy)]
pub(super) enum Lost {
    Income(i64),
    Payment(i64),
    Departure(ClubName),
}

impl Clubs {
    fn with_site_of<'a>(
        mut self: Box<Self>,
        club: ClubName,
        change: impl AsyncFnOnce(Venture) -> Venture + 'a,
    ) -> LocalBoxFuture<'a, Box<Self>> {
        Box::pin(async move {
            match club {
                ClubName::Swimmers => {
                    self.sites.country = Box::pin(change(self.sites.country)).await
                }
                _ => self.sites.town = Box::pin(change(self.sites.town)).await,
            }
            self
        })
    }

    /// Records a restore as `folkmoot restore` does. That ends every session, so the members sign in again.
    async fn record_restore(&mut self, host: ClubName, backup_at: u64) {
        let site = &self.treasurer(host).site.club;
        let source = site.config.pages_database().unwrap();
        let db = Database::open(source, &database::schema()).await.unwrap();
        restores::record(&db, backup_at..site.world.now().await, true)
            .await
            .unwrap();
        for (club, members) in ClubName::ALL.into_iter().zip(&mut self.members) {
            if (club == ClubName::Swimmers) == (host == ClubName::Swimmers) {
                for member in members {
                    member.sign_in("/my-data").await;
                }
            }
        }
    }
}

impl History {
    /// Each site is restored at most once.
    pub(super) async fn lose_an_event(mut self) -> Self {
        let host = self.dice.pick(&[ClubName::Hikers, ClubName::Swimmers]);
        if self.restored.contains(&host) {
            return self;
        }
        self.restored.push(host);
        let (mut history, lost) = Box::pin(self.lose(host, Self::live_until_restore)).await;
        Box::pin(history.recover(lost)).await;
        history
    }

    /// The treasurers read their statements, and repeat whatever the restore has lost.
    pub(super) async fn recover(&mut self, lost: Lost) {
        self.bank.unread.extend(ClubName::ALL);
        Box::pin(self.repeat_if_missing(lost)).await;
        self.bank.unread.extend(ClubName::ALL);
        self.catch_up().await;
        self.note_direct_debts().await;
    }

    /// Backs up a club's site, lives through `events`, and restores the backup.
    pub(super) async fn lose(
        mut self,
        host: ClubName,
        events: impl AsyncFnOnce(&mut Self) -> Lost,
    ) -> (Self, Lost) {
        println!("the site of the {host:?} is backed up");
        let mut backup = Backup::default();
        let backup_at = self.clubs.treasurer(host).site.club.world.now().await;
        self.clubs = self
            .clubs
            .with_site_of(host, async |site| site.backed_up(&mut backup).await)
            .await;
        self.clubs.wait(1).await;
        let lost = Box::pin(events(&mut self)).await;

        println!("the site of the {host:?} is restored, after {lost:?}");
        self.clubs = self
            .clubs
            .with_site_of(host, async |site| site.restored(&backup).await)
            .await;
        self.clubs.record_restore(host, backup_at).await;
        self.clubs.sync().await;
        self.clubs.wait(1).await;
        (self, lost)
    }

    async fn live_until_restore(&mut self) -> Lost {
        let partners = self.fair.partners();
        let lost = if partners.len() > 1 && self.dice.one_in(3) {
            let club = self.dice.pick(&partners);
            self.vote_to_leave(club).await;
            self.fair.leave(club);
            Lost::Departure(club)
        } else if let Some(price) = self.affordable_price().await {
            self.request_payment(price).await;
            self.fair.add_joint(-price);
            Lost::Payment(price)
        } else {
            let amount = self.amount(1_000, 90_000);
            self.change_joint_money(amount).await;
            self.record_entry(self.any_partner(), amount).await;
            Lost::Income(amount)
        };
        self.catch_up().await;
        lost
    }

    /// Members follow the notice, which tells them to propose again anything that is missing.
    async fn repeat_if_missing(&self, lost: Lost) {
        self.clubs.decide().await;
        match lost {
            Lost::Income(amount) if !self.is_in_books(amount).await => {
                self.record_entry(self.any_partner(), amount).await
            }
            Lost::Payment(price) if !self.is_in_books(price).await => {
                self.request_payment(price).await
            }
            Lost::Departure(club) => {
                let mut partners = self.summary().await.partners.into_iter();
                if partners.any(|partner| ClubName::named(&partner.group.name) == club) {
                    self.vote_to_leave(club).await;
                }
            }
            Lost::Income(_) | Lost::Payment(_) => {}
        }
    }

    async fn is_in_books(&self, amount: i64) -> bool {
        let member = self.any_partner();
        let ledger: Paged<LedgerRow> = member.get(member.venture, "books/ledger?limit=200").await;
        let waiting = member.books(member.venture).await.to_confirm;
        ledger
            .items
            .iter()
            .any(|row| cents(row.money.amount) == amount)
            || waiting
                .iter()
                .any(|entry| cents(entry.money.amount) == amount)
    }
}

#[tokio::test]
#[ignore = "slow: a_refund_is_paid_once_although_a_restore_lost_the_entry_behind_it is the quick test"]
async fn a_handover_that_is_repeated_with_another_amount_is_counted_once() {
    let history = Box::pin(History::calm(ClubName::Hikers, None)).await;
    let earn_and_leave = async |history: &mut History| {
        history.change_joint_money(30_000).await;
        history
            .record_entry(history.clubs.treasurer(ClubName::Hikers), 30_000)
            .await;
        history.catch_up().await;
        history.vote_to_leave(ClubName::Hikers).await;
        let sam = history.clubs.treasurer(ClubName::Swimmers);
        let first = sam.books(sam.home).await.handovers.remove(0);
        let first = sam.obligation(sam.home, &first.id).await;
        history
            .update(ClubName::Swimmers, &first, record(30_000))
            .await;
        history.clubs.sync().await;
        Lost::Departure(ClubName::Hikers)
    };
    let (history, lost) = Box::pin(history.lose(ClubName::Hikers, earn_and_leave)).await;
    Box::pin(history.repeat_if_missing(lost)).await;
    let sam = history.clubs.treasurer(ClubName::Swimmers);
    let repeated = sam.books(sam.home).await.handovers.remove(0);
    assert!(repeated.warning.is_some(), "{repeated:?}");
    let hana = history.clubs.treasurer(ClubName::Hikers);
    let to_send = hana.books(hana.home).await.handovers.remove(0);
    assert!(to_send.warning.is_some(), "{to_send:?}");
    sam.act(
        sam.home,
        "books/accept-handover",
        json!({ "id": repeated.id }),
    )
    .await;
    history.clubs.sync().await;

    let handover = sam.obligation(sam.home, &repeated.id).await;
    let side = side_of(&handover, ClubName::Swimmers).unwrap();
    assert_eq!((side.paid, side.owed), (0, 20_000), "{handover:#?}");
    let step = json!({ "count_earlier": { "id": side.earlier[0].id } });
    history.update(ClubName::Swimmers, &handover, step).await;
    let all = sam.obligations().await;
    let sides = all
        .iter()
        .filter_map(|obligation| side_of(obligation, ClubName::Swimmers));
    let owed: i64 = sides.map(|side| side.owed).sum();
    assert_eq!(
        owed, -10_000,
        "only their part of the lost income is left: {all:#?}"
    );
    let rows: Paged<BankLedgerRow> = sam.get(sam.home, "books/bank-ledger").await;
    let mut arrivals = rows
        .items
        .iter()
        .filter(|row| cents(row.money.amount) == 30_000);
    assert_eq!(
        arrivals.next().unwrap().books.address,
        sam.venture,
        "{rows:#?}"
    );
    history.clubs.stop().await;
}

/// The Hikers hold $600, and nobody makes a mistake.
async fn funded() -> History {
    let mut history = Box::pin(History::calm(ClubName::Hikers, None)).await;
    history.has_had_mishap = true;
    history
}

/// The holder is warned, and records the refund that it has already paid. Nobody then owes anything.
async fn assert_is_paid_once(history: History, refund: i64) {
    let hana = history.clubs.treasurer(ClubName::Hikers);
    let sam = history.clubs.treasurer(ClubName::Swimmers);
    let to_pay = hana.books(hana.home).await.to_pay;
    let [payment] = &to_pay[..] else {
        panic!("{to_pay:#?}")
    };
    assert_eq!(cents(payment.money.amount), refund);
    assert!(
        payment
            .warning
            .as_ref()
            .is_some_and(|text| text.contains("arrived")),
        "{payment:#?}"
    );
    hana.post(
        hana.home,
        "books/mark-paid",
        json!({ "id": payment.id, "reference": "TX" }),
    )
    .await;
    history.clubs.sync().await;
    for treasurer in [hana, sam] {
        let all = treasurer.obligations().await;
        assert!(all.iter().all(|obligation| !obligation.is_open), "{all:#?}");
    }
    assert_eq!(cents(sam.books(sam.home).await.balance), 80_000 + refund);
    history.clubs.stop().await;
}

#[tokio::test]
async fn a_refund_is_paid_once_although_a_restore_lost_the_entry_behind_it() {
    for (amount, refund) in [(30_000, 30_000), (-50_000, 3_333)] {
        let book_and_leave = async |history: &mut History| {
            history.overlook(amount).await;
            history
                .record_entry(history.clubs.treasurer(ClubName::Hikers), amount)
                .await;
            history.catch_up().await;
            history.vote_to_leave(ClubName::Swimmers).await;
            history.fair.leave(ClubName::Swimmers);
            history.catch_up().await;
            Lost::Departure(ClubName::Swimmers)
        };
        let (mut history, lost) = Box::pin(
            Box::pin(funded())
                .await
                .lose(ClubName::Hikers, book_and_leave),
        )
        .await;
        Box::pin(history.repeat_if_missing(lost)).await;
        history.record_overlooked(ClubName::Hikers).await;
        let venture = history.clubs.treasurer(ClubName::Hikers).venture;
        while history.confirm_entries(ClubName::Hikers, 0, venture).await {
            history.correct_books(ClubName::Hikers, venture).await;
        }
        Box::pin(assert_is_paid_once(history, refund)).await;
    }
}

#[tokio::test]
async fn a_refund_that_arrived_while_the_ventures_site_was_down_is_paid_once() {
    let history = Box::pin(funded()).await;
    history.clubs.sites.country.set_connected(false).await;
    history.vote_to_leave(ClubName::Swimmers).await;
    history.clubs.wait(2).await;
    let sam = history.clubs.treasurer(ClubName::Swimmers);
    let claim = sam.books(sam.home).await.differences.remove(0);
    history
        .update(ClubName::Swimmers, &claim, record(20_000))
        .await;
    sam.act(
        sam.home,
        "books/enter-difference",
        json!({ "id": claim.id, "role": "payee" }),
    )
    .await;
    history
        .confirm_entries(ClubName::Swimmers, 2, sam.home)
        .await;
    history.clubs.sites.country.set_connected(true).await;
    history.clubs.wait(1).await;
    Box::pin(assert_is_paid_once(history, 20_000)).await;
}
