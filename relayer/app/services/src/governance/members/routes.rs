//! The REST routes for the list of members, with their bodies.

use folkmoot_api::msg::Standing;
use folkmoot_protocol::site_api::Route;
use folkmoot_protocol::site_api::paging::{PageQuery, Paged};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::register::members::{Counts, ListChange, Status};
use crate::books::accounts::{AccountAmount, AccountLine};
use crate::governance::invitations::routes::PreparedList;

pub const PEOPLE: Route<ListQuery, Paged<ListEntry>> = Route::get(
    "/api/v1/groups/{group}/people",
    "listPeople",
    "List the members, whether or not they have signed in",
);

pub const PERSON: Route<(), ListEntry> = Route::get(
    "/api/v1/groups/{group}/people/{id}",
    "person",
    "Find an entry by any number that it has had",
);

pub const EXPORT: Route<(), EntryData> = Route::get(
    "/api/v1/groups/{group}/people/{id}/data",
    "exportPersonData",
    "Download the data of somebody who hasn't signed in",
)
.session_only();

pub const COUNTS: Route<(), Counts> = Route::get(
    "/api/v1/groups/{group}/member-list/counts",
    "countPeople",
    "Count the members, and those who have signed in",
);

pub const INVITE: Route<MembersToInvite, PreparedList> = Route::post(
    "/api/v1/groups/{group}/member-list/invite",
    "inviteListedMembers",
    "Prepare the approval of invitations for members who haven't signed in",
)
.large();

pub const REQUEST: Route<ListChanges, ListChanged> = Route::post(
    "/api/v1/groups/{group}/member-list/changes",
    "changeMemberList",
    "Ask a second member to confirm changes to the list",
)
.large()
.session_only();

pub const WAITING: Route<(), WaitingListChanges> = Route::get(
    "/api/v1/groups/{group}/member-list/waiting",
    "waitingListChanges",
    "List the changes that wait for a second member",
);

pub const ANSWER: Route<ListAnswer, ListChanged> = Route::post(
    "/api/v1/groups/{group}/member-list/answer",
    "answerListChange",
    "Confirm or discard changes to the list",
)
.session_only();

pub const LOG: Route<PageQuery, Paged<LoggedChange>> = Route::get(
    "/api/v1/groups/{group}/member-list/log",
    "memberListLog",
    "List the changes that have been made, newest first",
);

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    /// The default is `member`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<Status>,
    /// Words that a name must contain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// The previous page's `next`. Omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// The most results to return. The default is 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 200))]
    pub limit: Option<u32>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ListEntry {
    /// Stays the same when the person signs in.
    pub number: SeatId,
    /// Empty if it was lost or erased before the person signed in.
    pub name: String,
    /// Only the list's keeper gets it. It is empty if the person has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    pub standing: Standing,
    pub status: Status,
    /// Set once the person has signed in. Only a seat can vote on the site.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seat: Option<SeatId>,
    /// In Unix seconds.
    pub since: u64,
    /// When the member joined the organisation, if that was recorded, such as `2019-05-01`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_since: Option<String>,
    /// In Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left_at: Option<u64>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct EntryData {
    /// The group's name.
    pub group: String,
    pub entry: ListEntry,
    pub has_stopped_mail: bool,
    /// With the names and addresses that they set, oldest first.
    pub changes: Vec<ListChange>,
    pub account: Vec<AccountLine>,
    pub account_drafts: Vec<AccountAmount>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MembersToInvite {
    /// From 1 to 10,000. Each keeps their account and bank reference.
    pub members: Vec<SeatId>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ListChanges {
    /// From 1 to 10,000, with at most one for each person. They are confirmed together.
    pub changes: Vec<ListChange>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ListChanged {
    /// Whether a second member has yet to confirm.
    pub is_waiting: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct WaitingListChanges {
    /// At most 100, oldest first.
    pub requests: Vec<ListRequest>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ListRequest {
    pub id: String,
    pub author: SeatId,
    pub changes: Vec<ListChange>,
    /// A sentence for each change, in your language.
    pub details: Vec<String>,
    pub may_confirm: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ListAnswer {
    pub id: String,
    /// False discards the changes.
    pub confirm: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct LoggedChange {
    /// Any name or address in it is empty.
    pub change: ListChange,
    /// In your language.
    pub sentence: String,
    pub author: SeatId,
    /// Absent if the group was too small to need a second member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confirmed_by: Option<SeatId>,
    /// In Unix seconds.
    pub at: u64,
}
