//! Turns the shares and arrears on a later list into a draft for the treasurer, once the group has approved that list.

use std::collections::HashSet;

use folkmoot_rules::SeatId;

use super::effects::MAX_PARTS;
use super::ledger::Ledger;
use super::line::{Event, Line};
use super::types::{AccountAmount, AccountChange, Fund, OwnRate};

/// Returns the drafts that have never been written. A discarded one doesn't come back.
pub(crate) fn due_drafts(ledger: &Ledger, now: u64) -> Vec<Line> {
    // An unreadable line may be such a draft.
    if ledger.list.figures().is_empty() || ledger.last_unreadable.is_some() {
        return Vec::new();
    }
    let mut drafted: HashSet<SeatId> = HashSet::new();
    for line in &ledger.lines {
        if let Event::Requested {
            concerns,
            is_import: true,
            ..
        } = &line.event
        {
            drafted.extend(concerns);
        }
    }
    let mut parts = Vec::new();
    for (&account, figures) in ledger.list.figures() {
        for (fund, amount) in [(Fund::Capital, figures.share), (Fund::Dues, figures.owed)] {
            if amount != 0 && !drafted.contains(&account) {
                parts.push(AccountAmount {
                    account,
                    fund,
                    amount,
                });
            }
        }
    }
    drafts(&parts, true, now)
}

/// Like [`drafts`], for members' own rates.
pub(crate) fn rate_drafts(rates: &[OwnRate], now: u64) -> Vec<Line> {
    let events = rates.chunks(MAX_PARTS).map(|rates| Event::Requested {
        change: AccountChange::Rates(rates.to_vec()),
        concerns: rates.iter().map(|own| own.account).collect(),
        is_import: false,
    });
    events.map(|event| Line::new(event, now)).collect()
}

/// Returns requests without an author, which the treasurer confirms or discards.
pub(crate) fn drafts(parts: &[AccountAmount], is_import: bool, now: u64) -> Vec<Line> {
    let events = parts.chunks(MAX_PARTS).map(|parts| Event::Requested {
        change: AccountChange::Add(parts.to_vec()),
        concerns: parts.iter().map(|part| part.account).collect(),
        is_import,
    });
    events.map(|event| Line::new(event, now)).collect()
}
