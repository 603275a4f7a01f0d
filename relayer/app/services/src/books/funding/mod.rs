//! Members' own money in the books: stakes, shares, funding rounds and repayments.
//!
//! The contract holds all of it, so there are no private records here. `summary` and `own` read it, `orders` prepares
//! the members' steps, and `proposals` the decisions.

mod offering;
mod orders;
mod own;
pub(super) mod proposals;
mod rounds;
mod summary;
mod types;

pub use offering::{offers_stakes, switch_stakes, uses_stakes};
pub use orders::{take_back_limit, take_step};
pub use own::own_money;
pub(crate) use rounds::can_start_round;
pub use rounds::running_round;
pub use summary::{summary, waiting_stakes};
pub use types::*;
