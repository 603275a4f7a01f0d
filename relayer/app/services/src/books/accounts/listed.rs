//! Reads the accounts for the list of members. It checks no permission.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::billing::Billing;
use super::corrections::{append, is_repeat};
use super::listed_amounts::drafts;
use super::load::{Purpose, load};
use super::types::{AccountAmount, Fund};
use super::wording::money;
use crate::base::context::Context;
use crate::base::error::Error;

/// Returns those of some accounts that have a charge, a correction or a payment.
pub(crate) async fn with_lines(
    cx: Context<'_>,
    group: &Group,
    numbers: &[SeatId],
) -> Result<Vec<SeatId>, Error> {
    let ledger = load(cx, group, Purpose::Payments).await?;
    let used = numbers
        .iter()
        .filter(|number| ledger.accounts.contains_key(number));
    Ok(used.copied().collect())
}

/// Returns sentences with an account's reference and balances, or none if it has never been used.
pub async fn balance_in_words(
    cx: Context<'_>,
    group: &Group,
    account: SeatId,
) -> Result<Vec<String>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    if !ledger.accounts.contains_key(&account) {
        return Ok(Vec::new());
    }
    let balance = ledger.balance(account);
    let reference = ledger.reference(group, account);
    let mut all = vec![say!(cx.words, "entry-reference", reference = reference)];
    for (key, amount) in [
        ("entry-paid", balance.paid),
        ("entry-owes", balance.owed()),
        ("entry-in-credit", balance.owed().saturating_neg()),
        ("entry-capital", ledger.capital(account)),
    ] {
        all.extend((amount > 0).then(|| say!(cx.words, key, amount = money(cx, group, amount))));
    }
    Ok(all)
}

/// Prepares a correction for the treasurer, with the past dues of people who turn out to have been members all along.
/// Repeating it changes nothing while the correction waits.
pub(crate) async fn draft_missed_dues(
    cx: Context<'_>,
    group: &Group,
    numbers: &[SeatId],
) -> Result<(), Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    let billing = Billing::new(group, &ledger, &ledger.rates, ledger.offset, cx.now());
    let mut parts: Vec<_> = numbers
        .iter()
        .map(|account| AccountAmount {
            account: *account,
            fund: Fund::Dues,
            amount: billing.missed(*account),
        })
        .collect();
    parts.retain(|part| part.amount > 0);
    let mut lines = drafts(&parts, false, cx.now());
    lines.retain(|request| !is_repeat(&ledger, request));
    if lines.is_empty() {
        Ok(())
    } else {
        append(cx, group, &ledger, &lines).await
    }
}
