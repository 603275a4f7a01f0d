//! The relayer's job queue.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use crate::{Page, PageRequest, SignedTx, StoreError};

/// The life cycle of a job.
///
/// ```text
/// planned ──claim──► running ──finish──► done ──reopen──┐
///    ▲                 │ │                              │
///    ├──────retry──────┘ └──fail──► failed ──reopen──┐  │
///    └───────────────────────────────────────────────┴──┘
/// ```
///
/// `miss` moves a job to missed. A late vote is still submitted, so a missed job can be reopened and claimed, but
/// every attempt then ends in missed again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobState {
    /// Waiting until it is due.
    Planned,
    /// Claimed by a worker. After a restart, only the chain can show whether it took effect.
    Running,
    /// Completed, by this relayer or by anyone else.
    Done,
    /// Abandoned. Only an operator or a change on chain reopens it.
    Failed,
    /// Not done by its deadline. The record is never deleted, so that the loss is reported only once.
    Missed,
}

impl JobState {
    /// Every state, in declaration order.
    pub const ALL: [Self; 5] = [
        Self::Planned,
        Self::Running,
        Self::Done,
        Self::Failed,
        Self::Missed,
    ];

    /// Returns the name used in the database and the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Planned => "planned",
            Self::Running => "running",
            Self::Done => "done",
            Self::Failed => "failed",
            Self::Missed => "missed",
        }
    }

    /// Parses a name returned by [`JobState::name`].
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.name() == name)
    }
}

/// A job to add to the queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewJob {
    /// The deduplication key: the chain, the contract, the proposal or seat, and the kind.
    pub key: String,
    /// The kind's name, such as `roll_up`.
    pub kind: String,
    /// The address of the group for which the job is performed.
    pub group: String,
    /// The proposal's number, if the job concerns one.
    pub proposal: Option<u64>,
    /// The earliest time to run, in Unix seconds.
    pub not_before: u64,
}

/// A stored job.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Job {
    /// The deduplication key.
    pub key: String,
    /// The kind's name, such as `roll_up`.
    pub kind: String,
    /// The address of the group for which the job is performed.
    pub group: String,
    /// The proposal's number, if the job concerns one.
    pub proposal: Option<u64>,
    /// Where the job is in its life cycle.
    pub state: JobState,
    /// The number of times it was claimed, not counting claims before it was due.
    pub attempts: u32,
    /// The number of consecutive attempts that cost a fee without completing it.
    pub failures: u32,
    /// Whether a simulation can show that the next attempt would also fail.
    pub foreseen: bool,
    /// The earliest time to run, in Unix seconds.
    pub not_before: u64,
    /// Why the last attempt failed.
    pub last_error: Option<String>,
    /// The last transaction signed for the job.
    pub tx: Option<SignedTx>,
    /// When the job was first planned, in Unix seconds.
    pub created_at: u64,
    /// When the record last changed, in Unix seconds.
    pub updated_at: u64,
}

/// A failed attempt at a job, and when to retry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FailedAttempt<'a> {
    /// The earliest time to retry, in Unix seconds.
    pub not_before: u64,
    /// Why the attempt failed.
    pub error: &'a str,
    /// Whether the attempt cost a fee.
    pub paid: bool,
    /// Whether a simulation can show that the next attempt would also fail.
    pub foreseen: bool,
}

/// What became of a job.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct JobOutcome {
    /// The job's key.
    pub key: String,
    /// The address of the group for which the job is performed.
    pub group: String,
    /// The kind's name, such as `roll_up`.
    pub kind: String,
    /// The proposal's number, if the job concerns one.
    pub proposal: Option<u64>,
    /// Names the group, and its vote or its loss.
    pub sentence: String,
    /// When the job was found to have missed its deadline, in Unix seconds.
    pub missed_at: Option<u64>,
}

/// The result of planning a job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Planned {
    /// The job is new and was stored.
    New,
    /// A job with this key was already stored, and is unchanged.
    Known(Box<Job>),
}

/// Selects the jobs to list. The default matches all of them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct JobFilter {
    /// Matches only jobs in this state.
    pub state: Option<JobState>,
    /// Matches only jobs for the group at this address.
    pub group: Option<String>,
    /// Matches only jobs of this kind.
    pub kind: Option<String>,
    /// Matches only jobs for this proposal number.
    pub proposal: Option<u64>,
}

/// Stores jobs. A state change fails with [`StoreError::Conflict`] if the job isn't in the expected state, and with
/// [`StoreError::Unknown`] if it doesn't exist.
#[async_trait]
pub trait JobRepository: Send {
    /// Adds a job, unless its key is already stored.
    async fn plan(&mut self, job: NewJob, now: u64) -> Result<Planned, StoreError>;

    /// Finds a job by its key.
    async fn lookup(&mut self, key: &str) -> Result<Option<Job>, StoreError>;

    /// Lists the planned jobs that are due, longest waiting first.
    async fn due(&mut self, now: u64, limit: u32) -> Result<Vec<Job>, StoreError>;

    /// Returns the earliest time at which a planned job is due.
    async fn next_due(&mut self) -> Result<Option<u64>, StoreError>;

    /// Moves a job from planned to running. It counts as an attempt only if the job is due.
    async fn claim(&mut self, key: &str, now: u64) -> Result<Job, StoreError>;

    /// Records the signed transaction of a running job. Save this before broadcasting it.
    async fn signed(&mut self, key: &str, tx: &SignedTx, now: u64) -> Result<(), StoreError>;

    /// Moves a planned or running job to done. Call it when the chain shows the result, no matter who caused it.
    async fn finish(&mut self, key: &str, now: u64) -> Result<(), StoreError>;

    /// Moves a running job back to planned, and records the failure and the time to retry.
    async fn retry(
        &mut self,
        key: &str,
        attempt: FailedAttempt<'_>,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Moves a planned or running job to failed, and stores the reason.
    async fn fail(&mut self, key: &str, error: &str, now: u64) -> Result<(), StoreError>;

    /// Moves a closed job back to planned, or reschedules a planned one. Call it at an operator's request, or
    /// when the chain shows that the job is still needed.
    async fn reopen(&mut self, key: &str, not_before: u64, now: u64) -> Result<(), StoreError>;

    /// Returns one page of the jobs that match the filter.
    async fn list(
        &mut self,
        filter: &JobFilter,
        page: PageRequest,
    ) -> Result<Page<Job>, StoreError>;

    /// Counts the jobs in a state.
    async fn count(&mut self, state: JobState) -> Result<u64, StoreError>;

    /// Deletes up to `limit` done or failed jobs that last changed before `before`, and returns the number deleted.
    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError>;

    /// Moves a stored job to missed, and returns false if it had missed its deadline before. A running job moves when
    /// its attempt ends.
    async fn miss(&mut self, key: &str, sentence: &str, now: u64) -> Result<bool, StoreError>;

    /// Stores the outcome of a job that has met its deadline.
    async fn describe(&mut self, key: &str, sentence: &str) -> Result<(), StoreError>;

    /// Returns what [`Self::miss`] or [`Self::describe`] stored.
    async fn outcome(&mut self, key: &str) -> Result<Option<JobOutcome>, StoreError>;

    /// Lists the jobs that were found to have missed their deadline at `since` or later, latest first.
    async fn missed_since(&mut self, since: u64) -> Result<Vec<JobOutcome>, StoreError>;
}
