//! Casting and counting secret ballots.

use cosmwasm_std::from_json;
use folkmoot_api::ballot_box::{BoxMsg, Forwarded, VoteStage};
use folkmoot_rules::{Choice, Rule, Signal, Status, UpstreamBallot};

use super::*;
use crate::world::actions;

fn voting(members: usize) -> (Coop, Proposal) {
    let coop = Coop::new(members, secret_statements).with_tellers();
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    (coop, proposal)
}

#[test]
fn three_of_five_tellers_open_the_sum_and_the_proposal_passes() {
    let (coop, proposal) = voting(8);
    coop.votes_in_secret(&proposal, &[YES, NO, YES, ABSTAIN, NO, YES, NO]);
    coop.accepts(&proposal, 2, coop.secret_vote(&proposal, 2, 2, YES));
    assert_eq!(
        (coop.vote(&proposal).turnout, proposal.weights()),
        (7, [0; 4])
    );
    coop.counts(&proposal);
    assert_eq!(proposal.weights(), [4, 2, 1, 0]);
    proposal.executes();
    assert_eq!(proposal.status(), Status::Executed);
}

#[test]
fn a_vote_without_any_marks_is_still_counted() {
    let (coop, proposal) = voting(5);
    coop.votes_in_secret(&proposal, &[ABSTAIN; 5]);
    coop.counts(&proposal);
    assert_eq!(
        (coop.vote(&proposal).totals, proposal.status()),
        (vec![0, 0], Status::Rejected)
    );
}

#[test]
fn copied_replayed_and_malformed_ballots_are_refused() {
    let coop = Coop::new(6, secret_statements).with_tellers();
    let (proposal, other) = (coop.proposes(vec![]), coop.proposes(vec![]));
    coop.starts_voting(&other);
    let ballot = coop.encrypt(&proposal, 1, 1, YES);
    let order = coop.order(&proposal, 1, secret_vote(1, 1, &ballot));
    assert_eq!(
        coop.group
            .carry_orders(vec![order.clone(), order.clone()])
            .len(),
        1
    );
    coop.group.refuses_order(order, "carried");
    coop.refuses(
        &proposal,
        1,
        secret_vote(1, 1, &ballot),
        "must be above 1, not 1",
    );
    coop.refuses(&proposal, 1, secret_vote(1, 2, &ballot), "proof");
    coop.refuses(&proposal, 2, secret_vote(2, 1, &ballot), "proof");
    coop.refuses(&other, 1, secret_vote(1, 1, &ballot), "proof");
    coop.refuses(&proposal, 2, secret_vote(2, 1, &ballot[1..]), "671");
    coop.refuses(
        &proposal,
        2,
        coop.secret_vote(&proposal, 3, 1, NO),
        "seat 3",
    );
    coop.refuses(
        &proposal,
        1,
        coop.secret_vote(&proposal, 1, u32::MAX, NO),
        "skipped revisions",
    );
    assert_eq!(coop.vote(&proposal).turnout, 1);
}

#[test]
fn a_bad_ballot_does_not_spoil_its_batch_and_the_good_ones_are_published() {
    let (coop, proposal) = voting(6);
    let good = |seat| coop.order(&proposal, seat, coop.secret_vote(&proposal, seat, 1, YES));
    let orders = vec![
        good(1),
        coop.order(&proposal, 2, secret_vote(2, 1, b"junk")),
        good(3),
    ];
    let events = coop.group.try_carry_orders(orders.clone()).ok().events;
    let published = events
        .iter()
        .filter(|event| event.ty == "wasm-secret_ballot")
        .map(|event| {
            let request: Forwarded = from_json(&event.attributes.last().unwrap().value).unwrap();
            request.signed_order(&proposal.view().content_hash).unwrap()
        });
    assert_eq!(
        published.collect::<Vec<_>>(),
        [orders[0].clone(), orders[2].clone()]
    );
    assert_eq!(coop.vote(&proposal).turnout, 2);
}

#[test]
fn open_and_unsigned_ballots_are_refused_and_the_vote_cannot_be_called_off() {
    let (coop, proposal) = voting(5);
    let (member, id) = (coop.member(1), proposal.id);
    member
        .tries_to_vote(&proposal, Choice::Yes)
        .refused("go to the ballot box");
    let request = coop.secret_vote(&proposal, 1, 1, YES);
    member
        .sends(
            &coop.group,
            &ExecuteMsg::BallotBox {
                proposal: id,
                request,
            },
        )
        .refused("must be a signed order");
    member
        .sends(&coop.group, &ExecuteMsg::Withdraw { proposal: id })
        .refused("voting has started");
}

#[test]
fn early_wrong_and_repeated_shares_are_refused() {
    let (coop, proposal) = voting(7);
    coop.votes_in_secret(&proposal, &[YES; 6]);
    coop.refuses(
        &proposal,
        1,
        coop.share(&proposal, 1),
        "not while voting is open",
    );
    coop.ends_voting(&proposal);
    coop.refuses(
        &proposal,
        7,
        coop.secret_vote(&proposal, 7, 1, NO),
        "not during the counting period",
    );
    coop.refuses(
        &proposal,
        1,
        coop.share_of(&proposal, 1, 1),
        "invalid for this key and sum",
    );
    coop.refuses(
        &proposal,
        1,
        coop.share(&proposal, 2),
        "invalid for this key and sum",
    );
    coop.refuses(
        &proposal,
        6,
        coop.share(&proposal, 2),
        "member 6 is not a teller",
    );
    coop.accepts(&proposal, 1, coop.share(&proposal, 1));
    coop.refuses(&proposal, 1, coop.share(&proposal, 1), "already");
}

