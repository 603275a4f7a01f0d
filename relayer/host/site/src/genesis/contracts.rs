//! Codes and contracts.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    AbsoluteTxPosition, ContractCodeHistoryEntry, ContractInfo,
};
use folkmoot_api::silence::updated_proxy_key;
use folkmoot_daemon::relay::PROXY_WASM;
use folkmoot_journal::Model;
use folkmoot_localnet::ChainFile;
use folkmoot_protocol::links::Stage;
use folkmoot_protocol::links::proxy::contract::CONTRACT_NAME as PROXY_NAME;
use folkmoot_protocol::links::proxy::downgrade::key_to_omit;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::GenesisError;
use super::template::Template;
use super::validators::Validator;
use crate::Contracts;

/// The checksum of the proxy of release 0.1.1, which is the only one that can't parse all of today's statements.
const FIRST_PROXY: &str = "c49f99d448534044150327e477eee156eafc57ab3ce62b924365bab27bc5d940";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Group,
    BallotBox,
    Proxy,
}

impl Kind {
    fn of(chain: &ChainFile, built_in: &Contracts, code: u64) -> Self {
        match chain.code_name(code).as_deref() {
            Some(PROXY_NAME) => Self::Proxy,
            Some(name) if name == built_in.ballot_box.name => Self::BallotBox,
            _ => Self::Group,
        }
    }

    fn wasm(self, built_in: &Contracts) -> &'static [u8] {
        match self {
            Self::Group => built_in.group_wasm,
            Self::BallotBox => built_in.ballot_box_wasm,
            Self::Proxy => PROXY_WASM,
        }
    }
}

/// Returns the addresses of all contracts except ballot boxes and proxies.
pub(super) fn groups(chain: &ChainFile, built_in: &Contracts) -> impl Iterator<Item = String> {
    let contracts = chain.contracts().into_iter();
    contracts
        .filter(|(_, info)| Kind::of(chain, built_in, info.code_id) == Kind::Group)
        .map(|(address, _)| address)
}

/// Writes every code and contract, and returns the number of groups.
pub(super) fn write(
    template: &mut Template,
    chain: &ChainFile,
    model: &Model,
    built_in: &Contracts,
    earlier_proxies: &[&'static [u8]],
    validators: &[Validator],
) -> Result<usize, GenesisError> {
    let codes = codes(chain, built_in, earlier_proxies)?;
    let mut contracts = chain.contracts();
    // Contracts are never deleted, so no address was derived from a higher instance number than their count.
    let sequences = json!([
        sequence("lastCodeId", codes.len() as u64 + 1),
        sequence("lastContractId", contracts.len() as u64 + 1),
    ]);
    let accounts: Vec<&str> = validators.iter().map(|one| one.account.as_str()).collect();
    let uploaders = json!({"permission": "AnyOfAddresses", "addresses": accounts});
    let current_proxy = Sha256::digest(PROXY_WASM).to_vec();
    let mut old_proxies = BTreeSet::new();
    let mut first_proxies = BTreeSet::new();
    for (id, info) in chain.codes() {
        if Kind::of(chain, built_in, id) == Kind::Proxy && info.code_hash != current_proxy {
            old_proxies.insert(id);
        }
        if hex::encode(&info.code_hash) == FIRST_PROXY {
            first_proxies.insert(id);
        }
    }
    let hash = BASE64_STANDARD.encode(&current_proxy);
    let current_code = (1..)
        .zip(&codes)
        .find(|(_, code)| code["code_info"]["code_hash"] == hash);
    let mut updated_proxies: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (address, info) in &mut contracts {
        if let Some((id, _)) = current_code
            && old_proxies.contains(&info.code_id)
            && let Some(joint) = joint_group_of(model, address)
        {
            updated_proxies
                .entry(joint)
                .or_default()
                .push(address.clone());
            info.code_id = id;
        }
    }
    let records = contracts.iter().map(|(address, info)| {
        let updated = updated_proxies.remove(address.as_str()).unwrap_or_default();
        contract(
            chain,
            address,
            info,
            first_proxies.contains(&info.code_id),
            &updated,
        )
    });
    template.set_all([
        ("wasm/params/code_upload_access", uploaders),
        ("wasm/codes", codes.into()),
        ("wasm/contracts", records.collect()),
        ("wasm/sequences", sequences),
    ])?;
    Ok(groups(chain, built_in).count())
}

/// Returns the group in which a proxy has joined as a partner. Such a proxy keeps the current code, which it ran on the
/// site, and needs in order to end its partner's silence.
fn joint_group_of<'m>(model: &'m Model, proxy: &str) -> Option<&'m str> {
    let linked = model
        .proxy(proxy)
        .filter(|proxy| proxy.stage == Stage::Linked)?;
    let group = model.group(&linked.own().group)?;
    group.state.seats.of(proxy).map(|_| group.address())
}

