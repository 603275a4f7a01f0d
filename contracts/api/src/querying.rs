//! Queries from one contract to another. Internal, and not part of the supported API.

use cosmwasm_std::{Binary, QuerierWrapper, StdResult, WasmQuery};
use folkmoot_wire::{Encode, Tree};

use crate::document::DocumentKind;
use crate::json::binary;
use crate::msg::ProposalId;

/// The variants of [`QueryMsg`](crate::msg::QueryMsg) that one group sends to another, with the same JSON. An encoder for
/// every query would take 3 kB more of the wasm.
#[derive(Encode, Debug)]
#[serde(rename_all = "snake_case")]
pub enum PartnerQuery {
    Group {},
    Document { kind: DocumentKind },
    ProposalView { proposal: ProposalId },
    Proposals { limit: u32, newest_first: bool },
    Content { proposal: ProposalId },
    HasBallots { proposal: ProposalId },
    MirrorOf { group: String, proposal: ProposalId },
    SeatOf { holder: String },
    Sums {},
    JointBooks {},
    CycleBudget { committee: String },
}

/// Returns a group's answer as a tree, so that the caller decodes only the fields that it needs.
pub fn ask(querier: &QuerierWrapper, group: &str, msg: &PartnerQuery) -> StdResult<Tree> {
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
