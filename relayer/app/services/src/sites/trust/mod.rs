//! Checks a partner's vote against its record.
//!
//! `record` and `signed` are the checks, and use no database or chain. `exchange` sends and receives their inputs as
//! attachments, and stores the results, which `findings` reads.

pub mod exchange;
pub mod record;
mod records_in;
mod records_out;
pub mod reported;
mod unread;

pub use crate::links::trust::env::Env;
pub use crate::links::trust::findings;
pub use crate::links::trust::items;
pub use crate::links::trust::signed;
