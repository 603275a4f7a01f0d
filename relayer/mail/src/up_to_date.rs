//! Remembers who has had all their mail, so that a round can skip them until something changes.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use folkmoot_rules::Seconds;
use folkmoot_services::Error;
use folkmoot_services::database::Database;
use folkmoot_services::notices::changes::Snapshot;
use folkmoot_services::subscriptions::mail::{self, Fingerprint, Subscription};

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

#[derive(Default)]
pub(crate) struct UpToDate {
    /// Each with the block time of its next deadline. A subscription that has been changed is no longer found here.
    subscriptions: HashMap<Subscription, Option<u64>>,
    /// The state of the confirmed subscriptions when they were last listed, and their number.
    listed: Option<(Fingerprint, usize)>,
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

    /// Forgets new voters, and the members of the groups that have changed, including former members and replaced keys.
    pub(crate) fn follow_groups(&mut self, snapshot: Snapshot, edited: &BTreeSet<String>) {
        match &self.snapshot {
            Some(earlier) => {
                let affected = snapshot.affected_since(earlier, edited);
                for (group, voters) in affected.voters {
                    self.subscriptions.retain(|to, _| {
                        let own = group.state.seats.last_of(&to.wallet);
                        own.is_none_or(|own| !voters.contains(&own.seat))
                    });
                }
                for group in affected.groups {
                    self.waiting_groups.insert(group.address().to_owned(), 0);
                    let seats = &group.state.seats;
                    self.subscriptions.retain(|to, _| {
                        seats.last_of(&to.wallet).is_none() && !to.groups.includes(group.address())
                    });
                }
            }
            None => {
                self.subscriptions.clear();
                self.waiting_groups = snapshot
                    .addresses()
                    .map(|address| (address.clone(), 0))
                    .collect();
            }
        }
        self.snapshot = Some(snapshot);
    }

    /// Forgets the members who share resources, if anything has happened there.
    pub(crate) fn follow_commons(&mut self, site: &dyn Site) {
        let position = site.commons_position();
        if std::mem::replace(&mut self.commons_position, position) != position {
            self.subscriptions
                .retain(|to, _| !site.shares_resources(&to.wallet));
        }
    }

    /// Returns the confirmed subscriptions that may have mail due at the block time `now`.
    pub(crate) async fn others(
        &mut self,
        db: &Database,
        now: u64,
    ) -> Result<Vec<Subscription>, Error> {
        self.subscriptions
            .retain(|_, next_deadline| next_deadline.is_none_or(|at| now < at));
        let fingerprint = mail::fingerprint(db).await?;
        let mut others = Vec::new();
        if self.listed == Some((fingerprint, self.subscriptions.len())) {
            return Ok(others);
        }
        let all = mail::confirmed(db).await?;
        self.listed = Some((fingerprint, all.len()));
        let earlier = std::mem::take(&mut self.subscriptions);
        for to in all {
            match earlier.get(&to) {
                Some(next_deadline) => self.insert(to, *next_deadline),
                None => others.push(to),
            }
        }
        Ok(others)
    }

    pub(crate) fn insert(&mut self, to: Subscription, next_deadline: Option<u64>) {
        self.subscriptions.insert(to, next_deadline);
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
