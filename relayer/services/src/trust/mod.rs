//! Checks a partner's vote against its record.
//!
//! `record` and `signed` are the checks, and use no database or chain. `exchange` sends and receives their inputs as
//! attachments, and stores the results, which `findings` reads. `decisions_out`, `federations_out` and `relayed` supply
//! the evidence without which an account holder on release 0.1.1 lists no payment.

pub(crate) mod approvals;
mod decisions_out;
mod env;
pub mod exchange;
mod federations_out;
pub mod findings;
mod index;
pub mod items;
pub mod record;
mod records_in;
mod records_out;
mod relayed;
pub mod reported;
pub mod signed;
mod store;
mod unread;

pub use env::Env;
