//! A proposal that admits somebody and refers to their seat means that person, even if another admission takes the id
//! first.

use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, Standing};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, SeatId, Seconds, Status};

use super::Trio;
use crate::world::roles::{appoint, role};
use crate::world::{Person, Proposal, actions, charter, money, spec};

fn treasurers() -> Trio {
    Trio::with_role(role("treasurer"))
}

/// Returns actions that admit Eve, expected as seat 4, and make her the treasurer.
fn eve_keeps_the_money(eve: &Person) -> Vec<Action> {
    vec![actions::admit(eve.seat()), appoint(4, "treasurer")]
}

#[track_caller]
fn is_treasurer(trio: &Trio, decision: &Proposal, person: &Person, seat: u32) {
    let failure = decision.view().failure;
    assert_eq!(decision.status(), Status::Executed, "{failure:?}");
    assert_eq!(person.seat_in(&trio.group), seat);
    assert_eq!(trio.group.holders("treasurer"), [seat]);
}

/// Anybody can choose the order in which two decisions are executed, so that order must not decide who gets an office.
#[test]
fn an_appointment_names_the_decisions_newcomer_in_any_order_of_execution() {
    let trio = treasurers();
    let Trio { world, group, .. } = &trio;
    let [eve, mallory] = ["Eve", "Mallory"].map(|name| world.cosmos(name));
    let everybody = trio.everybody();
    let decision = group.passes(&everybody, "Eve", eve_keeps_the_money(&eve));
    let admits = vec![actions::admit(mallory.seat())];
    group.decides(&everybody, "Mallory", admits);
    assert_eq!(mallory.seat_in(group), 4);
    decision.executes();
    is_treasurer(&trio, &decision, &eve, 5);
}

/// A former holder with money gets a new seat id, and anybody can cause that by staking for the seat.
#[test]
fn a_strangers_stake_cannot_redirect_a_newcomers_appointment() {
    let trio = treasurers();
    let Trio { world, group, .. } = &trio;
    let [eve, dora] = ["Eve", "Dora"].map(|name| world.cosmos(name));
    let mut all = vec![Action::ChangeSeat {
        seat: SeatId(3),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(dora.seat().holder),
        weight: None,
    }];
    all.extend(eve_keeps_the_money(&eve));
    let decision = group.passes(&trio.everybody(), "Eve and Dora", all);
    let outsider = world.account("an outsider");
    world.mint(&outsider, 1);
    let stake = ExecuteMsg::StakeFor { seat: SeatId(3) };
    let staked = world.attempt_raw(&outsider, &group.address, &stake, &money(1));
    staked.ok();
    decision.executes();
    is_treasurer(&trio, &decision, &eve, 5);
}

/// Covers several new seats, and every action that can refer to one.
#[test]
fn actions_refer_to_the_right_seat_among_several_newcomers() {
    let trio = treasurers();
    let Trio { world, group, .. } = &trio;
    let [eve, fay, gus, mallory] = ["Eve", "Fay", "Gus", "Mallory"].map(|name| world.cosmos(name));
    let looks_on = Action::ChangeSeat {
        seat: SeatId(5),
        revision: 1,
        name: None,
        standing: Some(Standing::Observer),
        holder: None,
        weight: None,
    };
    let all = vec![
        actions::admit(eve.seat()),
        actions::admit(fay.seat()),
        looks_on,
        Action::RemoveSeat { seat: SeatId(4) },
        actions::admit(gus.seat()),
        appoint(6, "treasurer"),
        Action::appoint(1),
    ];
    let decision = group.passes(&trio.everybody(), "Three", all);
    let admits = vec![actions::admit(mallory.seat())];
    group.decides(&trio.everybody(), "Mallory", admits);
    decision.executes();
    is_treasurer(&trio, &decision, &gus, 7);
    assert!(group.seat(5).left_at.is_some());
    assert_eq!(group.seat(6).standing, Standing::Observer);
    assert_eq!(group.seat(4).standing, Standing::Core);
}

/// A new version uses the seat ids as they are when it opens.
#[test]
fn a_new_version_numbers_newcomers_from_its_own_opening() {
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(5),
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(3))
    };
    let trio = Trio::with(&charter().decides_in(round).role(role("treasurer")));
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let [eve, fay, gus] = ["Eve", "Fay", "Gus"].map(|name| world.cosmos(name));
    let decision = ann.proposes(group, "Eve", eve_keeps_the_money(&eve));
    decision.is_voted([ann, ben], []);
    cleo.blocks(&decision, "is she there?");
    decision.moves_on().ok();
    let admits = vec![actions::admit(fay.seat())];
    group.decides(&trio.everybody(), "Fay", admits);
    let anew = vec![actions::admit(eve.seat()), appoint(5, "treasurer")];
    ann.amends(&decision, spec("Eve again", anew)).ok();
    for person in trio.everybody() {
        person.votes(&decision, Choice::Yes);
    }
    let admits = vec![actions::admit(gus.seat())];
    let everybody = [ann, ben, cleo, &fay];
    group.decides(&everybody, "Gus", admits);
    decision.executes();
    is_treasurer(&trio, &decision, &eve, 6);
}
