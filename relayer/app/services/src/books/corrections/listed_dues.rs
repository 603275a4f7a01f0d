//! Compares the regular dues on a newer list with the members' rates, and drafts the new rates for the treasurer.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use jiff::civil::Date;

use super::steps::{append, is_repeat};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members;
use crate::books::account_lines::effects::{Effects, MAX_PARTS};
use crate::books::account_lines::listed_amounts::rate_drafts;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{AccountAmount, AccountChange, DuesRate, OwnRate};
use crate::books::common::access::require_books;

/// A member whose listed dues differ from her rate.
#[derive(Debug, Clone)]
pub struct RateDifference {
    /// It keeps the frequency of her rate.
    pub listed: OwnRate,
    /// The amount that she would otherwise pay on that day.
    pub current: i64,
}

/// Returns the start of the group's next period of dues, or `None` if it charges none.
pub async fn next_period(cx: Context<'_>, group: &Group) -> Result<Option<Date>, Error> {
    require_books(cx, group)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    Ok(ledger.rates.next_day(None, ledger.offset.day_of(cx.now())))
}

/// Compares each amount with the rate that applies to its account on `first_day`. If that is the [`next_period`], a member
/// who has her own schedule changes on her next due day instead, so that no paid period is charged again.
pub async fn rate_differences(
    cx: Context<'_>,
    group: &Group,
    listed: &[AccountAmount],
    first_day: Date,
) -> Result<Vec<RateDifference>, Error> {
    require_books(cx, group)?;
    cx.require(group, Operation::ReadArrears)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let today = ledger.offset.day_of(cx.now());
    let is_next_period = ledger.rates.next_day(None, today) == Some(first_day);
    let mut seen = BTreeSet::new();
    let mut all = Vec::new();
    for part in listed {
        let account = members::account(cx, group, part.account);
        let own_day = ledger.rates.next_day(Some(account), today);
        let first_day = own_day.filter(|_| is_next_period).unwrap_or(first_day);
        let Some(current) = ledger.rates.current(account, first_day) else {
            continue;
        };
        // The rate of somebody who waits for one is only a placeholder.
        let usual = ledger.rates.set_for(None, Date::MAX);
        let usual = usual.filter(|_| ledger.awaiting_rate.contains(&account));
        if seen.insert(account) && current.units() != part.amount {
            let rate = DuesRate {
                amount: part.amount.unsigned_abs(),
                first_day: first_day.to_string(),
                ..usual.unwrap_or(current).clone()
            };
            all.push(RateDifference {
                listed: OwnRate { account, rate },
                current: current.units(),
            });
        }
    }
    Ok(all)
}

/// Gives the treasurer one draft with all of these rates. Repeating it changes nothing while that draft waits.
pub async fn draft_rates(cx: Context<'_>, group: &Group, rates: &[OwnRate]) -> Result<(), Error> {
    require_books(cx, group)?;
    cx.require(group, Operation::ReadArrears)?;
    cx.require_active(group.address())?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let effects = Effects {
        cx,
        group,
        ledger: &ledger,
    };
    for chunk in rates.chunks(MAX_PARTS) {
        effects.of(&AccountChange::Rates(chunk.to_vec()), None, "")?;
    }
    let mut lines = rate_drafts(rates, cx.now());
    lines.retain(|request| !is_repeat(&ledger, request));
    if lines.is_empty() {
        return Ok(());
    }
    append(cx, group, &ledger, &lines).await
}
