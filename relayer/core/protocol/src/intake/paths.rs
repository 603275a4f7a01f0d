//! The paths of the REST API, relative to `/api/v1/`.

use folkmoot_rules::ProposalId;

/// Takes a `BallotRequest` by POST.
pub fn ballot_form(group: &str, proposal: ProposalId) -> String {
    format!("groups/{group}/proposals/{proposal}/ballot-form")
}

/// Takes a `GroupOrderRequest` by POST.
pub fn order_form(group: &str) -> String {
    format!("groups/{group}/order-form")
}

/// Returns a `Receipt` by GET.
pub fn receipt(id: &str) -> String {
    format!("receipts/{id}")
}

pub(super) fn orders(group: &str) -> String {
    format!("groups/{group}/orders")
}
