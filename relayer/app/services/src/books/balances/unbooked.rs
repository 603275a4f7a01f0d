//! The difference between a venture's books and its money on a past day.

use folkmoot_journal::Group;
use jiff::civil::Date;

use super::load::balances_of;
use super::types::Outcome;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::input::date_of;
use crate::books::history::amounts::total;
use crate::books::history::timeline::{has_balances, last_settled_at};
use crate::books::ledger::index::{self, around, signed};
use crate::books::ledger::lines::Source;

/// Returns how much more a venture had than its books show at the end of a day, once every balance is paid.
///
/// A late entry counts from its date, but its correction only from the day on which it was recorded.
pub(crate) async fn on(
    cx: Context<'_>,
    joint: &Group,
    denom: &str,
    day: Date,
) -> Result<i64, Error> {
    if !has_balances(joint) {
        return Ok(0);
    }
    let balances = balances_of(cx, joint).await?;
    let is_later = |at: u64| date_of(cx, at) > day;
    let mut undone = Vec::new();
    let (_, lines) = index::during(cx, joint, denom, &around(day, Date::MAX));
    for line in lines {
        let is_correction = matches!(&line.source, Source::Item { item, .. } if item.is_correction);
        if is_correction && is_later(line.movement.at) {
            undone.push(signed(&line.movement));
        }
    }
    for standing in &balances.partners {
        if last_settled_at(joint, &standing.group).is_some_and(is_later) {
            undone.push(standing.adjustment.saturating_sub(standing.borne));
        }
    }
    let date = day.to_string();
    for item in &balances.items {
        if matches!(item.outcome, Outcome::PaidAfterClosing { .. }) && item.date > date {
            undone.push(item.amount.saturating_neg());
        }
    }
    Ok(balances.unbooked.saturating_add(total(undone)))
}
