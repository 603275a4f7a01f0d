//! The jobs that the scheduler runs, one per file. Each checks the contract before it acts, so running it twice is harmless.
//!
//! [`folkmoot_plan`] decides which jobs are due. Two jobs with the same [`folkmoot_plan::Key`] are the
//! same job.

mod carry_ballots;
mod count_absent;
mod end_venture;
mod error;
mod events;
mod execute;
mod fan_out;
mod find_transactions;
mod lost_ballots;
mod missed;
mod move_on;
mod pay_claims;
mod perform;
mod record;
mod recorder;
mod recover;
mod refer;
mod refresh_weight;
mod refuse_ballots;
mod registry;
mod report_veto;
mod results;
mod roll_up;
mod settle_books;
mod transactions;
mod upstream_vote;

pub(crate) use carry_ballots::Handover;
pub(crate) use error::Cost;
pub use error::{JobError, Reason};
pub(crate) use find_transactions::{Wanted, find_transactions, signed_tx};
pub(crate) use lost_ballots::{LOST_MARK, ended_early, if_readable, report_lost_ballots};
pub(crate) use missed::{MissedJob, effect, group_name, proposal_name};
pub use perform::Done;
pub(crate) use record::JobRecord;
pub(crate) use recorder::{Purpose, TxRecorder};
pub(crate) use recover::recover;
pub(crate) use registry::performer;
pub(crate) use results::ReceiptResult;
pub use results::signers;
pub(crate) use results::{recorded_if_sent, save_results};
pub(crate) use upstream_vote::UpstreamVote;
