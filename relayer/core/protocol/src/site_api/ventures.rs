//! Forming a joint venture or starting oversight: a plan with the terms, a link for each partner, and one decision in each group.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::route::Route;

pub const LIST: Route<(), VenturePlans> = Route::get(
    "/api/v1/ventures",
    "venturePlans",
    "List the ventures that your groups have planned or were invited to",
);
pub const START: Route<NewVenture, VenturePlan> = Route::post(
    "/api/v1/groups/{group}/ventures",
    "startVenture",
    "Set the terms of a joint venture, and get a link for each partner",
)
.session_only();
pub const INVITE: Route<NewPartner, VenturePlan> = Route::post(
    "/api/v1/groups/{group}/partners",
    "invitePartner",
    "Get a link that invites another group to a joint group",
)
.session_only();
pub const START_OVERSIGHT: Route<NewOversight, VenturePlan> = Route::post(
    "/api/v1/groups/{group}/oversight",
    "startOversight",
    "Ask for oversight or offer it, and get a link for the other group",
)
.session_only();
pub const READ_LINK: Route<PartnerSecret, PartnerInvitation> = Route::post(
    "/api/v1/partner-links/read",
    "readPartnerLink",
    "Read the terms of a partner's link, without using it up",
)
.public();
pub const OPEN_LINK: Route<ForeignLink, PartnerInvitation> = Route::post(
    "/api/v1/partner-links/open",
    "openPartnerLink",
    "Fetch the terms of a link from another site, so that you can answer it here",
)
.session_only();
pub const ACCEPT: Route<PartnerSecret, VenturePlan> = Route::post(
    "/api/v1/groups/{group}/partner-links",
    "acceptPartnerLink",
    "Answer a partner's link for your group",
)
.session_only();
pub const CHANGE_LINK: Route<PartnerLinkChange, VenturePlan> = Route::post(
    "/api/v1/ventures/{id}/links",
    "changePartnerLink",
    "Replace or revoke a partner's link",
);
pub const NAME_SITE: Route<PartnerSite, VenturePlan> = Route::post(
    "/api/v1/ventures/{id}/sites",
    "namePartnerSite",
    "Send an invitation's terms to a partner's site, which can't reach this one",
)
.session_only();
pub const CANCEL: Route<super::route::Done, VenturePlan> = Route::post(
    "/api/v1/ventures/{id}/cancel",
    "cancelVenture",
    "Cancel a plan before the inviting group votes on it",
);
pub const PROPOSE: Route<VentureProposalRequest, VentureProposal> = Route::post(
    "/api/v1/groups/{group}/ventures/{id}/proposal",
    "ventureProposal",
    "Prepare your group's decision on a venture, for you to sign",
);

/// How the partners' votes count in a joint decision.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum VentureVotes {
    #[default]
    Equal,
    Members,
    /// By the first shares. Paying in more later adds no votes.
    Money,
}

