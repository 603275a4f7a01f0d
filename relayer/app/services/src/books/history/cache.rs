//! Values that are computed from all of a group's movements, so that a request doesn't have to read them.

use std::collections::HashMap;

use cosmwasm_std::Uint256;
use folkmoot_journal::MovementCache;

use super::dated::DatedLedgers;
use super::key::PaymentPosition;
use crate::base::context::Context;

#[derive(Default)]
pub struct LedgerCache {
    /// The payments from the books, sorted by payee and then by age.
    pub(crate) by_payee: MovementCache<Vec<PaymentPosition>>,
    pub(crate) dated: DatedLedgers,
    /// The positions of the entries for other groups' payments, by reference.
    pub(crate) by_reference: MovementCache<HashMap<String, Vec<usize>>>,
    /// By denomination.
    pub balances: MovementCache<HashMap<String, BalanceHistory>>,
}

#[derive(Default)]
pub struct BalanceHistory {
    /// The Unix time of each movement and the balance after it, oldest first.
    pub levels: Vec<(u64, Uint256)>,
    pub highest: Uint256,
}

impl<'a> Context<'a> {
    pub fn ledgers(self) -> &'a LedgerCache {
        self.caches.get()
    }
}
