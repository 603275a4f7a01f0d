//! Exports and erases what a site holds about one person, in every database.
//!
//! [`inventory`] says what happens to each table and each kind of text. The other modules each find, export and erase
//! one kind of data.

mod books;
mod commons;
mod contact;
mod erase;
mod export;
pub mod inventory;
pub mod names;
mod notifications;
mod posts;
pub mod register;
pub mod routes;
mod subject;
mod texts;
pub(crate) mod tokens;
mod types;

pub use commons::Commons;
pub use erase::{discard_unsigned, erase};
pub use export::{OwnMembership, export, memberships};
pub use posts::{answers_of_caller, posts_of_caller};
pub use types::*;
