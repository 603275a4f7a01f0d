//! Reads groups, their members, their proposals and the ballots.
//!
//! The caller can read the same groups as on the site's pages: their own, the joint groups above those, and public ones.

mod ballots;
pub mod interruptions;
mod members;
mod overview;
pub mod progress;
mod proposals;
pub mod reviews;
pub mod routes;
pub mod state;
pub mod types;
pub mod wording;

pub use ballots::ballots;
pub use members::members;
pub(crate) use overview::readable;
pub use overview::{details, own};
pub use proposals::{proposal, proposals};
