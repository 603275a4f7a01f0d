//! The REST routes for a group's rules, with their bodies.

use folkmoot_api::msg::ProposalSpec;
use folkmoot_protocol::site_api::Route;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::edit::Edit;
use super::rulebook::Rulebook;
use super::table::RuleRow;

pub const SHOW: Route<(), GroupRules> = Route::get(
    "/api/v1/groups/{group}/rules",
    "getRules",
    "Get all of a group's rules, and the table of who decides what",
)
.public();

pub const PROPOSE: Route<RuleEdits, RulesProposal> = Route::post(
    "/api/v1/groups/{group}/rules/proposal",
    "wordRuleChange",
    "Build one proposal from edits to the rules. Prepare and sign it like any other",
);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct GroupRules {
    pub rules: Rulebook,
    pub table: Vec<RuleRow>,
    /// Risks that members should know about, in the reader's language.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RuleEdits {
    /// They apply in order, and only their result must be valid.
    pub edits: Vec<Edit>,
    /// Default: "Change the rules".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The reasons for the change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct RulesProposal {
    pub proposal: ProposalSpec,
    /// The rules that the group has if the proposal passes.
    pub result: GroupRules,
}
