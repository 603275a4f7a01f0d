//! Puts amounts, periods and rates into the caller's language.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::civil::Date;

use super::period::Period;
use super::types::DuesRate;
use crate::base::context::Context;
use crate::books::common::access::denom;

/// Formats an amount without its sign.
pub(crate) fn money(cx: Context<'_>, group: &Group, amount: i64) -> String {
    cx.words.money(&Coin::new(
        amount.unsigned_abs(),
        denom(cx, group).unwrap_or_default(),
    ))
}

pub(crate) fn day(cx: Context<'_>, day: impl ToString) -> String {
    cx.words
        .full_date(cx.words.read_date(&day.to_string()).unwrap_or_default())
}

pub(crate) fn period(cx: Context<'_>, key: &str, period: Period) -> String {
    let last = period.end.yesterday().unwrap_or(Date::MIN);
    say!(
        cx.words,
        key,
        first = day(cx, period.first),
        last = day(cx, last)
    )
}

fn rate_as(cx: Context<'_>, group: &Group, key: &str, rate: &DuesRate) -> String {
    let key = if rate.amount == 0 {
        "dues-rate-none"
    } else {
        key
    };
    let every = say!(cx.words, "dues-per", every = rate.every.as_str());
    say!(
        cx.words,
        key,
        amount = money(cx, group, rate.units()),
        every = every,
        day = day(cx, &rate.first_day)
    )
}

pub(crate) fn own_rate(cx: Context<'_>, group: &Group, rate: &DuesRate) -> String {
    rate_as(cx, group, "dues-rate-own", rate)
}

pub(in crate::books) fn usual_rate(cx: Context<'_>, group: &Group, rate: &DuesRate) -> String {
    if group.is_federation() {
        return rate_as(cx, group, "federation-rate", rate);
    }
    let key = if rate.voters_only {
        "dues-rate-voters"
    } else {
        "dues-rate"
    };
    let sentence = rate_as(cx, group, key, rate);
    if rate.groups_too && rate.amount > 0 {
        format!("{sentence} {}", say!(cx.words, "dues-rate-groups"))
    } else {
        sentence
    }
}
