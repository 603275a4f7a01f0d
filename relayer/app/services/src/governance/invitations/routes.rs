//! The REST routes for invitations and requests to join, with their bodies.

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::Standing;
use folkmoot_protocol::site_api::paging::{PageQuery, Paged};
use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::register::members::{ListChange, ListKind};
use crate::signing::preflight::routes::PreparedAct;

pub const PROPOSE_LIST: Route<PeopleToInvite, PreparedList> = Route::post(
    "/api/v1/groups/{group}/invitation-lists",
    "proposeInvitations",
    "Store a list of people, and prepare its approval",
)
.large();

pub const REVIEW_LIST: Route<ListToReview, ListReview> = Route::post(
    "/api/v1/groups/{group}/invitation-lists/review",
    "reviewInvitationList",
    "Find who on a list is new, a member already, repeated or lapsed",
)
.large();

pub const BATCHES: Route<PageQuery, Paged<BatchSummary>> = Route::get(
    "/api/v1/groups/{group}/invitations",
    "listInvitationBatches",
    "List the batches of invitations, oldest first",
);

pub const BATCH: Route<(), BatchDetails> = Route::get(
    "/api/v1/groups/{group}/invitations/{id}",
    "invitationBatch",
    "Count the people in a batch who need a link",
);

pub const PEOPLE: Route<PeopleQuery, Paged<InvitedPerson>> = Route::get(
    "/api/v1/groups/{group}/invitations/{id}/people",
    "listInvitedPeople",
    "List the people in a batch, by name",
);

pub const ISSUE: Route<LinkRequest, PreparedLinks> = Route::post(
    "/api/v1/groups/{group}/invitations/{id}/links",
    "issueInvitationLinks",
    "As the inviter, prepare to mail, print or revoke links",
)
.session_only();

pub const CANCEL: Route<Done, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/invitations/{id}/cancel",
    "cancelInvitations",
    "Prepare a proposal to cancel a batch's unused invitations",
);

pub const CLAIM: Route<LinkSignature, Done> = Route::post(
    "/api/v1/join/{token}",
    "claimInvitation",
    "Join a group with an invitation, as the signed-in key",
)
.session_only();

pub const REQUESTS: Route<PageQuery, Paged<JoinRequest>> = Route::get(
    "/api/v1/groups/{group}/join-requests",
    "listJoinRequests",
    "List the requests to join that are waiting, oldest first",
);

pub const APPROVE: Route<JoinRequestIds, PreparedList> = Route::post(
    "/api/v1/groups/{group}/join-requests/approve",
    "approveJoinRequests",
    "Store a list of people who asked to join, and prepare its approval",
);

pub const DECLINE: Route<JoinRequestIds, Done> = Route::post(
    "/api/v1/groups/{group}/join-requests/decline",
    "declineJoinRequests",
    "Delete requests to join",
)
.session_only();

pub const REQUEST_LINK: Route<(), JoinRequestLink> = Route::get(
    "/api/v1/groups/{group}/join-requests/link",
    "joinRequestLink",
    "Get the link with which anybody can ask to join",
);

