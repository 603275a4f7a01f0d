//! The building blocks of pages. Their markup is in `templates/`.

mod chart;
mod fields;
mod form;
mod layout;
mod members;
mod page;
mod pagination;
mod table;
mod text;

pub(crate) use chart::Figure;
pub(crate) use form::{Control, Form, IDEMPOTENCY_KEY};
pub(crate) use page::{Block, Island, Page};
pub(crate) use text::{Text, rfc3339};
