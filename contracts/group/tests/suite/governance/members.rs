//! Admitting, changing and removing members. An electorate is fixed at the start of the block in which its proposal
//! opens.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{Cast, ExecuteMsg, Standing};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, Outcome, Rule, SeatId, Seconds, Status};

use super::Trio;
use crate::world::{actions, charter, spec};

/// A new member can't vote on proposals that are already open or that open in the same block.
#[test]
fn a_newcomer_votes_from_the_next_block_on() {
    let trio = Trio::new();
    let Trio {
        world, ann, group, ..
    } = &trio;
    let dan = world.cosmos("Dan");
    let before = ann.proposes(group, "Before", vec![]);
    let admission = group.passes(&trio.everybody(), "Dan", vec![actions::admit(dan.seat())]);
    let same_block = world.in_one_block(|| {
        admission.executes();
        ann.proposes(group, "In the same block", vec![])
    });
    let after = dan.proposes(group, "After", vec![]);
    for (proposal, seats, weight) in [(&before, 3, 0), (&same_block, 3, 0), (&after, 4, 1)] {
        assert_eq!(proposal.view().electorate.seats, seats);
        assert_eq!(proposal.weight_of(4), weight);
    }
    dan.tries_to_vote(&before, Choice::No)
        .refused("seat 4 is not in the electorate of proposal 1");
    dan.tries_to_vote(&same_block, Choice::No)
        .refused("not in the electorate");
    dan.votes(&after, Choice::No);
}

/// A group has no electorate in the block in which it is founded.
#[test]
fn a_group_opens_proposals_from_the_block_after_its_founding() {
    let trio = Trio::new();
    let Trio { world, ann, .. } = &trio;
    let young = world.in_one_block(|| {
        let young = world.group("Young").people([ann]).found();
        ann.tries_to_propose(&young, spec("Too soon", vec![]))
            .refused("nobody could vote");
        young
    });
    ann.proposes(&young, "Now", vec![]);
}

/// Leaving needs no approval. It is immediate, even during open proposals, with or without a ballot.
#[test]
fn a_member_can_leave_at_once_even_during_open_proposals() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let voted = ann.proposes(group, "With a ballot", vec![]);
    let silent = ann.proposes(group, "Without one", vec![]);
    ben.votes(&voted, Choice::Yes);
    ben.sends(group, &ExecuteMsg::Leave {}).ok();
    assert!(group.seat_of(ben.address.as_str()).is_none());
    assert_eq!(group.seat(2).left_at, Some(world.now()));
    assert_eq!(group.view().electorate.seats, 2);
    // The ballot still counts and the electorate is unchanged, but the member can't vote again.
    assert_eq!(voted.weights(), [1, 0, 0, 0]);
    assert_eq!(voted.view().electorate.seats, 3);
    ben.tries_to_vote(&silent, Choice::Yes)
        .refused("holds no seat");
    ben.tries_to_propose(group, spec("From outside", vec![]))
        .refused("holds no seat");
    ben.sends(group, &ExecuteMsg::Leave {})
        .refused("holds no seat");
    // Without a ballot, the weight stays in the electorate but is no longer waited for.
    assert_eq!(silent.weight_of(2), 1);
    ann.votes(&silent, Choice::Yes);
    cleo.votes(&silent, Choice::No);
    assert_eq!(silent.view().outcome, Outcome::Undecided);
    let absent = ExecuteMsg::CountAbsent {
        proposal: silent.id,
        seats: vec![SeatId(2)],
    };
    cleo.sends(group, &absent).ok();
    assert_eq!(silent.weights(), [1, 1, 0, 1]);
    assert_eq!(
        silent.view().outcome,
        Outcome::Rejected,
        "a tie, and nobody left to break it"
    );
    assert_eq!(silent.ballot_of(2).unwrap().cast, Cast::Absent {});
    cleo.sends(group, &absent).refused("its ballot is counted");
}

