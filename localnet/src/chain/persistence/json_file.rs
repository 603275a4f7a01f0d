//! A whole chain as one JSON document: chain file format 1.
//!
//! `folkmoot_save` writes this format. `folkmoot_load` reads it, and so does a chain that finds it
//! in place of its database.

use std::io::{BufWriter, Write};
use std::path::Path;
use std::rc::Rc;

use cosmwasm_std::Binary;
use serde::{Deserialize, Serialize};

use super::chain_file::{ChainFile, Identity};
use super::database::{Database, FileError, FileKind, sibling};
use super::ledger::Ledger;
use crate::chain::actor::Actor;
use crate::chain::block::{Block, Executed};
use crate::chain::machine::TxResult;
use crate::chain::store::Store;
use crate::rpc::RpcError;

const FORMAT: u32 = 1;

#[derive(Serialize, Deserialize)]
struct JsonFile {
    format: u32,
    chain_id: String,
    prefix: String,
    blocks: Vec<JsonBlock>,
    state: Vec<(Binary, Binary)>,
}

#[derive(Serialize, Deserialize)]
struct JsonBlock {
    nanos: u64,
    txs: Vec<JsonTx>,
}

#[derive(Serialize, Deserialize)]
struct JsonTx {
    bytes: Binary,
    result: TxResult,
}

impl JsonFile {
    fn of(identity: Identity, ledger: &Ledger, store: &Store) -> Self {
        let block = |block: &Block| JsonBlock {
            nanos: block.nanos,
            txs: (block.txs.iter())
                .map(|tx| JsonTx {
                    bytes: tx.bytes.clone().into(),
                    result: tx.result.clone(),
                })
                .collect(),
        };
        let mut blocks = Vec::new();
        for run in ledger.runs() {
            blocks.extend(run.blocks().map(|one| block(&one)));
        }
        let state = store.records();
        Self {
            format: FORMAT,
            chain_id: identity.chain_id,
            prefix: identity.prefix,
            blocks,
            state: state.map(|(k, v)| (k.into(), v.into())).collect(),
        }
    }

    fn identity(&self) -> Identity {
        Identity {
            chain_id: self.chain_id.clone(),
            prefix: self.prefix.clone(),
        }
    }

    /// Reads a chain file of either format.
    fn read(path: &Path) -> Result<Self, FileError> {
        if FileKind::of(path)? == FileKind::Sqlite {
            let file = ChainFile::open(path)?;
            let read = Self::of(file.identity.clone(), &file.ledger, &file.store);
            return file.database.check().map(|()| read);
        }
        let file: Self = serde_json::from_slice(&std::fs::read(path)?)?;
        if file.format != FORMAT {
            let reason = format!("format is {}, expected {FORMAT}", file.format);
            return Err(FileError::Invalid(reason));
        }
        if file.blocks.is_empty() {
            return Err(FileError::Invalid("it has no blocks".to_owned()));
        }
        Ok(file)
    }

    /// Writes the file atomically.
    fn write(&self, path: &Path) -> Result<(), FileError> {
        let mut temporary = tempfile::NamedTempFile::new_in(folder_of(path))?;
        let mut writer = BufWriter::new(&mut temporary);
        serde_json::to_writer(&mut writer, self)?;
        writer.flush()?;
        drop(writer);
        temporary.as_file().sync_all()?;
        temporary.persist(path).map_err(|failed| failed.error)?;
        Ok(())
    }

    fn replace(self, ledger: &mut Ledger, store: &mut Store) {
        ledger.truncate(0);
        for block in self.blocks {
            let txs = block.txs.into_iter();
            let txs = txs.map(|tx| Executed::new(tx.bytes.into(), tx.result));
            ledger.append(block.nanos, txs.collect());
        }
        store.replace(self.state.into_iter().map(|(k, v)| (k.into(), v.into())));
    }
}

fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().filter(|one| !one.as_os_str().is_empty());
    folder.unwrap_or(Path::new("."))
}

/// Atomically replaces a JSON chain file with a database of the same chain. Keeps a copy of the original, for the
/// release that wrote it.
pub fn convert(path: &Path, expected: &Identity) -> Result<(), FileError> {
    let file = JsonFile::read(path)?;
    file.identity().check(expected)?;
    let folder = tempfile::tempdir_in(folder_of(path))?;
    let converted = folder.path().join("chain");
    {
        let database = Rc::new(Database::open(&converted)?);
        expected.write(&database)?;
        let mut ledger = Ledger::open(Rc::clone(&database), expected.chain_id.clone());
        file.replace(&mut ledger, &mut Store::new(Rc::clone(&database)));
        database.commit()?;
    }
    let original = sibling(path, ".format-1");
    if !original.exists() {
        std::fs::copy(path, &original)?;
    }
    // SQLite would otherwise apply a log left by an earlier database at this path.
    for suffix in ["-wal", "-shm"] {
        match std::fs::remove_file(sibling(path, suffix)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(error.into()),
            _ => {}
        }
    }
    std::fs::rename(&converted, path)?;
    #[cfg(unix)]
    std::fs::File::open(folder_of(path))?.sync_all()?;
    Ok(())
}

impl Actor {
    /// Writes the chain to a new file, or over an earlier JSON chain file.
    pub(crate) fn save(&self, path: &Path) -> Result<(), RpcError> {
        let save = || {
            if self.is_own_file(path) {
                return Ok(());
            }
            let may_replace = match FileKind::of(path)? {
                FileKind::Missing => !path.exists(),
                FileKind::Sqlite => false,
                FileKind::Other => JsonFile::read(path).is_ok(),
            };
            if !may_replace {
                let reason = "it exists and is not a saved chain, so it was left as it is";
                return Err(FileError::Invalid(reason.to_owned()));
            }
            let machine = &self.parts.machine;
            JsonFile::of(
                Identity::of(&machine.params),
                &self.ledger,
                machine.storage(),
            )
            .write(path)
        };
        save().map_err(|error| RpcError::internal(format!("write {}: {error}", path.display())))
    }

    /// Replaces the running chain with the one in a file.
    pub(crate) fn load(&mut self, path: &Path) -> Result<(), RpcError> {
        if self.is_own_file(path) {
            return Ok(());
        }
        let failed = |error| RpcError::internal(format!("load {}: {error}", path.display()));
        let file = JsonFile::read(path).map_err(failed)?;
        let own = Identity::of(&self.parts.machine.params);
        file.identity().check(&own).map_err(failed)?;
        self.clear_mempool();
        self.snapshots.clear();
        file.replace(&mut self.ledger, self.parts.machine.storage_mut());
        self.resume().map_err(failed)
    }

    /// The chain's own file is always up to date, so saving or loading it does nothing.
    fn is_own_file(&self, path: &Path) -> bool {
        let real = |path: &Path| path.canonicalize().ok();
        let own = self.parts.state.as_deref().and_then(real);
        own.is_some() && own == real(path)
    }
}
