//! Codes and contracts.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    AbsoluteTxPosition, CodeInfo, ContractCodeHistoryEntry, ContractInfo,
};
use folkmoot_embedded::GROUP_WASM;
use folkmoot_localnet::ChainFile;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::GenesisError;
use super::template::Template;
use super::validators::Validator;

/// Writes every code and contract, and returns the number of contracts.
pub(super) fn write(
    template: &mut Template,
    chain: &ChainFile,
    validators: &[Validator],
) -> Result<usize, GenesisError> {
    let (codes, contracts) = (chain.codes(), chain.contracts());
    let last_code = codes.last().map_or(0, |(id, _)| *id);
    // Contracts are never deleted, so no address was derived from a higher instance number than their count.
    let sequences = json!([
        sequence("lastCodeId", last_code + 1),
        sequence("lastContractId", contracts.len() as u64 + 1),
    ]);
    let accounts: Vec<&str> = validators.iter().map(|one| one.account.as_str()).collect();
    let uploaders = json!({"permission": "AnyOfAddresses", "addresses": accounts});
    let records = contracts.iter().map(|one| contract(chain, one));
    template.set_all([
        ("wasm/params/code_upload_access", uploaders),
        ("wasm/codes", codes.iter().map(code).collect()),
        ("wasm/contracts", records.collect()),
        ("wasm/sequences", sequences),
    ])?;
    Ok(contracts.len())
}

fn sequence(name: &str, next: u64) -> Value {
    json!({"id_key": BASE64_STANDARD.encode(format!("\x04{name}")), "value": next.to_string()})
}

/// A site runs the current group contract under every code id, so each id gets the current wasm.
fn code((id, info): &(u64, CodeInfo)) -> Value {
    json!({
        "code_id": id.to_string(),
        "code_info": {
            "code_hash": BASE64_STANDARD.encode(Sha256::digest(GROUP_WASM)),
            "creator": info.creator,
            // A list of addresses would stop groups that are founded later from founding subgroups.
            "instantiate_config": {"permission": "Everybody", "addresses": []},
        },
        "code_bytes": BASE64_STANDARD.encode(GROUP_WASM),
        "pinned": true,
    })
}

fn contract(chain: &ChainFile, (address, info): &(String, ContractInfo)) -> Value {
    let state = chain.contract_state(address).map(
        |(key, value)| json!({"key": hex::encode(key), "value": BASE64_STANDARD.encode(value)}),
    );
    let history = chain.contract_history(address);
    let mut record = json!({
        "contract_address": address,
        "contract_info": {
            "code_id": info.code_id.to_string(),
            "creator": info.creator,
            "admin": info.admin,
            "label": info.label,
            "created": info.created.as_ref().map(position),
        },
        "contract_code_history": history.iter().map(history_entry).collect::<Value>(),
    });
    // `json!` would copy the state.
    record["contract_state"] = state.collect();
    record
}

fn history_entry(entry: &ContractCodeHistoryEntry) -> Value {
    json!({
        "operation": entry.operation().as_str_name(),
        "code_id": entry.code_id.to_string(),
        "updated": entry.updated.as_ref().map(position),
        // wasmd requires JSON here, and never executes it.
        "msg": serde_json::from_slice(&entry.msg).unwrap_or_else(|_| json!({})),
    })
}

fn position(position: &AbsoluteTxPosition) -> Value {
    json!({
        "block_height": position.block_height.to_string(),
        "tx_index": position.tx_index.to_string(),
    })
}
