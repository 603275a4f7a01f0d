//! Formats amounts, counts and times, without rounding any amount.

use cosmwasm_std::Coin;
use folkmoot_api::msg::{TreasurySum, TreasuryView};
use folkmoot_rules::Seconds;

use super::locale::locale;

/// Formats coins as `500 ustake and 3 uatom`.
pub fn coins(coins: &[Coin]) -> String {
    locale().coins(coins)
}

pub(super) fn list(words: &[String], none: &str) -> String {
    match words {
        [] => none.to_owned(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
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
    let distance = |from: u64, to: u64| short(Seconds(to.saturating_sub(from)));
    let far = match then {
        then if then > now => format!("in {}", distance(now, then)),
        then if then < now => format!("{} ago", distance(then, now)),
        _ => "now".to_owned(),
    };
    format!("{}, {far}", instant(then))
}

/// Formats only the two largest units of a duration.
fn short(length: Seconds) -> String {
    let words = length.to_string();
    let parts: Vec<&str> = words.split(' ').take(4).collect();
    parts.join(" ")
}

/// Describes a treasury, with an entry for each denomination.
pub fn treasury(treasury: &TreasuryView) -> String {
    if treasury.sums.is_empty() {
        return "empty".to_owned();
    }
    let mut lines = sums(&treasury.sums);
    if treasury.more {
        lines
            .push("for more, run `folkmoot treasury sums` or `folkmoot treasury gifts`".to_owned());
    }
    lines.join("\n")
}

/// Describes the totals in each denomination.
pub fn sums(sums: &[TreasurySum]) -> Vec<String> {
    sums.iter()
        .map(|sum| {
            let denom = locale().denomination(&sum.balance.denom);
            let amount = |part: &Coin| locale().amount(part.amount, &part.denom);
            let [common, given, paid] = [&sum.common_fund, &sum.given, &sum.paid].map(amount);
            let mut line = format!(
                "{common} {denom} in the common fund; {given} donated or issued, and {paid} paid so far"
            );
            for (part, what) in [
                (&sum.free_stakes, "free stakes"),
                (&sum.pools, "funding cycle pools"),
                (&sum.claims, "claims that are due"),
                (&sum.deposits, "deposits"),
            ] {
                if !part.amount.is_zero() {
                    line.push_str(&format!("\n  {} in {what}", amount(part)));
                }
            }
            line
        })
        .collect()
}
