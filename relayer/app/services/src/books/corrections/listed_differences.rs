//! Compares the amounts on a newer list with the members' accounts, and drafts the corrections that an officer chooses.

use std::collections::BTreeSet;

use folkmoot_journal::Group;

use super::steps::append;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::listed_amounts::drafts;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{AccountAmount, AccountChange, Fund};
use crate::books::common::access::require_books;

/// One balance that a list contradicts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Difference {
    pub listed: AccountAmount,
    /// The balance in the accounts.
    pub current: i64,
}

/// Leaves out a balance whose correction is waiting, because that could then be made twice.
pub async fn differences(
    cx: Context<'_>,
    group: &Group,
    listed: &[AccountAmount],
) -> Result<Vec<Difference>, Error> {
    require_books(cx, group)?;
    cx.require(group, Operation::ReadArrears)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let key = |part: &AccountAmount| (members::account(cx, group, part.account), part.fund);
    let mut settled = BTreeSet::new();
    for index in ledger.waiting.values() {
        if let Event::Requested {
            change: AccountChange::Add(parts),
            ..
        } = &ledger.lines[*index].event
        {
            settled.extend(parts.iter().map(key));
        }
    }
    let mut all = Vec::new();
    for &listed in listed {
        let (account, fund) = key(&listed);
        let current = match fund {
            Fund::Capital => ledger.capital(account),
            Fund::Dues => ledger.balance(account).owed(),
        };
        if settled.insert((account, fund)) && current != listed.amount {
            all.push(Difference { listed, current });
        }
    }
    Ok(all)
}

/// Gives the treasurer a draft that brings the accounts to the listed amounts. Repeating it changes nothing.
pub async fn draft_differences(
    cx: Context<'_>,
    group: &Group,
    listed: &[AccountAmount],
) -> Result<(), Error> {
    cx.require_active(group.address())?;
    let found = differences(cx, group, listed).await?;
    let parts: Vec<_> = found
        .iter()
        .map(|difference| AccountAmount {
            amount: difference.listed.amount.saturating_sub(difference.current),
            ..difference.listed
        })
        .collect();
    if parts.is_empty() {
        return Ok(());
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    append(cx, group, &ledger, &drafts(&parts, true, cx.now())).await
}
