//! A log's hash, signed by the groups' accounts; and the check of all of it without a network.

use std::collections::BTreeSet;

use folkmoot_commons::{Kind, Refusal, Rule, Seal, State, replay};
use folkmoot_journal::{About, Location, Store};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::Hub;
use crate::chain::check_signature;
use crate::database::{Database, DatabaseError};
use crate::log::{Tip, digest, label};

const BOOKMARK: &str = "checkpoints";
pub(crate) const COMMONS: &str = "commons";
const JOURNAL: &str = "journal";

/// That a server's log had a hash at a position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The server's origin.
    pub server: String,
    /// `commons`, or `journal` for the chain's events.
    pub log: String,
    /// The position.
    pub position: u64,
    /// The hash, in hex.
    pub hash: String,
    /// Of [`Checkpoint::statement`], by each group that the server writes for.
    pub seals: Vec<Seal>,
}

impl Checkpoint {
    /// What is signed.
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

impl Hub {
    /// Signs with every group that it can still sign for.
    pub(crate) async fn seals(&self, text: &str) -> Vec<Seal> {
        let groups: BTreeSet<String> = self.read(|state| {
            state
                .of(Kind::Cooperative)
                .filter_map(|one| state.group_of(one.head.id))
                .map(str::to_owned)
                .collect()
        });
        futures::future::join_all(groups.iter().map(|group| self.seal(group, text)))
            .await
            .into_iter()
            .flatten()
            .collect()
    }

    pub(crate) async fn checkpoint(&self, log: &str, Tip { position, hash }: Tip) -> Checkpoint {
        let unsigned = Checkpoint {
            server: self.settings.origin.clone(),
            log: log.to_owned(),
            position,
            hash,
            seals: Vec::new(),
        };
        Checkpoint {
            seals: self.seals(&unsigned.statement()).await,
            ..unsigned
        }
    }

    /// The latest checkpoint of each log. Whoever keeps them elsewhere can show later that nothing was rewritten.
    ///
    /// # Errors
    /// The database is gone.
    pub async fn checkpoints(&self) -> Result<Vec<Checkpoint>, Refusal> {
        Ok(self.database.bookmark(BOOKMARK).await?)
    }

    pub(crate) async fn keep_checkpoints(&self) -> Result<(), Refusal> {
        let kept = self.checkpoints().await?;
        // a new signature must not cover up that what the last one covered has changed
        if let Some(last) = kept.iter().find(|one| one.log == COMMONS)
            && self.database.tip_at(last.position).await?.hash != last.hash
        {
            return Err(Rule::Unavailable
                .because("the log is not what was last signed; run folkmoot journal verify"));
        }
        let commons = self.book.tip.borrow().clone();
        let journal = journal_at(&*self.journal, self.model().position)
            .await
            .map_err(|error| Rule::Unavailable.because(error))?;
        if kept
            .iter()
            .map(|one| &one.hash)
            .ne([&commons.hash, &journal.hash])
        {
            let both = [
                self.checkpoint(COMMONS, commons).await,
                self.checkpoint(JOURNAL, journal).await,
            ];
            if both.iter().all(|one| !one.seals.is_empty()) {
                self.database.set_bookmark(BOOKMARK, both).await?;
            }
        }
        Ok(())
    }
}

async fn journal_at(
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

/// What was found to be sound.
#[derive(Debug, Serialize, Deserialize)]
pub struct Verified {
    /// Events of the commons.
    pub events: u64,
    /// The hash of the last.
    pub hash: String,
    /// The checkpoints that fit. That the journal has the charters as the chain has them, only a node can say.
    pub checkpoints: Vec<Checkpoint>,
}

/// What is not as it was written.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// The database.
    #[error(transparent)]
    Database(#[from] DatabaseError),
    /// The journal.
    #[error(transparent)]
    Journal(#[from] folkmoot_journal::JournalError),
    /// The chain of hashes.
    #[error("event {0} of the commons is missing, or is not the one that was written")]
    Altered(u64),
    /// An event.
    #[error("event {0} of the commons is against the rules: {1}")]
    Refused(u64, Refusal),
    /// A snapshot.
    #[error("the snapshot of {0} is not what its events make")]
    Snapshot(Uuid),
    /// A checkpoint.
    #[error("the {0} up to event {1} is not what was signed")]
    Checkpoint(String, u64),
    /// A checkpoint's signer.
    #[error(
        "a checkpoint is signed by {account} for {group}, and the journal has no cooperative's charter that names this account; run folkmoot journal check"
    )]
    Stranger {
        /// Who has signed.
        account: String,
        /// In whose name.
        group: String,
    },
    /// An account is dismissed when its key has leaked, too.
    #[error(
        "a checkpoint is signed only by accounts that their groups have dismissed; let the server sign with a new one, or give an earlier answer with --against"
    )]
    Dismissed,
    /// Without a checkpoint, a log that was cut off looks like a whole one.
    #[error(
        "the {0} events of the commons keep the rules, but no checkpoint shows that none was cut off; a running server signs one each minute"
    )]
    Unsigned(u64),
}

