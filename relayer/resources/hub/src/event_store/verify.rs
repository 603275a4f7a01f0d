//! Offline verification of the log, its snapshots and its checkpoints.

use folkmoot_commons::{Kind, Refusal, Seal, State, replay};
use folkmoot_journal::{About, Location, Store};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::checkpoint::{CHECKPOINTS_BOOKMARK, COMMONS_LOG, Checkpoint, JOURNAL_LOG, journal_at};
use super::entry::{Tip, metadata};
use super::log::Log;
use crate::chain::check_signature;
use crate::database::{Database, DatabaseError};
use crate::hash::digest;

/// The result of a successful [`verify`].
#[derive(Debug, Serialize, Deserialize)]
pub struct Verified {
    /// The number of events in the commons log.
    pub events: u64,
    /// The hash of the last event.
    pub hash: String,
    /// The checkpoints that match. Only a node can confirm that the journal's charters are the chain's.
    pub checkpoints: Vec<Checkpoint>,
}

/// The reason why [`verify`] failed.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// The commons database can't be read.
    #[error(transparent)]
    Database(#[from] DatabaseError),
    /// The journal can't be read.
    #[error(transparent)]
    Journal(#[from] folkmoot_journal::JournalError),
    /// The hash chain is broken at this position.
    #[error("event {0} of the commons is missing, or is not the one that was written")]
    Altered(u64),
    /// The event at this position breaks a rule or has an invalid seal.
    #[error("event {0} of the commons is against the rules: {1}")]
    Refused(u64, Refusal),
    /// This aggregate's snapshot doesn't match its events.
    #[error("the snapshot of {0} does not match its events")]
    Snapshot(Uuid),
    /// A checkpoint doesn't match the named log at this position, or has no valid seals.
    #[error("the {0} up to event {1} is not what was signed")]
    Checkpoint(String, u64),
    /// A checkpoint was signed by an account that no cooperative's charter names.
    #[error(
        "a checkpoint is signed by {account} for {group}, and the journal has no cooperative's charter that names this account; run folkmoot journal check"
    )]
    Stranger {
        /// The account that signed.
        account: String,
        /// The group that it claimed to sign for.
        group: String,
    },
    /// All of a checkpoint's signers have been dismissed, possibly because their keys leaked.
    #[error(
        "a checkpoint is signed only by accounts that their groups have dismissed; let the server sign with a new one, or give an earlier answer with --against"
    )]
    Dismissed,
    /// There is no checkpoint, so a truncated log can't be told from a complete one.
    #[error(
        "the {0} events of the commons follow the rules, but there is no checkpoint to prove that the log is complete; a running server signs one every minute"
    )]
    Unsigned(u64),
}

/// Recomputes every hash, event and snapshot, and checks them against the server's latest checkpoints and the given
/// ones. Works offline.
///
/// # Errors
/// Returns the first problem found.
pub async fn verify(
    commons: &Location,
    journal: &dyn Store,
    mut checkpoints: Vec<Checkpoint>,
) -> Result<Verified, VerifyError> {
    let log = Log::new(Database::open(commons)?);
    let mut latest: Vec<Checkpoint> = log.database().bookmark(CHECKPOINTS_BOOKMARK).await?;
    latest.retain(|one| !checkpoints.contains(one));
    checkpoints.extend_from_slice(&latest);
    // A server may be writing, so read the end of the log first. The snapshots are then at least as new.
    let least = log.tip_at(u64::MAX).await?.position;
    let mut snapshots = Vec::new();
    let collect = |batch: Vec<_>| snapshots.extend(batch.into_iter().map(|(_, one)| one));
    let end = log.snapshots(0, collect).await?;
    let (state, tip) = replay_log(&log, end.max(least)).await?;
    let matching = snapshots
        .iter()
        .zip(state.all())
        .take_while(|(stored, rebuilt)| stored == rebuilt)
        .count();
    if let Some(other) = state.all().get(matching).or(snapshots.get(matching)) {
        return Err(VerifyError::Snapshot(other.head.id));
    }
    for one in &checkpoints {
        let found = match one.log.as_str() {
            JOURNAL_LOG => journal_at(journal, one.position).await?,
            _ => log.tip_at(one.position).await?,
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
    // The caller vouches for the signers of the checkpoints that it passed in.
    for one in &latest {
        check_signers(&one.seals, &state, journal).await?;
    }
    if tip.position > 0 && checkpoints.iter().all(|one| one.log != COMMONS_LOG) {
        return Err(VerifyError::Unsigned(tip.position));
    }
    Ok(Verified {
        events: tip.position,
        hash: tip.hash,
        checkpoints,
    })
}

/// Replays the log up to a position, and returns the state and the tip there.
async fn replay_log(log: &Log, end: u64) -> Result<(State, Tip), VerifyError> {
    let (mut state, mut tip) = (State::default(), Tip::default());
    while tip.position < end {
        let page = log.page(tip.position).await?;
        if page.is_empty() {
            return Err(VerifyError::Altered(tip.position + 1));
        }
        for (entry, stored) in page.into_iter().zip(log.metadata(tip.position).await?) {
            if tip.position == end {
                break;
            }
            tip = tip.next(&digest(&entry.body));
            if tip != entry.tip() {
                return Err(VerifyError::Altered(tip.position));
            }
            let event = entry.event()?;
            if stored != metadata(&event) {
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

/// Checks that a cooperative's charter named each seal's account, and that at least one account is still named.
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
