//! The REST routes for meetings, with their bodies.

use cosmwasm_std::Coin;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_api::msg::{ContentView, ExecuteMsg, ProposalSpec};
use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_rules::{ProposalId, SeatId, Status, Tally};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::room::types::Speaker;
use crate::base::paging::{PageQuery, Paged};
use crate::base::posts::post::Author;
use crate::forum::subscriptions::reach::Unreached;

const MEETINGS: &str = "/api/v1/groups/{group}/meetings";
const DEMANDS_PATH: &str = "/api/v1/groups/{group}/meeting-demands";
const NOTICE_PATH: &str = "/api/v1/groups/{group}/meetings/{id}/notice";
const MINUTES: &str = "/api/v1/groups/{group}/meetings/{id}/minutes";

pub const LIST: Route<PageQuery, Paged<MeetingSummary>> = Route::get(
    MEETINGS,
    "meetings",
    "List a group's meetings, most recently called first",
);

pub const CALL: Route<NewMeeting, MeetingDetails> =
    Route::post(MEETINGS, "callMeeting", "Call a meeting");

pub const SHOW: Route<(), MeetingDetails> = Route::get(
    "/api/v1/groups/{group}/meetings/{id}",
    "meeting",
    "Get a meeting with its agenda and minutes",
);

pub const CHANGE: Route<MeetingChange, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/change",
    "changeMeeting",
    "Move a meeting to another time or place",
);

pub const CANCEL: Route<MeetingCancellation, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/cancel",
    "cancelMeeting",
    "Cancel a meeting",
);

pub const ADJOURN: Route<Adjournment, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/adjourn",
    "adjournMeeting",
    "Continue a meeting on another day, and get the new meeting",
);

pub const NOTICE: Route<(), MeetingNotice> = Route::get(
    NOTICE_PATH,
    "meetingNotice",
    "Get a meeting's notice as plain text",
);

pub const SEND_NOTICE: Route<Done, MeetingNotice> = Route::post(
    NOTICE_PATH,
    "sendMeetingNotice",
    "Mail a meeting's notice again",
);

pub const TAKE_ATTENDANCE: Route<AttendanceChange, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/attendance",
    "takeAttendance",
    "Mark members as present or absent",
);

pub const CHECK_IN: Route<Done, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/check-in",
    "checkIn",
    "Record that you are present at a meeting",
);

pub const MOTION: Route<(), MotionDetails> = Route::get(
    "/api/v1/groups/{group}/motions/{id}",
    "motion",
    "Get a motion's list of voters and its amendments",
);

pub const WORD_AMENDMENT: Route<NewAmendment, ProposalSpec> = Route::post(
    "/api/v1/groups/{group}/motions/{id}/amendment",
    "wordAmendment",
    "Build the proposal that suggests an amendment to a motion. Prepare and sign it like any other",
)
.large();

pub const SET_AGENDA: Route<NewAgenda, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/agenda",
    "setAgenda",
    "Replace a meeting's agenda",
);

pub const DRAW_UP_MINUTES: Route<NewMinutes, MeetingDetails> = Route::post(
    MINUTES,
    "drawUpMinutes",
    "Draw up or correct a meeting's minutes",
);

pub const MINUTES_FILE: Route<(), Value> = Route::get(
    MINUTES,
    "minutesFile",
    "Get the minutes with their signatures, for `folkmoot verify`",
);

pub const SIGN_MINUTES: Route<MinutesSignatures, MeetingDetails> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/signatures",
    "signMinutes",
    "Sign the minutes as the chair or the secretary",
);

pub const DEMANDS: Route<PageQuery, Paged<Demand>> = Route::get(
    DEMANDS_PATH,
    "meetingDemands",
    "List the members' current demands for a meeting, oldest first",
);

pub const DEMAND: Route<NewDemand, Demand> =
    Route::post(DEMANDS_PATH, "demandMeeting", "Demand a meeting");

