//! A stored line of the accounts. One line covers all the members who are charged alike, so a period takes one row.

use std::collections::BTreeMap;

use folkmoot_rules::SeatId;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::period::{Offset, Period, day};
use super::types::{AccountAmount, AccountChange, DuesRate, Fund};
use crate::books::bank_transfers::balance::carry;
use crate::books::bank_transfers::transfers::TransferKind;

/// The most that release 0.1.2 accepts in an archive.
const MAX_RANGES: usize = 80;
const MAX_RANGE_LENGTH: u32 = 50_000;

/// Lines that are written together are sorted by this, which puts a charge before its credits.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Event {
    Charge {
        period: Period,
        is_own: bool,
    },
    /// Credits the charge that begins on `first` for the days that another rate covers.
    Overlap {
        #[serde(with = "day")]
        first: Date,
        #[serde(with = "day")]
        from: Date,
    },
    Changed {
        period: Period,
        is_own: bool,
    },
    Added,
    /// Moves part of the item with this ID to an account, or away from it.
    Credit(String),
    /// Ends the question about the item with this ID.
    Reviewed(String),
    /// Without accounts, it is the group's rate. Without a rate, it ends the account's own.
    Rate {
        #[serde(with = "day")]
        from: Date,
        rate: Option<DuesRate>,
    },
    /// Everything that was due at the line's time has been charged.
    Billed(Offset),
    /// A correction that waits for a second member, with the accounts that it names or takes a payment from.
    Requested {
        change: AccountChange,
        concerns: Vec<SeatId>,
        /// Whether it has the shares and arrears from the founder's list.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_import: bool,
    },
    Answered {
        request: u32,
        is_applied: bool,
    },
}

#[derive(Clone)]
pub(crate) struct Line {
    /// Counts the group's lines. It is set when the line is stored.
    pub(crate) number: u32,
    pub(crate) event: Event,
    pub(crate) fund: Fund,
    /// The first and the last account of each range, in order.
    ranges: Vec<(u32, u32)>,
    /// For each of the accounts.
    pub(crate) amount: i64,
    /// In Unix seconds.
    pub(crate) at: u64,
    pub(crate) reason: String,
    /// `None` if the site wrote it.
    pub(crate) by: Option<SeatId>,
}

impl Line {
    pub(crate) const fn new(event: Event, at: u64) -> Self {
        Self {
            number: 0,
            event,
            fund: Fund::Dues,
            ranges: Vec::new(),
            amount: 0,
            at,
            reason: String::new(),
            by: None,
        }
    }

    pub(crate) fn of_part(event: Event, part: AccountAmount, at: u64) -> Self {
        Self {
            fund: part.fund,
            amount: part.amount,
            ..Self::new(event, at).for_account(Some(part.account))
        }
    }

    /// Returns the lines that take an item from some accounts, and give it to others.
    pub(crate) fn carrying(
        item: &str,
        from: &[AccountAmount],
        to: &[AccountAmount],
        at: u64,
    ) -> Vec<Self> {
        let keyed = |part: &AccountAmount| ((part.account, part.fund), part.amount);
        let mut lines = Vec::new();
        for ((account, fund), amount) in carry(from.iter().map(keyed), to.iter().map(keyed)) {
            let part = AccountAmount {
                account,
                fund,
                amount,
            };
            lines.push(Self::of_part(Event::Credit(item.to_owned()), part, at));
        }
        lines
    }

    pub(crate) fn for_account(mut self, account: Option<SeatId>) -> Self {
        self.ranges = account
            .map(|account| (account.0, account.0))
            .into_iter()
            .collect();
        self
    }

    /// Returns `None` if the ranges are reversed or too large.
    pub(crate) fn for_ranges(self, ranges: Vec<(u32, u32)>) -> Option<Self> {
        let is_bounded = ranges.len() <= MAX_RANGES
            && ranges
                .iter()
                .all(|(first, last)| first <= last && last - first <= MAX_RANGE_LENGTH);
        is_bounded.then_some(Self { ranges, ..self })
    }

    pub(crate) fn ranges(&self) -> &[(u32, u32)] {
        &self.ranges
    }

    pub(crate) fn accounts(&self) -> impl DoubleEndedIterator<Item = SeatId> {
        self.ranges
            .iter()
            .flat_map(|(first, last)| *first..=*last)
            .map(SeatId)
    }

    pub(crate) fn covers(&self, account: SeatId) -> bool {
        let place = self.ranges.partition_point(|(_, last)| *last < account.0);
        self.ranges
            .get(place)
            .is_some_and(|(first, _)| *first <= account.0)
    }

    pub(crate) const fn is_import(&self) -> bool {
        matches!(
            self.event,
            Event::Requested {
                is_import: true,
                ..
            }
        )
    }

    /// Returns the message that says why the site has drafted some amounts for the treasurer.
    pub(crate) const fn drafted_because(&self) -> Option<&'static str> {
        match self.event {
            Event::Requested {
                is_import: true, ..
            }
            | Event::Requested {
                change: AccountChange::Rates(_),
                ..
            } => Some("correction-listed"),
            Event::Requested {
                change: AccountChange::Add(_),
                ..
            } => Some("correction-missed"),
            _ => None,
        }
    }

    /// Returns the number of the request that this line discards.
    pub(crate) const fn discarded(&self) -> Option<u32> {
        match self.event {
            Event::Answered {
                request,
                is_applied: false,
            } => Some(request),
            _ => None,
        }
    }

    /// Names a request for a second member's agreement.
    pub(crate) fn subject(&self) -> String {
        format!("correction/{}/{}", self.number, self.at)
    }

    pub(crate) const fn kind(&self) -> TransferKind {
        match self.event {
            Event::Credit(_) => TransferKind::Carried,
            _ if self.amount == 0 => TransferKind::Noted,
            _ => TransferKind::Charged,
        }
    }
}

/// Collects the accounts that get the same line.
#[derive(Default)]
pub(crate) struct Batch(BTreeMap<(Event, i64), Vec<SeatId>>);

impl Batch {
    pub(crate) fn add(&mut self, account: SeatId, event: Event, amount: i64) {
        self.0.entry((event, amount)).or_default().push(account);
    }

    pub(crate) fn into_lines(self, at: u64) -> Vec<Line> {
        let mut lines = Vec::new();
        for ((event, amount), mut accounts) in self.0 {
            accounts.sort_unstable();
            let runs = accounts.chunk_by(|account, next| account.next() == *next);
            let runs = runs.flat_map(|run| run.chunks(MAX_RANGE_LENGTH as usize));
            let ranges: Vec<_> = runs.map(|run| (run[0].0, run[run.len() - 1].0)).collect();
            for chunk in ranges.chunks(MAX_RANGES) {
                lines.push(Line {
                    ranges: chunk.to_vec(),
                    amount,
                    ..Line::new(event.clone(), at)
                });
            }
        }
        lines
    }
}
