//! The intermediate contract that takes a group of release 26a1be1 to the current group contract.
//!
//! The group decides on an upgrade to this code. The same transaction converts the first batch of records. If records
//! remain, anybody converts them with [`ExecuteMsg::Convert`]. The last batch migrates the group to the group contract.
//!
//! Release 26a1be1 passes no arguments to an upgrade, so the target is fixed by its checksum when this code is built.
//! The first transaction checks the conditions of the later ones. If it fails, the group stays on its old code.

use cosmwasm_std::{
    Binary, Checksum, Deps, DepsMut, Env, HexBinary, MessageInfo, Order, Record, Response,
    StdError, StdResult, Storage, WasmMsg,
};
use folkmoot_api::json::{Json, binary, parse};
use folkmoot_api::msg::MigrateMsg;
use folkmoot_wire::{Decode, Encode, Tree, to_json};
use schemars::JsonSchema;

use crate::records::{self, SeatSummary};
use crate::state;

/// The default number of storage entries in a batch.
pub const DEFAULT_BATCH: u32 = 1_000;
/// A batch also ends once it holds this many bytes, because proposal texts are large and a stored byte costs 30 gas.
const BATCH_BYTES: usize = 150_000;
/// How many code ids before and after its own this contract searches for the group contract.
const SEARCH_DISTANCE: u64 = 20;

const PROGRESS: &[u8] = b"upgrade";
const PAUSED: &str = r#"this group is being upgraded; anybody can continue the upgrade by sending it {"convert":{}}"#;

/// The only message that a group accepts during its upgrade.
#[derive(Encode, Decode, JsonSchema, Clone, Debug)]
#[serde(rename_all = "snake_case")]
pub enum ExecuteMsg {
    /// Converts the next batch. Anybody may send it.
    Convert {
        /// The number of storage entries to convert; [`DEFAULT_BATCH`] if omitted.
        limit: Option<u32>,
        /// Another copy of the group contract to migrate to, in case the chain refuses the copy that was found.
        code_id: Option<u64>,
    },
}

#[derive(Encode, Decode, Default)]
struct Progress {
    /// The last key of the previous batch. `None` during the first transaction.
    last_key: Option<Binary>,
    entries: u64,
    seats: SeatSummary,
}

/// Starts the conversion.
///
/// # Errors
/// The state is not that of a group of release 26a1be1, or the group can't migrate itself.
pub fn migrate(deps: DepsMut, env: Env, _msg: Json<MigrateMsg>) -> StdResult<Response> {
    if !state::is_old_group(deps.storage) {
        return Err(StdError::msg(
            "this is not a group of release 26a1be1; upgrade it directly to the group contract",
        ));
    }
    let own = env.contract.address;
    if deps.querier.query_wasm_contract_info(&own)?.admin.as_ref() != Some(&own) {
        return Err(StdError::msg("the group must be its own admin"));
    }
    for (key, value) in state::sample(deps.storage) {
        records::convert(&key, &value, &mut SeatSummary::default())?;
    }
    state::mark_converting(deps.storage);
    deps.storage.set(PROGRESS, &to_json(&Progress::default()));
    // A separate call, because wasmd reports the old code id until `migrate` has returned.
    Ok(Response::new().add_message(WasmMsg::Execute {
        contract_addr: own.into(),
        msg: binary(&ExecuteMsg::Convert {
            limit: None,
            code_id: None,
        }),
        funds: Vec::new(),
    }))
}

