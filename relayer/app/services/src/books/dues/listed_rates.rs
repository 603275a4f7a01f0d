//! Gives members the rates that a founder's list has for them.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::settings::latest_rate;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::members;
use crate::books::account_lines::types::{AccountAmount, AccountChange, DuesRate, NewCorrection};
use crate::books::corrections::steps::correct;

/// A member who pays the `usual` amount gets no rate of her own, and so follows later changes. It can be repeated.
pub(in crate::books) async fn set_listed_rates(
    cx: Context<'_>,
    group: &Group,
    usual: &DuesRate,
    listed: &[AccountAmount],
) -> Result<(), Error> {
    for part in listed.iter().filter(|part| part.amount != usual.units()) {
        let account = Some(members::account(cx, group, part.account));
        let rate = DuesRate {
            amount: part.amount.unsigned_abs(),
            ..usual.clone()
        };
        if latest_rate(cx, group, account).await?.as_ref() == Some(&rate) {
            continue;
        }
        let correction = NewCorrection {
            change: AccountChange::Rate { account, rate },
            reason: say!(cx.words, "opening-reason"),
            version: None,
        };
        correct(cx, group, correction).await?;
    }
    Ok(())
}
