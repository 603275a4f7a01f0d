//! The REST routes for preparing an action, with their bodies.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site_api::Route;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub const PREPARE: Route<ActToPrepare, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/prepare",
    "prepareAct",
    "Keep an action's texts private, and check it before it is signed",
)
.large();

pub const PRIVACY: Route<(), GroupPrivacy> = Route::get(
    "/api/v1/groups/{group}/privacy",
    "groupPrivacy",
    "Get what a group keeps off the chain",
)
.public();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ActToPrepare {
    /// A `vote`, or a message that an order can contain.
    pub act: ExecuteMsg,
    /// Only check it. The texts aren't stored, so the result must not be signed.
    #[serde(default)]
    pub dry_run: bool,
}

/// An action that is ready to be signed.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PreparedAct {
    /// The group in which to sign it. To act in a joint group, members sign in their own.
    pub group: String,
    /// Has references in place of private texts.
    pub act: ExecuteMsg,
    /// Whether the group's contract has tried it. Votes aren't tried, and a node may fail to.
    pub is_checked: bool,
    /// What would go wrong if the proposal passed today, in the caller's language.
    pub warnings: Vec<String>,
    /// Who can decide the proposal, if there is a choice. The site's forms choose the first. To choose one, sign its
    /// `act` instead.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deciders: Vec<Decider>,
    /// Why a board or an officer can't decide, although such matters are theirs, in the caller's language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why_members_decide: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Decider {
    /// The name of a special rule. Absent for the members' usual rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The role whose holders vote. Absent if the members vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
    pub act: ExecuteMsg,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct GroupPrivacy {
    pub hides_names: bool,
    /// Titles, descriptions and reasons.
    pub hides_texts: bool,
}
