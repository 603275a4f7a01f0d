//! Reads a group's contract, and caches its members.

mod claims;
mod roster;
mod venture;

use folkmoot_api::msg::BooksStep;
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;

pub(crate) use claims::Debts;
pub use folkmoot_protocol::reader::{Listed, Mismatch};
pub use roster::{Roster, Rosters};
pub(crate) use venture::VentureEnd;

/// A read-only client for one group's contract, whose queries fail with a [`folkmoot_chain::ChainError`].
pub type Contract<'a> = GroupReader<'a>;

/// Returns the earliest message that a group's books are waiting for. An older contract rejects the query, and has none.
pub(crate) async fn next_books_step(
    contract: Contract<'_>,
) -> Result<Option<BooksStep>, ChainError> {
    match contract.next_books_step().await {
        Err(error) if error.refusal().is_some() => Ok(None),
        read => read,
    }
}
