//! The benchmark's results.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use folkmoot_chain::{TxHash, TxResult};

use super::operation::Operation;

/// The gas that one operation used.
pub struct Row {
    pub operation: Operation,
    /// Whether the code was pinned.
    pub pinned: bool,
    pub gas: u64,
    /// The transactions that the gas was measured in.
    pub hashes: Vec<TxHash>,
}

impl Row {
    /// The name in schema/gas.json.
    pub fn name(&self) -> String {
        let pinned = if self.pinned { ", pinned" } else { "" };
        format!("{}{pinned}", self.operation)
    }
}

/// All results, in the order in which they were measured.
#[derive(Default)]
pub struct Rows {
    /// Whether the code has been pinned yet.
    pub pinned: bool,
    rows: Vec<Row>,
}

impl Rows {
    /// Records an operation that took one transaction.
    pub fn record(&mut self, operation: Operation, result: &TxResult) {
        self.record_gas(operation, result.gas_used, vec![result.hash]);
    }

    /// Records an operation's gas, measured in these transactions.
    pub fn record_gas(&mut self, operation: Operation, gas: u64, hashes: Vec<TxHash>) {
        self.rows.push(Row {
            operation,
            pinned: self.pinned,
            gas,
            hashes,
        });
    }

    pub fn iter(&self) -> impl Iterator<Item = &Row> + Clone {
        self.rows.iter()
    }

    /// Returns the gas by operation name. Fails if a name appears twice.
    pub fn by_name(&self) -> Result<BTreeMap<String, u64>> {
        let mut named = BTreeMap::new();
        for row in self.iter() {
            let before = named.insert(row.name(), row.gas);
            ensure!(before.is_none(), "{} was measured twice", row.name());
        }
        Ok(named)
    }
}
