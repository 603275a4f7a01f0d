//! A member's tasks and updates. The home page, mail, feeds and the REST API all show these notices.
//!
//! Notices aren't stored. Each is derived from the current state, for one reader, so it ends when its cause does.

mod admissions;
mod appeals;
pub mod changes;
mod committees;
mod decisions;
mod discussion;
mod duties;
mod funding;
pub mod host;
mod letters;
mod low_shares;
pub mod mailing;
pub mod money_titles;
pub mod news;
mod offers;
mod outdated;
mod oversight;
mod plans;
mod representatives;
mod results;
mod routine;
mod silence;
mod sources;
pub(crate) mod summary_day;
mod terms;

pub use crate::base::notices::mail_hints::MailHints;
pub use crate::base::notices::notice::{Badge, Delivery, FullText, InMail, Kind, Notice, Picture};
pub use crate::base::notices::reader::{Reader, Texts};
pub use admissions::purpose_form;
pub use decisions::{is_asked, subject};
pub use discussion::comment;
pub use sources::all;
