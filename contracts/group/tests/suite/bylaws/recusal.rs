//! Recusal never helps a minority.

use folkmoot_group::charter::Round;
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, Status};

use super::attempts::*;
use super::*;
use crate::world::actions;

#[test]
fn recusal_does_not_let_one_of_three_take_the_treasury() {
    let coop = Coop::with_charter(charter().decides(Rule::three_quarters(), WEEK), 3, usual);
    coop.group.receives(9_000);
    let both = [
        coop.member(1).clone(),
        coop.world.cosmos("Ann's second wallet"),
    ];
    // Member 3 is away, and member 2 votes No whenever he can.
    let ben = &coop.people[1..2];
    coop.decides_if_possible(
        vec![coop.seat_change(2, Some(&both[1]), None)],
        &both[..1],
        ben,
    );
    // From here on, member 3 is back and votes No too.
    coop.decides_if_possible(vec![remove(3)], &both, &coop.people[1..]);
    coop.decides_if_possible(
        vec![actions::spend(&both[0].address, 9_000)],
        &both,
        &coop.people[1..],
    );
    assert_eq!(coop.group.balance(), 9_000, "one member took everything");
}

#[test]
fn recusal_does_not_let_two_of_five_expel_the_delegate_of_the_rest() {
    let coop = Coop::new(5, usual);
    for seat in [4, 5] {
        coop.member(seat).delegates(&coop.group, coop.member(3));
    }
    coop.decides_if_possible(vec![remove(3)], &coop.people[..2], &coop.people[2..3]);
    assert!(coop.includes(coop.member(3)), "expelled by two of five");
}

#[test]
fn recusal_does_not_let_half_expel_the_other_half() {
    let coop = Coop::with_charter(charter().decides(Rule::two_thirds(), WEEK), 4, usual);
    for seat in [3, 4] {
        coop.decides_if_possible(vec![remove(seat)], &coop.people[..2], &coop.people[2..]);
    }
    assert_eq!(coop.group.view().core_seats, 4, "two expelled two");
}

#[test]
fn an_amendment_does_not_inherit_a_recusal() {
    let resolving = Some(Resolving {
        period: WEEK,
        fallback: Fallback::Drop,
    });
    let round = Round {
        resolving,
        ..Round::new(Rule::consensus(), WEEK)
    };
    let coop = Coop::with_charter(charter().decides_in(round), 5, usual);
    coop.group.receives(9_000);
    let (ann, eve) = (coop.member(1), coop.member(5));
    // Eve isn't even a representative.
    let harmless = Action::Release {
        seat: SeatId(5),
        role: None,
    };
    let Some(proposal) = coop.opens_if_allowed(ann, vec![harmless]) else {
        return;
    };
    proposal.is_voted(&coop.people[1..3], []);
    ann.blocks(&proposal, "Let me reword it");
    coop.world.advance_to(proposal.deadline());
    let other = vec![remove(5), actions::spend(&ann.address, 9_000)];
    works(ann.amends(&proposal, spec("Version 2", other)));
    let block = ExecuteMsg::Vote {
        proposal: proposal.id,
        choice: Choice::Block,
        reason: Some("No".into()),
    };
    coop.can_send(eve, &block);
    coop.passes_if_possible(&proposal, &coop.people[..3], &[]);
    assert_eq!(
        (coop.includes(eve), coop.group.balance()),
        (true, 9_000),
        "Eve couldn't block"
    );
}

#[test]
fn a_recused_member_has_no_secret_ballot_by_proxy() {
    let coop = Coop::new(7, |bylaws| {
        (bylaws.recusal, bylaws.secret_for) = (true, vec![ActionKind::Seats])
    })
    .with_tellers();
    coop.member(7).delegates(&coop.group, coop.member(6));
    let proposal = coop.proposes(vec![remove(7)]);
    for by in [6, 7] {
        assert!(!coop.can_request(&proposal, by, coop.secret_vote(&proposal, 7, 1, NO)));
    }
}

#[test]
fn a_removal_needs_a_majority_of_all_only_if_the_recusal_decides_it() {
    for (members, yes, no, is_removed) in [
        (3, 1, 0, false),
        (3, 2, 0, true),
        (5, 2, 0, false),
        (5, 2, 1, false),
        (5, 3, 1, true),
        (10, 3, 2, false),
        (10, 4, 1, true),
        (10, 5, 4, false),
    ] {
        let coop = Coop::new(members, usual);
        let subject = members as u32;
        coop.decides_if_possible(
            vec![remove(subject)],
            &coop.people[..yes],
            &coop.people[yes..yes + no],
        );
        assert_eq!(
            coop.includes(coop.member(subject)),
            !is_removed,
            "{yes} to {no} of {members}"
        );
    }
}

#[test]
fn half_cannot_finish_a_removal_before_the_others_vote() {
    let coop = Coop::with_charter(charter().decides(Rule::two_thirds(), WEEK), 4, usual);
    let removal = coop.proposes(vec![remove(4)]);
    removal.is_voted(&coop.people[..2], []);
    removal.execution().refused("until");
    coop.member(3).votes(&removal, Choice::No);
    coop.runs_to_end(&removal);
    assert_eq!(removal.status(), Status::Rejected);
}

#[test]
fn half_cannot_expel_by_secret_ballot() {
    let coop = Coop::new(6, |bylaws| {
        bylaws.recusal = true;
        bylaws.secret_for = vec![ActionKind::Seats];
    })
    .with_tellers();
    let removal = coop.proposes(vec![remove(6)]);
    coop.votes_in_secret(&removal, &[YES, YES, YES, NO, NO]);
    coop.counts(&removal);
    assert_eq!(removal.status(), Status::Rejected);
}
