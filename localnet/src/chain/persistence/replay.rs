//! Replays an exported chain from genesis, trusting nothing but its transactions' signatures.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{BufReader, Read};
use std::rc::Rc;

use cosmwasm_std::{Event, HexBinary};
use flate2::read::GzDecoder;
use tokio::sync::broadcast;

use super::chain_file::Grant;
use super::checkpoint::{self, Checkpoint, Versions, state_hash};
use super::database::{Database, FileError};
use super::export::{FORMAT, Line, ListedTx, PARTIAL_FORMAT, Start};
use super::hash_check;
use crate::chain::actor::Actor;
use crate::chain::actor::outbox::Outbox;
use crate::chain::actor::start::{self, STACK_SIZE};
use crate::chain::block::{Block, Executed, Hash};
use crate::chain::{bank, genesis, tx};
use crate::config::{Config, NativeCode};

/// Why an export can't be replayed.
#[derive(Debug, thiserror::Error)]
pub enum ReplayError {
    /// The file is damaged, truncated or not an export.
    #[error("it is not a complete chain export: {0}")]
    Malformed(String),
    /// Executing the transactions does not give the result that the export records.
    #[error("block {height} does not replay: {reason}")]
    Diverged {
        /// The first block that differs.
        height: u64,
        /// How it differs.
        reason: String,
    },
    /// The temporary database failed.
    #[error("temporary storage failed: {0}")]
    Storage(#[from] FileError),
    /// The export names a release whose contracts were not supplied, so its results and state can't be checked.
    #[error(
        "the chain ran {0}, which this release can't replay: use the site's release of Folkmoot or a later one"
    )]
    UnknownRelease(String),
}

/// The outcome of a successful replay.
#[derive(Debug, Clone, Default)]
pub struct Replay {
    /// The id that signatures on the chain are bound to.
    pub chain_id: String,
    /// The prefix of its addresses.
    pub prefix: String,
    /// Every address that has ever been an operator.
    pub operators: Vec<String>,
    /// The height of the last block.
    pub height: u64,
    /// How many transactions the blocks have.
    pub transactions: u64,
    /// Set for a partial export, to the number of transactions that it has only as hashes. Nothing was executed then: only
    /// the block hashes were computed.
    pub hidden_transactions: Option<u64>,
    /// The requested blocks, as the replay computed them.
    pub blocks: BTreeMap<u64, ReplayedBlock>,
    /// The contracts' versions at genesis, by name.
    pub first_versions: Versions,
    /// The upgrades since then, oldest first.
    pub checkpoints: Vec<Checkpoint>,
}

/// A block as the replay computed it.
#[derive(Debug, Clone)]
pub struct ReplayedBlock {
    /// Covers this block and all before it.
    pub hash: Hash,
    /// The events of all its transactions. Empty for a partial export.
    pub events: Vec<Event>,
    /// In a partial export, the calls in the successful transactions that it shows.
    pub calls: Vec<Call>,
    /// In a partial export, the hashes of the other transactions.
    pub hidden: Vec<Hash>,
}

/// A transaction's message to a contract.
#[derive(Debug, Clone)]
pub struct Call {
    /// The contract's address.
    pub contract: String,
    /// JSON, as it was sent.
    pub message: Vec<u8>,
}

/// Executes every transaction of an export again, and returns the blocks at `heights`.
///
/// Each block runs with the contracts of the release that made it. The state is compared at every upgrade and at the end.
/// A partial export can't be executed: see [`Replay::hidden_transactions`].
pub fn replay(
    export: impl Read + Send,
    releases: &[Vec<NativeCode>],
    heights: &BTreeSet<u64>,
) -> Result<Replay, ReplayError> {
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(STACK_SIZE);
        let running = thread.spawn_scoped(scope, || run(export, releases, heights));
        let ended = running.map_err(FileError::from)?.join();
        ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

fn select_release<'a>(
    releases: &'a [Vec<NativeCode>],
    versions: &Versions,
) -> Result<&'a [NativeCode], ReplayError> {
    let found = releases.iter().find(|codes| has_versions(codes, versions));
    found.map(Vec::as_slice).ok_or_else(|| {
        let names = versions
            .iter()
            .map(|(name, version)| format!("{name} {version}"));
        ReplayError::UnknownRelease(names.collect::<Vec<_>>().join(", "))
    })
}

