//! The blocks made so far and their transactions, in the database.
//!
//! A quiet chain makes millions of idle blocks a year. An idle block is fully determined by its time
//! and the block before it, so only the time is stored, in the row of an earlier block.

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

use rusqlite::types::Type;
use rusqlite::{Connection, OptionalExtension, Params, Row, params};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::database::Database;
use crate::chain::block::{Block, Executed, Hash, TxRecord, results_hash};

/// The most idle blocks in one row. Reading one of them hashes all of them.
const MAX_IDLE: usize = 127;
/// The bits of a [`Position`] that hold the index within the block.
const INDEX_BITS: u32 = 20;

/// A transaction's height and index in one number that sorts in chain order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Position(i64);

impl Position {
    fn new(height: u64, index: u32) -> Self {
        let first = height.saturating_mul(1 << INDEX_BITS);
        Self(signed(first.saturating_add(index.into())))
    }

    /// The first and the last possible position in these blocks.
    fn bounds(heights: &RangeInclusive<u64>) -> [i64; 2] {
        let last = Self::new(*heights.end(), (1 << INDEX_BITS) - 1);
        [Self::new(*heights.start(), 0).0, last.0]
    }

    pub fn height(self) -> u64 {
        self.0.unsigned_abs() >> INDEX_BITS
    }

    fn index(self) -> u32 {
        u32::try_from(self.0 % (1 << INDEX_BITS)).unwrap_or_default()
    }
}

/// The stored fields of a block, besides its height, hash and transactions.
#[derive(Serialize, Deserialize)]
struct Header {
    nanos: u64,
    last_hash: Option<Hash>,
    last_app_hash: Hash,
    last_results_hash: Hash,
    app_hash: Hash,
}

/// One row: a block, and the idle blocks that follow it.
#[derive(Debug, Clone)]
pub struct Run {
    pub block: Arc<Block>,
    /// For each idle block, the nanoseconds since the block before it.
    pub idle: Vec<u64>,
}

impl Run {
    pub fn blocks(&self) -> impl Iterator<Item = Arc<Block>> + '_ {
        let mut gaps = self.idle.iter();
        std::iter::successors(Some(Arc::clone(&self.block)), move |last| {
            let nanos = last.nanos.saturating_add(*gaps.next()?);
            let block = Block::after(Some(last), &last.chain_id, nanos, Vec::new());
            Some(Arc::new(block))
        })
    }

    fn last_height(&self) -> u64 {
        self.block.height + self.idle.len() as u64
    }
}

/// Every block since genesis. Nothing is pruned.
#[derive(Debug)]
pub struct Ledger {
    database: Rc<Database>,
    chain_id: String,
    /// The blocks of the last row.
    tip: Vec<Arc<Block>>,
    /// The blocks of the row that was read last, because clients read blocks in order.
    cached: RefCell<Vec<Arc<Block>>>,
}

impl Ledger {
    pub fn open(database: Rc<Database>, chain_id: String) -> Self {
        let mut ledger = Self {
            database,
            chain_id,
            tip: Vec::new(),
            cached: RefCell::default(),
        };
        ledger.reload();
        ledger
    }

    /// Drops everything that is held in memory and reads the last blocks again.
    pub fn reload(&mut self) {
        self.cached.take();
        self.tip = self.blocks_of_run(u64::MAX);
    }

    /// Height of the last block; 0 before the first.
    pub fn height(&self) -> u64 {
        self.last().map_or(0, |block| block.height)
    }

    pub fn last(&self) -> Option<&Arc<Block>> {
        self.tip.last()
    }

    pub fn block(&self, height: u64) -> Option<Arc<Block>> {
        if height > self.height() {
            return None;
        }
        let find = |blocks: &[Arc<Block>]| {
            let index = height.checked_sub(blocks.first()?.height)?;
            blocks.get(usize::try_from(index).ok()?).cloned()
        };
        if let Some(block) = find(&self.tip).or_else(|| find(&self.cached.borrow())) {
            return Some(block);
        }
        self.cached.replace(self.blocks_of_run(height));
        find(&self.cached.borrow())
    }

    /// Finds a block by hash. Idle blocks are found only if they are in the last row.
    pub fn block_by_hash(&self, hash: &Hash) -> Option<Arc<Block>> {
        let recent = self.tip.iter().find(|block| block.hash == *hash);
        recent.cloned().or_else(|| {
            let found = self.numbers("SELECT height FROM blocks WHERE hash = ?", [hash]);
            self.block(found.first()?.unsigned_abs())
        })
    }

    pub fn tx(&self, hash: &Hash) -> Option<Arc<TxRecord>> {
        self.tx_at(self.position(hash)?)
    }

    /// The latest position of the transaction with this hash.
    pub fn position(&self, hash: &Hash) -> Option<Position> {
        let found = self.numbers("SELECT position FROM txs WHERE hash = ?", [hash]);
        found.into_iter().max().map(Position)
    }

    pub(crate) fn tx_at(&self, position: Position) -> Option<Arc<TxRecord>> {
        let found = self.database.read(|db| txs(db, [position.0; 2]));
        found.into_iter().next()
    }