/// Converts a batch, and after the last one migrates the group to the code with the checksum `target`.
///
/// # Errors
/// The message is not [`ExecuteMsg::Convert`] or comes with funds, the target code is not found, or a record of the
/// first batch can't be converted.
pub fn execute(
    deps: DepsMut,
    env: Env,
    info: &MessageInfo,
    msg: Tree,
    target: Checksum,
) -> StdResult<Response> {
    let ExecuteMsg::Convert { limit, code_id } = msg
        .decode()
        .map_err(|error| StdError::msg(format!("{PAUSED} ({error})")))?;
    if !info.funds.is_empty() {
        return Err(StdError::msg("convert takes no funds"));
    }
    let limit = match limit.unwrap_or(DEFAULT_BATCH) {
        0 => return Err(StdError::msg("the limit must be at least 1, found 0")),
        limit => usize::try_from(limit)?,
    };
    let new_code_id = find_target(deps.as_ref(), &env, code_id, target)?;
    let mut progress = load_progress(deps.storage)?;
    let (batch, done) = next_batch(deps.storage, &progress, limit);
    let skipped = convert_batch(deps.storage, &mut progress, batch)?;
    let response = Response::new()
        .add_attribute("entries", progress.entries.to_string())
        .add_attribute("done", done.to_string())
        .add_attributes(skipped.iter().map(|key| ("skipped", key.to_hex())));
    if !done {
        deps.storage.set(PROGRESS, &to_json(&progress));
        return Ok(response);
    }
    deps.storage.remove(PROGRESS);
    state::mark_converted(deps.storage);
    Ok(response.add_message(WasmMsg::Migrate {
        contract_addr: env.contract.address.into(),
        new_code_id,
        msg: binary(&MigrateMsg {}),
    }))
}

/// Refuses every query, because the records are of two versions.
///
/// # Errors
/// Always. The error says how to continue, and how far the conversion has come.
pub fn query(deps: Deps, _env: Env, _msg: Tree) -> StdResult<Binary> {
    let entries = load_progress(deps.storage)?.entries;
    Err(StdError::msg(format!("{PAUSED} ({entries} entries done)")))
}

fn load_progress(storage: &dyn Storage) -> StdResult<Progress> {
    let json = storage.get(PROGRESS);
    parse(&json.ok_or_else(|| StdError::msg("no upgrade is in progress"))?)
}

/// A chain can't look code up by its checksum, so this searches the ids next to this contract's own.
fn find_target(deps: Deps, env: &Env, named: Option<u64>, target: Checksum) -> StdResult<u64> {
    let is_target = |id: &u64| {
        let code = deps.querier.query_wasm_code_info(*id);
        code.is_ok_and(|code| code.checksum == target)
    };
    if let Some(id) = named {
        return Some(id)
            .filter(is_target)
            .ok_or_else(|| StdError::msg(format!("code {id} is not the group contract {target}")));
    }
    let own = &env.contract.address;
    let own = deps.querier.query_wasm_contract_info(own)?.code_id;
    (1..=SEARCH_DISTANCE)
        .flat_map(|distance| [own.checked_sub(distance), own.checked_add(distance)])
        .flatten()
        .find(is_target)
        .ok_or_else(|| {
            StdError::msg(format!(
                "the group contract {target} is not stored within {SEARCH_DISTANCE} ids of code {own}"
            ))
        })
}

/// Returns the entries after the previous batch, and whether they are the last.
fn next_batch(storage: &dyn Storage, progress: &Progress, limit: usize) -> (Vec<Record>, bool) {
    let start = progress.last_key.as_deref().map(|key| [key, &[0]].concat());
    let (mut batch, mut bytes) = (Vec::new(), 0_usize);
    for (key, value) in storage.range(start.as_deref(), None, Order::Ascending) {
        if batch.len() >= limit || bytes >= BATCH_BYTES {
            return (batch, false);
        }
        bytes = bytes.saturating_add(key.len()).saturating_add(value.len());
        batch.push((key, value));
    }
    (batch, true)
}

/// Returns the keys of the records that can't be converted.
///
/// Such a record fails the first batch, which undoes the upgrade. Later batches leave it as it is: there is no way back by
/// then, and one unreadable record is better than a locked group.
fn convert_batch(
    storage: &mut dyn Storage,
    progress: &mut Progress,
    batch: Vec<Record>,
) -> StdResult<Vec<HexBinary>> {
    let is_first = progress.last_key.is_none();
    let mut skipped = Vec::new();
    for (key, value) in batch {
        match records::convert(&key, &value, &mut progress.seats) {
            Ok(Some(converted)) => storage.set(&key, &converted),
            Ok(None) => {}
            Err(error) if is_first => return Err(error),
            Err(_) => skipped.push(key.as_slice().into()),
        }
        progress.entries = progress.entries.saturating_add(1);
        progress.last_key = Some(key.into());
    }
    Ok(skipped)
}
