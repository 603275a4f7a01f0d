//! Blocks, and their hashes as CometBFT computes them.

use std::sync::Arc;

use cosmos_sdk_proto::Timestamp;
use cosmos_sdk_proto::tendermint::v0_38::types::{BlockId, PartSetHeader};
use cosmos_sdk_proto::tendermint::v0_38::version::Consensus;
use prost::Message;
use sha2::{Digest, Sha256};

use super::machine::TxResult;

/// A SHA-256 hash.
pub type Hash = [u8; 32];

/// A transaction in a block.
#[derive(Debug, Clone)]
pub struct TxRecord {
    /// The SHA-256 of `bytes`.
    pub hash: Hash,
    pub bytes: Vec<u8>,
    pub height: u64,
    /// The transaction's index within the block.
    pub index: u32,
    pub result: TxResult,
}

#[derive(Debug, Clone)]
pub struct Block {
    pub chain_id: String,
    pub height: u64,
    /// Unix time in nanoseconds.
    pub nanos: u64,
    pub txs: Vec<Arc<TxRecord>>,
    /// The previous block's hash. `None` for the first block.
    pub last_hash: Option<Hash>,
    /// The app hash after the previous block. This is the one in the header.
    pub last_app_hash: Hash,
    /// The hash of the previous block's results.
    pub last_results_hash: Hash,
    /// The Merkle root of the transaction results, which goes into the next header.
    pub results_hash: Hash,
    /// The app hash after this block.
    pub app_hash: Hash,
    /// The hash of the header.
    pub hash: Hash,
}

/// CometBFT's block protocol version.
pub(crate) const BLOCK_PROTOCOL: u64 = 11;

/// The public key of the only validator. It signs nothing, because the chain has no consensus.
pub(crate) fn validator_key() -> Hash {
    Sha256::digest(b"folkmoot-localnet validator").into()
}

/// The validator's address: the first 20 bytes of its key's hash.
pub fn validator_address() -> Vec<u8> {
    let mut hash = Sha256::digest(validator_key()).to_vec();
    hash.truncate(20);
    hash
}

/// A placeholder hash for header fields that never change here, such as the validator set.
pub(crate) fn constant_hash(what: &str) -> Hash {
    Sha256::digest(what.as_bytes()).into()
}

/// The part set hash, which a block id contains along with the block's hash.
pub(crate) fn part_set_hash(hash: &Hash) -> Hash {
    Sha256::digest(hash).into()
}

/// The id of the block with this hash, or the empty id.
fn block_id(hash: Option<&Hash>) -> BlockId {
    BlockId {
        hash: hash.map(|hash| hash.to_vec()).unwrap_or_default(),
        part_set_header: Some(PartSetHeader {
            total: u32::from(hash.is_some()),
            hash: hash
                .map(|hash| part_set_hash(hash).to_vec())
                .unwrap_or_default(),
        }),
    }
}

/// An executed transaction that is not yet in a block.
#[derive(Debug, Clone)]
pub struct Executed {
    /// The SHA-256 of `bytes`.
    pub hash: Hash,
    pub bytes: Vec<u8>,
    pub result: TxResult,
}

impl Executed {
    pub fn new(bytes: Vec<u8>, result: TxResult) -> Self {
        Self {
            hash: Sha256::digest(&bytes).into(),
            bytes,
            result,
        }
    }
}

impl Block {
    /// Builds the block that follows `last`, or the first block.
    pub fn after(last: Option<&Self>, chain_id: &str, nanos: u64, executed: Vec<Executed>) -> Self {
        let results = results_hash(executed.iter().map(|tx| &tx.result));
        Self::with_results(last, chain_id, nanos, executed, results)
    }

    /// Like [`Self::after`], for a caller who knows only the Merkle root of the results.
    pub fn with_results(
        last: Option<&Self>,
        chain_id: &str,
        nanos: u64,
        executed: Vec<Executed>,
        results_hash: Hash,
    ) -> Self {
        let height = last.map_or(1, |last| last.height + 1);
        let record = |(index, executed): (u32, Executed)| {
            Arc::new(TxRecord {
                hash: executed.hash,
                bytes: executed.bytes,
                height,
                index,
                result: executed.result,
            })
        };
        let genesis_hash = || Sha256::digest(chain_id.as_bytes()).into();
        let mut block = Self {
            chain_id: chain_id.to_owned(),
            height,
            nanos,
            txs: (0..).zip(executed).map(record).collect(),
            last_hash: last.map(|last| last.hash),
            last_app_hash: last.map_or_else(genesis_hash, |last| last.app_hash),
            last_results_hash: last.map_or_else(|| merkle(Vec::new()), |last| last.results_hash),
            results_hash,
            app_hash: Hash::default(),
            hash: Hash::default(),
        };
        block.app_hash = block.history_hash();
        block.hash = block.header_hash();
        block
    }

