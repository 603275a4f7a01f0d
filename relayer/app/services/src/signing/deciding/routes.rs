//! The REST route that reads the powers of a group's board and officers.

use cosmwasm_std::Coin;
use folkmoot_api::special_rules::SpecialRule;
use folkmoot_protocol::site_api::Route;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub const OFFICES: Route<(), Offices> = Route::get(
    "/api/v1/groups/{group}/offices",
    "getOffices",
    "Get what a board or an officer can decide, and what is left of the limits",
)
.public();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Offices {
    /// One entry for each rule that names an office. Each rule has its own limits.
    pub offices: Vec<OfficePowers>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct OfficePowers {
    pub rule: SpecialRule,
    pub holders: Vec<SeatId>,
    /// False unless holders whom the members chose fill more than half of the places.
    pub can_act: bool,
    pub left: Left,
}

/// A rule's limits, less what its executed and unfinished proposals use. A power that the rule lacks is absent.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Left {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub money: Option<Coin>,
    /// When the sum of payments starts again, in Unix seconds. Absent if nothing has been paid in this period.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub money_until: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub admissions: Option<u32>,
    /// Suspensions and expulsions together.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub removals: Option<u32>,
    /// When both counts of people start again, in Unix seconds. Absent if both are unused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub people_until: Option<u64>,
}
