//! Shows the member who confirms a rate or a charge whose debts it changes.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError};

use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::base::permissions::Operation;
use crate::books::account_lines::directory::{Directory, own_accounts};
use crate::books::account_lines::effects::Effects;
use crate::books::account_lines::ledger::Preview;
use crate::books::account_lines::line::Line;
use crate::books::account_lines::types::AccountChange;
use crate::books::account_lines::wording;
use crate::books::bank_transfers::balance::Balance;

/// The most accounts that a sentence names, besides the reader's and the author's.
const MAX_NAMED: usize = 20;

fn changes(lines: &[Line]) -> BTreeMap<i64, Vec<SeatId>> {
    let mut balances: BTreeMap<SeatId, Balance> = BTreeMap::new();
    for line in lines {
        for account in line.accounts() {
            balances
                .entry(account)
                .or_default()
                .add(line.kind(), line.amount);
        }
    }
    let mut changes: BTreeMap<i64, Vec<SeatId>> = BTreeMap::new();
    for (account, balance) in balances {
        changes.entry(balance.owed()).or_default().push(account);
    }
    changes.remove(&0);
    changes
}

fn preview(effects: Effects<'_>, request: &Line, change: &AccountChange) -> Arc<Preview> {
    let Effects { cx, group, ledger } = effects;
    let day = ledger.offset.day_of(cx.now());
    let seats = Arc::downgrade(&group.on_chain().state.seats);
    let mut cached = ledger
        .derived
        .previews
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    cached.retain(|_, known| known.day == day && known.seats.ptr_eq(&seats));
    let found = cached.entry(request.number).or_insert_with(|| {
        let lines = effects.of(change, request.by, "").unwrap_or_default();
        Arc::new(Preview {
            day,
            seats,
            changes: changes(&lines),
        })
    });
    Arc::clone(found)
}

/// Returns a sentence for each amount. A member without an office reads only her own name and the author's.
pub(super) fn sentences(
    effects: Effects<'_>,
    directory: &Directory<'_>,
    request: &Line,
    change: &AccountChange,
) -> Vec<String> {
    let Effects { cx, group, .. } = effects;
    let words = cx.words;
    let is_officer = cx.may(group, Operation::ReadArrears);
    let mut known = own_accounts(cx, group);
    let is_author = request.by.is_some_and(|author| known.contains(&author));
    known.extend(request.by.filter(|_| !is_author));
    let only = match change {
        AccountChange::Add(_) | AccountChange::Credit(_) => return Vec::new(),
        AccountChange::Rate { account, .. } | AccountChange::Charge { account, .. } => *account,
        AccountChange::UsualRate { account, .. } => Some(*account),
        AccountChange::Overlap { .. } => None,
        // As below, an author without an office must not read other members' charges.
        AccountChange::Rates(_) if !is_officer => return Vec::new(),
        AccountChange::Rates(_) => None,
    };
    // The author knows whose account it is, and could otherwise read its charges by asking to change them.
    if is_author && !is_officer && only.is_some_and(|account| !known.contains(&account)) {
        return Vec::new();
    }
    let preview = preview(effects, request, change);
    let mut all = Vec::new();
    for (amount, accounts) in &preview.changes {
        let mut named = known.clone();
        named.retain(|account| accounts.binary_search(account).is_ok());
        if is_officer {
            let others = accounts.iter().filter(|account| !known.contains(account));
            named.extend(others.take(MAX_NAMED));
        }
        let mut names: Vec<_> = named
            .iter()
            .map(|account| directory.name(*account))
            .collect();
        let count = accounts.len().saturating_sub(named.len());
        names.extend((count > 0).then(|| say!(words, "correction-others", count = count)));
        let key = if *amount > 0 {
            "correction-debt-rises"
        } else {
            "correction-debt-falls"
        };
        let amount = wording::money(cx, group, *amount);
        all.push(say!(words, key, names = words.list(names), amount = amount));
    }
    if all.is_empty() {
        all.push(say!(words, "correction-debt-stays"));
    }
    all
}