    /// A hash of the history and its results, which determine the state. A real app hash is the root of a Merkle tree
    /// over the state, which light clients check proofs against. This chain provides no proofs.
    fn history_hash(&self) -> Hash {
        Sha256::new()
            .chain_update(self.last_app_hash)
            .chain_update(self.height.to_be_bytes())
            .chain_update(self.data_hash())
            .chain_update(self.results_hash)
            .finalize()
            .into()
    }

    /// The Merkle root of the transaction hashes.
    pub fn data_hash(&self) -> Hash {
        merkle(self.txs.iter().map(|tx| tx.hash.to_vec()).collect())
    }

    /// Stands in for the hash of the previous block's commit signatures.
    pub(crate) fn last_commit_hash(&self) -> Hash {
        match &self.last_hash {
            Some(hash) => Sha256::digest(part_set_hash(hash)).into(),
            None => merkle(Vec::new()),
        }
    }

    /// CometBFT's hash of the header: a Merkle tree over its fields.
    pub(crate) fn header_hash(&self) -> Hash {
        let version = Consensus {
            block: BLOCK_PROTOCOL,
            app: 0,
        };
        let time = Timestamp {
            seconds: i64::try_from(self.nanos / 1_000_000_000).unwrap_or(i64::MAX),
            nanos: i32::try_from(self.nanos % 1_000_000_000).unwrap_or_default(),
        };
        let bytes = |hash: &[u8]| hash.to_vec().encode_to_vec();
        merkle(vec![
            version.encode_to_vec(),
            self.chain_id.clone().encode_to_vec(),
            self.height.encode_to_vec(),
            time.encode_to_vec(),
            block_id(self.last_hash.as_ref()).encode_to_vec(),
            bytes(&self.last_commit_hash()),
            bytes(&self.data_hash()),
            bytes(&constant_hash("validators")),
            bytes(&constant_hash("validators")),
            bytes(&constant_hash("consensus")),
            bytes(&self.last_app_hash),
            bytes(&self.last_results_hash),
            bytes(&merkle(Vec::new())),
            bytes(&validator_address()),
        ])
    }
}

pub(crate) fn results_hash<'a>(results: impl Iterator<Item = &'a TxResult>) -> Hash {
    merkle(results.map(result_leaf).collect())
}

/// Encodes the parts of a result that block hashes cover.
pub(crate) fn result_leaf(result: &TxResult) -> Vec<u8> {
    [
        &result.code.to_be_bytes()[..],
        &result.gas_wanted.to_be_bytes(),
        &result.gas_used.to_be_bytes(),
        &result.data,
    ]
    .concat()
}

/// The root of an RFC 6962 Merkle tree, as used by CometBFT.
pub(crate) fn merkle(leaves: Vec<Vec<u8>>) -> Hash {
    let hashes: Vec<Hash> = leaves.into_iter().map(|leaf| leaf_hash(&leaf)).collect();
    root(&hashes)
}

pub(crate) fn leaf_hash(leaf: &[u8]) -> Hash {
    let hasher = Sha256::new().chain_update([0]).chain_update(leaf);
    hasher.finalize().into()
}

/// Like [`merkle`], from the hashes of the leaves.
pub(crate) fn root(hashes: &[Hash]) -> Hash {
    match hashes {
        [] => Sha256::digest([]).into(),
        [one] => *one,
        many => {
            let split = many.len().next_power_of_two() / 2;
            let (left, right) = many.split_at(split);
            Sha256::new()
                .chain_update([1])
                .chain_update(root(left))
                .chain_update(root(right))
                .finalize()
                .into()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trees_are_those_of_rfc_6962() {
        // Test vectors from CometBFT's `crypto/merkle`.
        assert_eq!(
            hex::encode(merkle(vec![])),
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
        );
        assert_eq!(
            hex::encode(merkle(vec![vec![]])),
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d"
        );
        let three = merkle(vec![vec![1], vec![2], vec![3]]);
        let pair = merkle(vec![vec![1], vec![2]]);
        let alone = merkle(vec![vec![3]]);
        assert_eq!(three, root(&[pair, alone]));
    }
}
