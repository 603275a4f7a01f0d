//! The relayer's database: its position in the chain, its jobs, submitted ballots and orders, fees and cached
//! groups.
//!
//! The chain is the source of truth. If the database is lost, the relayer still does the right thing, only later. The
//! database must never state something false, so there are two rules:
//!
//! - A [`Repository`] is a transaction. [`Repository::save`] commits it, and [`Repository::cancel`] or dropping it
//!   rolls it back.
//! - Every state change is a compare-and-set in SQL. An unexpected state gives [`StoreError::Conflict`], so two
//!   relayers on one database never both run a job.
//!
//! Lookups return `Option`, and lists are paginated. Times are in Unix seconds, and the caller always supplies them.

mod ballot;
mod cursor;
mod error;
mod group;
mod job;
mod lock;
mod order;
mod pagination;
mod payment;
mod receipt;
mod repository;
mod signed_tx;
mod skip;
mod sql;

pub use ballot::{
    Ballot, BallotFilter, BallotRepository, BallotState, NewBallot, Received, VoterKey, Waiting,
};
pub use cursor::CursorRepository;
pub use error::StoreError;
pub use folkmoot_database::internal::{ChangeDetector, STATEMENT_LOG};
pub use folkmoot_database::{AdvisoryLock, Source};
pub use group::{Group, GroupRepository};
pub use job::JobOutcome;
pub use job::{FailedAttempt, Job, JobFilter, JobRepository, JobState, NewJob, Planned};
pub use lock::Lock;
pub use order::{Backlog, NewOrder, Order as SignedOrder, OrderRepository};
pub use pagination::{MAX_PAGE, Order, Page, PageRequest};
pub use payment::{Amounts, DAY, Payment, PaymentRepository, Spent};
pub use receipt::ReceiptId;
pub use repository::{Repository, Store};
pub use signed_tx::SignedTx;
pub use skip::SkipRepository;
pub use sql::{LinkRecord, LinkStore};
pub use sql::{SqlStore, schema};
pub use sql::{WebhookEvent, WebhookRecord, WebhookStore};