/// Computes every hash, every event and every snapshot again, and holds the checkpoints against them: those that the server
/// has kept, and those that were kept elsewhere. It asks no node and no server.
///
/// # Errors
/// The first thing that is wrong.
pub async fn verify(
    commons: &Location,
    journal: &dyn Store,
    mut checkpoints: Vec<Checkpoint>,
) -> Result<Verified, VerifyError> {
    let database = Database::at(commons)?;
    let mut latest: Vec<Checkpoint> = database.bookmark(BOOKMARK).await?;
    latest.retain(|one| !checkpoints.contains(one));
    checkpoints.extend_from_slice(&latest);
    // a server may be writing: first the end of the log, then snapshots that are at least as new
    let least = database.tip_at(u64::MAX).await?.position;
    let (snapshots, end) = database.snapshots(0).await?;
    let (state, tip) = replayed(&database, end.position.max(least)).await?;
    let alike = snapshots
        .iter()
        .zip(state.all())
        .take_while(|(kept, made)| kept == made)
        .count();
    if let Some(other) = state.all().get(alike).or(snapshots.get(alike)) {
        return Err(VerifyError::Snapshot(other.head.id));
    }
    for one in &checkpoints {
        let found = match one.log.as_str() {
            JOURNAL => journal_at(journal, one.position).await?,
            _ => database.tip_at(one.position).await?,
        };
        if found.hash != one.hash
            || one.seals.is_empty()
            || one
                .seals
                .iter()
                .any(|seal| check_signature(seal, &one.statement()).is_err())
        {
            return Err(VerifyError::Checkpoint(one.log.clone(), one.position));
        }
    }
    // those from elsewhere are the caller's own word
    for one in &latest {
        check_signers(&one.seals, &state, journal).await?;
    }
    if tip.position > 0 && checkpoints.iter().all(|one| one.log != COMMONS) {
        return Err(VerifyError::Unsigned(tip.position));
    }
    Ok(Verified {
        events: tip.position,
        hash: tip.hash,
        checkpoints,
    })
}

/// The state that the log makes up to a position, and its tip there.
async fn replayed(database: &Database, end: u64) -> Result<(State, Tip), VerifyError> {
    let (mut state, mut tip) = (State::default(), Tip::default());
    while tip.position < end {
        let page = database.page(tip.position).await?;
        if page.is_empty() {
            return Err(VerifyError::Altered(tip.position + 1));
        }
        for (entry, kept) in page.into_iter().zip(database.labels(tip.position).await?) {
            if tip.position == end {
                break;
            }
            tip = tip.then(&digest(&entry.body));
            if tip != entry.tip() {
                return Err(VerifyError::Altered(tip.position));
            }
            let event = entry.event()?;
            if kept != label(&event) {
                return Err(VerifyError::Altered(tip.position));
            }
            let sealed = event
                .seal
                .iter()
                .try_for_each(|seal| check_signature(seal, &event.command().sealed_text()));
            let decided = sealed
                .and_then(|()| replay(&state, &event))
                .map_err(|refusal| VerifyError::Refused(tip.position, refusal))?;
            state.put(decided.aggregate);
        }
    }
    Ok((state, tip))
}

/// Checks that each seal is for a cooperative's group by an account that its charter named, and that one is named still.
async fn check_signers(
    seals: &[Seal],
    state: &State,
    journal: &dyn Store,
) -> Result<(), VerifyError> {
    let mut is_current = false;
    for Seal {
        group,
        account,
        charter_version,
        ..
    } in seals
    {
        let mut groups = state
            .of(Kind::Cooperative)
            .map(|one| state.group_of(one.head.id));
        let takes_part = groups.any(|one| one == Some(group));
        let about = About::kept(journal, group).await?.filter(|_| takes_part);
        let names = |about: &About, version| {
            about
                .charter_of(version)
                .is_some_and(|charter| charter.group_accounts.contains(account))
        };
        let Some(about) = about.filter(|about| names(about, *charter_version)) else {
            let (account, group) = (account.clone(), group.clone());
            return Err(VerifyError::Stranger { account, group });
        };
        is_current |= names(&about, about.charter.version);
    }
    is_current.then_some(()).ok_or(VerifyError::Dismissed)
}
