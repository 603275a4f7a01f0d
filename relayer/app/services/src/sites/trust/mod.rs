//! Checks a partner's vote against its record.
//!
//! `record` and `signed` are the checks, and use no database or chain. `exchange` sends and receives their inputs as
//! attachments, and stores the results, which `findings` reads. `decisions_out`, `federations_out` and `relayed` supply
//! the evidence without which an account holder on release 0.1.1 lists no payment.

mod decisions_out;
pub mod exchange;
mod federations_out;
pub mod record;
mod records_in;
mod records_out;
mod relayed;
pub mod reported;
mod unread;

pub use crate::links::trust::env::Env;
pub use crate::links::trust::findings;
pub use crate::links::trust::items;
pub use crate::links::trust::signed;
