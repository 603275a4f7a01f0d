//! Lists the queries that the reader is about to need, so that few batches answer them.
//!
//! A query that is missing here is sent by itself, so these lists affect only the number of calls.

use folkmoot_api::limits::MAX_BATCHED_QUERIES;
use folkmoot_api::msg::{ProposalView, QueryMsg};
use folkmoot_protocol::reader::{FIRST_PAGE, Feature};
use folkmoot_rules::{ProposalId, Status};

use super::stale::Stale;
use crate::model::state::State;

/// [`of_proposal`] returns at most eight queries.
pub(super) const PROPOSALS_IN_A_BATCH: usize = MAX_BATCHED_QUERIES / 8;

/// Builds the query for the first page of a list.
macro_rules! first_page {
    ($list:ident $(, $field:ident)?) => {
        QueryMsg::$list { $($field,)? start_after: None, limit: FIRST_PAGE }
    };
}

/// Returns the queries about the group as a whole. Most changes, such as a ballot, need none.
pub(super) fn of_group(before: Option<&State>, stale: &Stale) -> Vec<QueryMsg> {
    if let Some(before) = before
        && !(stale.about && Feature::BatchedQueries.is_in(&before.about.group.contract))
    {
        return Vec::new();
    }
    let mut queries = vec![
        QueryMsg::Group {},
        QueryMsg::Charter { version: None },
        first_page!(Uplinks),
        QueryMsg::Houses {},
        first_page!(Reviewed),
        first_page!(Subgroups),
        QueryMsg::Representatives {},
        QueryMsg::Roles {},
        first_page!(Documents),
        QueryMsg::SpecialRules {},
        QueryMsg::Offices {},
        QueryMsg::Founding {},
    ];
    if before.is_none() {
        queries.extend([
            first_page!(Delegations),
            first_page!(Seats),
            first_page!(Keys),
            first_page!(Invitations),
            QueryMsg::SilentGroups {},
            QueryMsg::JointBooks {},
            QueryMsg::Accounts {},
            first_page!(PendingStakes),
            QueryMsg::Budget {},
            QueryMsg::Bylaws {},
            QueryMsg::Meetings {},
            QueryMsg::Treasury {},
            first_page!(Claims),
        ]);
    }
    if stale.all {
        queries.push(QueryMsg::Proposals {
            start_after: Some(ProposalId(0)),
            limit: FIRST_PAGE,
            newest_first: false,
        });
    }
    queries
}

/// Returns the queries about a proposal that is read for the first time. `listed` is its entry in the list of proposals.
pub(super) fn of_proposal(listed: &ProposalView, state: &State) -> Vec<QueryMsg> {
    let proposal = listed.proposal;
    let mut queries = vec![
        QueryMsg::ProposalView { proposal },
        QueryMsg::Content { proposal },
        first_page!(Ballots, proposal),
        QueryMsg::AppliedRule { proposal },
    ];
    if state.bylaws.is_some() {
        queries.push(QueryMsg::Formalities { proposal });
    }
    if listed.consent.is_some() {
        queries.push(first_page!(Objections, proposal));
    }
    if listed.group_electorate.seats > 0 {
        queries.push(first_page!(Asks, proposal));
    }
    // An expired proposal may have no receipt, and a failed query would fail the whole batch.
    if super::may_have_receipt(listed) && listed.status != Status::Expired {
        queries.push(QueryMsg::Receipt { proposal });
    }
    queries
}