impl VentureVotes {
    pub const ALL: [Self; 3] = [Self::Equal, Self::Members, Self::Money];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Equal => "equal",
            Self::Members => "members",
            Self::Money => "money",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|votes| votes.as_str() == name)
    }
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewVenture {
    pub name: String,
    /// The amount that the inviting group puts in, in the smallest unit of its books' currency.
    #[serde(default)]
    pub share: Uint128,
    /// The groups to invite. They are numbered from 1, and the inviting group is 0.
    pub partners: Vec<NewPartner>,
    #[serde(default)]
    pub votes: VentureVotes,
    /// The number of the partner whose bank account holds the money.
    #[serde(default)]
    pub account_holder: usize,
    /// The days that members get for a joint vote. Relaying adds 4 days at each level. Default: 7.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voting_days: Option<u32>,
    /// Whether anybody can read the venture's pages.
    #[serde(default)]
    pub public: bool,
    /// Makes each group's decision to join also start sharing resources. It has no effect with a partner on another site.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sharing: Option<SharingTerms>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SharingTerms {
    /// The most that a booking can cost without a vote, in the smallest unit of the books' currency.
    #[serde(default)]
    pub limit: Uint128,
    /// Whether each treasurer can also pay up to the limit every 30 days without a vote.
    #[serde(default)]
    pub covers_paying: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPartner {
    /// Appears on the invitation. The group that answers may have another name.
    pub name: String,
    /// The amount that it puts in, in the smallest unit of the inviting group's currency.
    #[serde(default)]
    pub share: Uint128,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum OversightSide {
    /// The group whose payments are reviewed.
    Team,
    /// The group that reviews them.
    Overseer,
}

impl OversightSide {
    pub const ALL: [Self; 2] = [Self::Team, Self::Overseer];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Team => "team",
            Self::Overseer => "overseer",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|side| side.as_str() == name)
    }
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewOversight {
    /// The side that the inviting group takes.
    pub side: OversightSide,
    /// The invited group's name, as it appears on the invitation.
    pub other: String,
    /// The days that a review lasts, unless the oversight group needs longer to vote. From 7 to 90. Default: 14.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub review_days: Option<u32>,
    /// Whether the oversight group's members become observers in the team, so that they can put in money.
    #[serde(default)]
    pub funders: bool,
    /// The total that the team can pay in 30 days without a review, in the smallest unit of the inviting group's books.
    #[serde(default, skip_serializing_if = "Uint128::is_zero")]
    pub small_payments: Uint128,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PartnerSecret {
    /// The last segment of the link's path.
    pub secret: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ForeignLink {
    /// The whole link, with the other site's address.
    pub link: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PartnerSite {
    /// The partner's number.
    pub partner: usize,
    /// Such as `https://vote.example.org`.
    pub site: String,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PartnerLinkChange {
    /// The partner's number. Its earlier link and its answer no longer count.
    pub partner: usize,
    /// Whether to leave the partner without a link.
    #[serde(default)]
    pub revoke: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct VentureProposalRequest {
    /// Default: the caller. A group of groups names no representative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub representative: Option<SeatId>,
    /// Who casts the group's vote, if it is joining a federation. Default: all its members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voter: Option<CoopVoter>,
}

/// Who casts a co-op's vote in a federation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CoopVoter {
    #[default]
    Members,
    Board,
    Representative,
}

impl CoopVoter {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Board => "board",
            Self::Representative => "representative",
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct VentureProposal {
    /// The group in which the caller has a seat, and sends the message.
    pub group: String,
    pub message: ExecuteMsg,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PartnerInvitation {
    pub name: String,
    /// The inviting group's address, or its name if it is on another site.
    pub inviter: String,
    /// The inviting group's site, if it isn't this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub site: Option<String>,
    /// The terms, as sentences for people.
    pub terms: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub share: Option<Coin>,
    /// In Unix seconds.
    pub expires: u64,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct VenturePlans {
    /// Newest first.
    pub plans: Vec<VenturePlan>,
    /// The denomination of shares, for each of the caller's groups that keeps books.
    pub denoms: std::collections::BTreeMap<String, String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct VenturePlan {
    pub id: String,
    pub name: String,
    pub stage: PlanStage,
    /// The venture's address, once every partner has answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venture: Option<String>,
    /// The terms, as sentences for people.
    pub terms: Vec<String>,
    /// The plan is called off if it is still at this stage then, in Unix seconds.
    pub deadline: u64,
    /// The inviting group comes first.
    pub partners: Vec<PlanPartner>,
    /// The links that this request made. The site can't show them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<PartnerLink>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PlanStage {
    Inviting,
    Voting,
    Started,
    CalledOff,
}

impl PlanStage {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Inviting => "inviting",
            Self::Voting => "voting",
            Self::Started => "started",
            Self::CalledOff => "called_off",
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PlanPartner {
    pub partner: usize,
    pub name: String,
    /// The address of the group that answered, or of its proxy on this site's chain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub share: Option<Coin>,
    pub state: PartnerState,
    /// Only in a plan for oversight.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub side: Option<OversightSide>,
    /// The partner's site, if it isn't this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub site: Option<String>,
    /// The code that both sites show for their link. Compare it before your group votes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PartnerState {
    Invited,
    /// Its link has expired or was revoked.
    NoLink,
    /// It can't vote until another group has acted.
    Waiting,
    ToPropose,
    Voting,
    /// Its decision passed, but couldn't be carried out.
    Failed,
    Agreed,
    Refused,
}

impl PartnerState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Invited => "invited",
            Self::NoLink => "no_link",
            Self::Waiting => "waiting",
            Self::ToPropose => "to_propose",
            Self::Voting => "voting",
            Self::Failed => "failed",
            Self::Agreed => "agreed",
            Self::Refused => "refused",
        }
    }
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct PartnerLink {
    pub partner: usize,
    pub name: String,
    pub link: String,
    /// In Unix seconds.
    pub expires: u64,
}
