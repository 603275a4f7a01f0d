//! Answers the ABCI queries of a caller who may not read everything. A query without a rule here is denied.

use cosmos_sdk_proto::cosmos::tx::v1beta1::SimulateRequest;
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    QueryContractInfoResponse, QueryContractsByCodeRequest, QueryContractsByCodeResponse,
    QueryContractsByCreatorRequest, QueryContractsByCreatorResponse, QueryRawContractStateRequest,
    QuerySmartContractStateRequest, QuerySmartContractStateResponse,
};
use folkmoot_chain::read_rule::{ChainReader, ContractAccess, QueryAccess, QueryPart};
use prost::Message;

use super::grpc::request;
use super::pagination::paginate_by_key;
use super::{router_error, tx as tx_service};
use crate::chain::error::AbciError;
use crate::chain::machine::Machine;
use crate::chain::persistence::ledger::Ledger;
use crate::chain::tx::{DecodedTx, Msg};
use crate::chain::visibility::Visibility;
use crate::chain::wasm;

/// cw2's key, under which a contract stores only its name and version.
const VERSION_KEY: &[u8] = b"contract_info";

/// The start of every request that is about one address.
#[derive(Clone, PartialEq, Message)]
struct AboutAddress {
    #[prost(string, tag = "1")]
    address: String,
}

enum Rule {
    /// It says nothing about any contract.
    Open,
    /// For those who may see the balance of its address.
    Balance,
    /// For everybody, unless its address is a hidden contract.
    Account,
    /// For those who may read all of the contract at its address.
    State,
    RawState,
    Smart,
    Info,
    ByCode,
    ByCreator,
    Simulation,
    Transaction,
}

fn rule(path: &str) -> Option<Rule> {
    Some(match path.rsplit_once('/')? {
        ("/cosmos.auth.v1beta1.Query", "Params")
        | ("/cosmos.base.node.v1beta1.Service", "Config")
        | (
            "/cosmos.bank.v1beta1.Query",
            "Params" | "DenomMetadata" | "DenomsMetadata" | "SupplyOf" | "TotalSupply",
        )
        | (
            "/cosmwasm.wasm.v1.Query",
            "Params" | "Code" | "Codes" | "PinnedCodes" | "BuildAddress",
        ) => Rule::Open,
        ("/cosmos.auth.v1beta1.Query", "Account" | "AccountInfo")
        | ("/cosmos.feegrant.v1beta1.Query", "Allowance" | "Allowances")
        | ("/cosmwasm.wasm.v1.Query", "ContractHistory") => Rule::Account,
        ("/cosmos.bank.v1beta1.Query", "Balance" | "AllBalances" | "SpendableBalances") => {
            Rule::Balance
        }
        ("/cosmwasm.wasm.v1.Query", "AllContractState") => Rule::State,
        ("/cosmwasm.wasm.v1.Query", "RawContractState") => Rule::RawState,
        ("/cosmwasm.wasm.v1.Query", "SmartContractState") => Rule::Smart,
        ("/cosmwasm.wasm.v1.Query", "ContractInfo") => Rule::Info,
        ("/cosmwasm.wasm.v1.Query", "ContractsByCode") => Rule::ByCode,
        ("/cosmwasm.wasm.v1.Query", "ContractsByCreator") => Rule::ByCreator,
        ("/cosmos.tx.v1beta1.Service", "Simulate") => Rule::Simulation,
        ("/cosmos.tx.v1beta1.Service", "GetTx") => Rule::Transaction,
        _ => return None,
    })
}

/// Like [`super::answer`], within what `reader` may see.
pub fn answer(
    machine: &mut Machine,
    ledger: &Ledger,
    reader: &ChainReader,
    (path, data): (&str, &[u8]),
) -> Result<Vec<u8>, AbciError> {
    let restricted = match rule(path) {
        _ if reader.rule().is_none() => Ok(None),
        Some(Rule::Simulation) => simulate(machine, reader, data).map(Some),
        rule => restrict(machine, ledger, &machine.visibility(reader), rule, data),
    };
    match restricted.map_err(router_error)? {
        Some(answer) => Ok(answer),
        None => super::answer(machine, ledger, path, data),
    }
}

