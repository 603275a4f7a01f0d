//! Earlier names of public items, kept so that code written against them still compiles.

pub use crate::database::DatabaseError as TalkError;
pub use crate::request::ClientAddr as Visitor;
pub use crate::site::{PlaygroundCommand as Wish, PlaygroundCommands as Wishes};
