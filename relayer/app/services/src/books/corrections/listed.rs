//! Reads the accounts for the list of members. It checks no permission.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::steps::{append, is_repeat};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::people::invited;
use crate::base::register::{Reference, Register};
use crate::books::account_lines::billing::Billing;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::listed_amounts::drafts;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{AccountAmount, Fund};
use crate::books::account_lines::wording::money;
use crate::books::account_lines::{reading, store};
use crate::books::common::dues_reference;
use crate::books::history::movements;
use crate::books::ledger::records::Income;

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
    let reference = dues_reference::printed(&ledger.reference(group, account));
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

/// Returns the invited people's accounts that have a charge, a correction or a payment, confirmed or not.
pub(crate) async fn invited_with_lines(
    db: &Database,
    group: &Group,
    register: &Register,
) -> sqlx::Result<BTreeSet<SeatId>> {
    let mut accounts = BTreeSet::new();
    for line in store::lines(db.readers(), group.address()).await? {
        accounts.extend(line.accounts());
        if let Event::Requested { concerns, .. } = &line.event {
            accounts.extend(concerns.iter().copied());
        }
    }
    for (_, position) in movements::positioned(group, 0..movements::count(group)) {
        let items = reading::read(group, register, position).items;
        accounts.extend(items.iter().filter_map(|item| item.payer));
    }
    for pending in group.history.pending_entries() {
        let reference = Reference::parse(&pending.entry.reference);
        if let Some(income) = reference.and_then(|reference| register.record::<Income>(reference)) {
            accounts.extend(income.items.iter().filter_map(|item| item.payer));
        }
    }
    Ok(accounts.split_off(&invited::FIRST))
}
