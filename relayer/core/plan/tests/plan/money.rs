//! When a venture ends, when the books take their next step, and when claims are paid.

use folkmoot_plan::Group;

use super::fixtures::*;

#[test]
fn the_books_are_settled_once_their_step_is_due_and_an_account_can_pay() {
    let books = Group {
        books_due_at: Some(OPENED + 1),
        ..group(vec![])
    };
    let unpaid = Group {
        own_account: false,
        ..books.clone()
    };
    assert!(kinds(&view(vec![books.clone()]), OPENED).is_empty());
    assert_eq!(kinds(&view(vec![books]), OPENED + 1), ["settle_books"]);
    assert!(kinds(&view(vec![unpaid]), OPENED + 1).is_empty());
}

#[test]
fn a_venture_ends_at_its_time_unless_a_proposal_may_still_spend() {
    let venture = |proposals| {
        view(vec![Group {
            venture_ends_at: Some(OPENED + 1),
            books_due_at: Some(OPENED),
            ..group(proposals)
        }])
    };
    assert!(kinds(&venture(vec![]), OPENED).is_empty());
    assert_eq!(kinds(&venture(vec![]), OPENED + 1), ["end_venture"]);
    assert!(kinds(&venture(vec![own()]), OPENED + 1).is_empty());
}

#[test]
fn claims_are_paid_once_they_are_due_and_an_account_can_pay() {
    let owing = Group {
        claims_due_at: Some(OPENED + 1),
        ..group(vec![])
    };
    let unpaid = Group {
        own_account: false,
        ..owing.clone()
    };
    assert!(kinds(&view(vec![owing.clone()]), OPENED).is_empty());
    assert_eq!(kinds(&view(vec![owing]), OPENED + 1), ["pay_claims"]);
    assert!(kinds(&view(vec![unpaid]), OPENED + 1).is_empty());
}
