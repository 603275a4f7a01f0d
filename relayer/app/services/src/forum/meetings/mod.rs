//! Meetings, with their agendas, attendance and signed minutes. They are stored as posts, and their motions on the chain.
//!
//! The rules say who calls a meeting. Its organiser, chair and secretary can edit it
//! until both officers have signed the minutes.

mod adjourning;
mod agenda;
mod alternatives;
mod attendance;
mod calling;
mod coops;
pub mod demands;
mod editing;
mod list_of_day;
mod meeting;
mod minutes;
mod motions;
mod notice;
mod record;
mod roll;
pub mod room;
pub mod routes;
mod rules_of_day;
mod saving;
mod scheduling;
mod sharing;
mod sheet;
mod signers;
mod signing;
mod views;

pub use adjourning::{adjourn, continuation, motions_to_repeat};
pub use agenda::{AgendaEntry, MAX_AGENDA, Subject};
pub use alternatives::{awaits_wording, describe_motion, original_wording, title_with_amount};
pub use attendance::{
    arriving, check_in, has_quorum, known_guests, require_roll_keeper, take_attendance,
    uses_member_list,
};
pub use calling::{may_call, own_boards, supporters_needed};
pub use coops::{CoopAttendance, PresentCoop, coop_attendance, counts_coops};
pub(crate) use editing::erase;
pub use editing::{
    ItemEdit, MAX_NOTES, MinutesContent, add_topic, draw_up_minutes, edit_item, replace_agenda,
    require_editor, require_minutes_editor, set_agenda,
};
pub use list_of_day::counts_of_day;
pub use meeting::{Meeting, USUAL_MINUTES, all, list};
pub use minutes::{Minutes, Office, Signature};
pub use motions::{
    amendment, amendments_to, can_rescind, hold_for_meeting, lowerable_amount, meeting_of,
    open_to_motions, parts_of, require_amendable,
};
pub use notice::{unreached_by_results, unreached_members};
pub use record::MeetingRecord;
pub(crate) use record::imported_details;
pub use roll::{Roll, Votes, listed_name, person_name};
pub use room::{Results, results};
pub use scheduling::{
    MAX_MINUTES, MAX_REASON, call, can_vote_in_room, cancel, change, require_choice_of_voting,
    send_notice_again,
};
pub(crate) use sharing::{details_to_share, received_details};
pub use signers::{SignerChoices, attendee_names, signer_choices, signer_names};
pub use signing::{ToSign, add_signature, sign, to_sign, unsigned};
pub use views::{minutes_file, page, show};
