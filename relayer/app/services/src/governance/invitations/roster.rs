//! The state of every link in a batch, without names or addresses.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_rules::SeatId;

use super::keys::{Leaf, Leaves};
use super::mailings::Running;
use super::routes::{BatchCounts, InvitationStatus};
use crate::base::mail::Pause;
use crate::base::people::invitee::{Dispatch, Invitee, Outcome};

/// How long the secrets of links that are to be mailed are held in memory for the inviter to sign.
pub const SIGNING_TIMEOUT: Duration = Duration::from_secs(60 * 60);

/// The seat that each claimed place has created.
pub(super) type Claims = BTreeMap<u32, SeatId>;

/// The links of one sending are equal until their delivery differs, so a batch has few distinct values.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Link {
    Missing,
    Revoked,
    Issued {
        expires: u64,
        delivery: Delivery,
        sheet: Option<u64>,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Delivery {
    AwaitsPrinting,
    Printed,
    AwaitsMailing,
    Deferred,
    Sent,
    Failed,
}

impl Link {
    fn of(invitee: &Dispatch<'_>, leaves: &Leaves) -> Self {
        match leaves.0.get(&invitee.place) {
            None => Self::Missing,
            Some(Leaf::Revoked) => Self::Revoked,
            Some(Leaf::Issued {
                key,
                expires,
                is_printed,
                awaits_printing,
                sheet,
            }) => Self::Issued {
                expires: *expires,
                sheet: *sheet,
                delivery: match invitee.outcome_of(key) {
                    Some(Outcome::Sent) => Delivery::Sent,
                    Some(Outcome::Deferred) => Delivery::Deferred,
                    Some(Outcome::Failed) => Delivery::Failed,
                    Some(Outcome::Printed) => Delivery::Printed,
                    None if *awaits_printing => Delivery::AwaitsPrinting,
                    None if *is_printed => Delivery::Printed,
                    None => Delivery::AwaitsMailing,
                },
            },
        }
    }

    /// Returns the status of somebody who has this link, and hasn't joined.
    pub(super) fn status(
        self,
        is_batch_open: bool,
        now: u64,
        running: &Running,
    ) -> InvitationStatus {
        match self {
            Self::Revoked => InvitationStatus::Revoked,
            _ if !is_batch_open => InvitationStatus::Expired,
            Self::Missing => InvitationStatus::NotSent,
            Self::Issued {
                expires,
                delivery,
                sheet,
            } => match delivery {
                Delivery::AwaitsPrinting => InvitationStatus::NotSent,
                _ if expires <= now => InvitationStatus::Expired,
                Delivery::Printed => InvitationStatus::Printed,
                Delivery::Sent => InvitationStatus::Sent,
                Delivery::Failed => InvitationStatus::Failed,
                Delivery::AwaitsMailing | Delivery::Deferred => {
                    match sheet.and_then(|tag| running.get(&tag)) {
                        None => InvitationStatus::NotSent,
                        Some(Some(pause)) if pause.cause.is_fault() => InvitationStatus::Waiting,
                        Some(_) if delivery == Delivery::Deferred => InvitationStatus::Waiting,
                        Some(_) => InvitationStatus::Sending,
                    }
                }
            },
        }
    }

    /// Returns why the mailing that has this link is waiting.
    pub(super) fn pause(self, running: &Running) -> Option<Pause> {
        match self {
            Self::Issued { sheet, .. } => *running.get(&sheet?)?,
            Self::Missing | Self::Revoked => None,
        }
    }

    /// Returns the link's expiry and delivery, if it is on this sheet.
    pub(super) fn on_sheet(self, wanted: u64) -> Option<(u64, Delivery)> {
        match self {
            Self::Issued {
                expires,
                delivery,
                sheet,
            } if sheet == Some(wanted) => Some((expires, delivery)),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    pub(super) link: Link,
    pub(super) has_email: bool,
}

/// Everything that a roster depends on.
#[derive(PartialEq, Eq)]
pub(super) struct Stamp {
    pub(super) list: HexBinary,
    pub(super) version: i64,
    pub(super) root: HexBinary,
    pub(super) is_root_valid: bool,
}

pub(super) struct Roster {
    pub(super) stamp: Stamp,
    /// The places, in the order of their people's names.
    pub(super) by_name: Vec<u32>,
    pub(super) entries: BTreeMap<u32, Entry>,
}

impl Roster {
    pub(super) fn new(
        stamp: Stamp,
        mut invitees: Vec<Invitee>,
        leaves: &Leaves,
        sort_key: impl FnMut(&Invitee) -> String,
    ) -> Self {
        let roster = Self::unsorted(stamp, invitees.iter().map(Invitee::dispatch), leaves);
        invitees.sort_by_cached_key(sort_key);
        Self {
            by_name: invitees.iter().map(|invitee| invitee.place).collect(),
            ..roster
        }
    }

    /// Builds a roster that is only for counting. Its `by_name` is empty.
    pub(super) fn unsorted<'a>(
        stamp: Stamp,
        invitees: impl Iterator<Item = Dispatch<'a>>,
        leaves: &Leaves,
    ) -> Self {
        let entries = invitees.map(|invitee| {
            let entry = Entry {
                link: Link::of(&invitee, leaves),
                has_email: invitee.has_email,
            };
            (invitee.place, entry)
        });
        Self {
            stamp,
            by_name: Vec::new(),
            entries: entries.collect(),
        }
    }
}

/// A roster, and who on it has joined.
pub(super) struct Progress {
    pub(super) roster: Arc<Roster>,
    pub(super) claims: Arc<Claims>,
    /// How many of the people who haven't joined have each entry.
    pub(super) unclaimed: HashMap<Entry, usize>,
}

impl Progress {
    pub(super) fn new(roster: Arc<Roster>, claims: Arc<Claims>) -> Self {
        let mut unclaimed = HashMap::new();
        for (place, entry) in &roster.entries {
            if !claims.contains_key(place) {
                *unclaimed.entry(*entry).or_default() += 1;
            }
        }
        Self {
            roster,
            claims,
            unclaimed,
        }
    }

    /// The people at the `ended` places need no link.
    pub(super) fn counts(
        &self,
        is_batch_open: bool,
        now: u64,
        running: &Running,
        ended: &[u32],
    ) -> BatchCounts {
        let mut unclaimed = self.unclaimed.clone();
        for place in ended
            .iter()
            .filter(|place| !self.claims.contains_key(place))
        {
            if let Some(entry) = self.roster.entries.get(place) {
                unclaimed.entry(*entry).and_modify(|count| *count -= 1);
            }
        }
        let mut counts = BatchCounts::default();
        for (entry, count) in &unclaimed {
            let status = entry.link.status(is_batch_open, now, running);
            if status.needs_link() {
                counts.need_link += count;
                counts.need_link_with_email += if entry.has_email { *count } else { 0 };
            }
            match status {
                InvitationStatus::NotSent | InvitationStatus::Failed => counts.undelivered += count,
                InvitationStatus::Sending => counts.sending += count,
                InvitationStatus::Waiting => {
                    counts.undelivered += count;
                    counts.waiting += count;
                }
                _ => {}
            }
        }
        counts
    }
}
