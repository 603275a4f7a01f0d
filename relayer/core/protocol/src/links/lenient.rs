//! Reads signed statements and signatures to which a later release has added fields. The proxy's own types refuse those.
//!
//! No signature covers such a field, so the statement is still valid without it.

use cosmwasm_std::{Binary, HexBinary};
use folkmoot_proxy::statement::{Signature, SignedStatement};
use serde::{Deserialize, Deserializer};

#[derive(Deserialize)]
struct AnySignature {
    signer: String,
    proof: Binary,
}

#[derive(Deserialize)]
struct AnyStatement {
    statement: String,
    epoch: u64,
    block_hash: HexBinary,
    #[serde(deserialize_with = "signatures")]
    signatures: Vec<Signature>,
}

pub(super) fn signatures<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<Signature>, D::Error> {
    let all = Vec::<AnySignature>::deserialize(input)?.into_iter();
    let known = all.map(|AnySignature { signer, proof }| Signature { signer, proof });
    Ok(known.collect())
}

pub(super) fn statements<'de, D: Deserializer<'de>>(
    input: D,
) -> Result<Vec<SignedStatement>, D::Error> {
    let all = Vec::<AnyStatement>::deserialize(input)?.into_iter();
    let known = all.map(|signed| SignedStatement {
        statement: signed.statement,
        epoch: signed.epoch,
        block_hash: signed.block_hash,
        signatures: signed.signatures,
    });
    Ok(known.collect())
}
