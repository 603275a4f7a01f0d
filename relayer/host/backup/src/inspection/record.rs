//! How a site last saw its files. The record is never ahead of them, and is not part of a backup.

use std::collections::BTreeMap;

use folkmoot_private_files as private_files;
use serde::{Deserialize, Serialize};

use super::problem::{Fault, Item};
use crate::layout::RECORD;
use crate::{BackupError, Layout};

/// An item that is listed here must exist.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Record {
    pub chain_id: Option<String>,
    pub items: BTreeMap<Item, Seen>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Seen {
    /// The chain that the item says it belongs to.
    pub chain_id: Option<String>,
    /// Distinguishes databases that name no chain. Copies of a database share it.
    pub fingerprint: Option<i64>,
    /// Totals that only ever grow.
    pub counters: BTreeMap<String, i64>,
    /// The size of an SQLite file.
    pub bytes: u64,
    pub is_in_postgres: bool,
    /// Whether damage was found, which a quick inspection might miss.
    pub is_suspect: bool,
    /// Whether the settings have the `closed_chain` of a release up to 0.1.4, which no start has converted yet.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_chain_closed: bool,
}

impl Seen {
    /// Returns the fault that makes this no successor of `earlier`.
    pub(super) fn compare(&self, earlier: &Self) -> Option<Fault> {
        // A move to PostgreSQL keeps the rows, but not the fingerprint.
        let fingerprints = self.fingerprint.zip(earlier.fingerprint);
        if self.is_in_postgres == earlier.is_in_postgres
            && fingerprints.is_some_and(|(now, before)| now != before)
        {
            return Some(Fault::Foreign);
        }
        let mut counters = self.counters.iter();
        let has_shrunk = counters.any(|(name, now)| Some(now) < earlier.counters.get(name));
        has_shrunk.then_some(Fault::Older)
    }
}

impl Record {
    /// A damaged record counts as none, and is then written again.
    pub(super) fn read(layout: &Layout) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(layout.home.join(RECORD)).ok()?).ok()
    }

    pub(super) fn write(&self, layout: &Layout) -> Result<(), BackupError> {
        if Self::read(layout).as_ref() == Some(self) {
            return Ok(());
        }
        // The chain syncs its commits in the background, and a power cut must not undo any that are counted here.
        let log = layout.home.join("chain.sqlite-wal");
        let mut options = std::fs::File::options();
        if let Ok(file) = options.read(true).write(cfg!(windows)).open(&log) {
            file.sync_data().map_err(BackupError::io(&log))?;
        }
        let path = layout.home.join(RECORD);
        let json = serde_json::to_vec_pretty(self).map_err(std::io::Error::from);
        json.and_then(|json| private_files::replace(&path, &json))
            .map_err(BackupError::io(&path))
    }
}
