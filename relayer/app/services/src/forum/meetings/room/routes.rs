//! The REST routes for running a meeting, with their bodies.

use folkmoot_protocol::site_api::Route;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::follow_up::FollowUp;
use super::types::{Proxy, Question, RoomResult};
use crate::forum::meetings::coops::CoopAttendance;
use crate::forum::meetings::roll::Roll;

const RECORD_PATH: &str = "/api/v1/groups/{group}/meetings/{id}/record";

pub const SHOW: Route<(), RoomRecord> = Route::get(
    RECORD_PATH,
    "meetingRecord",
    "Get a room's quorum and results, and what each result still needs",
);

pub const RECORD: Route<RecordChange, RoomRecord> = Route::post(
    RECORD_PATH,
    "recordMeeting",
    "Save a meeting's notes, results and proxies",
)
.large();

pub const ADD_QUESTION: Route<Question, RoomRecord> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/questions",
    "addQuestion",
    "Add a question for the room to vote on",
)
.large();

pub const WITHDRAW_QUESTION: Route<ItemKey, RoomRecord> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/questions/withdraw",
    "withdrawQuestion",
    "Withdraw a question that has no result",
);

pub const NOMINATE: Route<RoomNomination, RoomRecord> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/nominations",
    "nominateInRoom",
    "Nominate somebody for an election in the room, or withdraw a nomination",
);

pub const SET_ASIDE: Route<ItemKey, RoomRecord> = Route::post(
    "/api/v1/groups/{group}/meetings/{id}/set-aside",
    "setResultAside",
    "Stop the reminders of a result that won't be carried out",
);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct RoomRecord {
    pub roll: Roll,
    /// Only at a meeting of a federation's co-ops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attendance: Option<CoopAttendance>,
    /// In the agenda's order. They have no steps until the minutes are signed.
    pub questions: Vec<FollowUp>,
    /// The figures that contradict the rules, in the caller's language.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}

/// Whatever is omitted stays as it is.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct RecordChange {
    pub items: Vec<ItemChange>,
    /// The notes that belong to no item.
    pub notes: Option<String>,
    /// Each replaces any earlier proxy of its member.
    pub proxies: Vec<Proxy>,
    /// The members whose proxies are removed.
    pub ended_proxies: Vec<SeatId>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ItemChange {
    pub key: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notes: Option<String>,
    /// Replaces the whole result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<RoomResult>,
    /// In an election, the holders whose places are up. Each leaves the role unless she is elected again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outgoing: Option<Vec<SeatId>>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ItemKey {
    pub key: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RoomNomination {
    /// The election's key.
    pub key: String,
    /// A number on the member list, or that of one of the meeting's invitees. The member needn't have signed in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<SeatId>,
    /// In place of `member`, at a meeting of a federation's co-ops: somebody who is invited if she wins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invitee: Option<NewInvitee>,
    /// Only the candidate and the meeting's editors can withdraw a nomination.
    #[serde(default)]
    pub withdraw: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "NewRoomInvitee")]
pub struct NewInvitee {
    /// The same name in another election of the meeting means the same person.
    pub name: String,
    /// Without one, the inviter passes the link on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
}
