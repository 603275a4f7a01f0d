//! The REST routes for the documents that members have uploaded.

use cosmwasm_std::Binary;
use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::paging::{PageQuery, Paged};

const PATH: &str = "/api/v1/groups/{group}/shared-documents";

pub const LIST: Route<PageQuery, Paged<SharedDocument>> = Route::get(
    PATH,
    "sharedDocuments",
    "List the documents that members have uploaded, newest first",
);
pub const SHARE: Route<DocumentContent, SharedDocument> =
    Route::post(PATH, "shareDocument", "Upload a document").large();
pub const CONTENT: Route<(), DocumentContent> = Route::get(
    "/api/v1/groups/{group}/shared-documents/{id}",
    "sharedDocument",
    "Download a document",
);
pub const DELETE: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/shared-documents/{id}/delete",
    "deleteSharedDocument",
    "Delete your own document, unless the group has adopted it",
)
.session_only();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DocumentContent {
    /// The file's name.
    pub name: String,
    /// In base64. At most 2 MB.
    pub content: Binary,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct SharedDocument {
    pub id: i64,
    pub name: String,
    pub bytes: u64,
    /// In hexadecimal. A proposal adopts the document by this hash.
    pub sha256: String,
    pub author: String,
    /// The name of the author's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author_group: Option<String>,
    /// Unix seconds.
    pub at: u64,
}