pub const SWITCH_REQUEST_LINK: Route<JoinRequestSwitch, JoinRequestLink> = Route::post(
    "/api/v1/groups/{group}/join-requests/switch-link",
    "switchJoinRequestLink",
    "Turn the link for asking to join on or off",
);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PeopleToInvite {
    /// From 1 to 10,000. The site gives them their places in a secret random order.
    pub people: Vec<PersonToInvite>,
    /// The default is `invited`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<ListKind>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PersonToInvite {
    pub name: String,
    /// Without an address, the person's link must be printed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    #[serde(default)]
    pub standing: Standing,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ListToReview {
    /// Up to 10,000. Nothing is stored.
    pub people: Vec<PersonToReview>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PersonToReview {
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The row in your file. The default is the person's position, counted from 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub row: Option<usize>,
    /// The words with which your file says that the membership has ended, such as `Expired`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lapsed: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ListReview {
    /// One for each person, in the same order.
    pub people: Vec<ReviewedPerson>,
    /// The names of the members who aren't on the list, if at least half of the members are.
    pub absent: Vec<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ReviewedPerson {
    pub row: usize,
    pub name: String,
    pub finding: Finding,
    /// The finding as a sentence in your language. Empty for a new person.
    pub note: String,
    /// Set if the row has the name and the address of a member who hasn't signed in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<SeatId>,
    /// A change that the row suggests to a member. Only the list's keeper gets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draft: Option<ListChange>,
    /// The account of the member with this name and address, or else of the only one with this name.
    #[serde(skip)]
    pub account: Option<SeatId>,
}

/// How a row compares with the members, the invited people and the earlier rows. Case and accents don't matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Finding {
    New,
    /// New, with the address of another person on the list, as in a household.
    SharedAddress,
    /// A member has this name and address.
    Member,
    /// Somebody with this name and address can still join, or is the subject of a vote.
    Invited,
    /// The name or the address suggests somebody who is or was a member, is invited, or is on an earlier row.
    Repeated,
    /// A former member, or somebody else whose membership has ended according to the list.
    Lapsed,
    /// Still a member, although the list says that the membership has ended.
    LapsedMember,
    InvalidEmail,
}

impl Finding {
    pub const fn is_invited_by_default(self) -> bool {
        matches!(self, Self::New | Self::SharedAddress)
    }

    /// Whether the person is invited only if the inviter says so.
    pub const fn needs_answer(self) -> bool {
        matches!(self, Self::Repeated | Self::Lapsed)
    }

    pub(crate) const fn may_be_invited(self) -> bool {
        self.is_invited_by_default() || self.needs_answer()
    }
}

/// A stored list. The site deletes its people after 180 days, unless its action has been signed.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PreparedList {
    /// Leaves out the people who are members or invited already.
    pub spec: BatchSpec,
    /// If false, each name goes on the chain when that person joins.
    pub hides_names: bool,
    /// Whether the approval makes you the keeper of the register, who can download every member's email address.
    pub hands_over_register: bool,
    /// A membership officer's approval, or anybody else's proposal.
    pub prepared: PreparedAct,
    /// The people who aren't plainly new. Those who are `repeated` are on the list: check them before you sign.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ReviewedPerson>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct BatchSummary {
    /// The batch's number in its group, counted from 1.
    pub batch: u32,
    pub inviter: SeatId,
    /// How many people can join.
    pub count: u32,
    pub joined: u32,
    /// Whether they can join with a vote.
    pub voting: bool,
    /// When the batch ends, in Unix seconds.
    pub until: u64,
    /// Whether its links can still be issued and used.
    pub is_open: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct BatchDetails {
    pub summary: BatchSummary,
    pub counts: BatchCounts,
    /// Whether you can issue the links.
    pub may_send: bool,
    /// Whether the site has a mail server.
    pub can_mail: bool,
    /// Why the batch's mail is waiting, in words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_waits_because: Option<String>,
    /// Whether any of this private group's lists was made before places were shuffled. A stranger who can guess that
    /// list's order can then tell who is who on the chain.
    pub order_may_reveal_names: bool,
}

/// Numbers of people who haven't joined. They are 0 if the site doesn't have the list.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct BatchCounts {
    /// People whose status is `not-sent`, `failed` or `expired`.
    pub need_link: usize,
    /// How many of them have an email address.
    pub need_link_with_email: usize,
    /// People whose status is `not-sent`, `waiting` or `failed`.
    pub undelivered: usize,
    /// People whose mail is on its way.
    pub sending: usize,
    /// People whose mail the server hasn't accepted yet, because of a failure. The site keeps trying.
    #[serde(default)]
    pub waiting: usize,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PeopleQuery {
    /// Words that a name must contain. The inviter can also give a whole email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// The previous page's `next`. Omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// The most results to return. The default is 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 200))]
    pub limit: Option<u32>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct InvitedPerson {
    /// The index of the person's invitation in the batch. It becomes public when they join.
    pub place: u32,
    pub name: String,
    /// Only the inviter of an open batch gets it. It is empty if the person has none.
    pub email: Option<String>,
    pub status: InvitationStatus,
    /// The member number of a person who has joined.
    pub seat: Option<SeatId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum InvitationStatus {
    Joined,
    NotSent,
    Sending,
    Waiting,
    Sent,
    Printed,
    Failed,
    Expired,
    Revoked,
}

impl InvitationStatus {
    /// Whether the person has no link that works, and their invitation wasn't revoked.
    pub const fn needs_link(self) -> bool {
        matches!(self, Self::NotSent | Self::Failed | Self::Expired)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum LinkAction {
    /// The site mails new links once you have signed, if that is within an hour.
    Mail,
    /// The response has new links, which work once you have signed.
    Print,
    /// One person's link stops working once you have signed.
    Revoke,
}

impl LinkAction {
    pub const ALL: [Self; 3] = [Self::Mail, Self::Print, Self::Revoke];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Mail => "mail",
            Self::Print => "print",
            Self::Revoke => "revoke",
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LinkRequest {
    pub action: LinkAction,
    /// One person, whose old link stops working. The default is everybody who needs a link.
    #[serde(default)]
    pub place: Option<u32>,
    /// A corrected address to mail that one person at. For a member, it is a change to the list, and no link is sent
    /// while that waits for a second member.
    #[serde(default)]
    pub email: Option<String>,
    /// Only count the people.
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PreparedLinks {
    /// How many people the change affects.
    pub count: usize,
    /// Null in a dry run, and if nobody needs a link.
    pub prepared: Option<PreparedAct>,
    /// Empty unless you asked to print. The site keeps no copy.
    pub links: Vec<PersonalLink>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PersonalLink {
    pub name: String,
    pub email: String,
    /// Contains the invitation's secret.
    pub link: String,
    /// In Unix seconds.
    pub expires: u64,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LinkSignature {
    /// The signature of the claim's text, by the key in the link's fragment.
    pub signature: HexBinary,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct JoinRequest {
    pub id: String,
    pub name: String,
    pub email: String,
    /// In Unix seconds.
    pub asked_at: u64,
    /// Says in your language that the person is, or may be, a member already.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct JoinRequestIds {
    /// A request that is no longer waiting is skipped.
    pub ids: Vec<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct JoinRequestLink {
    /// Null while the link is turned off.
    pub link: Option<String>,
    /// Says so if the link opens only on the site's own computer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct JoinRequestSwitch {
    /// A link that is turned on again is a new one.
    pub is_on: bool,
}

impl From<PersonalLink> for folkmoot_protocol::site::InvitationLink {
    fn from(link: PersonalLink) -> Self {
        Self {
            name: link.name,
            email: link.email,
            link: link.link,
            expires: link.expires,
        }
    }
}

impl From<JoinRequest> for folkmoot_protocol::site::Applicant {
    fn from(request: JoinRequest) -> Self {
        Self {
            id: request.id,
            name: request.name,
            email: request.email,
        }
    }
}