/// Returns `None` if the caller may have the usual answer.
fn restrict(
    machine: &Machine,
    ledger: &Ledger,
    visibility: &Visibility<'_>,
    rule: Option<Rule>,
    data: &[u8],
) -> Result<Option<Vec<u8>>, AbciError> {
    let address = || request::<AboutAddress>(data).map(|about| about.address);
    let allow_if = |is_allowed: bool, subject: &str| {
        if is_allowed || visibility.reads_all() {
            return Ok(None);
        }
        Err(visibility.deny(subject))
    };
    match rule {
        Some(Rule::Open) => Ok(None),
        Some(Rule::Account) => allow_if(!visibility.hides(&address()?), &address()?),
        Some(Rule::Balance) => check_balance(machine, visibility, &address()?).map(|()| None),
        Some(Rule::RawState) if is_version(&request(data)?) => Ok(None),
        // A shared contract's storage has the records of hidden ones.
        Some(Rule::State | Rule::RawState) => {
            let address = address()?.to_ascii_lowercase();
            let exists = wasm::contract(machine.view(), &address).is_ok();
            allow_if(!exists || visibility.reads(&address), &address)
        }
        Some(Rule::Smart) => smart(machine, visibility, &request(data)?),
        Some(Rule::Info) => info(machine, visibility, address()?),
        Some(Rule::ByCode) => by_code(machine, visibility, &request(data)?).map(Some),
        Some(Rule::ByCreator) => by_creator(machine, visibility, &request(data)?).map(Some),
        Some(Rule::Transaction) => {
            tx_service::by_hash(ledger, &request(data)?, |record| visibility.record(record))
                .map(Some)
        }
        Some(Rule::Simulation) | None => allow_if(false, "the answer to this query"),
    }
}

fn is_version(query: &QueryRawContractStateRequest) -> bool {
    query.query_data == VERSION_KEY
}

/// An operator's balance shows how much it has issued, perhaps all to one hidden contract.
fn check_balance(
    machine: &Machine,
    visibility: &Visibility<'_>,
    address: &str,
) -> Result<(), AbciError> {
    let admission = machine.params.admission.as_ref();
    let is_operator = admission.is_some_and(|all| all.is_operator(&address.to_ascii_lowercase()));
    if visibility.hides(address) || (is_operator && !visibility.reads_all()) {
        return Err(visibility.deny(address));
    }
    Ok(())
}

/// Refuses a fee from a hidden balance. The fee is taken before the signatures are checked, and a fee that is too high
/// gets an error with that balance.
pub fn check_fee(
    machine: &Machine,
    visibility: &Visibility<'_>,
    tx: &DecodedTx,
) -> Result<(), AbciError> {
    if tx.fee_coins.is_empty() {
        return Ok(());
    }
    check_balance(machine, visibility, tx.payer())?;
    check_balance(machine, visibility, &tx.fee.granter)
}

fn smart(
    machine: &Machine,
    visibility: &Visibility<'_>,
    query: &QuerySmartContractStateRequest,
) -> Result<Option<Vec<u8>>, AbciError> {
    let data = match visibility.query(&query.address, &query.query_data) {
        QueryAccess::Allowed => return Ok(None),
        QueryAccess::Answered(data) => data,
        QueryAccess::List(parts) => {
            machine.run_query(|machine| list_answers(machine, &query.address, parts))?
        }
        QueryAccess::Denied => return Err(visibility.deny(&query.address)),
    };
    let response = QuerySmartContractStateResponse { data };
    Ok(Some(response.encode_to_vec()))
}

/// Builds a JSON list. The parts share the gas of one query.
fn list_answers(
    machine: &Machine,
    address: &str,
    parts: Vec<QueryPart>,
) -> Result<Vec<u8>, AbciError> {
    let mut answers = Vec::new();
    for part in parts {
        answers.push(match part {
            QueryPart::Allowed(query) => super::wasm::ask(machine, address, &query)?,
            QueryPart::Answered(answer) => answer,
        });
    }
    Ok([b"[".as_slice(), &answers.join(&b','), b"]"].concat())
}

