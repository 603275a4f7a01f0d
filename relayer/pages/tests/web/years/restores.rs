//! A site is restored from a backup, after money has moved at the bank.

use folkmoot_database::Database;
use folkmoot_services::books::LedgerRow;
use folkmoot_services::paging::Paged;
use folkmoot_services::{database, restores};

use super::History;
use super::clubs::{Club, Clubs, cents};
use crate::remote_steps::Backup;
use crate::venture::Venture;

/// What happens between the backup and the restore.
#[derive(Debug, Clone, Copy)]
enum Lost {
    Income(i64),
    Payment(i64),
    Departure(Club),
}

impl Clubs {
    async fn with_site_of(
        mut self,
        club: Club,
        change: impl AsyncFnOnce(Venture) -> Venture,
    ) -> Self {
        match club {
            Club::Swimmers => self.sites.country = Box::pin(change(self.sites.country)).await,
            _ => self.sites.town = Box::pin(change(self.sites.town)).await,
        }
        self
    }

    /// Records a restore as `folkmoot restore` does. That ends every session, so the members sign in again.
    async fn record_restore(&mut self, host: Club, backup_at: u64) {
        let site = &self.treasurer(host).site.club;
        let source = site.config.pages_database().unwrap();
        let db = Database::open(source, &database::schema()).await.unwrap();
        restores::record(&db, backup_at..site.world.now().await, true)
            .await
            .unwrap();
        for (club, members) in Club::ALL.into_iter().zip(&mut self.members) {
            if (club == Club::Swimmers) == (host == Club::Swimmers) {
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
        let host = self.dice.pick(&[Club::Hikers, Club::Swimmers]);
        if self.restored.contains(&host) {
            return self;
        }
        self.restored.push(host);
        println!("the site of the {host:?} is backed up");
        let mut backup = Backup::default();
        let backup_at = self.clubs.treasurer(host).site.club.world.now().await;
        self.clubs = self
            .clubs
            .with_site_of(host, async |site| site.backed_up(&mut backup).await)
            .await;
        self.clubs.wait(1).await;
        let lost = Box::pin(self.live_until_restore()).await;

        println!("the site of the {host:?} is restored, after {lost:?}");
        self.clubs = self
            .clubs
            .with_site_of(host, async |site| site.restored(&backup).await)
            .await;
        self.clubs.record_restore(host, backup_at).await;
        self.clubs.sync().await;
        self.clubs.wait(1).await;
        self.bank.unread.extend(Club::ALL);
        Box::pin(self.repeat_if_missing(lost)).await;
        self.bank.unread.extend(Club::ALL);
        self.catch_up().await;
        self.note_direct_debts().await;
        self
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
                if partners.any(|partner| Club::named(&partner.group.name) == club) {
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
