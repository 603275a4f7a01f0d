//! The ends of terms in roles, which the contract forgets.

use std::collections::BTreeMap;

use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// An appointment, a renewal or the early end of a term.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TermChange {
    role: String,
    seat: SeatId,
    pub(super) height: u64,
    kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Filled { until: Option<u64> },
    Ended { at: u64 },
}

impl TermChange {
    pub(super) fn of(event: &Event) -> Option<Self> {
        let kind = match event.kind() {
            "role_filled" => Kind::Filled {
                until: event.number("until"),
            },
            "role_ended" => Kind::Ended { at: event.at },
            _ => return None,
        };
        Some(Self {
            role: event.text("role").to_owned(),
            seat: event.number("seat")?,
            height: event.height,
            kind,
        })
    }
}

/// Returns the seats that got a role before `height`, and hadn't lost it early by the Unix time `at`. Each has the
/// planned end of its term.
pub(super) fn begun_before(
    changes: &[TermChange],
    role: &str,
    at: u64,
    height: u64,
) -> BTreeMap<SeatId, Option<u64>> {
    let mut terms = BTreeMap::new();
    for change in changes.iter().filter(|change| change.role == role) {
        match change.kind {
            Kind::Filled { until } if change.height < height => {
                terms.insert(change.seat, until);
            }
            Kind::Ended { at: ended_at } if ended_at <= at => {
                terms.remove(&change.seat);
            }
            _ => {}
        }
    }
    terms
}

/// Returns when each seat's latest term in a role ends or ended, in Unix seconds. A term without an end has `u64::MAX`.
pub(super) fn ends(changes: &[TermChange], role: &str) -> BTreeMap<SeatId, u64> {
    let mut ends = BTreeMap::new();
    for change in changes.iter().filter(|change| change.role == role) {
        match change.kind {
            Kind::Filled { until } => {
                ends.insert(change.seat, until.unwrap_or(u64::MAX));
            }
            // The same event ends an apprenticeship, which has no term.
            Kind::Ended { at } => {
                ends.entry(change.seat)
                    .and_modify(|end| *end = at.min(*end));
            }
        }
    }
    ends
}

/// Whether a seat lost a role at or after a Unix time. [`ends`] has an earlier time if the seat had outstayed its term.
pub(super) fn has_lost_since(changes: &[TermChange], role: &str, seat: SeatId, since: u64) -> bool {
    changes.iter().any(|change| {
        let is_later_end = matches!(change.kind, Kind::Ended { at } if at >= since);
        change.role == role && change.seat == seat && is_later_end
    })
}
