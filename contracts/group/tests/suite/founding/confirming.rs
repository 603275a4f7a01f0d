//! How a reserved office gets its holder, or becomes free.

use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::charter::{Covers, ElectorateKind};
use folkmoot_rules::{Rule, Status};

use super::*;
use crate::world::actions;
use crate::world::roles::{acclaimed, appoint, release, rotating};

const NOT_TREASURER: &str = "does not hold role 'treasurer'";

#[test]
fn an_officers_link_gives_membership_and_two_other_members_give_the_office() {
    let coop = with_two_officers(6);
    let Coop { group, sue, .. } = &coop;
    let [ann, ben] = [0, 1].map(|index| coop.welcomes(index));
    ben.confirms_officers(group, &[&ann]).refused("2 of 6");
    assert!(group.founding().waits_until.is_some());
    let cleo = coop.welcomes(2);
    assert_eq!(group.founding().waits_until, None, "4 of 7 are in");

    ben.confirms_officers(group, &[sue, &ann]).ok();
    ann.records_income(group).refused(NOT_TREASURER);
    assert_eq!(group.founding().reserved[1].confirmed_by, [3]);
    cleo.confirms_officers(group, &[sue, &ann]).ok();
    assert_eq!(group.holders(CHAIR), [1]);
    ann.records_income(group).ok();
    assert_eq!(group.founding(), FoundingView::default());
}

#[test]
fn a_founder_who_uses_an_officers_link_gets_no_office() {
    let coop = with_two_officers(4);
    let Coop { group, sue, .. } = &coop;
    let [puppet, _] = [0, 1].map(|index| coop.welcomes(index));
    for attacker in [sue, &puppet] {
        attacker.confirms_officers(group, &[sue, &puppet]).ok();
    }
    coop.world.advance(FORTNIGHT);
    for attacker in [sue, &puppet] {
        attacker
            .confirms_officers(group, &[sue, &puppet])
            .refused(NOTHING);
    }
    assert!(group.roles().iter().all(|role| role.holders.is_empty()));
}

#[test]
fn a_simple_majority_recalls_a_false_officer_for_ninety_days() {
    for (days, status) in [(89, Status::Passed), (91, Status::Rejected)] {
        let charter = rules().decides(Rule::three_quarters(), FORTNIGHT);
        let coop = NewGroup::begin(charter.spec(), 6).found(two_officers());
        let Coop { world, group, sue } = &coop;
        let [puppet, witness] = [0, 1].map(|index| coop.welcomes(index));
        let honest = [2, 3, 4, 5].map(|index| coop.welcomes(index));
        // Delaying the confirmation doesn't shorten the ninety days.
        world.advance(Seconds::days(100));
        for attacker in [sue, &witness] {
            attacker.confirms_officers(group, &[&puppet]).ok();
        }
        world.advance(Seconds::days(days));
        let recall = honest[0].proposes(group, "Recall", vec![release(2, TREASURER)]);
        recall.is_voted(&honest, [sue, &puppet]);
        world.advance_to(recall.deadline());
        assert_eq!(recall.status(), status);
    }
}

#[test]
fn forty_of_two_hundred_confirm_their_officers_and_decide_after_fourteen_days() {
    let coop = with_two_officers(200);
    let Coop { world, group, sue } = &coop;
    let joined: Vec<_> = (0..40).map(|index| coop.welcomes(index)).collect();
    let officers = [sue, &joined[0]];
    joined[1]
        .confirms_officers(group, &officers)
        .refused("40 of 200");
    let opens = group.founding().waits_until.unwrap();
    assert_eq!(group.founding().changes_at, Some(opens));

    world.advance(FORTNIGHT);
    for member in &joined[1..3] {
        member.confirms_officers(group, &officers).ok();
    }
    assert_eq!(group.holders(TREASURER), [2]);
    group.decides(
        &Vec::from_iter(&joined[..21]),
        "A director",
        vec![appoint(5, BOARD)],
    );
    assert_eq!(coop.welcomes(199).seat_in(group), 42);
}

#[test]
fn two_people_confirm_each_other() {
    let coop = with_two_officers(1);
    let Coop { group, sue, .. } = &coop;
    let ann = coop.welcomes(0);
    ann.confirms_officers(group, &[sue, &ann]).ok();
    assert_eq!(group.holders(CHAIR), [1]);
    assert!(group.holders(TREASURER).is_empty());
    sue.confirms_officers(group, &[&ann]).ok();
    assert_eq!(group.holders(TREASURER), [2]);
}

#[test]
fn two_of_three_stop_waiting_for_a_second_confirmation() {
    let coop = with_two_officers(2);
    let Coop { world, group, sue } = &coop;
    let ann = coop.welcomes(0);
    sue.confirms_officers(group, &[&ann]).ok();
    ann.confirms_officers(group, &[&ann]).refused(NOTHING);
    world.advance(FORTNIGHT);
    let view = group.founding();
    assert!(view.reserved[1].awaits(SeatId(2), view.needed));
    ann.confirms_officers(group, &[&ann]).ok();
    assert_eq!(group.holders(TREASURER), [2]);
}