pub const SUPPORT_DEMAND: Route<Done, Demand> = Route::post(
    "/api/v1/groups/{group}/meeting-demands/{id}/support",
    "supportDemand",
    "Support a demand for a meeting",
);

pub const WITHDRAW_SUPPORT: Route<Done, Demand> = Route::post(
    "/api/v1/groups/{group}/meeting-demands/{id}/withdraw",
    "withdrawSupport",
    "Withdraw your support of a demand",
);

pub const DELETE: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/delete",
    "deleteMeeting",
    "Delete a meeting that you called, unless its minutes are final",
)
.session_only();

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMeeting {
    /// A single line.
    pub title: String,
    /// When it begins, in Unix seconds. It must be within the next 366 days, or the last 366 if it was already held.
    pub at: u64,
    /// The `https://` address of an online meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// Whether the group's oversight groups are invited. They always are if the caller belongs to one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub with_oversight: bool,
    /// A single line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// How long it lasts. Default: 120.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
    /// How long after the start voting on motions opens, at least 30 minutes before the end. Default: 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voting_after_minutes: Option<u32>,
    /// The agenda's items without a vote, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
    /// Records a past meeting, so that it can have minutes. It has no notice and no motions.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub already_held: bool,
    /// The ID of the members' demand that this meeting answers. Its title and topics replace those above.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub demand: Option<i64>,
    /// Whether its votes are taken in the room, and not on the site. A meeting of several groups can't choose that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_room: bool,
    /// One of the caller's roles, such as `board`, whose holders meet. That needs no notice period, and votes in the room.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Adjournment {
    /// When the next sitting begins, in Unix seconds.
    pub at: u64,
    /// Default: the same place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDemand {
    /// The title of the meeting, as a single line.
    pub title: String,
    /// The items for the meeting's agenda.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Demand {
    pub id: i64,
    pub title: String,
    pub topics: Vec<String>,
    /// In Unix seconds.
    pub started_at: u64,
    /// When members can no longer support it or call its meeting, in Unix seconds.
    pub expires_at: u64,
    /// The number of supporters who have a vote today.
    pub supporters: u32,
    pub needed: u32,
    pub is_supported_by_you: bool,
    /// Whether you can call a meeting with this ID as its `demand`.
    pub you_may_call: bool,
    /// The ID of the earliest meeting that was called for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meeting: Option<i64>,
}

/// Omitted fields keep their values. A meeting with motions can only move later, and keeps its length.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MeetingChange {
    /// The new start, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
    /// An empty text removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// An empty text removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voting_after_minutes: Option<u32>,
    /// Whether its votes are taken in the room. This can change only while it has no motions and no minutes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_room: Option<bool>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MeetingCancellation {
    /// A single line for the members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct AttendanceChange {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub present: Vec<SeatId>,
    /// Members who were marked as present by mistake.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub absent: Vec<SeatId>,
    /// In a joint meeting, the address of the group in which they have these seats. Omit it for the group's own members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub home: Option<String>,
    /// In a federation, who speaks for a co-op. This also marks the co-op as present.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub speakers: Vec<Speaker>,
}

/// Omitted fields keep the motion's values.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewAmendment {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The motion's description. An empty text removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Replaces the amount of the first payment, and must not be higher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Coin>,
    /// The parts to leave out, counted from 1. Each action is a part, and so is each change within a rule change.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub leave_out: Vec<usize>,
    /// Why members should adopt the amendment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MotionDetails {
    pub original_title: String,
    /// The text and actions in the notice. Omitted if the site never saw them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original_content: Option<ContentView>,
    /// Fixed when the motion was proposed. If an office decides, its holders can change until the first ballot.
    pub voters: Vec<SeatId>,
    /// Oldest first. At most one applies.
    pub amendments: Vec<MotionAlternative>,
    /// Whether the motion is waiting, and is neither a recall nor an election.
    pub can_be_rescinded: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MotionAlternative {
    pub proposal: ProposalId,
    pub author: SeatId,
    /// The whole motion as it would read.
    pub wording: ProposalSpec,
    pub status: Status,
    pub tally: Tally,
    pub is_adopted: bool,
}

