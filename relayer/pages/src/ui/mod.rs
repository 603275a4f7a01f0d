//! The building blocks of pages. Their markup is in `templates/`.

mod chart;
mod components;
mod export;
mod fields;
mod form;
mod layout;
mod members;
mod meter;
mod page;
mod pagination;
mod prose;
mod table;
mod text;

pub(crate) use chart::{Figure, StepChart};
pub(crate) use components::{
    Avatar, Bar, Chip, EmptyState, Icon, Link, Progress, ProposalCard, Timeline, Tone,
};
pub(crate) use form::{Control, Form, IDEMPOTENCY_KEY};
pub(crate) use meter::Meter;
pub(crate) use page::{Block, Blocks, Island, Live, Page};
pub(crate) use prose::Prose;
pub(crate) use table::Pager;
pub(crate) use text::{Text, rfc3339};
