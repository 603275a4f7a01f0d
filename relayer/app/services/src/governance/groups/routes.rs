//! The REST routes that read groups. A public group needs no sign-in.

use folkmoot_protocol::site_api::Route;

use super::types::{
    GroupDetails, GroupMember, InboxEntry, MemberQuery, OwnGroup, ProposalDetails, ProposalQuery,
    ProposalSummary, RecordedBallot,
};
use crate::base::paging::{PageQuery, Paged};

pub const OWN: Route<PageQuery, Paged<OwnGroup>> = Route::get(
    "/api/v1/groups",
    "listGroups",
    "List your groups, and the joint groups above them",
);

pub const DETAILS: Route<(), GroupDetails> = Route::get(
    "/api/v1/groups/{group}",
    "getGroup",
    "Get a group's totals, funds and rules",
)
.public();

pub const MEMBERS: Route<MemberQuery, Paged<GroupMember>> = Route::get(
    "/api/v1/groups/{group}/members",
    "listMembers",
    "List a group's members, in the order in which they joined",
)
.public();

pub const PROPOSALS: Route<ProposalQuery, Paged<ProposalSummary>> = Route::get(
    "/api/v1/groups/{group}/proposals",
    "listProposals",
    "List a group's proposals, newest first",
)
.public();

pub const PROPOSAL: Route<(), ProposalDetails> = Route::get(
    "/api/v1/groups/{group}/proposals/{id}",
    "getProposal",
    "Get a proposal with its text, actions and result",
)
.public();

pub const BALLOTS: Route<PageQuery, Paged<RecordedBallot>> = Route::get(
    "/api/v1/groups/{group}/proposals/{id}/votes",
    "listVotes",
    "List the ballots that count on a proposal, by seat",
)
.public();

pub const INBOX: Route<PageQuery, Paged<InboxEntry>> = Route::get(
    "/api/v1/inbox",
    "listInbox",
    "List everything that concerns you now, nearest deadline first",
);
