//! The parts of EIP-712 that ballots and orders share.

use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use sha3::Keccak256;

const DOMAIN_NAME: &str = "Folkmoot";
const DOMAIN_VERSION: &str = "1";
const DOMAIN_TYPE: &str = "EIP712Domain(string name,string version,bytes32 salt)";

/// Computes the digest that a wallet signs with `eth_signTypedData_v4`, given the struct hash.
pub(crate) fn digest(chain: &str, group: &str, struct_hash: [u8; 32]) -> [u8; 32] {
    let mut hasher = Keccak256::new();
    hasher.update([0x19, 0x01]);
    hasher.update(domain_separator(chain, group));
    hasher.update(struct_hash);
    hasher.finalize().into()
}

/// Wraps a message of the type `name` in an `eth_signTypedData_v4` request.
pub(crate) fn typed_request(
    (name, type_text): (&str, &str),
    chain: &str,
    group: &str,
    message: Value,
) -> Value {
    let mut types = serde_json::Map::new();
    types.insert("EIP712Domain".into(), members(DOMAIN_TYPE));
    types.insert(name.into(), members(type_text));
    json!({
        "types": types,
        "primaryType": name,
        "domain": {
            "name": DOMAIN_NAME,
            "version": DOMAIN_VERSION,
            "salt": prefixed_hex(&salt(chain, group)),
        },
        "message": message,
    })
}

/// Hashes the chain ID and the group's address into the salt, because they don't fit EIP-712's own domain fields.
fn salt(chain: &str, group: &str) -> [u8; 32] {
    Sha256::new()
        .chain_update(chain)
        .chain_update(group)
        .finalize()
        .into()
}

fn domain_separator(chain: &str, group: &str) -> [u8; 32] {
    let mut hasher = Keccak256::new();
    hasher.update(keccak(DOMAIN_TYPE.as_bytes()));
    hasher.update(keccak(DOMAIN_NAME.as_bytes()));
    hasher.update(keccak(DOMAIN_VERSION.as_bytes()));
    hasher.update(salt(chain, group));
    hasher.finalize().into()
}

pub(crate) fn keccak(bytes: &[u8]) -> [u8; 32] {
    Keccak256::digest(bytes).into()
}

/// Encodes an unsigned integer as a big-endian 32-byte word.
pub(crate) fn word(value: u64) -> [u8; 32] {
    let mut word = [0; 32];
    if let Some(low) = word.last_chunk_mut::<8>() {
        *low = value.to_be_bytes();
    }
    word
}

pub(crate) fn prefixed_hex(bytes: &[u8; 32]) -> String {
    format!("0x{}", hex::encode(bytes))
}

/// Lists the members of an EIP-712 type for the request. They are parsed from the type string, so the two always agree.
fn members(type_text: &str) -> Value {
    let inner = type_text
        .split_once('(')
        .map_or("", |(_, rest)| rest.trim_end_matches(')'));
    inner
        .split(',')
        .filter_map(|member| member.split_once(' '))
        .map(|(kind, name)| json!({ "name": name, "type": kind }))
        .collect()
}
