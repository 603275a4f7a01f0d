//! The REST routes of a federation, with their bodies.

use folkmoot_protocol::site_api::ventures::VenturePlan;
use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::paging::{PageQuery, Paged};
use crate::books::accounts::DuesRate;
use crate::signing::preflight::routes::PreparedAct;

pub const COOPS: Route<PageQuery, Paged<MemberCoop>> = Route::get(
    "/api/v1/groups/{group}/federation/members",
    "memberCoops",
    "List a federation's current, invited and former co-ops, and how each votes",
);

pub const PROPOSE: Route<FederationChange, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/federation/proposal",
    "federationProposal",
    "Prepare a proposal that changes a federation's co-ops or officers, or makes a group a federation",
);

pub const PASS_VOTE: Route<Done, VenturePlan> = Route::post(
    "/api/v1/groups/{group}/federation/pass-vote",
    "passVote",
    "As a delegate, get the link with which your co-op's group takes over your vote",
);

pub const OFFER: Route<Done, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/ventures/{id}/offer",
    "seatOffer",
    "As a delegate, prepare the offer of your vote to the group that answered your link",
);

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct MemberCoop {
    /// The current number of its account. Its earlier numbers still work.
    pub account: SeatId,
    pub name: String,
    pub state: CoopState,
    /// Its delegate's name, if she has given one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delegate: Option<String>,
    /// Its number of votes. A co-op whose membership was ended keeps them until the federation removes it.
    #[serde(default)]
    pub votes: u64,
    /// The address of its own group, unless it has a delegate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// The batch with its delegate's invitation, while that is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub batch: Option<u32>,
    /// The rate that it pays now. Only officers get this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<DuesRate>,
    /// Its unpaid dues, if any, in the currency's smallest unit. Only officers get this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owed: Option<i64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CoopState {
    /// It votes in its own group.
    Group,
    Delegate,
    /// It has no vote, and still owes dues.
    Suspended,
    /// Its delegate or its group has yet to accept.
    Invited,
    /// Its delegate's invitation ended unused.
    Expired,
    Left,
}

impl CoopState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Group => "group",
            Self::Delegate => "delegate",
            Self::Suspended => "suspended",
            Self::Invited => "invited",
            Self::Expired => "expired",
            Self::Left => "left",
        }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum FederationChange {
    InviteDelegate(NewDelegate),
    /// Invites a person without a vote, whom the federation can then appoint.
    InviteOfficer {
        name: String,
        email: Option<String>,
    },
    /// Admits the caller, who belongs to a member co-op on this site, without a vote.
    Volunteer {},
    /// Needs fixed weights. One proposal takes up to 20 co-ops.
    SetVotes(Vec<CoopVotes>),
    /// Removes the seat of a co-op whose membership has ended, so that it no longer counts towards the quorum.
    RemoveFolded {
        account: SeatId,
    },
    /// `currency` is for a group that keeps no books yet.
    BecomeFederation {
        currency: Option<String>,
    },
    BecomeOrdinaryGroup {},
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDelegate {
    /// The co-op's name, which the delegate's seat will have.
    pub coop: String,
    /// The person's name, for the proposal's text.
    pub delegate: String,
    /// Without an address, the link is printed.
    pub email: Option<String>,
    /// The account of a co-op that has no voting delegate. One that has changes her with the order `hand_over`.
    pub account: Option<SeatId>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CoopVotes {
    pub account: SeatId,
    pub votes: u64,
}