fn has_versions(codes: &[NativeCode], versions: &Versions) -> bool {
    versions.iter().all(|(name, version)| {
        codes
            .iter()
            .any(|code| code.name == *name && code.version == *version)
    })
}

pub(super) fn malformed(reason: impl ToString) -> ReplayError {
    ReplayError::Malformed(reason.to_string())
}

fn run(
    export: impl Read,
    releases: &[Vec<NativeCode>],
    heights: &BTreeSet<u64>,
) -> Result<Replay, ReplayError> {
    let reader = BufReader::new(GzDecoder::new(export));
    let mut lines = serde_json::Deserializer::from_reader(reader).into_iter();
    let mut next = || -> Result<Line, ReplayError> {
        let line = lines.next().ok_or_else(|| malformed("it ends early"))?;
        line.map_err(malformed)
    };
    let Line::Start(start) = next()? else {
        return Err(malformed("its first line is not a header"));
    };
    if start.format == PARTIAL_FORMAT {
        return hash_check::check(start, next, heights);
    }
    let mut replayer = Replayer::new(start, releases, heights)?;
    loop {
        match next()? {
            Line::Start(_) => return Err(malformed("it has two headers")),
            Line::Block {
                mut nanos,
                txs,
                idle,
            } => {
                replayer.block(nanos, txs)?;
                for gap in idle {
                    nanos = nanos.saturating_add(gap);
                    replayer.block(nanos, Vec::new())?;
                }
                replayer.actor.parts.database.commit()?;
            }
            Line::End { height, .. } if height != replayer.found.height => {
                let found = replayer.found.height;
                return Err(malformed(format!("it has {found} of {height} blocks")));
            }
            Line::End { state_hash, .. } => {
                if let Some(Checkpoint { height, .. }) = replayer.upgrades.front() {
                    return Err(malformed(format!(
                        "its upgrade after block {height} is out of order"
                    )));
                }
                replayer.compare_state(&state_hash, "the site's state")?;
                return Ok(replayer.found);
            }
        }
    }
}

struct Replayer<'a> {
    actor: Actor,
    config: Config,
    releases: &'a [Vec<NativeCode>],
    /// The upgrades that the replay has yet to reach.
    upgrades: VecDeque<Checkpoint>,
    grants: Vec<Grant>,
    heights: &'a BTreeSet<u64>,
    last: Option<Block>,
    found: Replay,
}

impl<'a> Replayer<'a> {
    fn new(
        start: Start,
        releases: &'a [Vec<NativeCode>],
        heights: &'a BTreeSet<u64>,
    ) -> Result<Self, ReplayError> {
        if start.format != FORMAT {
            let found = start.format;
            return Err(malformed(format!("format is {found}, expected {FORMAT}")));
        }
        let first_versions: Versions = start
            .codes
            .iter()
            .map(|code| (code.name.clone(), code.version.clone()))
            .collect();
        let codes = select_release(releases, &first_versions)?;
        let mut config = Config {
            chain_id: start.chain_id.clone(),
            prefix: start.prefix.clone(),
            codes: codes.to_vec(),
            ..Config::default()
        };
        let outbox = Outbox::new(broadcast::channel(1).0, Default::default());
        let mut actor = start::actor(&config, Database::temporary()?, outbox).map_err(malformed)?;
        // Genesis must store the codes with their original versions and checksums.
        config.codes.clear();
        for stored in start.codes {
            let known = codes.iter().find(|code| code.name == stored.name);
            let known = known.ok_or_else(|| malformed(format!("unknown code {}", stored.name)))?;
            config.codes.push(NativeCode {
                version: stored.version,
                checksum: stored.checksum.to_array().map_err(malformed)?,
                ..known.clone()
            });
        }
        genesis::write(&mut actor.parts.machine, &config, &[]).map_err(malformed)?;
        Ok(Self {
            actor,
            config,
            releases,
            upgrades: start.checkpoints.into(),
            heights,
            last: None,
            found: Replay {
                chain_id: start.chain_id,
                prefix: start.prefix,
                operators: start.grants.iter().map(|one| one.address.clone()).collect(),
                first_versions,
                ..Replay::default()
            },
            grants: start.grants,
        })
    }