#[test]
fn nothing_is_opened_below_five_ballots_or_the_quorum() {
    for (members, ballots) in [(6, 4), (13, 6)] {
        let (coop, proposal) = voting(members);
        coop.votes_in_secret(&proposal, &vec![YES; ballots]);
        coop.ends_voting(&proposal);
        coop.refuses(&proposal, 1, coop.share(&proposal, 1), "too few ballots");
        coop.world.advance_to(proposal.deadline());
        assert_eq!(proposal.status(), Status::NoQuorum);
    }
}

#[test]
fn tellers_who_vanish_leave_a_vote_uncounted_and_can_be_replaced_openly() {
    let kinds = vec![
        ActionKind::Statement,
        ActionKind::Seats,
        ActionKind::AmendCharter,
    ];
    let coop = Coop::new(8, |bylaws| bylaws.secret_for = kinds).with_tellers();
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    coop.votes_in_secret(&proposal, &[YES; 6]);
    coop.ends_voting(&proposal);
    coop.accepts(&proposal, 1, coop.share(&proposal, 1));
    coop.world.advance_to(proposal.deadline());
    assert_eq!(
        (coop.vote(&proposal).stage, proposal.status()),
        (VoteStage::NotCounted, Status::NoQuorum)
    );
    coop.decides(appoint_tellers(6..=8, 2));
    coop.decides(Action::AdoptBylaws(bylaws(&coop.ballot_box).into()));
    assert!(!coop.formalities(&coop.proposes(vec![])).secret);
}

#[test]
fn a_members_own_ballot_replaces_the_delegates() {
    let coop = Coop::new(7, secret_statements).with_tellers();
    coop.member(6).delegates(&coop.group, coop.member(1));
    coop.member(7).delegates(&coop.group, coop.member(1));
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    coop.votes_in_secret(&proposal, &[YES; 5]);
    coop.accepts(&proposal, 1, coop.secret_vote(&proposal, 6, 50, YES));
    coop.accepts(&proposal, 1, coop.secret_vote(&proposal, 7, 1, YES));
    coop.accepts(&proposal, 6, coop.secret_vote(&proposal, 6, 1, NO));
    coop.refuses(
        &proposal,
        1,
        coop.secret_vote(&proposal, 6, 2, YES),
        "has voted in person",
    );
    coop.counts(&proposal);
    assert_eq!(proposal.weights(), [6, 1, 0, 0]);
}

#[test]
fn neither_a_decision_nor_a_stranger_can_forge_requests() {
    let (coop, proposal) = voting(5);
    let request = coop.secret_vote(&proposal, 1, 1, YES);
    let order = Some(folkmoot_api::ballot_box::OrderSignatures {
        number: 1,
        expires: 1,
        signatures: vec![],
    });
    let forged = BoxMsg::ForwardRequests(vec![Forwarded {
        proposal: proposal.id,
        sender: SeatId(1),
        request,
        order,
    }]);
    coop.group.can_not_do(
        &Vec::from_iter(&coop.people),
        vec![actions::call(&coop.ballot_box, &forged, 0)],
        "only a group's own code",
    );
    coop.world
        .attempt_raw(&coop.member(1).address, &coop.ballot_box, &forged, &[])
        .ok_without_change();
}

#[test]
fn secret_votes_roll_up_and_an_uncounted_one_is_not_cast() {
    let (world, lead_time) = (World::new(), Seconds::days(3));
    let shared = ballot_box(&world, None);
    let coops = [(); 3].map(|()| {
        Coop::on(&world, &shared, charter(), 5, |bylaws| {
            bylaws.secret_upstream = true
        })
        .with_tellers()
    });
    let week = Seconds::days(7);
    let rules = charter()
        .decides(Rule::majority(), week)
        .upstream(Rule::majority(), week);
    let joint = world
        .group("Joint")
        .charter(&rules)
        .people([coops[0].member(1)]);
    let joint = joint
        .seats(coops.iter().map(|coop| coop.group.seat_spec(lead_time)))
        .found();
    for coop in &coops {
        coop.decides(actions::join(&joint, lead_time));
    }
    let proposal = coops[0].member(1).proposes(&joint, "A shared van", vec![]);
    proposal.fan_out().ok();
    let mirrors = coops.each_ref().map(|coop| coop.group.mirror_of(&proposal));
    for ((coop, mirror), choice) in coops.iter().zip(&mirrors).zip([YES, NO, YES]) {
        assert_eq!(mirror.deadline(), lead_time.after(mirror.view().opened_at));
        coop.votes_in_secret(mirror, &[choice; 5]);
        mirror.roll_up().refused("until");
    }
    coops[0].counts(&mirrors[0]);
    coops[1].counts(&mirrors[1]);
    world.advance_to(mirrors[2].deadline());
    for (mirror, signal) in mirrors
        .iter()
        .zip([Signal::Yes, Signal::No, Signal::NotCast])
    {
        mirror.roll_up().ok();
        assert_eq!(mirror.rolled_up().0, UpstreamBallot::Signal(signal));
    }
    assert_eq!(proposal.weights(), [1, 1, 0, 1]);
}
