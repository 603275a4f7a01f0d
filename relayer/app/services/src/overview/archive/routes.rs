//! The REST routes for moving a group to another host.

use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub const EXPORT: Route<(), Value> = Route::get(
    "/api/v1/groups/{group}/archive",
    "exportArchive",
    "Download the register and the discussion, for another host",
)
.session_only();

pub const STATUS: Route<(), ArchiveStatus> = Route::get(
    "/api/v1/groups/{group}/archive/status",
    "archiveStatus",
    "Find out whether this site can export or import the group",
);

pub const IMPORT: Route<ArchiveImport, Done> = Route::post(
    "/api/v1/groups/{group}/archive/import",
    "importArchive",
    "Check an archive against the chain, and store it",
)
.large()
.session_only();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ArchiveStatus {
    /// Whether this site has a register or a discussion to export.
    pub has_data: bool,
    /// Whether an import would overwrite nothing.
    pub can_import: bool,
    /// Whether the host has listed your key among the site's `founders`. An import needs that.
    pub host_allows_import: bool,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ArchiveImport {
    /// The archive as the old site exported it. Its files must fit into the group's quota on this site.
    pub archive: Value,
    /// Accept an archive that lacks some private texts, as it does after a member has erased their data.
    #[serde(default)]
    pub allow_missing: bool,
}
