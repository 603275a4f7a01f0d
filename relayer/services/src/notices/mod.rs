//! What a member should know or do. The home page, mail, feeds and the REST API all show these notices.
//!
//! Notices aren't stored. Each is derived from the current state, for one reader, so it ends when its cause does.

mod admissions;
mod appeals;
pub mod changes;
mod committees;
mod deadline;
mod decisions;
mod discussion;
mod funding;
pub mod host;
mod low_shares;
pub mod mailing;
pub mod money_titles;
pub mod news;
mod notice;
mod offers;
mod oversight;
mod plans;
mod reader;
mod representatives;
mod silence;
mod sources;
pub(crate) mod summary_day;
mod terms;

pub use admissions::purpose_form;
pub use deadline::NextDeadline;
pub use decisions::subject;
pub use discussion::comment;
pub use notice::{Badge, Delivery, FullText, InMail, Kind, Notice, Picture};
pub use reader::{Reader, Texts};
pub use sources::all;
