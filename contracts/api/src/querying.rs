//! Queries from one contract to another. Internal, and not part of the supported API.

use cosmwasm_std::{Binary, QuerierWrapper, StdResult, WasmQuery};
use folkmoot_wire::Tree;

use crate::json::binary;
use crate::msg::QueryMsg;

/// Returns a group's answer as a tree, so that the caller decodes only the fields that it needs.
pub fn ask(querier: &QuerierWrapper, group: &str, msg: &QueryMsg) -> StdResult<Tree> {
    smart(querier, group, binary(msg))
}

/// Like [`ask`], for any contract and a query that is already JSON.
pub fn smart(querier: &QuerierWrapper, contract: &str, msg: Binary) -> StdResult<Tree> {
    let query = WasmQuery::Smart {
        contract_addr: contract.into(),
        msg,
    };
    querier.query(&query.into())
}
