//! Fields that start with a rule's current value. A value that the member leaves alone keeps its exact setting.

use std::ops::RangeInclusive;

use cosmwasm_std::Coin;
use folkmoot_rules::{Ratio, Seconds};
use folkmoot_services::rules::{is_below_one_percent, parse_share};
use folkmoot_words::{Words, say};

use crate::ui::{Control, Form};

/// A percentage has at most two decimals.
const WHOLE: u64 = 10_000;

/// Reads a percentage or a fraction. Zero becomes [`Ratio::LEAST`].
pub(super) fn share(form: &mut Form<'_>, name: &'static str, old: Option<Ratio>) -> Option<Ratio> {
    let words = &form.req.words;
    let shown = old.map(format_share).unwrap_or_default();
    form.preset(name, &shown);
    form.field(name, Control::Line(Vec::new()), |typed| match old {
        Some(old) if typed == shown => Ok(old),
        _ => read_share(words, typed),
    })
}

/// Refuses a number such as `0.75`, which could be a fraction of one or a percentage.
pub(super) fn read_share(words: &Words, typed: &str) -> Result<Ratio, String> {
    let value = words.quoted(typed);
    let Some(share) = parse_share(typed) else {
        return Err(say!(words, "fault-rule-share", value = value));
    };
    if typed.contains(['%', '/']) || !is_below_one_percent(share) {
        return Ok(share);
    }
    let part = u128::from(share.numerator());
    let whole = u128::from(share.denominator());
    Err(say!(
        words,
        "fault-rule-ambiguous",
        value = value,
        large = words.percentage(part * 100, whole),
        small = words.percentage(part, whole)
    ))
}

/// Like [`share`], for a setting that zero or an empty field switches off.
pub(super) fn optional_share(
    form: &mut Form<'_>,
    name: &'static str,
    old: Option<Ratio>,
) -> Option<Ratio> {
    form.optional(|form| share(form, name, old))
        .filter(|share| *share != Ratio::LEAST)
}

pub(super) fn days(
    form: &mut Form<'_>,
    name: &'static str,
    old: Seconds,
    range: RangeInclusive<u64>,
) -> Option<Seconds> {
    let day = Seconds::days(1).0;
    let shown = old.0.div_ceil(day);
    form.preset(name, shown);
    let days = form.number(name, range)?;
    Some(if days == shown {
        old
    } else {
        Seconds(days * day)
    })
}

pub(super) fn count(
    form: &mut Form<'_>,
    name: &'static str,
    old: Option<u32>,
    range: RangeInclusive<u32>,
) -> Option<u32> {
    if let Some(old) = old {
        form.preset(name, old);
    }
    let range = u64::from(*range.start())..=u64::from(*range.end());
    form.number(name, range)?.try_into().ok()
}

/// Reads an amount above zero, in the old amount's denomination if there is one.
pub(crate) fn amount(
    form: &mut Form<'_>,
    name: &'static str,
    old: Option<&Coin>,
    denom: &str,
) -> Option<Coin> {
    let words = &form.req.words;
    let denom = old.map_or(denom, |old| &old.denom);
    if let Some(old) = old {
        form.preset(name, words.amount(old.amount, denom));
    }
    let read = form.field(name, Control::Number, |typed| {
        let coin = words.parse_coin(typed, denom)?;
        if coin.amount.is_zero() {
            return Err(say!(words, "fault-zero"));
        }
        Ok(coin)
    });
    form.in_unit(words.denomination(denom));
    read
}

/// Reads one of a few options, which are labelled with the messages `{name}-{word}`.
pub(super) fn option<T: Copy + PartialEq>(
    form: &mut Form<'_>,
    name: &'static str,
    old: T,
    all: &[(T, &str)],
) -> Option<T> {
    let words = &form.req.words;
    if let Some((_, word)) = all.iter().find(|(value, _)| *value == old) {
        form.preset(name, word);
    }
    let options = all
        .iter()
        .map(|(value, word)| (*value, (*word).to_owned(), words.term(name, word)));
    form.choice(name, options)
}

/// Adds a field that is required only if another answer makes it apply. The style sheet hides it otherwise.
pub(super) fn needed_if<'v, T>(
    form: &mut Form<'v>,
    applies: bool,
    name: &'static str,
    add: impl FnOnce(&mut Form<'v>, &'static str) -> Option<T>,
) -> Option<T> {
    let read = add(form, name);
    form.leave_check_to_server();
    if !applies {
        let typed = form.text(name);
        form.replace_value(name, typed);
    }
    read.filter(|_| applies)
}

pub(super) fn format_share(share: Ratio) -> String {
    if share == Ratio::LEAST {
        return "0%".to_owned();
    }
    let scaled = share.numerator() * WHOLE;
    if !scaled.is_multiple_of(share.denominator()) {
        return share.to_string();
    }
    let hundredths = scaled / share.denominator();
    let number = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    format!("{}%", number.trim_end_matches('0').trim_end_matches('.'))
}
