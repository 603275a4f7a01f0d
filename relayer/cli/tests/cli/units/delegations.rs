//! The description of a delegation.

use folkmoot::internal::{describe_delegation, display};
use folkmoot_api::msg::{DelegationView, SeatId};

#[test]
fn a_delegation_shows_its_scope_and_expiry() {
    let given = DelegationView {
        seat: SeatId(3),
        to: SeatId(1),
        procedures: vec![],
        until: 200,
    };
    let text = describe_delegation(display::locale(), &given, 100);
    assert!(
        text.contains(
            "member 3 delegates to member 1, in all procedures except joint decisions, until"
        ),
        "{text}"
    );
    let named = DelegationView {
        procedures: vec!["budget".to_owned(), "upstream".to_owned()],
        ..given
    };
    let text = describe_delegation(display::locale(), &named, 200);
    assert!(text.contains("in budget, upstream, ended on"), "{text}");
}
