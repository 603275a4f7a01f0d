//! Creating a group.

use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{SeatSpec, Standing};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::route::{Done, Route};

pub const CHECK_FOUNDER: Route<FounderCheck, Done> = Route::post(
    "/api/v1/founder-check",
    "checkFounder",
    "Check that you may create a group, which also lets you send a long list of members",
);

pub const CREATE: Route<GroupRequest, CreatedGroup> = Route::post(
    "/api/v1/groups",
    "createGroup",
    "Create a group, which is members-only unless you choose otherwise",
)
.large();

pub const PREPARE_REGISTER: Route<NewRegister, SealedSeats> = Route::post(
    "/api/v1/registers",
    "prepareRegister",
    "As the site's operator, store the level and the names of a group that you will create by transaction",
)
.large();

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRegister {
    /// The address that the group will have. A group that already exists keeps its level.
    pub group: String,
    /// Whether anybody may read the group, with its members' names.
    #[serde(default)]
    pub public: bool,
    /// All its founding seats, in order.
    pub seats: Vec<SeatSpec>,
    /// The ISO 4217 code of the group's books. Without it, the group keeps none.
    pub currency: Option<String>,
    /// A secret of at least 32 characters, from which the names' salts are derived.
    pub seed: String,
    /// Stores nothing.
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct SealedSeats {
    /// The seats to put on the chain, with references in place of private names.
    pub seats: Vec<SeatSpec>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FounderCheck {
    /// The last path segment of a founder's link. A key in the site's `founders` needs none.
    pub link_secret: Option<String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct GroupRequest {
    pub name: String,
    pub charter: CharterSpec,
    /// Whether anybody may read the group, with its members' names. By default only its members can.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub public: bool,
    /// The members who already have keys. To invite people, you must be one of them.
    pub seats: Vec<SeatSpec>,
    /// These people become the group's first batch of invitations, with you as the inviter.
    #[serde(default)]
    pub invitees: Vec<FoundingInvitee>,
    /// The ISO 4217 code of the group's books. Without it, the group keeps none.
    pub currency: Option<String>,
    /// Whether the group starts with the default bylaws.
    #[serde(default)]
    pub bylaws: bool,
    /// Your address for notifications. The site mails it a confirmation link.
    pub email: Option<String>,
    /// The last path segment of a founder's link. A key in the site's `founders` needs none.
    pub link_secret: Option<String>,
    /// A secret of at least 32 characters, from which the names' salts are derived. Repeating a request with the same seed
    /// returns the same group.
    pub seed: String,
    /// Checks the members and your permission, and creates nothing.
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FoundingInvitee {
    pub name: String,
    /// A person without an address needs a printed invitation.
    pub email: Option<String>,
    #[serde(default)]
    pub standing: Standing,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct CreatedGroup {
    pub address: String,
    pub code_id: u64,
    /// Whether an earlier request had created the group.
    pub resumed: bool,
    /// Whether the site can email invitations.
    pub can_mail: bool,
    /// Whether you were mailed a link to confirm your address. Absent if no such mail was needed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirmation_sent: Option<bool>,
}
