//! A job's row in the database, which one attempt claims and closes.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;
use folkmoot_store::{FailedAttempt, JobState, NewJob, Planned, Repository, StoreError};
use tracing::warn;

/// A job's earlier attempts, as its row recorded them when it was claimed.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Claim {
    /// The number of attempts, including this one.
    pub attempts: u32,
    /// Consecutive attempts that paid a fee and failed.
    pub failures: u32,
    /// When the job is due, if this attempt is an early recheck.
    pub before: Option<u64>,
}

/// Lets an attempt claim and close its row in transactions that it commits anyway.
#[derive(Debug)]
pub(crate) struct JobRecord {
    pub key: Key,
    proposal: Option<ProposalId>,
    started_at: u64,
    /// Set once the claim is committed.
    claim: OnceLock<Claim>,
    is_finished: AtomicBool,
}

impl JobRecord {
    pub(crate) fn new(key: Key, proposal: Option<ProposalId>, started_at: u64) -> Self {
        Self {
            key,
            proposal,
            started_at,
            claim: OnceLock::new(),
            is_finished: AtomicBool::new(false),
        }
    }

    /// Returns `None` until the claim is committed.
    pub(crate) fn claim(&self) -> Option<Claim> {
        self.claim.get().copied()
    }

    /// Marks the row as running, unless this attempt has done so. After the commit, call [`Self::mark_claimed`].
    pub(crate) async fn write_claim(
        &self,
        store: &mut dyn Repository,
    ) -> Result<Claim, StoreError> {
        if let Some(claim) = self.claim() {
            return Ok(claim);
        }
        let now = self.started_at;
        let key = self.key.to_string();
        let new = NewJob {
            key: key.clone(),
            kind: self.key.kind.as_str().to_owned(),
            group: self.key.group.clone(),
            proposal: self.proposal.map(|id| id.0),
            not_before: now,
        };
        let mut jobs = store.jobs();
        let mut before = None;
        if let Planned::Known(known) = jobs.plan(new, now).await? {
            match known.state {
                // No other process uses this database, so the last attempt's result couldn't be recorded.
                JobState::Running => {
                    let attempt = FailedAttempt {
                        not_before: now,
                        error: "how the last try ended is not known",
                        paid: false,
                        foreseen: false,
                    };
                    jobs.retry(&key, attempt, now).await?;
                }
                JobState::Done | JobState::Failed | JobState::Missed => {
                    jobs.reopen(&key, now, now).await?
                }
                JobState::Planned => before = Some(known.not_before).filter(|time| *time > now),
            }
        }
        let row = jobs.claim(&key, now).await?;
        Ok(Claim {
            attempts: row.attempts,
            failures: row.failures,
            before,
        })
    }

    pub(crate) fn mark_claimed(&self, claim: Claim) {
        self.claim.get_or_init(|| claim);
    }

    /// Marks the claimed row as done. After the commit, call [`Self::mark_finished`].
    pub(crate) async fn write_finish(
        &self,
        store: &mut dyn Repository,
        now: u64,
    ) -> Result<(), StoreError> {
        let key = self.key.to_string();
        match store.jobs().finish(&key, now).await {
            Err(error @ (StoreError::Conflict { .. } | StoreError::Unknown { .. })) => {
                // An operator has changed the job by hand.
                warn!(key, %error, "can't update the job's record");
                Ok(())
            }
            finished => finished,
        }
    }

    pub(crate) fn mark_finished(&self) {
        self.is_finished.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.is_finished.load(Ordering::Relaxed)
    }
}
