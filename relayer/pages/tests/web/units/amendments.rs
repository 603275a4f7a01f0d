//! The message for an amendment.

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_pages::internal::amendment;
use folkmoot_rules::ProposalId;

#[test]
fn an_amendment_from_a_member_group_opens_no_second_proposal() {
    let spec = ProposalSpec {
        title: "Grill".into(),
        text: Text::None,
        actions: Vec::new(),
        parties: Vec::new(),
    };
    let act = amendment(1, "above", ProposalId(1), spec.clone());
    assert!(
        matches!(act, Some(ExecuteMsg::AmendUpstream { .. })),
        "{act:?}"
    );
    assert!(amendment(2, "above", ProposalId(1), spec).is_none());
}
