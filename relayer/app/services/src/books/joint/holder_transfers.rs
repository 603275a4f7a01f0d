//! Reads an account holder's own record of the bank transfers for a joint group's payments.

use std::collections::HashMap;

use cosmwasm_std::Uint256;
use folkmoot_journal::{Group, Movement};

use super::{handovers, holder_evidence};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::bank_transfers::claim::Purpose;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::{TransferKind, standing};
use crate::books::common::custody::{bank_for, is_same};
use crate::books::history::amounts::total;
use crate::books::history::key::{Key, key};
use crate::books::history::movements::all_payments;
use crate::books::ledger::cancellations::key_in;
use crate::books::ledger::records::{EntryKind, Income};

/// Returns what has left the holder's bank account for each of a joint group's payments, by key.
pub(super) async fn paid(
    cx: Context<'_>,
    holder: &Group,
    payer: &Group,
) -> Result<HashMap<String, Uint256>, Error> {
    let mut all = HashMap::new();
    let transfers = transfers_of(cx, payer).await?;
    for key in transfers.keys() {
        let is_own = transfers
            .side(key, "")
            .iter()
            .any(|row| row.source == holder.address());
        if (is_own || purpose_of(key).is_none())
            && let Ok(amount @ 1..) = u64::try_from(transfers.paid(key))
        {
            all.insert(key.to_owned(), Uint256::from(amount));
        }
    }
    for (movement, position) in all_payments(payer) {
        // A refund from the holder's own debt is paid with its own money.
        if movement.cause == Movement::DEBT_ASSIGNED
            || !is_same(bank_for(cx.chain, payer, position.index), holder)
        {
            all.remove(&key(movement, position));
        }
    }
    for handover in handovers::of(cx.chain, payer) {
        if !is_same(handover.from_bank, holder) {
            all.remove(&handover.key);
        }
    }
    Ok(all)
}

fn purpose_of(key: &str) -> Option<Purpose> {
    Purpose::of(Key::parse(key)?.suffix?)
}

pub(super) async fn returned(cx: Context<'_>, holder: &Group, payer: &Group) -> Result<i64, Error> {
    let transfers = transfers_of(cx, payer).await?;
    let mut amounts = Vec::new();
    for key in &transfers.unmatched {
        let rows = standing(&transfers.side(key, holder.address()));
        let accepted = rows.iter().rfind(|row| row.kind == TransferKind::Agreed);
        amounts.extend(accepted.map(|row| row.amount));
        if purpose_of(key) == Some(Purpose::Return) {
            amounts.extend(rows.iter().map(|row| row.paid()));
        }
    }
    Ok(total(amounts))
}

/// Returns the keys of payments that were cancelled or settled outside the site, which the other site may no longer list.
pub(super) async fn ended_unpaid(cx: Context<'_>, payer: &Group) -> Result<Vec<String>, Error> {
    let mut all = Vec::new();
    let transfers = transfers_of(cx, payer).await?;
    for key in &transfers.unmatched {
        let rows = standing(&transfers.side(key, ""));
        let mut kinds = rows.iter().map(|row| row.kind);
        if kinds.any(|kind| matches!(kind, TransferKind::Cancelled | TransferKind::Settled)) {
            all.push(key.clone());
        }
    }
    for (_, entry) in holder_evidence::own_entries(cx, payer) {
        let record = Income::find(cx, payer, &entry.reference, &entry.amount);
        if let Some(EntryKind::Return(id)) = record.map(|record| record.kind) {
            all.extend(key_in(&id).map(str::to_owned));
        }
    }
    Ok(all)
}