#[test]
fn an_officer_who_joins_late_with_a_new_link_is_confirmed() {
    let coop = with_two_officers(2);
    let Coop { world, group, sue } = &coop;
    let lost = coop.issues(1, 0..2);
    let ben = coop.welcomes(1);
    coop.joins(&lost, 0, "A finder").refused("replaced");
    world.advance(Seconds::days(89));
    let ann = coop.welcomes(0);
    world.advance(Seconds::days(20));
    for member in [sue, &ben] {
        member.confirms_officers(group, &[&ann]).ok();
    }
    assert_eq!(group.holders(TREASURER), [3]);
}

#[test]
fn nobody_keeps_the_books_until_the_treasurers_reservation_ends() {
    let endings: [fn(&Coop, &Person); 6] = [
        |coop, _| coop.world.advance(Seconds::days(90)),
        |coop, _| drop(coop.sue.sends(&coop.group, &ExecuteMsg::Leave {}).ok()),
        |coop, _| drop(coop.welcomes(0).resigns(&coop.group, TREASURER).ok()),
        |coop, _| {
            drop(
                coop.welcomes(0)
                    .sends(&coop.group, &ExecuteMsg::Leave {})
                    .ok(),
            )
        },
        |coop, ben| {
            let cancel = Action::CancelInvitations { batch: 1 };
            coop.group
                .decides(&[&coop.sue, ben], "Cancel", vec![cancel]);
        },
        |coop, _| {
            coop.welcomes(0);
            coop.world.advance(Seconds::days(120));
        },
    ];
    for end in endings {
        let coop = with_two_officers(2);
        let ben = coop.welcomes(1);
        ben.records_income(&coop.group).refused(NOT_TREASURER);
        end(&coop, &ben);
        ben.records_income(&coop.group).ok();
    }
}

#[test]
fn a_stolen_link_stops_the_books_only_until_members_appoint_a_treasurer() {
    let coop = with_two_officers(2);
    let Coop { group, sue, .. } = &coop;
    let [thief, ben] = [0, 1].map(|index| coop.welcomes(index));
    group.decides(&[sue, &ben], "Ben", vec![appoint(3, TREASURER)]);
    ben.records_income(group).ok();
    ben.resigns(group, TREASURER).ok();
    sue.confirms_officers(group, &[&thief]).refused(NOTHING);
}

#[test]
fn a_director_who_is_confirmed_takes_only_a_place_that_is_still_free() {
    let directors = (0..3).map(|index| Officer::new(BOARD, Invited(index), None));
    let coop = NewGroup::begin(rules().spec(), 3).found(naming(directors));
    let Coop { group, sue, .. } = &coop;
    let [ann, ben, cleo] = [0, 1, 2].map(|index| coop.welcomes(index));
    group.decides(&[sue, &ann, &ben], "Sue", vec![appoint(1, BOARD)]);
    for member in [&ann, &cleo, sue] {
        member.confirms_officers(group, &[&ann, &ben, &cleo]).ok();
    }
    assert_eq!(group.holders(BOARD), [1, 3, 2]);
    assert_eq!(group.founding().reserved, []);
}

#[test]
fn a_reservation_ends_when_its_role_is_removed_or_gains_unlimited_powers() {
    let coop = with_two_officers(1);
    let ann = coop.welcomes(0);
    let payments = Covers::Kinds(vec![ActionKind::Spend]);
    let amended = charter()
        .role(office(TREASURER))
        .procedure("payments", payments, Rule::majority(), FORTNIGHT)
        .electorate("payments", ElectorateKind::Role(TREASURER.into()));
    coop.group.decides(
        &[&coop.sue, &ann],
        "Amend",
        vec![actions::amend(1, amended.spec())],
    );
    assert_eq!(coop.group.founding().reserved, []);
}

#[test]
fn neither_a_turn_nor_an_acclamation_takes_a_reserved_place() {
    let charter = charter()
        .role(rotating(CHAIR, FORTNIGHT))
        .role(acclaimed(TREASURER, FORTNIGHT));
    let coop = NewGroup::begin(charter.spec(), 1).found(two_officers());
    let Coop { world, group, sue } = &coop;
    let ann = coop.welcomes(0);
    assert_eq!(group.role(CHAIR).next, None);
    group.rotates(CHAIR).refused("reserved");
    ann.confirms_officers(group, &[sue]).ok();
    sue.nominates(group, TREASURER, 1).ok();
    world.advance(FORTNIGHT);
    group.acclaims(TREASURER, 1).refused("reserved");
    group.rotates(CHAIR).ok();
    assert_eq!(group.holders(CHAIR), [2], "the turns continue after Sue");
}
