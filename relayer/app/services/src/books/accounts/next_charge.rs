//! Notes when dues next fall due, so that their reminder is mailed at once.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::directory::{accounts_of_group, has_accounts, with_ventures};
use super::load::{Purpose, load};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;

/// Covers the caller's own account, and for a treasurer the accounts that the group has in other groups.
pub(crate) async fn note_next_charges(cx: Context<'_>, home: &Group) -> Result<(), Error> {
    note(cx, home, cx.member_of(home)?.seat).await?;
    if cx.may(home, Operation::KeepBooks) {
        for member in with_ventures(cx, home) {
            for (parent, account) in accounts_of_group(cx, member) {
                note(cx, parent, account).await?;
            }
        }
    }
    Ok(())
}

async fn note(cx: Context<'_>, group: &Group, account: SeatId) -> Result<(), Error> {
    // Another site reports its charges itself.
    if !has_accounts(cx, group) || group.remote().is_some() {
        return Ok(());
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    let today = ledger.offset.day_of(cx.now());
    let next_day = ledger.rates.next_day(Some(account), today);
    cx.note_deadline(next_day.map(|day| ledger.offset.start_of(day)));
    // The rest of a period is charged when a waiver ends.
    for charge in ledger.charges(account) {
        cx.note_deadline(ledger.offset.start_of(charge.period.end));
    }
    Ok(())
}
