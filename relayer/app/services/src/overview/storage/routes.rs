//! The REST routes for a group's storage.

use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::file_store::quota::Usage;
use crate::base::paging::{PageQuery, Paged};

pub const USAGE: Route<(), Usage> = Route::get(
    "/api/v1/groups/{group}/storage",
    "storageUsage",
    "Get the size of the group's files, and its quota",
);

pub const UNUSED: Route<PageQuery, Paged<UnusedFile>> = Route::get(
    "/api/v1/groups/{group}/storage/unused",
    "unusedFiles",
    "List the files of former members that the group can delete, oldest first",
);

pub const DELETE: Route<FileSelection, Done> = Route::post(
    "/api/v1/groups/{group}/storage/unused/delete",
    "deleteUnusedFiles",
    "Permanently delete unused files of former members",
)
.session_only();

pub const SET_QUOTA: Route<NewQuota, Usage> = Route::post(
    "/api/v1/host/groups/{address}/quota",
    "setStorageQuota",
    "As the site's host, set a group's quota for files",
)
.session_only();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct UnusedFile {
    pub id: i64,
    pub name: String,
    pub bytes: u64,
    /// When this site stored the file, in Unix seconds.
    pub at: u64,
    /// The path at which the web app offers the file.
    pub path: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FileSelection {
    /// From the list of unused files. If one isn't on that list, nothing is deleted.
    pub ids: Vec<i64>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewQuota {
    /// From 1 to 1,000,000. A megabyte is 1,000,000 bytes.
    pub megabytes: u64,
}