    fn block(&mut self, nanos: u64, txs: Vec<ListedTx>) -> Result<(), ReplayError> {
        let height = self.found.height + 1;
        let diverged = |reason: String| ReplayError::Diverged { height, reason };
        if self.last.as_ref().is_some_and(|last| nanos < last.nanos) {
            return Err(diverged("its time is before the last block's".to_owned()));
        }
        self.actor.set_block(height, nanos);
        for grant in self.grants.iter().filter(|grant| grant.height == height) {
            let storage = self.actor.parts.machine.storage_mut();
            bank::mint(storage, &grant.address, &grant.coin).map_err(malformed)?;
        }
        let executed = (0..).zip(txs).map(|(index, tx)| self.execute(index, tx));
        let executed: Vec<Executed> = executed.collect::<Result<_, _>>().map_err(diverged)?;
        self.actor.parts.machine.commit();
        self.found.height = height;
        self.found.transactions += executed.len() as u64;
        let block = Block::after(self.last.as_ref(), &self.found.chain_id, nanos, executed);
        if self.heights.contains(&height) {
            let events = block.txs.iter().flat_map(|tx| tx.result.events.clone());
            let replayed = ReplayedBlock {
                hash: block.hash,
                events: events.collect(),
                calls: Vec::new(),
                hidden: Vec::new(),
            };
            self.found.blocks.insert(height, replayed);
        }
        self.last = Some(block);
        while let Some(checkpoint) = self.upgrades.pop_front_if(|next| next.height == height) {
            self.upgrade(checkpoint, nanos)?;
        }
        Ok(())
    }

    /// Repeats what the chain did when a later release first opened it.
    fn upgrade(&mut self, checkpoint: Checkpoint, nanos: u64) -> Result<(), ReplayError> {
        let previous = self.found.checkpoints.last();
        let before = previous.map_or(&self.found.first_versions, |previous| &previous.versions);
        checkpoint::check_order(before, &checkpoint.versions).map_err(malformed)?;
        self.compare_state(
            &checkpoint.state_hash,
            "the site's state before its upgrade",
        )?;

        self.config.codes = select_release(self.releases, &checkpoint.versions)?.to_vec();
        let database = Rc::clone(&self.actor.parts.database);
        self.actor.parts.machine = genesis::machine(&self.config, database).map_err(malformed)?;
        self.actor.set_block(checkpoint.height, nanos);
        checkpoint::migrate_contracts(&mut self.actor.parts.machine, &checkpoint.versions);
        self.found.checkpoints.push(checkpoint);
        Ok(())
    }

    fn compare_state(&self, claimed: &HexBinary, subject: &str) -> Result<(), ReplayError> {
        let store = self.actor.parts.machine.storage();
        if state_hash(store) != *claimed {
            return Err(ReplayError::Diverged {
                height: self.found.height,
                reason: format!("{subject} is not what its transactions lead to"),
            });
        }
        Ok(())
    }

    fn execute(&mut self, index: u32, claimed: ListedTx) -> Result<Executed, String> {
        let ListedTx::Whole(claimed) = claimed else {
            return Err(format!("transaction {index} is only a hash"));
        };
        let refused = |error| format!("transaction {index} is invalid: {error}");
        let tx = tx::decode(claimed.bytes.into(), &self.found.prefix).map_err(refused)?;
        let machine = &mut self.actor.parts.machine;
        let mut result = machine.deliver(&tx, &[], index).map_err(refused)?;
        if (result.code, result.data.as_slice()) != (claimed.code, claimed.data.as_slice()) {
            return Err(format!(
                "transaction {index} has a different result from the recorded one (code {}, recorded {})",
                result.code, claimed.code
            ));
        }
        // Gas is an estimate that may change between releases, but block hashes cover it.
        (result.gas_wanted, result.gas_used) = (claimed.gas_wanted, claimed.gas_used);
        Ok(Executed::new(tx.bytes, result))
    }
}