/// Of a hidden contract, a caller learns only that it exists, and its code.
fn info(
    machine: &Machine,
    visibility: &Visibility<'_>,
    address: String,
) -> Result<Option<Vec<u8>>, AbciError> {
    if !visibility.hides(&address) {
        return Ok(None);
    }
    visibility.reader().note_filtered();
    let mut info = wasm::contract(machine.view(), &address)?;
    info.label.clear();
    info.creator.clear();
    info.admin.clear();
    info.created = None;
    let contract_info = Some(info);
    let response = QueryContractInfoResponse {
        address,
        contract_info,
    };
    Ok(Some(response.encode_to_vec()))
}

fn without_hidden(visibility: &Visibility<'_>, mut contracts: Vec<String>) -> Vec<String> {
    let count = contracts.len();
    contracts.retain(|address| visibility.access(address) != ContractAccess::Hidden);
    if contracts.len() < count {
        visibility.reader().note_filtered();
    }
    contracts
}

fn by_code(
    machine: &Machine,
    visibility: &Visibility<'_>,
    query: &QueryContractsByCodeRequest,
) -> Result<Vec<u8>, AbciError> {
    let all = wasm::contracts_of_code(machine.view(), query.code_id);
    let (contracts, pagination) =
        paginate_by_key(without_hidden(visibility, all), query.pagination.as_ref())?;
    let response = QueryContractsByCodeResponse {
        contracts,
        pagination,
    };
    Ok(response.encode_to_vec())
}

fn by_creator(
    machine: &Machine,
    visibility: &Visibility<'_>,
    query: &QueryContractsByCreatorRequest,
) -> Result<Vec<u8>, AbciError> {
    let all = wasm::contracts_of_creator(machine.view(), &query.creator_address);
    let (contract_addresses, pagination) =
        paginate_by_key(without_hidden(visibility, all), query.pagination.as_ref())?;
    let response = QueryContractsByCreatorResponse {
        contract_addresses,
        pagination,
    };
    Ok(response.encode_to_vec())
}

fn simulate(
    machine: &mut Machine,
    reader: &ChainReader,
    data: &[u8],
) -> Result<Vec<u8>, AbciError> {
    let tx = tx_service::decode(machine, request::<SimulateRequest>(data)?)?;
    check_simulation(machine, &machine.visibility(reader), &tx)?;
    let (result, called) = machine.listing_calls(|machine| tx_service::run(machine, &tx));
    let mut result = result?;
    let visibility = machine.visibility(reader);
    let calls_hidden = called.iter().any(|contract| visibility.hides(contract));
    if calls_hidden || (result.code == 0 && !visibility.shows(&tx, &result)) {
        let gas_used = result.gas_used;
        result = visibility.redact(&result);
        if result.code == 0 {
            result.gas_used = gas_used;
        } else {
            reader.note_denied();
        }
    }
    tx_service::respond(&result)
}

/// A simulation needs no signature, so whether it succeeds tells what its pretended sender could do. A hidden contract
/// can therefore be called only from the caller's own account.
fn check_simulation(
    machine: &Machine,
    visibility: &Visibility<'_>,
    tx: &DecodedTx,
) -> Result<(), AbciError> {
    check_fee(machine, visibility, tx)?;
    for message in &tx.messages {
        let sender = message.signer();
        check_balance(machine, visibility, sender)?;
        match message {
            Msg::Send(_) => {}
            Msg::Execute(call) if !visibility.hides(&call.contract) => {}
            Msg::Execute(_) if visibility.owns(sender) => {}
            Msg::Execute(call) => return Err(visibility.deny(&call.contract)),
            _ if visibility.reads_all() => {}
            other => return Err(visibility.deny(&format!("a simulation of {}", other.type_url()))),
        }
    }
    Ok(())
}
