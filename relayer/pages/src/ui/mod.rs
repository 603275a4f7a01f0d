//! The frame, components and forms that screens are made of. Their markup is in `templates/`.

mod address;
pub(crate) mod chart;
mod checkboxes;
pub(crate) mod components;
mod control;
mod dots;
mod export;
mod field;
mod field_errors;
mod fields;
mod form;
mod form_fields;
mod form_screen;
mod group_field;
pub(crate) mod icalendar;
mod key_fields;
mod layout;
mod list_columns;
mod list_fields;
mod list_figures;
mod list_questions;
mod list_reading;
mod list_rows;
mod members;
mod meter;
mod notice;
mod page;
mod pagination;
mod payment_details;
mod picker;
pub(crate) mod prose;
mod sentence;
pub(crate) mod sizes;
mod suspension;
mod table;
mod tabs;
mod text;
mod unreached;
mod waiting;

pub(crate) use address::{announce_move, warn_if_local};
pub(crate) use chart::{Figure, StepChart};
pub(crate) use components::{
    Avatar, Bar, Chip, EmptyState, Icon, Link, PersonPicker, Progress, ProposalCard, Timeline,
    Tone, WalletButtons,
};
pub(crate) use dots::Dots;
pub(crate) use fields::number_fault;
pub(crate) use form::{Control, Form, IDEMPOTENCY_KEY, Layout};
pub(crate) use form_screen::FormScreen;
pub(crate) use key_fields::key_name;
pub(crate) use list_fields::LIST_ANSWER;
pub(crate) use list_figures::{Figures, list_totals};
pub(crate) use list_questions::{ListQuestions, Question};
pub(crate) use members::People;
pub(crate) use meter::Meter;
pub(crate) use notice::{Alert, Notice};
pub(crate) use page::{Live, Page};
pub(crate) use payment_details::PaymentDetails;
pub(crate) use prose::Prose;
pub(crate) use sentence::{RuleSection, Rules, Sentence};
pub(crate) use table::{Pager, Table};
pub(crate) use text::{Buttons, Facts, Text, rfc3339};
pub(crate) use unreached::UnreachedMembers;
pub(crate) use waiting::waiting_notice;
