//! Checks an action before anybody signs it. Every form, REST route and command that prepares an order comes here.

mod limits;
mod prepare;
mod proposers;
pub mod routes;
mod simulation;
mod wording;

pub(crate) use limits::check_texts;
pub use prepare::{Checked, Mode, Relayer, WOULD_BE_REFUSED, check, check_sealed, prepare};
pub use proposers::{may_propose, require_proposer};
pub use simulation::{Verdict, Warning, proposal_in, simulate};
pub use wording::warning_sentence;