/// Motions stay on the agenda even if they aren't listed.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewAgenda {
    /// The proposals to list besides the other items. Ignored if `items` is given.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub proposals: Vec<ProposalId>,
    /// The whole agenda: at most 100 items, in order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub items: Option<Vec<NewAgendaItem>>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewAgendaItem {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposal: Option<ProposalId>,
    /// Required unless the item is a proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Appear under the item in the minutes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notes: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMinutes {
    pub chair: MinutesSignerId,
    pub secretary: MinutesSignerId,
    /// At most 16,000 bytes. They follow the results of the agenda's proposals.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notes: Option<String>,
    /// The `revision` of the minutes that you correct, or 0 if there were none. Newer minutes are then never replaced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<i64>,
}

/// A member of the group, or of one of its partners.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MinutesSignerId {
    pub seat: SeatId,
    /// The address of the partner in which they have the seat. Omit it for the group's own members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub home: Option<String>,
}

impl From<MinutesSignerId> for Author {
    fn from(signer: MinutesSignerId) -> Self {
        Self {
            home: signer.home.unwrap_or_default(),
            seat: signer.seat,
        }
    }
}

impl From<Author> for MinutesSignerId {
    fn from(author: Author) -> Self {
        Self {
            seat: author.seat,
            home: Some(author.home).filter(|home| !home.is_empty()),
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MinutesSignatures {
    /// Signatures of `message_to_sign`, each in the same format as for signing in. A shared seat needs several.
    pub signatures: Vec<Value>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MeetingSummary {
    pub id: i64,
    pub title: String,
    /// When it begins, in Unix seconds.
    pub at: u64,
    /// In Unix seconds.
    pub ends_at: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_cancelled: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_entered_afterwards: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_room: bool,
    /// The role whose holders meet, unless all members do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
    /// The address of an online meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// The name of the member who called it.
    pub organiser: String,
    /// The name of the organiser's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organiser_group: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MeetingDetails {
    #[serde(flatten)]
    pub meeting: MeetingSummary,
    pub agenda: Vec<AgendaItem>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub present: Vec<Attendee>,
    /// The `meeting` of a `propose_motion` message, while the meeting takes motions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub for_motions: Option<MeetingSpec>,
    /// After a request to move or cancel a meeting with motions: the message with which the organiser completes that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub act_to_sign: Option<ExecuteMsg>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<MeetingMinutes>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct AgendaItem {
    /// Names the item in the record of a meeting that votes in the room.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// Omitted for an item without a vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposal: Option<ProposalId>,
    pub title: String,
    /// Whether the proposal's vote waits for a meeting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_motion: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notes: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Attendee {
    pub id: MinutesSignerId,
    pub name: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MeetingNotice {
    /// The time, the place and the agenda with each motion's wording, in the caller's language.
    pub text: String,
    /// Only for the organiser, the chair and the secretary, until the meeting begins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unreached: Option<Unreached>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MeetingMinutes {
    /// The signatures cover the SHA-256 hash of exactly this text.
    pub text: String,
    /// The part of the text that a member wrote.
    pub notes: String,
    /// Changes with each correction.
    pub revision: i64,
    pub chair: MinutesSigner,
    pub secretary: MinutesSigner,
    /// Whether both have signed, after which nothing can be edited.
    pub is_final: bool,
    /// The text for the caller to sign, if their signature is missing and the minutes have every motion's result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message_to_sign: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct MinutesSigner {
    pub id: MinutesSignerId,
    pub name: String,
    /// The name of the signer's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub signature: MinutesSignatureState,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MinutesSignatureState {
    Missing,
    Signed,
    /// It came from another host's archive, so this site never verified it.
    Imported,
}
