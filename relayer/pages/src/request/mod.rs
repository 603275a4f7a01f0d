//! The HTTP layer: routes a request, builds its context, runs its handler and writes the response.

pub(crate) mod answer;
mod bearer;
mod card;
pub(crate) mod compression;
pub(crate) mod context;
mod cookies;
mod demo_key;
pub(crate) mod form_count;
mod kept_file;
mod member_counts;
mod registers;
mod renewal;
pub(crate) mod repeats;
mod seen;
mod sent_to;
mod steps;
mod unsent;
pub(crate) mod uploaded_archive;
pub(crate) mod values;

pub(crate) use answer::{Answer, Reply};
pub(crate) use bearer::bearer_of;
pub(crate) use compression::{accepts_gzip, gzip};
pub(crate) use context::{FILE, KEPT_FILE, RequestContext};
pub(crate) use cookies::{NEW_PASSKEY_COOKIE, RETURN_COOKIE, SEED_COOKIE};
pub(crate) use demo_key::{DEMO_KEY_COOKIE, parse_demo_key};
pub(crate) use sent_to::SentTo;
pub(crate) use unsent::{SECRET_FIELDS, is_secret};
pub(crate) use values::{Submission, Values, value};
