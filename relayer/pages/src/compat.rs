//! Earlier names of public items, kept so that code written against them still compiles.

pub use crate::site::client_addr::ClientAddr as Visitor;
pub use crate::site::database::DatabaseError as TalkError;
pub use crate::site::{PlaygroundCommand as Wish, PlaygroundCommands as Wishes};
