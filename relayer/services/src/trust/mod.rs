//! Checks what other sites claim: a partner's vote against its record, and a joint payment against the partners' votes.
//!
//! `record`, `signed`, `roster`, `recount`, `reviews` and `funds` are the checks, and use no database or chain. `exchange`
//! sends and receives their inputs as attachments, and stores the results. `findings` and `approvals` read those results.

pub mod approvals;
mod decisions_in;
mod decisions_out;
mod env;
pub mod exchange;
mod federations_out;
pub mod findings;
pub mod funds;
mod index;
pub mod items;
mod joints;
pub mod record;
mod records_in;
mod records_out;
pub mod recount;
pub mod reported;
mod reviews;
pub mod roster;
pub mod signed;
mod store;

pub use env::Env;
