//! Remembers who has had all their mail, so that a round can skip them until something changes.
//!
//! Only a change for a whole group goes through all subscribers. Any other round costs as much as the members it visits.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use folkmoot_journal::{Group, Model};
use folkmoot_rules::Seconds;
use folkmoot_services::database::Database;
use folkmoot_services::notices::changes::{Affected, Snapshot};
use folkmoot_services::subscriptions::Coverage;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::{Context, Error};

use crate::edits::Edits;
use crate::site::Site;

pub(crate) enum Visit {
    Done { next_deadline: Option<u64> },
    Retry,
}

impl Visit {
    /// Is done if both are, until the earlier deadline.
    pub(crate) fn and(self, other: Self) -> Self {
        match (self, other) {
            (
                Self::Done {
                    next_deadline: first,
                },
                Self::Done {
                    next_deadline: second,
                },
            ) => Self::Done {
                next_deadline: first.into_iter().chain(second).min(),
            },
            _ => Self::Retry,
        }
    }
}

/// The outcome of a subscriber's complete visit.
pub(crate) struct Checked {
    pub(crate) groups: Coverage,
    /// A block time.
    pub(crate) next_deadline: Option<u64>,
    pub(crate) has_duties: bool,
}

#[derive(Default)]
pub(crate) struct UpToDate {
    /// By wallet. It can include subscriptions that have ended.
    checked: HashMap<String, Checked>,
    /// Indexes `checked` by deadline.
    deadlines: BTreeSet<(u64, String)>,
    /// Indexes the wallets in `checked` that have duties.
    with_duties: BTreeSet<String>,
    /// The wallets to visit, if they have a subscription.
    due: BTreeSet<String>,
    /// False until `due` and `checked` together have every subscriber.
    has_listed_all: bool,
    /// The groups that may have news for their absent invitees, each from a block time.
    waiting_groups: BTreeMap<String, u64>,
    /// The host's subscription, and the keys of the warnings that it was last mailed.
    warned: Option<(Subscription, Vec<String>)>,
    snapshot: Option<Snapshot>,
    commons_position: Option<u64>,
    day: u64,
}

impl UpToDate {
    /// Returns true for the first round of a day. `now` is the block time.
    pub(crate) fn start_day(&mut self, now: u64) -> bool {
        let day = now / Seconds::days(1).0;
        std::mem::replace(&mut self.day, day) != day
    }

    /// Forgets the members whose notices may have changed since the last call.
    pub(crate) async fn follow_groups(
        &mut self,
        cx: Context<'_>,
        snapshot: Snapshot,
        edits: &Edits,
    ) -> Result<(), Error> {
        match self.snapshot.take() {
            Some(earlier) => {
                let affected = snapshot.affected_since(cx, &earlier, &edits.groups).await?;
                self.forget_affected(&affected);
            }
            None => {
                self.waiting_groups = snapshot
                    .addresses()
                    .map(|address| (address.clone(), 0))
                    .collect();
            }
        }
        for wallet in &edits.wallets {
            self.forget(wallet);
        }
        self.snapshot = Some(snapshot);
        Ok(())
    }

    /// A group's members include its former members and replaced keys.
    fn forget_affected(&mut self, affected: &Affected<'_>) {
        for wallet in &affected.wallets {
            self.forget(wallet);
        }
        for group in &affected.duties {
            self.forget_duties(group);
        }
        for group in affected.groups.iter().chain(&affected.lists) {
            self.waiting_groups.insert(group.address().to_owned(), 0);
        }
        for group in &affected.groups {
            self.forget_if(|wallet, checked| {
                group.state.seats.last_of(wallet).is_some()
                    || checked.groups.includes(group.address())
            });
        }
    }

    /// A rejected address is reported to its member and to the secretary.
    pub(crate) fn follow_rejection(&mut self, chain: &Model, wallet: &str) {
        self.forget(wallet);
        for (group, _) in chain.seats_of(wallet) {
            self.forget_duties(group);
        }
    }

    /// Forgets the members who share resources, if anything has happened there.
    pub(crate) fn follow_commons(&mut self, site: &dyn Site) {
        let position = site.commons_position();
        if std::mem::replace(&mut self.commons_position, position) != position {
            self.forget_if(|wallet, _| site.shares_resources(wallet));
        }
    }

    fn forget_duties(&mut self, group: &Group) {
        let all = self.with_duties.iter();
        let members = all.filter(|wallet| group.state.seats.last_of(wallet).is_some());
        for wallet in members.cloned().collect::<Vec<_>>() {
            self.forget(&wallet);
        }
    }

    fn forget_if(&mut self, is_affected: impl Fn(&str, &Checked) -> bool) {
        let all = self.checked.iter();
        let affected = all.filter(|(wallet, checked)| is_affected(wallet, checked));
        for wallet in affected
            .map(|(wallet, _)| wallet.clone())
            .collect::<Vec<_>>()
        {
            self.forget(&wallet);
        }
    }

    fn forget(&mut self, wallet: &str) {
        let Some((wallet, checked)) = self.checked.remove_entry(wallet) else {
            return;
        };
        if let Some(at) = checked.next_deadline {
            self.deadlines.remove(&(at, wallet.clone()));
        }
        self.with_duties.remove(&wallet);
        self.due.insert(wallet);
    }

    /// Returns the confirmed subscriptions that may have mail due at the block time `now`. Each stays due until it is
    /// [inserted](Self::insert).
    pub(crate) async fn others(
        &mut self,
        db: &Database,
        now: u64,
    ) -> Result<Vec<Subscription>, Error> {
        let passed = self.deadlines.iter().take_while(|(at, _)| *at <= now);
        for wallet in passed.map(|(_, wallet)| wallet.clone()).collect::<Vec<_>>() {
            self.forget(&wallet);
        }
        for wallet in mail::take_changed(db).await? {
            self.forget(&wallet);
            self.due.insert(wallet);
        }
        let others = if self.has_listed_all {
            mail::confirmed_among(db, &self.due).await?
        } else {
            mail::confirmed(db).await?
        };
        self.has_listed_all = true;
        self.due = others.iter().map(|to| to.wallet.clone()).collect();
        Ok(others)
    }

    pub(crate) fn insert(&mut self, wallet: String, checked: Checked) {
        self.due.remove(&wallet);
        if let Some(at) = checked.next_deadline {
            self.deadlines.insert((at, wallet.clone()));
        }
        if checked.has_duties {
            self.with_duties.insert(wallet.clone());
        }
        self.checked.insert(wallet, checked);
    }

    /// Returns the groups whose absent invitees may have mail due at the block time `now`.
    pub(crate) fn groups_due(&self, now: u64) -> Vec<String> {
        let due = self.waiting_groups.iter().filter(|(_, at)| **at <= now);
        due.map(|(address, _)| address.clone()).collect()
    }

    pub(crate) fn insert_group(&mut self, address: String, next_deadline: Option<u64>) {
        match next_deadline {
            Some(at) => self.waiting_groups.insert(address, at),
            None => self.waiting_groups.remove(&address),
        };
    }

    pub(crate) fn has_warned(&self, host: &Subscription, warnings: &[String]) -> bool {
        let warned = self.warned.as_ref();
        warned.is_some_and(|(to, mailed)| to == host && mailed == warnings)
    }

    pub(crate) fn insert_warnings(&mut self, host: Subscription, warnings: Vec<String>) {
        self.warned = Some((host, warnings));
    }
}
