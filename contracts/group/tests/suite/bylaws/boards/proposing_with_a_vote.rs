//! `propose_under` with `vote` opens a proposal and casts the sender's Yes, or does neither.

use folkmoot_group::json::binary;
use folkmoot_group::msg::{ExecuteMsg, ProposeUnder};
use folkmoot_rules::{Choice, Status};

use super::large_club::{Club, PAYMENTS, USUAL_RULE, settles};
use crate::world::spec;

#[test]
fn the_proposers_yes_counts_once() {
    let club = Club::new();
    let bill = club.supports(&[1], PAYMENTS, club.bill(30));
    assert_eq!(bill.view().tally.seats.yes, 1);
    club.member(1)
        .tries_to_vote(&bill, Choice::Yes)
        .refused("has voted");
}

#[test]
fn a_proposer_without_a_vote_opens_nothing_but_can_still_propose_alone() {
    let club = Club::new();
    let newest = club.group.newest().id;
    club.proposes_and_votes(20, PAYMENTS, club.bill(30))
        .refused("seat 20");
    assert_eq!(club.group.newest().id, newest);

    let request = club.opens(20, PAYMENTS, club.bill(30));
    request.is_voted(&club.people[..2], []);
    assert_eq!(settles(&request), Status::Executed);
}

#[test]
fn the_signed_text_says_that_the_proposer_also_votes_yes() {
    for (rule, vote, words) in [
        (USUAL_RULE, true, "open a proposal and vote yes"),
        (
            PAYMENTS,
            true,
            "open a proposal under a special rule and vote yes",
        ),
        (PAYMENTS, false, "open a proposal under a special rule"),
    ] {
        let mut msg = ProposeUnder::new(spec("A bill", vec![]), rule);
        msg.vote = vote;
        assert_eq!(ExecuteMsg::from(msg).ordered().unwrap().words, words);
    }
}

/// Released contracts and relayers refuse unknown fields.
#[test]
fn the_json_has_no_vote_field_unless_it_is_set() {
    let msg = ExecuteMsg::from(ProposeUnder::new(spec("A bill", vec![]), PAYMENTS));
    let by_serde = serde_json::to_string(&msg).unwrap();
    assert!(!by_serde.contains("vote"), "{by_serde}");
    assert_eq!(binary(&msg).as_slice(), by_serde.as_bytes());
}