/// Only seats that left without a ballot are counted as absent.
#[test]
fn only_a_seat_that_left_without_voting_can_be_counted_absent() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        group,
        ..
    } = &trio;
    let proposal = ann.proposes(group, "Absent", vec![]);
    let dan = world.cosmos("Dan");
    group.decides(&trio.everybody(), "Dan", vec![actions::admit(dan.seat())]);
    ben.votes(&proposal, Choice::Yes);
    ben.sends(group, &ExecuteMsg::Leave {}).ok();
    dan.sends(group, &ExecuteMsg::Leave {}).ok();
    let absent = |seats: Vec<u32>| {
        let seats = seats.into_iter().map(SeatId).collect();
        ann.sends(
            group,
            &ExecuteMsg::CountAbsent {
                proposal: proposal.id,
                seats,
            },
        )
    };
    absent(vec![1]).refused("seat 1 can't be counted as absent: it is still a seat");
    absent(vec![2]).refused("its ballot is counted");
    absent(vec![4]).refused("it had no vote");
    absent(vec![9]).refused("there is no seat 9");
    absent((1..=31).collect()).refused("at most 30 seats, not 31");
    world.advance_to(proposal.deadline());
    absent(vec![2]).refused("not open");
}

#[test]
fn a_removed_members_ballots_still_count() {
    let trio = Trio::new();
    let Trio {
        ann, cleo, group, ..
    } = &trio;
    let open = ann.proposes(group, "Open", vec![]);
    cleo.votes(&open, Choice::No);
    group.decides(
        &[ann, &trio.ben],
        "Without Cleo",
        vec![Action::RemoveSeat { seat: SeatId(3) }],
    );
    assert_eq!(open.weights(), [0, 1, 0, 0]);
    cleo.tries_to_propose(group, spec("Still here?", vec![]))
        .refused("holds no seat");
    group.can_not_do(
        &[ann, &trio.ben],
        vec![Action::RemoveSeat { seat: SeatId(3) }],
        "seat 3 was given up or removed",
    );
    // A former member can return in a new seat, but gets no second vote.
    let back = vec![actions::admit(cleo.seat())];
    group.decides(&[ann, &trio.ben], "Cleo again", back);
    assert_eq!(cleo.seat_in(group), 4);
    cleo.tries_to_vote(&open, Choice::Yes)
        .refused("seat 4 is not in the electorate");
}

/// Only core seats vote and propose. The others have no weight.
#[test]
fn contributors_and_observers_have_no_vote() {
    let trio = Trio::new();
    let Trio {
        world, ann, ben, ..
    } = &trio;
    let [con, obs] = ["Con", "Obs"].map(|name| world.cosmos(name));
    let seats = [
        con.seat_as(Standing::Contributor),
        obs.seat_as(Standing::Observer),
    ];
    let group = world
        .group("Standings")
        .people([ann, ben])
        .seats(seats)
        .found();
    assert_eq!(
        (group.view().electorate.seats, group.view().core_seats),
        (2, 2)
    );
    let proposal = ann.proposes(&group, "A case", vec![]);
    for (person, standing) in [(&con, "contributor"), (&obs, "observer")] {
        person
            .tries_to_vote(&proposal, Choice::Yes)
            .refused("is not in the electorate");
        person
            .tries_to_propose(&group, spec("Mine", vec![]))
            .refused(standing);
        person.sends(&group, &ExecuteMsg::Leave {}).ok();
    }
    assert_eq!(
        (group.view().electorate.seats, group.view().core_seats),
        (2, 2)
    );
}

/// A decision that changes a seat's standing, name or holder must name the revision that it is based on.
#[test]
fn a_seat_changes_by_decision_and_revision() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let dora = world.cosmos("Dora");
    let change = |revision, name: Option<&str>, standing, holder| {
        let name = name.map(Into::into);
        vec![Action::ChangeSeat {
            seat: SeatId(3),
            revision,
            name,
            standing,
            holder,
            weight: None,
        }]
    };
    let open = ann.proposes(group, "Open", vec![]);
    group.decides(
        &[ann, ben],
        "Cleo observes",
        change(1, Some("C."), Some(Standing::Observer), None),
    );
    let seat = group.seat(3);
    assert_eq!(
        (
            seat.name.as_str(),
            seat.standing,
            seat.weight,
            seat.revision
        ),
        ("C.", Standing::Observer, 0, 2)
    );
    assert_eq!(group.view().electorate.seats, 2);
    // She can still vote on proposals that opened while she was core, with the weight she had then.
    assert_eq!(open.weight_of(3), 1);
    group.can_not_do(
        &[ann, ben],
        change(1, None, Some(Standing::Core), None),
        "written on revision 1, but 2",
    );
    let holder = Some(Holder::person(vec![dora.wallet()]));
    group.decides(
        &[ann, ben],
        "Dora in her place",
        change(2, None, Some(Standing::Core), holder),
    );
    assert_eq!(dora.seat_in(group), 3);
    assert!(group.seat_of(cleo.address.as_str()).is_none());
    // A holder can have only one seat.
    let taken = Some(Holder::person(vec![ann.wallet()]));
    group.can_not_do(
        &[ann, ben],
        change(3, None, None, taken),
        "already holds seat 1",
    );
    let joins = group.seat_spec(Seconds::days(3)).holder;
    group.can_not_do(
        &[ann, ben],
        change(3, None, None, Some(joins)),
        "a group joins and leaves by its link",
    );
}

