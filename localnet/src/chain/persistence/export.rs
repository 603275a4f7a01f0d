//! The export of a hosted chain: everything needed to replay it, as gzipped JSON lines.
//!
//! The first line is a [`Line::Start`] and the last a [`Line::End`]. Blocks lie between them. For a reader who may not read
//! every contract, the export has only the hashes of the transactions that are hidden from them.

use std::io::{BufWriter, Write};

use cosmwasm_std::{Binary, HexBinary};
use flate2::Compression;
use flate2::write::GzEncoder;
use folkmoot_chain::read_rule::ChainReader;
use serde::{Deserialize, Serialize};

use super::chain_file::{ChainFile, Grant};
use super::checkpoint::{Checkpoint, state_hash};
use super::database::FileError;
use crate::chain::block::{TxRecord, leaf_hash, result_leaf};
use crate::chain::visibility::Visibility;
use crate::chain::wasm;

pub const FORMAT: u32 = 1;
/// The format of an export that may have a [`HiddenTx`].
pub const PARTIAL_FORMAT: u32 = 2;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Line {
    Start(Start),
    Block {
        /// Nanoseconds since 1970.
        nanos: u64,
        txs: Vec<ListedTx>,
        /// For each empty block that follows, the nanoseconds since the block before it.
        idle: Vec<u64>,
    },
    End {
        height: u64,
        state_hash: HexBinary,
    },
}

#[derive(Serialize, Deserialize)]
pub struct Start {
    pub format: u32,
    pub chain_id: String,
    pub prefix: String,
    /// The codes that were stored at genesis.
    pub codes: Vec<ExportedCode>,
    pub grants: Vec<Grant>,
    /// Oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub checkpoints: Vec<Checkpoint>,
}

#[derive(Serialize, Deserialize)]
pub struct ExportedCode {
    pub name: String,
    pub version: String,
    pub checksum: HexBinary,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum ListedTx {
    Whole(ExportedTx),
    Hidden(HiddenTx),
}

/// All that a block's hash needs of a transaction.
#[derive(Serialize, Deserialize)]
pub struct HiddenTx {
    pub hash: HexBinary,
    pub result_hash: HexBinary,
}

/// A transaction with the parts of its result that block hashes cover.
#[derive(Serialize, Deserialize)]
pub struct ExportedTx {
    pub bytes: Binary,
    pub code: u32,
    pub gas_wanted: u64,
    pub gas_used: u64,
    pub data: Binary,
}

impl ListedTx {
    fn of(tx: &TxRecord, is_shown: bool) -> Self {
        if !is_shown {
            return Self::Hidden(HiddenTx {
                hash: tx.hash.into(),
                result_hash: leaf_hash(&result_leaf(&tx.result)).into(),
            });
        }
        Self::Whole(ExportedTx {
            bytes: tx.bytes.clone().into(),
            code: tx.result.code,
            gas_wanted: tx.result.gas_wanted,
            gas_used: tx.result.gas_used,
            data: tx.result.data.clone().into(),
        })
    }
}

impl ChainFile {
    /// Writes the export that [`replay`](crate::replay) reads.
    pub fn export(&self, writer: impl Write) -> Result<(), FileError> {
        self.export_for(&ChainReader::unrestricted(), writer)
    }

    /// Like [`Self::export`], with hashes in place of the transactions that `reader` may not read.
    pub fn export_for(&self, reader: &ChainReader, writer: impl Write) -> Result<(), FileError> {
        let visibility = Visibility::new(reader, &self.store, self.prefix());
        let is_whole = visibility.reads_all();
        let listed = |tx: &TxRecord| ListedTx::of(tx, is_whole || visibility.shows_record(tx));
        let mut writer = BufWriter::new(GzEncoder::new(writer, Compression::fast()));
        let mut write = |line: Line| -> Result<(), FileError> {
            serde_json::to_writer(&mut writer, &line)?;
            Ok(writer.write_all(b"\n")?)
        };
        write(Line::Start(Start {
            format: if is_whole { FORMAT } else { PARTIAL_FORMAT },
            chain_id: self.identity.chain_id.clone(),
            prefix: self.identity.prefix.clone(),
            codes: self.genesis_codes(),
            grants: Grant::read(&self.database)?,
            checkpoints: Checkpoint::read(&self.database)?,
        }))?;
        for run in self.ledger.runs() {
            write(Line::Block {
                nanos: run.block.nanos,
                txs: run.block.txs.iter().map(|tx| listed(tx)).collect(),
                idle: run.idle,
            })?;
        }
        let state_hash = state_hash(&self.store);
        self.check()?;
        let height = self.height();
        write(Line::End { height, state_hash })?;
        let encoder = writer.into_inner().map_err(|failed| failed.into_error())?;
        Ok(encoder.finish()?.flush()?)
    }

    fn genesis_codes(&self) -> Vec<ExportedCode> {
        let codes = wasm::genesis_codes(&self.store).into_iter();
        let codes = codes.filter_map(|(id, info)| {
            let (name, version) = wasm::native_of(&self.store, id).ok()?;
            Some(ExportedCode {
                name,
                version,
                checksum: info.code_hash.into(),
            })
        });
        codes.collect()
    }
}
