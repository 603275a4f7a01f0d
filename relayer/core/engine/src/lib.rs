//! The relayer's engine: it follows a chain, and sends the transactions that its groups need.
//!
//! Events show which groups to read again, and contract state shows what is true. [`folkmoot_plan`] decides which jobs are
//! due, [`jobs`] does them, and [`folkmoot_store`] remembers attempts and pending messages. If that database is lost, the
//! engine runs the same jobs, only later.
//!
//! To run it, call [`Engine::open`] with [`Settings`], keep an [`Engine::handle`], and [`Engine::spawn`] it into a
//! [`TaskGroup`]. [`survey()`] is a dry run. [`intake::Intake`] accepts members' signed ballots and orders. The engine has no
//! HTTP server: `folkmoot-server` adds that.
//!
//! | Folder | Responsibility |
//! |---|---|
//! | `follower` | Reads blocks, and detects rollbacks |
//! | `groups` | Caches the followed groups' state, and refreshes what events touch |
//! | `scheduler` | The main loop: plans jobs, runs them, and retries failures |
//! | `jobs` | One file for each kind of job |
//! | `intake` | Validates and stores members' signed ballots and orders, and issues receipts |
//! | `orders` | Submits members' signed orders |
//! | `accounts` | Signing accounts, and what each group can still spend |
//! | `contract` | Reads a group's contract, and caches its members |
//! | `leadership` | Picks the one process on a shared database that sends transactions |
//! | `peers` | Takes turns and shares messages with other relayers |
//! | `links` | Exchanges statements with groups on other sites |
//! | `maintenance` | Deletes old records, and closes orphaned ballots |

pub mod accounts;
mod connector;
mod context;
pub mod contract;
mod dry_run;
mod engine;
mod error;
pub mod faults;
mod follower;
mod groups;
mod handle;
pub mod health;
pub mod intake;
pub mod jobs;
mod leadership;
pub mod links;
mod maintenance;
pub mod metrics;
pub mod orders;
pub mod peers;
pub mod rate_limit;
mod scheduler;
mod settings;
mod signers;
mod site;
mod startup;
pub mod status;
mod tasks;
pub mod traces;

pub use connector::{Connection, Connector};
pub use context::Context;
pub use dry_run::{Survey, survey};
pub use engine::Engine;
pub use error::EngineError;
pub use follower::BlockHistory;
pub use groups::convert::{heard, next_ballot, proposal_of};
pub use handle::Handle;
pub use settings::{Fees, GroupSize, PeerAddresses, ProposalIdFn, Settings};
pub use signers::Signers;
pub use site::SiteHooks;
pub use tasks::TaskGroup;
