//! Checkpoints: the logs' hashes, signed by the groups' accounts.

use std::sync::Arc;

use folkmoot_commons::{Refusal, Rule, Seal};
use folkmoot_detail::detail;
use folkmoot_journal::Store;
use serde::{Deserialize, Serialize};

use super::entry::Tip;
use super::store::EventStore;
use crate::chain::{ChainReader, GroupAccounts};

pub(super) const CHECKPOINTS_BOOKMARK: &str = "checkpoints";
pub(crate) const COMMONS_LOG: &str = "commons";
pub(super) const JOURNAL_LOG: &str = "journal";

/// A signed statement that a server's log had a given hash at a given position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The server's origin.
    pub server: String,
    /// `commons`, or `journal` for the chain's events.
    pub log: String,
    /// The number of events that the checkpoint covers.
    pub position: u64,
    /// The log's hash at that position, in hex.
    pub hash: String,
    /// Signatures of [`Checkpoint::statement`], one for each group that the server writes for.
    pub seals: Vec<Seal>,
}

impl Checkpoint {
    /// Returns the text that is signed.
    pub fn statement(&self) -> String {
        let Self {
            server,
            log,
            position,
            hash,
            ..
        } = self;
        format!("folkmoot checkpoint {server} {log} {position} {hash}")
    }
}

/// Signs and stores this server's checkpoints.
pub(crate) struct Checkpoints {
    origin: String,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    journal: Arc<dyn Store>,
}

impl Checkpoints {
    pub fn new(
        origin: &str,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        journal: &Arc<dyn Store>,
    ) -> Self {
        Self {
            origin: origin.to_owned(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            journal: Arc::clone(journal),
        }
    }

    /// Signs a log's tip for every group that this server can sign for.
    pub async fn sign(&self, log: &str, Tip { position, hash }: Tip) -> Checkpoint {
        let unsigned = Checkpoint {
            server: self.origin.clone(),
            log: log.to_owned(),
            position,
            hash,
            seals: Vec::new(),
        };
        Checkpoint {
            seals: self
                .accounts
                .seal_all(&self.store.groups(), &unsigned.statement())
                .await,
            ..unsigned
        }
    }

    /// Returns the latest checkpoint of each log.
    ///
    /// Anyone who keeps a copy can later prove that the logs weren't rewritten.
    pub async fn latest(&self) -> Result<Vec<Checkpoint>, Refusal> {
        Ok(self.store.database().bookmark(CHECKPOINTS_BOOKMARK).await?)
    }

    /// Signs and stores new checkpoints if either log has grown.
    pub async fn update(&self) -> Result<(), Refusal> {
        let stored = self.latest().await?;
        // A new signature must not hide a change to the events that the last one covered.
        if let Some(last) = stored.iter().find(|one| one.log == COMMONS_LOG)
            && self.store.log().tip_at(last.position).await?.hash != last.hash
        {
            return Err(Rule::Unavailable.because(detail!("log-not-as-signed")));
        }
        let commons = self.store.tip();
        let journal = journal_at(&*self.journal, self.chain.model().position)
            .await
            .map_err(|error| Rule::Unavailable.because(error))?;
        if stored
            .iter()
            .map(|one| &one.hash)
            .ne([&commons.hash, &journal.hash])
        {
            let both = [
                self.sign(COMMONS_LOG, commons).await,
                self.sign(JOURNAL_LOG, journal).await,
            ];
            if both.iter().all(|one| !one.seals.is_empty()) {
                self.store
                    .database()
                    .set_bookmark(CHECKPOINTS_BOOKMARK, both)
                    .await?;
            }
        }
        Ok(())
    }
}

pub(super) async fn journal_at(
    journal: &dyn Store,
    position: u64,
) -> Result<Tip, folkmoot_journal::JournalError> {
    let found = journal
        .entries(position.saturating_sub(1), 1)
        .await?
        .pop()
        .filter(|entry| entry.position == position);
    Ok(found
        .map(|entry| Tip {
            position,
            hash: hex::encode(entry.hash),
        })
        .unwrap_or_default())
}
