//! The relayer's job queue. A duty is one job, such as executing a proposal.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use crate::{Page, PageRequest, SignedTx, StoreError};

/// The life cycle of a duty.
///
/// ```text
/// planned ──claim──► running ──finish──► done ──reopen──┐
///    ▲                 │ │                              │
///    ├──────retry──────┘ └──fail──► failed ──reopen──┐  │
///    └───────────────────────────────────────────────┴──┘
/// ```
///
/// `miss` moves a duty to missed. A late vote is still submitted, so a missed duty can be reopened and claimed, but
/// every attempt then ends in missed again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DutyState {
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

impl DutyState {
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

    /// Parses a name returned by [`DutyState::name`].
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.name() == name)
    }
}

/// A duty to add to the queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewDuty {
    /// The deduplication key: the chain, the contract, the proposal or seat, and the kind.
    pub key: String,
    /// The kind's name, such as `roll_up`.
    pub kind: String,
    /// The address of the group for which the duty is performed.
    pub group: String,
    /// The proposal's number, if the duty concerns one.
    pub proposal: Option<u64>,
    /// The earliest time to run, in Unix seconds.
    pub not_before: u64,
}

/// A stored duty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Duty {
    /// The deduplication key.
    pub key: String,
    /// The kind's name, such as `roll_up`.
    pub kind: String,
    /// The address of the group for which the duty is performed.
    pub group: String,
    /// The proposal's number, if the duty concerns one.
    pub proposal: Option<u64>,
    /// Where the duty is in its life cycle.
    pub state: DutyState,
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
    /// The last transaction signed for the duty.
    pub tx: Option<SignedTx>,
    /// When the duty was first planned, in Unix seconds.
    pub created_at: u64,
    /// When the record last changed, in Unix seconds.
    pub updated_at: u64,
}

/// A failed attempt at a duty, and when to retry.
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

/// What became of a duty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DutyOutcome {
    /// The duty's key.
    pub key: String,
    /// Names the group, and its vote or its loss.
    pub sentence: String,
    /// When the duty was found to have missed its deadline, in Unix seconds.
    pub missed_at: Option<u64>,
}

/// The result of planning a duty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Planned {
    /// The duty is new and was stored.
    New,
    /// A duty with this key was already stored, and is unchanged.
    Known(Box<Duty>),
}

/// Selects the duties to list. The default matches all of them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DutyFilter {
    /// Matches only duties in this state.
    pub state: Option<DutyState>,
    /// Matches only duties for the group at this address.
    pub group: Option<String>,
    /// Matches only duties of this kind.
    pub kind: Option<String>,
    /// Matches only duties for this proposal number.
    pub proposal: Option<u64>,
}

/// Stores duties. A state change fails with [`StoreError::Conflict`] if the duty isn't in the expected state, and with
/// [`StoreError::Unknown`] if it doesn't exist.
#[async_trait]
pub trait DutyRepository: Send {
    /// Adds a duty, unless its key is already stored.
    async fn plan(&mut self, duty: NewDuty, now: u64) -> Result<Planned, StoreError>;

    /// Finds a duty by its key.
    async fn lookup(&mut self, key: &str) -> Result<Option<Duty>, StoreError>;

    /// Lists the planned duties that are due, longest waiting first.
    async fn due(&mut self, now: u64, limit: u32) -> Result<Vec<Duty>, StoreError>;

    /// Returns the earliest time at which a planned duty is due.
    async fn next_due(&mut self) -> Result<Option<u64>, StoreError>;

    /// Moves a duty from planned to running. It counts as an attempt only if the duty is due.
    async fn claim(&mut self, key: &str, now: u64) -> Result<Duty, StoreError>;

    /// Records the signed transaction of a running duty. Save this before broadcasting it.
    async fn signed(&mut self, key: &str, tx: &SignedTx, now: u64) -> Result<(), StoreError>;

    /// Moves a planned or running duty to done. Call it when the chain shows the result, no matter who caused it.
    async fn finish(&mut self, key: &str, now: u64) -> Result<(), StoreError>;

    /// Moves a running duty back to planned, and records the failure and the time to retry.
    async fn retry(
        &mut self,
        key: &str,
        attempt: FailedAttempt<'_>,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Moves a planned or running duty to failed, and stores the reason.
    async fn fail(&mut self, key: &str, error: &str, now: u64) -> Result<(), StoreError>;

    /// Moves a closed duty back to planned, or reschedules a planned one. Call it at an operator's request, or
    /// when the chain shows that the duty is still needed.
    async fn reopen(&mut self, key: &str, not_before: u64, now: u64) -> Result<(), StoreError>;

    /// Returns one page of the duties that match the filter.
    async fn list(
        &mut self,
        filter: &DutyFilter,
        page: PageRequest,
    ) -> Result<Page<Duty>, StoreError>;

    /// Counts the duties in a state.
    async fn count(&mut self, state: DutyState) -> Result<u64, StoreError>;

    /// Deletes up to `limit` done or failed duties that last changed before `before`, and returns the number deleted.
    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError>;

    /// Moves a stored duty to missed, and returns false if it had missed its deadline before. A running duty moves when
    /// its attempt ends.
    async fn miss(&mut self, key: &str, sentence: &str, now: u64) -> Result<bool, StoreError>;

    /// Stores the outcome of a duty that has met its deadline.
    async fn describe(&mut self, key: &str, sentence: &str) -> Result<(), StoreError>;

    /// Returns what [`Self::miss`] or [`Self::describe`] stored.
    async fn outcome(&mut self, key: &str) -> Result<Option<DutyOutcome>, StoreError>;

    /// Lists the duties that were found to have missed their deadline at `since` or later, latest first.
    async fn missed_since(&mut self, since: u64) -> Result<Vec<DutyOutcome>, StoreError>;
}
