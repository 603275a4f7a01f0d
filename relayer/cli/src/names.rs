//! Names for addresses and seats: the user's address book, resolving the names that users type, and fetching names to display.

pub mod address_book;
mod cache;
pub mod lookup;

pub use cache::{NameCache, Named};
