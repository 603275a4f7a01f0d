//! The building blocks of pages. Their markup is in `templates/`.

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
