//! Rotation: the core seats take turns in order of seat id.

use folkmoot_group::charter::Role;
use folkmoot_group::msg::{ExecuteMsg, Standing};
use folkmoot_rules::{SeatId, Seconds};

use super::Trio;
use crate::world::roles::{appoint, rotating};
use crate::world::{World, actions, charter};

const WEEK: Seconds = Seconds::days(7);

/// The rotation wraps around, and nobody can push a holder out before the term ends.
#[test]
fn seats_take_turns_in_order() {
    let trio = Trio::with_role(rotating("host", WEEK));
    let group = &trio.group;
    for seat in [1, 2, 3, 1] {
        assert_eq!(group.role("host").next, Some(SeatId(seat)));
        group.rotates("host").ok();
        assert_eq!(group.holders("host"), [seat]);
        group
            .rotates("host")
            .refused("role 'host' has no free place: 1");
        trio.world.advance(WEEK);
    }
}

/// The order in which vacant roles are filled doesn't change who gets them.
#[test]
fn rotating_roles_start_with_different_seats() {
    let names = ["chair", "secretary", "treasurer"];
    let rules = names
        .iter()
        .fold(charter(), |rules, name| rules.role(rotating(name, WEEK)));
    let trio = Trio::with(&rules);
    let group = &trio.group;
    for expected in [[1, 2, 3], [2, 3, 1]] {
        assert_eq!(
            names.map(|name| group.role(name).next),
            expected.map(|seat| Some(SeatId(seat)))
        );
        for (name, seat) in names.into_iter().zip(expected).rev() {
            group.rotates(name).ok();
            assert_eq!(group.holders(name), [seat]);
        }
        trio.world.advance(WEEK);
    }
}

/// The chair's term ends on day 64, and the secretary's ends within the four days of overlap or just after them.
#[test]
fn a_successor_who_starts_late_keeps_the_turn() {
    for (secretary_days, successor) in [(66, 2), (70, 3)] {
        let rules = charter()
            .role(rotating("chair", Seconds::days(64)))
            .role(rotating("secretary", Seconds::days(secretary_days)));
        let trio = Trio::with(&rules);
        let group = &trio.group;
        group.rotates("chair").ok();
        group.rotates("secretary").ok();
        assert_eq!(group.role("chair").next, Some(SeatId(successor)));
        trio.world.advance(Seconds::days(67));
        group.rotates("chair").ok();
        assert_eq!(group.holders("chair"), [successor]);
    }
}

/// The next seat can pass before its turn starts, or resign afterwards. The rotation then continues immediately.
#[test]
fn a_seat_may_pass_its_turn() {
    let trio = Trio::with_role(rotating("host", WEEK));
    let group = &trio.group;
    trio.ben
        .resigns(group, "host")
        .refused("seat 2 neither holds role 'host'");
    trio.ann.resigns(group, "host").ok();
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [2]);
    trio.ben.resigns(group, "host").ok();
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [3]);
}

/// Seats without a vote, group seats and ended seats are skipped.
#[test]
fn only_core_seats_of_persons_take_turns() {
    let trio = Trio::with_role(rotating("host", WEEK));
    let group = &trio.group;
    group.decides(
        &trio.everybody(),
        "Dan looks on",
        vec![actions::admit(trio.dan.seat_as(Standing::Observer))],
    );
    trio.ben.sends(group, &ExecuteMsg::Leave {}).ok();
    for seat in [1, 3, 1] {
        group.rotates("host").ok();
        assert_eq!(group.holders("host"), [seat]);
        trio.world.advance(WEEK);
    }
}

/// Each call fills one place. Once all core seats hold the role, nobody is available.
#[test]
fn several_places_are_filled_one_by_one() {
    let trio = Trio::with_role(Role {
        places: 4,
        ..rotating("cook", WEEK)
    });
    let group = &trio.group;
    for _ in 0..3 {
        group.rotates("cook").ok();
    }
    assert_eq!(group.holders("cook"), [1, 2, 3]);
    group
        .rotates("cook")
        .refused("no core seat is free to take a turn in role 'cook'");
    assert_eq!(group.role("cook").next, None);
}

/// A decision can fill a place out of turn, and the rotation continues where it was.
#[test]
fn a_decision_does_not_change_the_order_of_turns() {
    let trio = Trio::with_role(rotating("host", WEEK));
    let group = &trio.group;
    group.rotates("host").ok();
    trio.world.advance(WEEK);
    group.decides(&trio.everybody(), "Cleo hosts", vec![appoint(3, "host")]);
    assert_eq!(group.holders("host"), [3]);
    trio.world.advance(WEEK);
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [2]);
}

/// Each call checks a bounded number of seats, and the next call continues after them.
#[test]
fn rotation_past_many_ineligible_seats_takes_several_calls() {
    let world = World::new().without_dumps();
    let [ann, zoe] = ["Ann", "Zoe"].map(|name| world.cosmos(name));
    let crowd = world.crowd("Observer", 120);
    let group = world
        .group("Wide")
        .people([&ann])
        .seats(crowd.iter().map(|one| one.seat_as(Standing::Observer)))
        .people([&zoe])
        .charter(&charter().role(rotating("host", WEEK)))
        .found();
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [1]);
    world.advance(WEEK);
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [] as [u32; 0]);
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [122]);
}

#[test]
fn an_unanswered_turn_moves_on_every_fourteen_days() {
    let trio = Trio::with_role(rotating("host", WEEK));
    let group = &trio.group;
    group.rotates("host").ok();
    let vacant_from = group.role("host").holders[0].until.unwrap();
    for (days, seat) in [(14, 2), (28, 3), (42, 1), (56, 2)] {
        let moves_on = Seconds::days(days).after(vacant_from);
        assert_eq!(group.founding().changes_at, Some(moves_on));
        trio.world.advance_to(moves_on - 1);
        assert_eq!(group.role("host").next, Some(SeatId(seat)));
        trio.world.advance_to(moves_on);
    }
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [3]);
}

#[test]
fn the_next_member_has_fourteen_days_after_a_new_role_a_pass_or_a_resignation() {
    let trio = Trio::with(&charter());
    let group = &trio.group;
    let next_on_day_13 = || {
        trio.world.advance(Seconds::days(13));
        group.role("host").next.unwrap()
    };
    trio.world.advance(WEEK);
    let rules = charter().role(rotating("host", Seconds::days(100)));
    group.decides(
        &trio.everybody(),
        "A host",
        vec![actions::amend(1, rules.spec())],
    );
    assert_eq!(next_on_day_13(), 1);
    trio.ann.resigns(group, "host").ok();
    assert_eq!(next_on_day_13(), 2);
    group.rotates("host").ok();
    trio.world.advance(WEEK);
    trio.ben.resigns(group, "host").ok();
    assert_eq!(next_on_day_13(), 3);
}
