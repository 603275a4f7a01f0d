//! Finds the invited people who appear in the accounts, for a task that has no caller.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::line::Event;
use super::{reading, store};
use crate::base::database::Database;
use crate::base::people::invited;
use crate::base::register::{Reference, Register};
use crate::books::ledger::movements;
use crate::books::ledger::records::Income;

/// Returns the invited people's accounts that have a charge, a correction or a payment, confirmed or not.
pub(crate) async fn invited_with_lines(
    db: &Database,
    group: &Group,
    register: &Register,
) -> sqlx::Result<BTreeSet<SeatId>> {
    let mut accounts = BTreeSet::new();
    for line in store::lines(db.readers(), group.address()).await? {
        accounts.extend(line.accounts());
        if let Event::Requested { concerns, .. } = &line.event {
            accounts.extend(concerns.iter().copied());
        }
    }
    for (_, position) in movements::positioned(group, 0..movements::count(group)) {
        let items = reading::read(group, register, position).items;
        accounts.extend(items.iter().filter_map(|item| item.payer));
    }
    for pending in group.history.pending_entries() {
        let reference = Reference::parse(&pending.entry.reference);
        if let Some(income) = reference.and_then(|reference| register.record::<Income>(reference)) {
            accounts.extend(income.items.iter().filter_map(|item| item.payer));
        }
    }
    Ok(accounts.split_off(&invited::FIRST))
}
