//! The REST routes for meetings, with their bodies.

use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_rules::{ProposalId, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::discussion::Author;
use crate::paging::{PageQuery, Paged};

const MEETINGS: &str = "/api/v1/groups/{group}/meetings";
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

pub const DELETE: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/delete",
    "deleteMeeting",
    "Delete a meeting that you called, unless its minutes are final",
)
.session_only();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMeeting {
    /// A single line.
    pub title: String,
    /// When it begins, in Unix seconds. It must be within the next 366 days.
    pub at: u64,
    /// The `https://` address of an online meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// Whether the group's oversight groups are invited. They always are if the caller belongs to one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub with_oversight: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewAgenda {
    /// At most 100 of the group's proposals, in order.
    pub proposals: Vec<ProposalId>,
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
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<MeetingMinutes>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct AgendaItem {
    pub proposal: ProposalId,
    pub title: String,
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
    /// The text for the caller to sign, if their signature is missing.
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
