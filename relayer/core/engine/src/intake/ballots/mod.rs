//! Signed ballots, from the form to the database.

mod batch_writer;
mod body;
mod checked;
mod costs;
mod form;
mod read_ahead;
mod submit;
mod validator;
mod voter;

pub(super) use batch_writer::BatchWriter;
pub use batch_writer::BatchWriterTask;
pub use body::{Ballots, parse_ballots};
pub(super) use body::{WrittenWallet, wallet_of};
pub(super) use form::fill;
pub(super) use read_ahead::ReadAhead;
pub(super) use submit::submit_one;
