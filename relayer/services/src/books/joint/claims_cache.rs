//! Keeps a joint group's claims to late money, which every sync, page and list of tasks needs.

use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::{LateClaim, Model};

use crate::base::register::Register;

/// Belongs to one revision of the group's transfers.
#[derive(Default)]
pub struct ClaimsCache(Mutex<Computed>);

#[derive(Default)]
struct Computed {
    chain: Weak<Model>,
    register: Weak<Register>,
    claims: Vec<LateClaim>,
}

impl ClaimsCache {
    pub fn get(
        &self,
        chain: &Arc<Model>,
        register: &Arc<Register>,
        compute: impl FnOnce() -> Vec<LateClaim>,
    ) -> Vec<LateClaim> {
        let chain = Arc::downgrade(chain);
        let register = Arc::downgrade(register);
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if !known.chain.ptr_eq(&chain) || !known.register.ptr_eq(&register) {
            *known = Computed {
                chain,
                register,
                claims: compute(),
            };
        }
        known.claims.clone()
    }
}