fn sequence(name: &str, next: u64) -> Value {
    json!({"id_key": BASE64_STANDARD.encode(format!("\x04{name}")), "value": next.to_string()})
}

/// A site runs the current release of a contract under every code id, so each id gets the current wasm. The ballot box and
/// the proxy are added if the site never needed them, because only validators can upload code to the network.
fn codes(
    chain: &ChainFile,
    built_in: &Contracts,
    earlier_proxies: &[&'static [u8]],
) -> Result<Vec<Value>, GenesisError> {
    let stored = chain.codes();
    let mut missing = vec![Kind::BallotBox, Kind::Proxy];
    let mut codes = Vec::new();
    for (id, info) in &stored {
        let kind = Kind::of(chain, built_in, *id);
        let wasm = kind.wasm(built_in);
        // Groups trust a proxy by its checksum, so another wasm would cut their links.
        let is_stored = |wasm: &[u8]| info.code_hash == Sha256::digest(wasm).to_vec();
        if kind == Kind::Proxy && !is_stored(wasm) {
            let earlier = earlier_proxies.iter().find(|wasm| is_stored(wasm));
            let earlier = earlier.ok_or(GenesisError::OtherProxy { code: *id })?;
            codes.push(code(*id, &info.creator, earlier));
            continue;
        }
        missing.retain(|other| *other != kind);
        codes.push(code(*id, &info.creator, wasm));
    }
    if let Some((last, info)) = stored.last() {
        let added = (last + 1..).zip(missing);
        codes.extend(added.map(|(id, kind)| code(id, &info.creator, kind.wasm(built_in))));
    }
    Ok(codes)
}

fn code(id: u64, creator: &str, wasm: &[u8]) -> Value {
    json!({
        "code_id": id.to_string(),
        "code_info": {
            "code_hash": BASE64_STANDARD.encode(Sha256::digest(wasm)),
            "creator": creator,
            // A list of addresses would stop groups that are founded later from founding subgroups.
            "instantiate_config": {"permission": "Everybody", "addresses": []},
        },
        "code_bytes": BASE64_STANDARD.encode(wasm),
        "pinned": true,
    })
}

fn contract(
    chain: &ChainFile,
    address: &str,
    info: &ContractInfo,
    is_first_proxy: bool,
    updated_proxies: &[String],
) -> Value {
    let mut omitted = BTreeSet::new();
    if is_first_proxy {
        let entries = chain.contract_state(address);
        omitted.extend(entries.filter_map(|(key, value)| key_to_omit(&key, &value)));
    }
    let kept = chain
        .contract_state(address)
        .filter(|(key, _)| !omitted.contains(key));
    let marks = updated_proxies
        .iter()
        .map(|proxy| (updated_proxy_key(proxy), vec![1]));
    let state = kept.chain(marks).map(
        |(key, value)| json!({"key": hex::encode(key), "value": BASE64_STANDARD.encode(value)}),
    );
    let mut history = chain.contract_history(address);
    // wasmd indexes a contract by the code in its last entry.
    if let Some(last) = history.last_mut() {
        last.code_id = info.code_id;
    }
    let mut record = json!({
        "contract_address": address,
        "contract_info": {
            "code_id": info.code_id.to_string(),
            "creator": info.creator,
            "admin": info.admin,
            // The embedded chain accepts more characters than wasmd.
            "label": folkmoot_rules::contract_label(&info.label),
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
