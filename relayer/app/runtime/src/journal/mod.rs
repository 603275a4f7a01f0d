//! Keeps a journal in step with the engine.

mod indexer;
mod progress;

use std::collections::BTreeSet;
use std::path::PathBuf;

use folkmoot_journal::Location;
pub use indexer::Indexer;

pub struct JournalSettings {
    pub location: Location,
    pub snapshot_file: PathBuf,
    /// How many requests to the node may run at once.
    pub at_once: usize,
    /// The network's group, if the relayer serves the commons.
    pub network: Option<String>,
    /// The groups that the host has dropped. They are indexed, but the usual model leaves them out.
    pub dropped: BTreeSet<String>,
}
