//! The cost of finding the books' next step.

use cosmwasm_std::Deps;
use cosmwasm_std::testing::{mock_dependencies, mock_env};
use folkmoot_api::json::Json;
use folkmoot_group::contract::query;

use super::*;

#[test]
fn each_waiting_stake_costs_the_next_step_one_read() {
    let team = Team::new(&rules());
    let unused = mock_dependencies();
    let reads = [FAY, GUS].map(|funder| {
        team.records(funder, funder, 100, 0).ok();
        team.confirms(1, funder).ok();
        team.world.app(|app| {
            let mut storage = app.contract_storage_mut(&team.group.address);
            team.world.meter().reads_of(storage.as_mut(), |storage| {
                let deps = Deps {
                    storage,
                    ..unused.as_ref()
                };
                query(deps, mock_env(), Json(QueryMsg::NextBooksStep {})).unwrap();
            })
        })
    });
    assert_eq!(reads[1].keys, reads[0].keys + 1);
}
