//! The `cosmwasm.wasm` queries: contracts and codes.

use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    CodeInfo, CodeInfoResponse, Model, Params, QueryAllContractStateRequest,
    QueryAllContractStateResponse, QueryBuildAddressRequest, QueryBuildAddressResponse,
    QueryCodeRequest, QueryCodeResponse, QueryCodesRequest, QueryCodesResponse,
    QueryContractHistoryRequest, QueryContractHistoryResponse, QueryContractInfoRequest,
    QueryContractInfoResponse, QueryContractsByCodeRequest, QueryContractsByCodeResponse,
    QueryContractsByCreatorRequest, QueryContractsByCreatorResponse, QueryParamsResponse,
    QueryPinnedCodesResponse, QueryRawContractStateRequest, QueryRawContractStateResponse,
    QuerySmartContractStateRequest, QuerySmartContractStateResponse,
};
use cosmwasm_std::{Addr, Storage};
use prost::Message;
use serde_json::Value;

use super::grpc::{request, status, unknown};
use super::pagination;
use crate::chain::address;
use crate::chain::error::{AbciError, Kind};
use crate::chain::gas::Meter;
use crate::chain::machine::Machine;
use crate::chain::store::{Changes, Layer};
use crate::chain::wasm;
use crate::rpc::Hex;

pub fn answer(machine: &Machine, name: &str, data: &[u8]) -> Result<Vec<u8>, AbciError> {
    match name {
        "SmartContractState" => smart(machine, &request(data)?),
        "RawContractState" => raw(machine, &request(data)?),
        "AllContractState" => all_state(machine, &request(data)?),
        "ContractInfo" => info(machine, &request(data)?),
        "ContractHistory" => history(machine, &request(data)?),
        "ContractsByCode" => by_code(machine, &request(data)?),
        "ContractsByCreator" => by_creator(machine, &request(data)?),
        "Code" => code(machine, &request(data)?),
        "Codes" => codes(machine, &request(data)?),
        "BuildAddress" => build_address(machine, &request(data)?),
        "PinnedCodes" => Ok(QueryPinnedCodesResponse {
            code_ids: Vec::new(),
            pagination: Some(Default::default()),
        }
        .encode_to_vec()),
        "Params" => Ok(QueryParamsResponse {
            params: Some(Params {
                code_upload_access: Some(wasm::everybody()),
                instantiate_default_permission: 3,
            }),
        }
        .encode_to_vec()),
        _ => Err(unknown()),
    }
}

fn require_contract(machine: &Machine, text: &str) -> Result<(), AbciError> {
    address::decode(&machine.params.prefix, text)?;
    wasm::contract(machine.view(), text).map(drop)
}

fn smart(machine: &Machine, req: &QuerySmartContractStateRequest) -> Result<Vec<u8>, AbciError> {
    if !wasm::json(&req.query_data) {
        return Err(status(
            "InvalidArgument",
            Kind::InvalidRequest,
            "invalid query data",
        ));
    }
    let data = ask(machine, &req.address, &req.query_data)?;
    Ok(QuerySmartContractStateResponse { data }.encode_to_vec())
}

pub fn ask(machine: &Machine, address: &str, message: &[u8]) -> Result<Vec<u8>, AbciError> {
    require_contract(machine, address)?;
    let contract = Addr::unchecked(address);
    let block = machine.app.block_info();
    let data = machine.app.read_module(|router, api, storage| {
        let querier = wasm::ContractQuerier {
            router,
            api,
            storage,
            block: &block,
        };
        machine
            .keeper
            .smart(api, storage, &querier, &block, &contract, message)
    })?;
    Ok(data.into())
}

fn raw(machine: &Machine, req: &QueryRawContractStateRequest) -> Result<Vec<u8>, AbciError> {
    require_contract(machine, &req.address)?;
    let key = [&wasm::raw_prefix(&req.address), &req.query_data[..]].concat();
    let data = machine.view().get(&key).unwrap_or_default();
    Ok(QueryRawContractStateResponse { data }.encode_to_vec())
}

fn all_state(machine: &Machine, req: &QueryAllContractStateRequest) -> Result<Vec<u8>, AbciError> {
    address::decode(&machine.params.prefix, &req.address)?;
    pagination::paginate_by_key(Vec::<()>::new(), req.pagination.as_ref())?;
    require_contract(machine, &req.address)?;
    let (changes, meter) = (Changes::default(), Meter::unlimited());
    let layer = Layer::new(machine.view(), &changes);
    let storage = wasm::ContractStorage::new(layer, &req.address, &meter);
    let (records, pagination) = pagination::paginate_storage(
        |start, end, order| storage.range(start, end, order),
        req.pagination.as_ref(),
    )?;
    let models = records.into_iter().map(|(key, value)| Model { key, value });
    let models = models.collect();
    Ok(QueryAllContractStateResponse { models, pagination }.encode_to_vec())
}

