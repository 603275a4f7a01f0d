//! A copy of the groups' histories in a file, so that a start need not replay every event.
//!
//! The file is a cache. If it is missing, damaged, from another version or from another journal, all events are replayed.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, BufWriter, Write};
use std::path::Path;
use std::sync::Arc;

use folkmoot_chain::Client;
use folkmoot_private_files as private_files;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Follower;
use super::group::FollowedGroup;
use crate::error::JournalError;
use crate::event::Hash;
use crate::model::history::History;
use crate::reader::stale::Stale;
use crate::store::Store;

/// Raise it whenever [`History::apply`] or [`Stale::mark_for_event`] gives another result for the same events.
const VERSION: u32 = 5;

/// What a [`Follower`] has computed from the events up to one position.
#[derive(Debug)]
pub struct Snapshot {
    header: Header,
    groups: BTreeMap<String, Saved>,
}

/// The file's first line. One line for each group follows.
#[derive(Debug, Serialize, Deserialize)]
struct Header {
    version: u32,
    position: u64,
    /// The hash of the event at `position`, which covers all events before it.
    hash: Hash,
    set_backs: Vec<u64>,
    groups: usize,
}

#[derive(Debug, Serialize, Deserialize)]
struct Saved {
    has_past: bool,
    history: History,
    /// The position at which the group's state was read. `None` if it had none.
    read_at: Option<u64>,
    /// What has changed since then.
    stale: Stale,
}

impl Snapshot {
    /// Reads a snapshot. It blocks the thread.
    ///
    /// # Errors
    /// The file is missing or damaged, or another version of the program wrote it.
    pub fn read(path: &Path) -> io::Result<Self> {
        let mut file = BufReader::new(File::open(path)?);
        let header: Header = read_line(&mut file)?;
        if header.version != VERSION {
            let found = header.version;
            let message = format!("the snapshot has version {found}, not {VERSION}");
            return Err(io::Error::other(message));
        }
        let groups = (0..header.groups).map(|_| read_line(&mut file));
        let groups = groups.collect::<io::Result<_>>()?;
        Ok(Self { header, groups })
    }

    /// Replaces the file atomically. It blocks the thread.
    ///
    /// # Errors
    /// The file can't be written.
    pub fn write(&self, path: &Path) -> io::Result<()> {
        // A fixed name, so that the next write replaces what a crash left behind.
        let unfinished = path.with_added_extension("tmp");
        private_files::create_if_missing(&unfinished)?;
        let written = File::create(&unfinished).and_then(|file| {
            let mut file = BufWriter::new(file);
            write_line(&mut file, &self.header)?;
            for group in &self.groups {
                write_line(&mut file, &group)?;
            }
            file.into_inner()?.sync_all()
        });
        if written.is_err() {
            // The disk may be full, and ballots need the space more.
            drop(fs::remove_file(&unfinished));
        }
        written.and_then(|()| fs::rename(unfinished, path))
    }
}

fn read_line<T: DeserializeOwned>(file: &mut impl BufRead) -> io::Result<T> {
    let mut line = String::new();
    file.read_line(&mut line)?;
    Ok(serde_json::from_slice(line.as_bytes())?)
}

fn write_line(file: &mut impl Write, value: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer(&mut *file, value)?;
    file.write_all(b"\n")
}

impl Follower {
    /// Like [`Follower::open`], for a server with a long history. Only the events after the snapshot are replayed, and the
    /// ballots of decided proposals are archived to save memory. Read those through [`Group::ballots`](crate::Group::ballots),
    /// [`Group::ballot`](crate::Group::ballot) and [`Group::ballot_transaction`](crate::Group::ballot_transaction).
    ///
    /// # Errors
    /// As [`Follower::open`]. A snapshot of another journal is ignored.
    pub async fn resume(
        store: Arc<dyn Store>,
        client: Client,
        concurrency: usize,
        snapshot: Option<Snapshot>,
    ) -> Result<Self, JournalError> {
        let mut follower = Self::empty(store, client, concurrency).await?;
        follower.archives = true;
        if let Some(snapshot) = snapshot {
            follower.restore(snapshot).await?;
        }
        follower.apply_new_events().await?;
        // Proxies aren't stored, and without them the first model would lack the groups on other sites.
        let read = follower
            .proxies
            .refresh(&follower.client, &mut follower.groups);
        if let Err(error) = read.await {
            tracing::warn!(%error, "the journal can't read its proxies yet");
        }
        Ok(follower)
    }

    /// Takes a snapshot for [`Follower::resume`]. It shares its memory with the follower.
    pub fn snapshot(&mut self) -> Snapshot {
        self.snapshot_position = self.position;
        let saved = |group: &FollowedGroup| Saved {
            has_past: group.is_backfilled,
            history: group.history.clone(),
            read_at: group.state.is_some().then_some(group.stamp.position),
            stale: group.stale.clone(),
        };
        Snapshot {
            header: Header {
                version: VERSION,
                position: self.position,
                hash: self.hash,
                set_backs: self.rollbacks.clone(),
                groups: self.groups.len(),
            },
            groups: (self.groups.iter())
                .map(|(address, group)| (address.clone(), saved(group)))
                .collect(),
        }
    }

    /// The number of events that a start from the last snapshot would have to replay.
    pub fn events_since_snapshot(&self) -> u64 {
        self.position - self.snapshot_position
    }

    /// Continues from a snapshot, unless its hash doesn't match the store's events, as after restoring a backup.
    async fn restore(&mut self, snapshot: Snapshot) -> Result<(), JournalError> {
        let Snapshot { header, groups } = snapshot;
        let last = self.store.entries(header.position.saturating_sub(1), 1);
        if last.await?.first().map(|entry| entry.hash) != Some(header.hash) {
            return Ok(());
        }
        for (address, saved) in groups {
            let group = self.followed(&address).await?;
            group.is_backfilled = saved.has_past;
            let archived = std::mem::take(&mut group.history.ballots);
            group.history = saved.history;
            (group.history.ballots, group.is_archived) = (archived, false);
            // State that was read before the snapshot misses events that won't be replayed.
            if group.stamp.position < header.position {
                if saved.read_at == Some(group.stamp.position) {
                    group.stale.merge(saved.stale);
                } else {
                    group.state = None;
                }
            }
        }
        (self.position, self.hash) = (header.position, header.hash);
        (self.snapshot_position, self.rollbacks) = (header.position, header.set_backs);
        Ok(())
    }
}