    /// The first `limit` transactions in these blocks.
    pub fn positions(&self, heights: RangeInclusive<u64>, limit: usize) -> Vec<Position> {
        let [first, last] = Position::bounds(&heights);
        let query = "SELECT position FROM txs WHERE position BETWEEN ? AND ? ORDER BY 1 LIMIT ?";
        let found = self.numbers(query, [first, last, signed(limit)]);
        found.into_iter().map(Position).collect()
    }

    /// The transactions in these blocks with an event of this type about an address. See [`is_indexed`].
    pub(crate) fn positions_about(
        &self,
        event: &str,
        address: &str,
        heights: RangeInclusive<u64>,
    ) -> Vec<Position> {
        let [first, last] = Position::bounds(&heights);
        let query = "SELECT position FROM contract_events WHERE topic = ? AND position BETWEEN ? AND ? ORDER BY 1";
        let found = self.numbers(query, [topic(event, address), first, last]);
        found.into_iter().map(Position).collect()
    }

    /// All rows, oldest first.
    pub fn runs(&self) -> impl Iterator<Item = Run> + '_ {
        std::iter::successors(self.run(1), |run| {
            let next = run.last_height() + 1;
            self.run(next).filter(|run| run.block.height == next)
        })
    }

    /// Appends a block of executed transactions.
    pub fn append(&mut self, nanos: u64, executed: Vec<Executed>) -> Arc<Block> {
        let last = self.last().map(Arc::as_ref);
        let block = Arc::new(Block::after(last, &self.chain_id, nanos, executed));
        self.database.write(|db| insert(db, &block));
        self.tip = vec![Arc::clone(&block)];
        block
    }

    /// Appends an empty block, which takes only a few bytes.
    pub(crate) fn append_idle(&mut self, nanos: u64) -> Arc<Block> {
        let last = self.last().filter(|_| self.tip.len() <= MAX_IDLE);
        let Some(last) = last.filter(|last| last.nanos <= nanos) else {
            return self.append(nanos, Vec::new());
        };
        let block = Arc::new(Block::after(Some(last), &self.chain_id, nanos, Vec::new()));
        self.tip.push(Arc::clone(&block));
        self.write_idle();
        block
    }

    /// Deletes every block above `height`.
    pub fn truncate(&mut self, height: u64) {
        let first = Position::new(height + 1, 0).0;
        self.database.write(|db| {
            db.execute("DELETE FROM blocks WHERE height > ?", [signed(height)])?;
            db.execute("DELETE FROM txs WHERE position >= ?", [first])?;
            db.execute("DELETE FROM contract_events WHERE position >= ?", [first])?;
            Ok(())
        });
        self.reload();
        self.tip.retain(|block| block.height <= height);
        self.write_idle();
    }

    fn write_idle(&self) {
        let Some(first) = self.tip.first() else {
            return;
        };
        let pairs = self.tip.iter().zip(self.tip.iter().skip(1));
        let gaps: Vec<u64> = pairs.map(|(last, next)| next.nanos - last.nanos).collect();
        self.database.write(|db| {
            let mut update = db.prepare_cached("UPDATE blocks SET idle = ? WHERE height = ?")?;
            let values = params![encode(&gaps)?, signed(first.height)];
            update.execute(values).map(drop)
        });
    }

    fn blocks_of_run(&self, height: u64) -> Vec<Arc<Block>> {
        self.run(height).iter().flat_map(Run::blocks).collect()
    }

    /// The last row that starts at or below `height`.
    fn run(&self, height: u64) -> Option<Run> {
        let query = "SELECT * FROM blocks WHERE height <= ? ORDER BY height DESC LIMIT 1";
        self.database.read(|db| {
            let read = |row: &Row<'_>| {
                let height = row.get::<_, i64>("height")?.unsigned_abs();
                let header: Header = decode(row, "header")?;
                let txs = txs(db, Position::bounds(&(height..=height)))?;
                let results_hash = results_hash(txs.iter().map(|tx| &tx.result));
                let block = Arc::new(Block {
                    chain_id: self.chain_id.clone(),
                    height,
                    nanos: header.nanos,
                    txs,
                    last_hash: header.last_hash,
                    last_app_hash: header.last_app_hash,
                    last_results_hash: header.last_results_hash,
                    results_hash,
                    app_hash: header.app_hash,
                    hash: row.get("hash")?,
                });
                let idle = decode(row, "idle")?;
                Ok(Run { block, idle })
            };
            let mut select = db.prepare_cached(query)?;
            select.query_row([signed(height)], read).optional()
        })
    }

    fn numbers(&self, query: &str, params: impl Params) -> Vec<i64> {
        self.database.read(|db| {
            let mut select = db.prepare_cached(query)?;
            select.query_map(params, |row| row.get(0))?.collect()
        })
    }
}

