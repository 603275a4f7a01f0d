//! Answers the queries that a group makes to its chain: contract info, code info and smart queries to other groups.

use cosmwasm_std::{
    Addr, Binary, ContractResult, Empty, HexBinary, Querier, QuerierResult, QueryRequest,
    SystemError, SystemResult, WasmQuery, from_json, to_json_binary,
};
use folkmoot_group::json::Json;
use folkmoot_group::msg::QueryMsg;
use serde::Serialize;

/// The code ID that all groups share.
const CODE: u64 = 1;

/// The contracts that can be queried.
pub(crate) trait Contracts {
    fn exists(&self, address: &str) -> bool;
    fn query(&self, address: &str, query: QueryMsg) -> anyhow::Result<Binary>;
}

/// The [`Querier`] that contracts are given.
pub(crate) struct Neighbours<'a>(pub(crate) &'a dyn Contracts);

#[derive(Serialize)]
struct Contract {
    code_id: u64,
    admin: Option<Addr>,
}

#[derive(Serialize)]
struct Code {
    checksum: HexBinary,
}

impl Querier for Neighbours<'_> {
    fn raw_query(&self, request: &[u8]) -> QuerierResult {
        let answer = match from_json(request) {
            Ok(QueryRequest::<Empty>::Wasm(WasmQuery::ContractInfo { contract_addr })) => {
                self.contract(&contract_addr)
            }
            Ok(QueryRequest::Wasm(WasmQuery::CodeInfo { .. })) => to_json_binary(&Code {
                checksum: HexBinary::from(vec![1; 32]),
            })
            .map_err(|error| error.to_string()),
            Ok(QueryRequest::Wasm(WasmQuery::Smart { contract_addr, msg })) => from_json(msg)
                .map_err(|error| error.to_string())
                .and_then(|Json(question)| {
                    let answer = self.0.query(&contract_addr, question);
                    answer.map_err(|error| error.to_string())
                }),
            Ok(_) | Err(_) => {
                return SystemResult::Err(SystemError::UnsupportedRequest {
                    kind: "anything but contracts".into(),
                });
            }
        };
        SystemResult::Ok(match answer {
            Ok(data) => ContractResult::Ok(data),
            Err(error) => ContractResult::Err(error),
        })
    }
}

impl Neighbours<'_> {
    fn contract(&self, address: &str) -> Result<Binary, String> {
        if !self.0.exists(address) {
            return Err(format!("there is no contract {address}"));
        }
        let info = Contract {
            code_id: CODE,
            admin: None,
        };
        to_json_binary(&info).map_err(|error| error.to_string())
    }
}