/// A new holder can't cast the previous holder's vote again.
#[test]
fn a_seat_votes_once_whoever_holds_it() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let open = ann.proposes(group, "Open", vec![]);
    cleo.votes(&open, Choice::No);
    let dora = world.cosmos("Dora");
    let holder = Some(Holder::person(vec![dora.wallet()]));
    let change = Action::ChangeSeat {
        seat: SeatId(3),
        revision: 1,
        name: None,
        standing: None,
        holder,
        weight: None,
    };
    group.decides(&[ann, ben], "Dora in her place", vec![change]);
    dora.tries_to_vote(&open, Choice::Yes)
        .refused("seat 3 has voted");
    cleo.tries_to_vote(&open, Choice::Yes)
        .refused("holds no seat");
}

/// Once the last voting seat has left, no proposal can open, and the open ones still end.
#[test]
fn a_group_without_voting_seats_cannot_open_a_proposal() {
    let trio = Trio::new();
    let Trio {
        world, ann, group, ..
    } = &trio;
    let open = ann.proposes(group, "Open", vec![]);
    for person in trio.everybody() {
        person.sends(group, &ExecuteMsg::Leave {}).ok();
    }
    assert_eq!(group.view().electorate.seats, 0);
    ann.tries_to_propose(group, spec("Alone", vec![]))
        .refused("holds no seat");
    world.advance_to(open.deadline());
    assert_eq!(open.status(), Status::NoQuorum);
    open.execution().refused("no_quorum");
}

/// Seats that are admitted, changed or removed in a block count as they were at its start.
#[test]
fn a_proposal_uses_the_electorate_from_the_start_of_its_block() {
    let trio = Trio::with(&charter().decides(Rule::majority_of_all(), Seconds::days(3)));
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let [dan, eve] = ["Dan", "Eve"].map(|name| world.cosmos(name));
    let two_and_one_less = group.passes(
        &trio.everybody(),
        "Two, and one less",
        vec![
            actions::admit(dan.seat()),
            actions::admit(eve.seat()),
            Action::RemoveSeat { seat: SeatId(4) },
        ],
    );
    let within = world.in_one_block(|| {
        two_and_one_less.executes();
        cleo.sends(group, &ExecuteMsg::Leave {}).ok();
        ben.proposes(group, "Within", vec![])
    });
    assert_eq!(within.view().electorate.seats, 3);
    assert_eq!(
        [1, 2, 3, 4, 5].map(|seat| within.weight_of(seat)),
        [1, 1, 1, 0, 0]
    );
    let after = ann.proposes(group, "After", vec![]);
    assert_eq!(after.view().electorate.seats, 3);
    assert_eq!(
        [1, 2, 3, 4, 5].map(|seat| after.weight_of(seat)),
        [1, 1, 0, 0, 1]
    );
    cleo.tries_to_vote(&within, Choice::Yes)
        .refused("holds no seat");
    eve.votes(&after, Choice::Yes);
}

/// This holds for both transactions and signed ballots.
#[test]
fn a_seat_that_was_core_at_the_opening_can_vote_by_transaction_or_signed_ballot() {
    let trio = Trio::new();
    let Trio { world, ann, .. } = &trio;
    let [con, eth] = [world.cosmos("Con"), world.ethereum("Eth")];
    let group = world
        .group("Five")
        .people(trio.everybody())
        .people([&con, &eth])
        .found();
    let open = ann.proposes(&group, "Open", vec![]);
    let observes = |seat| Action::ChangeSeat {
        seat,
        revision: 1,
        name: None,
        standing: Some(Standing::Observer),
        holder: None,
        weight: None,
    };
    group.decides(
        &trio.everybody(),
        "Both observe",
        vec![observes(SeatId(4)), observes(SeatId(5))],
    );
    con.votes(&open, Choice::Yes);
    eth.votes(&open, Choice::Yes);
    assert_eq!(open.weights(), [2, 0, 0, 0]);
    let later = ann.proposes(&group, "Later", vec![]);
    con.tries_to_vote(&later, Choice::Yes).refused("");
    assert_eq!(later.view().electorate.seats, 3);
}
