//! The cache of the partners' balances.

use std::sync::Arc;

use folkmoot_journal::Model;
use folkmoot_services::internal::BalancesCache;
use folkmoot_services::register::Register;

#[test]
fn balances_are_computed_once_until_the_chain_or_the_register_changes() {
    let chains = [(); 2].map(|()| Arc::new(Model::default()));
    let registers = [(); 2].map(|()| Arc::new(Register::default()));
    let cache = BalancesCache::default();
    let mut runs = 0;
    for (chain, register, expected) in [(0, 0, 1), (0, 0, 1), (1, 0, 2), (1, 1, 3), (1, 1, 3)] {
        cache.get(&chains[chain], &registers[register], || {
            runs += 1;
            Default::default()
        });
        assert_eq!(runs, expected);
    }
}
