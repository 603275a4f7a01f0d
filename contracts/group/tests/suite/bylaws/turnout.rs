//! Each member, proxy and order counts once.

use folkmoot_api::bylaws::Method;
use folkmoot_group::msg::Standing;
use folkmoot_rules::{Choice, Status};

use super::attempts::*;
use super::*;

#[test]
fn the_ballots_of_two_people_are_not_opened() {
    let coop = Coop::new(9, secret_statements).with_tellers();
    for (seat, to) in [(6, 1), (7, 1), (8, 2)] {
        coop.member(seat).delegates(&coop.group, coop.member(to));
    }
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    for (by, seat, choice) in [
        (1, 1, YES),
        (1, 6, YES),
        (1, 7, YES),
        (2, 2, NO),
        (2, 8, NO),
    ] {
        coop.accepts(&proposal, by, coop.secret_vote(&proposal, seat, 1, choice));
    }
    coop.ends_voting(&proposal);
    for seat in 3..=5 {
        coop.can_request(&proposal, seat, coop.share(&proposal, seat));
    }
    let totals = coop.vote(&proposal).totals;
    assert!(
        totals.is_empty(),
        "{totals:?} tells each of the two how the other voted"
    );
}

#[test]
fn a_member_without_a_vote_uses_up_no_proxy() {
    let coop = Coop::new(9, usual);
    for seat in [6, 7] {
        coop.member(seat).delegates(&coop.group, coop.member(9));
    }
    coop.decides(coop.seat_change(6, None, Some(Standing::Observer)));
    coop.member(8).delegates(&coop.group, coop.member(9));
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    coop.member(9).votes(&proposal, Choice::Yes);
    assert_eq!(
        proposal.weights(),
        [3, 0, 0, 0],
        "member 8's accepted delegation is ignored"
    );
}

#[test]
fn an_order_to_the_box_counts_once_in_a_batch() {
    let coop = Coop::new(5, usual);
    let election = coop
        .calls_election(elect("board", 1, Method::Approval, &[]), &[1])
        .unwrap();
    let stand = coop.order(&election, 2, Request::Stand(String::new()));
    let decline = coop.order(&election, 2, Request::Decline);
    let refused = coop.group.carry_orders(vec![stand.clone(), decline, stand]);
    assert_eq!(
        (refused.len(), coop.vote(&election).candidates.len()),
        (1, 1),
        "one order ran twice"
    );
}

#[test]
fn a_member_who_voted_in_the_ballot_box_and_left_is_not_also_counted_absent() {
    let coop = Coop::new(5, usual);
    let election = coop
        .calls_election(elect("board", 1, Method::Approval, &[]), &[1])
        .unwrap();
    coop.everybody_marks(&election, |_| &[1]);
    coop.member(5).leaves(&coop.group).ok();
    coop.can_send(
        coop.member(2),
        &ExecuteMsg::CountAbsent {
            proposal: election.id,
            seats: seats([5]),
        },
    );
    coop.runs_to_end(&election);
    assert_eq!(election.status(), Status::Executed);
    assert_eq!(
        election.weights(),
        [5, 0, 0, 0],
        "six votes of five members"
    );
}
