//! The chain's functions that Folkmoot's released contracts call.
//!
//! Each makes the same storage calls as a native contract would, so a transaction uses the same gas either way.

use cosmwasm_std::{
    Deps, DepsMut, Order, Record, StdError, StdResult, Storage, VerificationError, to_json_vec,
};
use wasmi::Val;

use super::instance::{Import, Instance, abort};

/// The return value for success, or for no data.
const NULL: i32 = 0;
/// CosmWasm's code for any malformed signature or key. The contracts don't distinguish the more specific codes.
const CRYPTO_ERROR: i32 = 10;

pub(super) enum Access<'a> {
    Read(Deps<'a>),
    Write(DepsMut<'a>),
}

impl Access<'_> {
    fn deps(&self) -> Deps<'_> {
        match self {
            Self::Read(deps) => *deps,
            Self::Write(deps) => deps.as_ref(),
        }
    }

    fn writable(&mut self) -> StdResult<&mut dyn Storage> {
        match self {
            Self::Read(_) => Err(StdError::msg("a query can't write")),
            Self::Write(deps) => Ok(&mut *deps.storage),
        }
    }
}

/// The keys that an iterator has yet to visit.
struct Cursor {
    start: Option<Vec<u8>>,
    end: Option<Vec<u8>>,
    order: Order,
}

impl Cursor {
    fn advance(&mut self, storage: &dyn Storage) -> Option<Record> {
        let (key, value) = storage
            .range(self.start.as_deref(), self.end.as_deref(), self.order)
            .next()?;
        match self.order {
            Order::Ascending => self.start = Some([key.as_slice(), &[0]].concat()),
            Order::Descending => self.end = Some(key.clone()),
        }
        Some((key, value))
    }
}

/// The chain's side of one contract call.
pub(super) struct Host<'a> {
    access: Access<'a>,
    cursors: Vec<Cursor>,
}

impl<'a> Host<'a> {
    pub fn new(access: Access<'a>) -> Self {
        Self {
            access,
            cursors: Vec::new(),
        }
    }

    pub fn answer(&mut self, wasm: &mut Instance, import: &Import) -> StdResult<Option<Val>> {
        if let ("abort", &[message]) = (import.name.as_str(), import.arguments.as_slice()) {
            abort(&String::from_utf8(wasm.read(message)?)?)
        } else if import.name.starts_with("db_") {
            Ok(self.storage_call(wasm, import)?.map(Val::I32))
        } else {
            api_call(self.access.deps(), wasm, import).map(Some)
        }
    }

    fn storage_call(&mut self, wasm: &mut Instance, import: &Import) -> StdResult<Option<i32>> {
        let found = match (import.name.as_str(), import.arguments.as_slice()) {
            ("db_write", &[key, value]) => {
                let value = wasm.read(value)?;
                debug_assert!(value.len() <= 128 * 1024, "wasmd stores at most 128 KiB");
                self.access.writable()?.set(&wasm.read(key)?, &value);
                return Ok(None);
            }
            ("db_remove", &[key]) => {
                self.access.writable()?.remove(&wasm.read(key)?);
                return Ok(None);
            }
            ("db_scan", &[start, end, order]) => {
                let bound = |region: i32| (region != NULL).then(|| wasm.read(region)).transpose();
                let id = i32::try_from(self.cursors.len())?;
                self.cursors.push(Cursor {
                    start: bound(start)?,
                    end: bound(end)?,
                    order: Order::try_from(order)?,
                });
                return Ok(Some(id));
            }
            ("db_read", &[key]) => self.access.deps().storage.get(&wasm.read(key)?),
            ("db_next", &[id]) => Some(sections(self.advance(id)?.unwrap_or_default())?),
            ("db_next_key", &[id]) => self.advance(id)?.map(|(key, _)| key),
            ("db_next_value", &[id]) => self.advance(id)?.map(|(_, value)| value),
            _ => return Err(unsupported(import)),
        };
        found.map_or(Ok(NULL), |bytes| wasm.pass(&bytes)).map(Some)
    }

    fn advance(&mut self, id: i32) -> StdResult<Option<Record>> {
        let cursor = self.cursors.get_mut(usize::try_from(id)?);
        let cursor = cursor.ok_or_else(|| StdError::msg(format!("there is no iterator {id}")))?;
        Ok(cursor.advance(self.access.deps().storage))
    }
}

fn api_call(deps: Deps<'_>, wasm: &mut Instance, import: &Import) -> StdResult<Val> {
    let api = deps.api;
    let value = match (import.name.as_str(), import.arguments.as_slice()) {
        ("query_chain", &[request]) => {
            let answer = deps.querier.raw_query(&wasm.read(request)?);
            wasm.pass(&to_json_vec(&answer)?)?
        }
        ("addr_validate", &[source]) => {
            let address = api.addr_validate(&String::from_utf8(wasm.read(source)?)?);
            status(wasm, address.map(drop))?
        }
        ("addr_canonicalize", &[source, target]) => {
            let address = api.addr_canonicalize(&String::from_utf8(wasm.read(source)?)?);
            let written = address.and_then(|address| wasm.write(target, address.as_slice()));
            status(wasm, written)?
        }
        ("addr_humanize", &[source, target]) => {
            let address = api.addr_humanize(&wasm.read(source)?.into());
            let written = address.and_then(|address| wasm.write(target, address.as_bytes()));
            status(wasm, written)?
        }
        ("secp256k1_verify", &[hash, signature, key]) => verdict(api.secp256k1_verify(
            &wasm.read(hash)?,
            &wasm.read(signature)?,
            &wasm.read(key)?,
        )),
        ("secp256r1_verify", &[hash, signature, key]) => verdict(api.secp256r1_verify(
            &wasm.read(hash)?,
            &wasm.read(signature)?,
            &wasm.read(key)?,
        )),
        ("secp256k1_recover_pubkey", &[hash, signature, recovery]) => {
            let recovery = u8::try_from(recovery)?;
            let key =
                api.secp256k1_recover_pubkey(&wasm.read(hash)?, &wasm.read(signature)?, recovery);
            // The high half is the error code, and the low half is the key's region.
            return Ok(Val::I64(match key {
                Ok(key) => wasm.pass(&key)?.into(),
                Err(_) => i64::from(CRYPTO_ERROR) << 32,
            }));
        }
        _ => return Err(unsupported(import)),
    };
    Ok(Val::I32(value))
}

/// Joins a key and a value, each followed by its length. An empty key ends the iteration.
fn sections((key, value): Record) -> StdResult<Vec<u8>> {
    let mut bytes = Vec::new();
    for section in [key, value] {
        bytes.extend_from_slice(&section);
        bytes.extend(u32::try_from(section.len())?.to_be_bytes());
    }
    Ok(bytes)
}

/// Returns [`NULL`] for success, or else the region of the error message.
fn status(wasm: &mut Instance, outcome: StdResult<()>) -> StdResult<i32> {
    match outcome {
        Ok(()) => Ok(NULL),
        Err(error) => wasm.pass(error.to_string().as_bytes()),
    }
}

fn verdict(is_valid: Result<bool, VerificationError>) -> i32 {
    is_valid.map_or(CRYPTO_ERROR, |is_valid| i32::from(!is_valid))
}

fn unsupported(import: &Import) -> StdError {
    StdError::msg(format!("the import {} is not supported", import.name))
}
