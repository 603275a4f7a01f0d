//! Meetings, with their agendas and signed minutes. They are stored as posts.
//!
//! Any member calls a meeting. Its organiser, chair and secretary can edit it until both officers have signed the minutes.

mod announcement;
mod editing;
mod record;
pub mod routes;
mod signers;
mod signing;
mod views;

pub use announcement::{Meeting, call, list};
pub(crate) use editing::erase;
pub use editing::{
    MAX_NOTES, MinutesContent, draw_up_minutes, require_editor, require_minutes_editor, set_agenda,
};
pub use record::{MeetingRecord, Minutes, Office, Signature, imported_details};
pub use signers::{SignerChoices, signer_choices, signer_names};
pub use signing::{ToSign, add_signature, sign, to_sign, unsigned};
pub use views::{minutes_file, page, show};
