//! What pages are made of. `templates/` has the markup of each part.

mod fields;
mod figure;
mod form;
mod frame;
mod members;
mod page;
mod table;
mod text;

pub(crate) use figure::Figure;
pub(crate) use form::{Control, Filled, Form, KEY};
pub(crate) use page::{Block, Island, Page};
pub(crate) use text::{Text, rfc3339};
