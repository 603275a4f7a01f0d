//! Parameters that several cw3 and cw4 queries share.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The empty object, for a query with no parameters.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct NoDetails {}

/// Pagination parameters for a list of members.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct MemberPage {
    /// Any address of the last seat on the previous page.
    #[serde(default)]
    pub start_after: Option<String>,
    /// The page size: 30 by default, 100 at most. A shorter page is the last.
    #[serde(default)]
    pub limit: Option<u32>,
}
