//! Lists the queries that reading a group starts with, so that one batch answers them.

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::QueryMsg;
use folkmoot_protocol::reader::FIRST_PAGE;

use super::loader::{Baseline, Stale};

/// Returns no queries if only single proposals are stale.
pub(super) fn queries(known: &Baseline, stale: &Stale) -> Vec<QueryMsg> {
    if !stale.everything && !stale.touched.structure {
        return Vec::new();
    }
    let mut queries = vec![
        QueryMsg::Group {},
        QueryMsg::Charter { version: None },
        QueryMsg::Uplinks {
            start_after: None,
            limit: FIRST_PAGE,
        },
        QueryMsg::Houses {},
        QueryMsg::Reviewed {
            start_after: None,
            limit: FIRST_PAGE,
        },
        QueryMsg::NextBooksStep {},
        QueryMsg::Treasury {},
    ];
    // A large group's seats are read only as far as they have changed.
    if stale.touched.seats.all || known.seats.map().len() < MAX_PAGE as usize {
        queries.push(QueryMsg::Seats {
            start_after: None,
            limit: FIRST_PAGE,
        });
    }
    let may_be_joint = known.seats.last().is_none() || known.seats.of_groups().next().is_some();
    if may_be_joint {
        queries.extend([QueryMsg::JointBooks {}, QueryMsg::Accounts {}]);
    }
    if stale.everything {
        queries.push(QueryMsg::Proposals {
            start_after: Some(known.finished_through),
            limit: FIRST_PAGE,
            newest_first: false,
        });
    }
    queries
}
