//! Signed ballots and orders, from the form to the receipt.
//!
//! A client asks for a form, has the member's wallet sign the form's [`Message`], sends the [`Submission`], and polls
//! the [`Receipt`]. [`Service`] has these steps, and the types are also the JSON of the REST API.

mod call;
mod forms;
mod lenient;
pub mod paths;
mod problem;
mod receipt;
mod service;
mod submission;

pub use call::Call;
pub use forms::{BallotForm, BallotRequest, GroupOrderRequest, Message, OrderForm, UnsignedOrder};
pub use lenient::require_defaulted_fields;
pub use problem::{Code, Problem};
pub use receipt::{OpenedProposal, Receipt, ReceiptProof, ReceiptState};
pub use service::Service;
pub use submission::{Accepted, Submission, Submitted, Taken};

#[cfg(test)]
mod tests;
