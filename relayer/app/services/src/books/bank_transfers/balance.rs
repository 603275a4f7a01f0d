//! The arithmetic of every obligation: owed = amount - transfers.

use std::collections::BTreeMap;

use super::transfers::TransferKind;

/// A sum of rows, in the currency's smallest unit.
#[derive(Clone, Copy, Default)]
pub(crate) struct Balance {
    pub(crate) due: i64,
    pub(crate) paid: i64,
    pub(crate) written_off: i64,
}

impl Balance {
    /// Counts a row. The opposite amount takes it out again.
    pub(crate) const fn add(&mut self, kind: TransferKind, amount: i64) {
        let total = match kind {
            TransferKind::Charged => &mut self.due,
            TransferKind::Moved | TransferKind::Marked | TransferKind::Carried => &mut self.paid,
            TransferKind::WrittenOff => &mut self.written_off,
            _ => return,
        };
        *total = total.saturating_add(amount);
    }

    pub(crate) const fn credited(self) -> i64 {
        self.paid.saturating_add(self.written_off)
    }

    /// Negative if too much has been paid.
    pub(crate) const fn owed(self) -> i64 {
        self.due.saturating_sub(self.credited())
    }
}

/// Moves or splits a transfer. Given the obligations that it counts for now and those that it should count for, returns
/// the amount of the [`TransferKind::Carried`] row that each of them needs.
pub(crate) fn carry<K: Ord>(
    from: impl IntoIterator<Item = (K, i64)>,
    to: impl IntoIterator<Item = (K, i64)>,
) -> BTreeMap<K, i64> {
    let taken = from
        .into_iter()
        .map(|(obligation, amount)| (obligation, amount.saturating_neg()));
    let mut changes: BTreeMap<K, i64> = BTreeMap::new();
    for (obligation, amount) in taken.chain(to) {
        let change = changes.entry(obligation).or_default();
        *change = change.saturating_add(amount);
    }
    changes.retain(|_, change| *change != 0);
    changes
}
