//! Formats amounts, counts and times, without rounding any amount.

use std::cmp::Ordering;

use cosmwasm_std::Coin;
use folkmoot_api::msg::{TreasurySum, TreasuryView};
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::locale::locale;

/// Formats coins as `500 ustake and 3 uatom`.
pub fn coins(coins: &[Coin]) -> String {
    locale().coins(coins)
}

/// Formats a count with its noun: `1 seat`, `2 seats`.
pub fn count(number: impl Into<u128>, thing: &str) -> String {
    let number: u128 = number.into();
    let ending = if number == 1 { "" } else { "s" };
    format!("{number} {thing}{ending}")
}

/// Formats a Unix time in the local zone, as `2026-11-28 04:00:00 UTC`.
pub fn instant(seconds: u64) -> String {
    locale().instant(seconds)
}

/// Formats a Unix time with its distance from `now`: `2026-11-28 04:00:00 UTC, in 6 d 23 h`.
pub fn until(then: u64, now: u64) -> String {
    let key = match then.cmp(&now) {
        Ordering::Greater => "in-time",
        Ordering::Less => "time-ago",
        Ordering::Equal => "now",
    };
    let distance = Seconds(then.abs_diff(now)).to_string();
    let largest_two_units: Vec<&str> = distance.split(' ').take(4).collect();
    let distance = say!(locale(), key, time = largest_two_units.join(" "));
    format!("{}, {distance}", instant(then))
}

/// Describes a treasury, with an entry for each denomination.
pub fn treasury(treasury: &TreasuryView) -> String {
    if treasury.sums.is_empty() {
        return say!(locale(), "cli-treasury-empty");
    }
    let mut lines = sums(&treasury.sums);
    lines.extend(treasury.more.then(|| say!(locale(), "cli-treasury-more")));
    lines.join("\n")
}

/// Describes the totals in each denomination.
pub fn sums(sums: &[TreasurySum]) -> Vec<String> {
    sums.iter().map(totals).collect()
}

fn totals(sum: &TreasurySum) -> String {
    let (words, fund) = (locale(), locale().coin(&sum.common_fund));
    let amount = |part: &Coin| words.amount(part.amount, &part.denom);
    let [given, paid] = [&sum.given, &sum.paid].map(amount);
    let head = say!(words, "cli-fund", fund = fund, given = given, paid = paid);
    let mut lines = vec![head];
    for (part, key) in [
        (&sum.free_stakes, "cli-in-stakes"),
        (&sum.pools, "cli-in-pools"),
        (&sum.claims, "cli-in-claims"),
        (&sum.deposits, "cli-in-deposits"),
    ] {
        if !part.amount.is_zero() {
            lines.push(say!(words, key, amount = amount(part)));
        }
    }
    lines.join("\n  ")
}