fn info(machine: &Machine, req: &QueryContractInfoRequest) -> Result<Vec<u8>, AbciError> {
    require_contract(machine, &req.address)?;
    Ok(QueryContractInfoResponse {
        address: req.address.clone(),
        contract_info: Some(wasm::contract(machine.view(), &req.address)?),
    }
    .encode_to_vec())
}

fn history(machine: &Machine, req: &QueryContractHistoryRequest) -> Result<Vec<u8>, AbciError> {
    address::decode(&machine.params.prefix, &req.address)?;
    let all = wasm::history(machine.view(), &req.address);
    let (entries, pagination) = pagination::paginate_by_key(all, req.pagination.as_ref())?;
    Ok(QueryContractHistoryResponse {
        entries,
        pagination,
    }
    .encode_to_vec())
}

fn by_code(machine: &Machine, req: &QueryContractsByCodeRequest) -> Result<Vec<u8>, AbciError> {
    valid_id(req.code_id)?;
    let all = wasm::contracts_of_code(machine.view(), req.code_id);
    let (contracts, pagination) = pagination::paginate_by_key(all, req.pagination.as_ref())?;
    Ok(QueryContractsByCodeResponse {
        contracts,
        pagination,
    }
    .encode_to_vec())
}

fn by_creator(
    machine: &Machine,
    req: &QueryContractsByCreatorRequest,
) -> Result<Vec<u8>, AbciError> {
    address::decode(&machine.params.prefix, &req.creator_address)?;
    let all = wasm::contracts_of_creator(machine.view(), &req.creator_address);
    let (contract_addresses, pagination) =
        pagination::paginate_by_key(all, req.pagination.as_ref())?;
    Ok(QueryContractsByCreatorResponse {
        contract_addresses,
        pagination,
    }
    .encode_to_vec())
}

fn valid_id(id: u64) -> Result<(), AbciError> {
    match id {
        0 => Err(AbciError::new(Kind::Invalid, "code id")),
        _ => Ok(()),
    }
}

fn code_info(id: u64, info: CodeInfo) -> CodeInfoResponse {
    CodeInfoResponse {
        code_id: id,
        creator: info.creator,
        data_hash: info.code_hash,
        instantiate_permission: info.instantiate_config,
    }
}

fn code(machine: &Machine, req: &QueryCodeRequest) -> Result<Vec<u8>, AbciError> {
    valid_id(req.code_id)?;
    let info = wasm::code(machine.view(), req.code_id)?;
    Ok(QueryCodeResponse {
        code_info: Some(code_info(req.code_id, info)),
        data: wasm::code_bytes(machine.view(), req.code_id),
    }
    .encode_to_vec())
}

fn codes(machine: &Machine, req: &QueryCodesRequest) -> Result<Vec<u8>, AbciError> {
    let all = wasm::codes(machine.view());
    let (part, pagination) = pagination::paginate_by_key(all, req.pagination.as_ref())?;
    let code_infos = part.into_iter().map(|(id, info)| code_info(id, info));
    Ok(QueryCodesResponse {
        code_infos: code_infos.collect(),
        pagination,
    }
    .encode_to_vec())
}

fn build_address(machine: &Machine, req: &QueryBuildAddressRequest) -> Result<Vec<u8>, AbciError> {
    let invalid = |what: &str, reason: &str| {
        AbciError::new(Kind::InvalidRequest, format!("invalid {what}: {reason}"))
    };
    let hex = |what: &str, text: &str| {
        Hex::try_from(Value::from(text))
            .map(|bytes| bytes.0)
            .map_err(|error| invalid(what, &error))
    };
    let hash = hex("code hash", &req.code_hash)?;
    let prefix = &machine.params.prefix;
    let creator = address::decode(prefix, &req.creator_address)
        .map_err(|error| invalid("creator address", error.detail()))?;
    let salt = hex("salt", &req.salt)?;
    if salt.is_empty() {
        return Err(status(
            "InvalidArgument",
            Kind::InvalidRequest,
            "empty salt",
        ));
    }
    let bytes = address::salted_contract(&hash, &creator, &salt, &req.init_args);
    let address = address::encode(prefix, &bytes)?;
    Ok(QueryBuildAddressResponse { address }.encode_to_vec())
}
