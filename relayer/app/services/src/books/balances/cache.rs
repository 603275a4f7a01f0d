//! Keeps a joint group's balances, which every sync, page and list of tasks needs.

use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::Model;
use tokio::sync::OnceCell;

use super::types::Balances;
use crate::base::register::Register;

/// Belongs to one revision of the group's transfers.
#[derive(Default)]
pub struct BalancesCache {
    computed: Mutex<Computed>,
    pub(super) upgraded_at: OnceCell<Option<u64>>,
}

#[derive(Default)]
struct Computed {
    chain: Weak<Model>,
    register: Weak<Register>,
    balances: Arc<Balances>,
}

impl BalancesCache {
    pub fn get(
        &self,
        chain: &Arc<Model>,
        register: &Arc<Register>,
        compute: impl FnOnce() -> Balances,
    ) -> Arc<Balances> {
        let chain = Arc::downgrade(chain);
        let register = Arc::downgrade(register);
        let mut known = self.computed.lock().unwrap_or_else(PoisonError::into_inner);
        if !known.chain.ptr_eq(&chain) || !known.register.ptr_eq(&register) {
            *known = Computed {
                chain,
                register,
                balances: Arc::new(compute()),
            };
        }
        Arc::clone(&known.balances)
    }
}
