//! The REST routes for the member register and for a member's own data.

use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::names::{FormerNames, OwnName};
use super::register::RegisterEntry;
use super::types::OwnData;
use crate::base::paging::{PageQuery, Paged};

pub const REGISTER: Route<PageQuery, Paged<RegisterEntry>> = Route::get(
    "/api/v1/groups/{group}/register",
    "memberRegister",
    "List current and former members with their email addresses",
);

pub const FORMER_NAMES: Route<PageQuery, Paged<FormerNames>> = Route::get(
    "/api/v1/groups/{group}/former-names",
    "formerNames",
    "List the names that members had before",
);

pub const CORRECT_NAME: Route<OwnName, Done> = Route::post(
    "/api/v1/groups/{group}/my-name",
    "correctOwnName",
    "Correct your own name in a group",
)
.session_only();

pub const EXPORT: Route<(), OwnData> = Route::get(
    "/api/v1/my-data",
    "exportOwnData",
    "Download your data in all of the site's groups",
)
.session_only();

pub const ERASE: Route<Erasure, Erased> = Route::post(
    "/api/v1/groups/{group}/my-data/erase",
    "eraseOwnData",
    "Permanently erase your data in a group",
)
.session_only();

pub const DISCARD_UNSIGNED: Route<Erasure, Done> = Route::post(
    "/api/v1/groups/{group}/my-data/discard-unsigned",
    "discardUnsignedData",
    "Delete the texts and receipts that you have prepared and not sent",
)
.session_only();

/// An empty object.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Erasure {}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Erased {
    /// Somebody who left and came back has several.
    pub member_numbers: Vec<u32>,
}
