//! The REST routes for a complete group and its first weeks.

use folkmoot_protocol::site_api::founding::CreatedGroup;
use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::types::{
    Checklist, CompleteGroupRequest, FirstOfficers, NewJoiningDates, OfficerConfirmation,
};
use crate::books::opening::{Opening, OpeningChanges};
use crate::signing::preflight::routes::PreparedAct;

pub const CREATE_COMPLETE: Route<CompleteGroupRequest, CreatedGroup> = Route::post(
    "/api/v1/complete-groups",
    "createCompleteGroup",
    "Create a group with its officers, its special rules and drafts of its books",
)
.large();

pub const OFFICERS: Route<(), FirstOfficers> = Route::get(
    "/api/v1/groups/{group}/first-officers",
    "firstOfficers",
    "List the founding officers who have yet to be confirmed",
);

pub const CONFIRM: Route<OfficerConfirmation, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/first-officers/confirm",
    "confirmOfficers",
    "Prepare your confirmation that these officers have joined in person",
);

pub const CHECKLIST: Route<(), Checklist> = Route::get(
    "/api/v1/groups/{group}/checklist",
    "checklist",
    "Get a new group's first steps",
);

pub const SET_JOINING_DATES: Route<NewJoiningDates, Done> = Route::post(
    "/api/v1/groups/{group}/joining-dates",
    "setJoiningDates",
    "As the secretary, record when members joined the organisation",
);

pub const OPENING: Route<(), Opening> = Route::get(
    "/api/v1/groups/{group}/books/opening",
    "openingDrafts",
    "As the treasurer, get the founder's drafts that aren't in the books yet",
);

pub const ENTER_OPENING: Route<OpeningChanges, EnteredOpening> = Route::post(
    "/api/v1/groups/{group}/books/opening",
    "enterOpeningDrafts",
    "Enter the founder's drafts in the books, for a second member to confirm",
)
.session_only();

pub const DISCARD_OPENING: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/books/opening/discard",
    "discardOpeningDrafts",
    "Delete the founder's drafts",
)
.session_only();

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct EnteredOpening {
    /// The entry of the opening balance, which you have yet to sign.
    pub balance: Option<PreparedAct>,
}
