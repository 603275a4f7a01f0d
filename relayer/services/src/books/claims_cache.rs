//! Keeps a joint group's claims to late money, which every sync, page and list of tasks needs.

use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::{LateClaim, Model};

use crate::register::Register;

/// Belongs to one revision of the group's transfers.
#[derive(Default)]
pub(super) struct ClaimsCache(Mutex<Computed>);

#[derive(Default)]
struct Computed {
    chain: Weak<Model>,
    register: Weak<Register>,
    claims: Vec<LateClaim>,
}

impl ClaimsCache {
    pub(super) fn get(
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claims_are_computed_once_until_the_chain_or_the_register_changes() {
        let chains = [(); 2].map(|()| Arc::new(Model::default()));
        let registers = [(); 2].map(|()| Arc::new(Register::default()));
        let cache = ClaimsCache::default();
        let mut runs = 0;
        for (chain, register, expected) in [(0, 0, 1), (0, 0, 1), (1, 0, 2), (1, 1, 3), (1, 1, 3)] {
            cache.get(&chains[chain], &registers[register], || {
                runs += 1;
                Vec::new()
            });
            assert_eq!(runs, expected);
        }
    }
}