fn insert(db: &Connection, block: &Block) -> rusqlite::Result<()> {
    let header = encode(&Header {
        nanos: block.nanos,
        last_hash: block.last_hash,
        last_app_hash: block.last_app_hash,
        last_results_hash: block.last_results_hash,
        app_hash: block.app_hash,
    })?;
    let idle = encode(&Vec::<u64>::new())?;
    db.prepare_cached("INSERT INTO blocks VALUES (?, ?, ?, ?)")?
        .execute(params![signed(block.height), block.hash, header, idle])?;
    for tx in &block.txs {
        let Position(position) = Position::new(tx.height, tx.index);
        db.prepare_cached("INSERT INTO txs VALUES (?, ?, ?, ?)")?
            .execute(params![position, tx.hash, tx.bytes, encode(&tx.result)?])?;
        for event in &tx.result.events {
            let attributes = event.attributes.iter();
            for address in attributes.filter(|one| is_indexed(&event.ty, &one.key)) {
                db.prepare_cached("INSERT OR IGNORE INTO contract_events VALUES (?, ?)")?
                    .execute([topic(&event.ty, &address.value), position])?;
            }
        }
    }
    Ok(())
}

fn txs(db: &Connection, bounds: [i64; 2]) -> rusqlite::Result<Vec<Arc<TxRecord>>> {
    let read = |row: &Row<'_>| {
        let position = Position(row.get("position")?);
        Ok(Arc::new(TxRecord {
            hash: row.get("hash")?,
            bytes: row.get("bytes")?,
            height: position.height(),
            index: position.index(),
            result: decode(row, "result")?,
        }))
    };
    let query = "SELECT * FROM txs WHERE position BETWEEN ? AND ? ORDER BY position";
    db.prepare_cached(query)?.query_map(bounds, read)?.collect()
}

/// Whether transactions are indexed by this attribute. An event has at most one such attribute, and it is an address.
pub fn is_indexed(event: &str, attribute: &str) -> bool {
    match event {
        "transfer" => attribute == "recipient",
        _ => attribute == "_contract_address",
    }
}

/// A 64-bit hash of an event type and an address, which keeps the index small.
fn topic(event: &str, address: &str) -> i64 {
    let hash = Sha256::digest(format!("{event} {address}"));
    let start = hash.first_chunk().copied().unwrap_or_default();
    i64::from_be_bytes(start)
}

fn signed(number: impl TryInto<i64>) -> i64 {
    number.try_into().unwrap_or(i64::MAX)
}

fn encode(value: &impl Serialize) -> rusqlite::Result<Vec<u8>> {
    postcard::to_vec(value)
        .map_err(|error| rusqlite::Error::ToSqlConversionFailure(error.to_string().into()))
}

fn decode<T: DeserializeOwned>(row: &Row<'_>, column: &str) -> rusqlite::Result<T> {
    let index = row.as_ref().column_index(column)?;
    postcard::from_bytes(row.get_ref(index)?.as_blob()?).map_err(|error| {
        rusqlite::Error::FromSqlConversionFailure(index, Type::Blob, error.to_string().into())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::machine::TxResult;

    fn ledger() -> Ledger {
        Ledger::open(Rc::new(Database::in_memory().unwrap()), "c".into())
    }

    fn executed(byte: u8) -> Executed {
        Executed {
            hash: [byte; 32],
            bytes: vec![byte],
            result: TxResult {
                code: 0,
                codespace: String::new(),
                log: String::new(),
                data: Vec::new(),
                gas_wanted: 1,
                gas_used: 1,
                events: Vec::new(),
            },
        }
    }

    #[test]
    fn truncating_forgets_blocks_and_transactions_and_history_repeats() {
        let mut ledger = ledger();
        ledger.append(1, vec![]);
        let second = ledger.append(2, vec![executed(1), executed(2)]);
        assert_eq!(ledger.tx(&[2; 32]).unwrap().index, 1);
        assert_eq!(ledger.block_by_hash(&second.hash).unwrap().height, 2);
        ledger.truncate(1);
        assert_eq!(ledger.height(), 1);
        assert!(ledger.tx(&[2; 32]).is_none());
        assert!(ledger.block_by_hash(&second.hash).is_none());
        let again = ledger.append(2, vec![executed(1), executed(2)]);
        assert_eq!(again.hash, second.hash);
        ledger.truncate(1);
        let other = ledger.append(2, vec![executed(2), executed(1)]);
        assert_ne!(other.hash, second.hash);
    }

    #[test]
    fn idle_blocks_read_back_like_any_empty_block() {
        let (mut packed, mut plain) = (ledger(), ledger());
        for height in 1..=300 {
            let nanos = height * height;
            if height % 200 == 1 {
                packed.append(nanos, vec![executed(1)]);
                plain.append(nanos, vec![executed(1)]);
            } else {
                packed.append_idle(nanos);
                plain.append(nanos, vec![]);
            }
        }
        assert_eq!(packed.runs().count(), 3);
        packed.truncate(290);
        packed.reload();
        assert_eq!(packed.height(), 290);
        for height in 1..=290 {
            let hash = |ledger: &Ledger| ledger.block(height).unwrap().hash;
            assert_eq!(hash(&packed), hash(&plain), "{height}");
        }
        assert!(packed.block(0).is_none() && packed.block(291).is_none());
    }
}
