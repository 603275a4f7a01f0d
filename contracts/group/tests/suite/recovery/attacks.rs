//! A thief, a majority and guardians each try to take Ann's stake.

use folkmoot_group::msg::Claimant;
use folkmoot_rules::Status;

use super::*;

const CONTESTED: &str = "is contested: a decision must settle it";

/// Here `old` is in a thief's hands.
#[test]
fn a_thief_who_contests_gains_nothing() {
    let club = Club::new();
    let Club {
        world,
        group,
        old: thief,
        new,
        ..
    } = &club;
    let accomplice = world.cosmos("an accomplice");
    let offer = ExecuteMsg::AddWallet {
        wallet: accomplice.wallet(),
    };
    thief.sends(group, &offer).ok();
    thief.names_pay_out(group, &accomplice.address).ok();
    thief.sends(group, &plan(&[], Some(&accomplice))).ok();
    club.decides(vec![recover(new)]);
    accomplice.confirms(group, 1).refused("has not offered");
    assert_eq!(keys(group).unwrap().pending, []);
    let is_frozen = || {
        thief.takes_back(group, 1).refused(FROZEN);
        thief.pledges(group, 1).refused(FROZEN);
        thief.leaves(group).refused(FROZEN);
        thief
            .names_pay_out(group, &accomplice.address)
            .refused(FROZEN);
        thief.sends(group, &offer).refused(FROZEN);
        thief
            .sends(group, &plan(&[], Some(&accomplice)))
            .refused(FROZEN);
    };
    is_frozen();
    club.contests().ok();
    world.advance_to(club.cycle_ends_at);
    is_frozen();
    group.settles(world, 1).ok();
    group.pays(world, &Claimant::Seat(ANN)).refused(FROZEN);
    club.completes(new).refused(CONTESTED);
    club.decides(vec![settle(Some(new))]);
    club.contests().refused("a decision has upheld");
    is_frozen();
    club.completes(new).ok();
    new.takes_back(group, 4_000).ok();
    group.pays(world, &Claimant::Seat(ANN)).ok();
    assert_eq!((new.balance(), thief.balance()), (10_000, 0));
}

#[test]
fn a_frozen_seat_can_cancel_its_pledge() {
    let club = Club::new();
    let (group, old) = (&club.group, &club.old);
    old.pledges(group, 4_000).ok();
    club.decides(vec![recover(&club.new)]);
    old.pledges(group, 0).ok();
    assert_eq!(group.free_and_pledged(ANN), (4_000, 0));
}

#[test]
fn a_pay_out_address_that_a_thief_put_in_force_ends_with_the_recovery() {
    let club = Club::new();
    club.old.names_pay_out(&club.group, &club.old.address).ok();
    club.world.advance(NOTICE);
    club.decides(vec![recover(&club.new)]);
    club.world.advance(NOTICE);
    club.completes(&club.new).ok();
    club.all_goes_to(&club.new);
}

#[test]
fn a_member_keeps_only_the_wallet_that_was_not_stolen() {
    let club = Club::new().with_plan(&[]);
    let Club {
        world, group, new, ..
    } = &club;
    club.old.adds(group, new);
    club.uses_code(new).ok();
    club.contests().ok();
    club.decides(vec![settle(Some(new))]);
    club.completes(new)
        .refused("the notice of the recovery ends at");
    world.advance(NOTICE);
    club.completes(new).ok();
    club.all_goes_to(new);
}

#[test]
fn hostile_guardians_lose_to_a_contest_and_can_not_try_again() {
    let club = Club::new().with_plan(&[2, 3]);
    let theirs = club.world.cosmos("the guardians' wallet");
    let attack = || [2, 3].map(|guardian| drop(club.approves(guardian, &theirs).ok()));
    attack();
    club.world.advance(NOTICE);
    // A contest is possible until the recovery is completed.
    club.contests().ok();
    attack();
    club.completes(&theirs).refused(CONTESTED);
    club.decides(vec![settle(None)]);
    attack();
    assert_eq!(recovery(&club.group), None);
    club.all_goes_to(&club.old);
}

#[test]
fn guardians_who_are_quicker_than_the_code_do_not_win() {
    let club = Club::new().with_charter_guardians().with_plan(&[]);
    let theirs = club.world.cosmos("the guardians' wallet");
    club.approves(2, &theirs).ok();
    club.approves(3, &theirs).ok();
    club.uses_code(&club.new).ok();
    club.world.advance(NOTICE);
    club.completes(&theirs).refused(CONTESTED);
    club.decides(vec![settle(Some(&club.new))]);
    club.completes(&club.new).ok();
    club.all_goes_to(&club.new);
}

#[test]
fn naming_another_wallet_restarts_the_notice() {
    let club = Club::new().with_plan(&[]);
    let thief = club.world.cosmos("somebody who found the code");
    club.uses_code(&club.new).ok();
    club.world.advance(NOTICE);
    club.uses_code(&thief).ok();
    club.completes(&thief)
        .refused("the notice of the recovery ends at");
}

#[test]
fn a_majority_can_neither_take_nor_hold_the_stake_of_a_member_with_a_plan() {
    let club = Club::new().with_plan(&[]);
    let theirs = club.world.cosmos("the majority's wallet");
    club.decides(vec![recover(&theirs)]);
    club.contests().ok();
    club.can_not_do(settle(Some(&theirs)), "must name");
    club.old.takes_back(&club.group, 1).refused(FROZEN);
    club.uses_code(&club.old).ok();
    assert_eq!(recovery(&club.group), None);
    club.all_goes_to(&club.old);
}

#[test]
fn a_majority_can_not_strip_the_plan_of_a_member_who_lost_her_key() {
    let club = Club::new().with_plan(&[]);
    let theirs = club.world.cosmos("the majority's wallet");
    club.uses_code(&club.new).ok();
    club.decides(vec![recover(&theirs), settle(None), recover(&theirs)]);
    club.uses_code(&club.new).ok();
    club.world.advance(NOTICE);
    club.completes(&theirs).refused(CONTESTED);
    club.can_not_do(settle(Some(&theirs)), "must name");
}

#[test]
fn a_majority_does_not_become_a_guardian_by_taking_a_guardians_seat() {
    let club = Club::new().with_plan(&[2, 3]);
    let Club { world, group, .. } = &club;
    let [one, two, theirs] = ["one", "two", "theirs"].map(|name| world.cosmos(name));
    club.decides(vec![hand_over(group, 2, &one), hand_over(group, 3, &two)]);
    for puppet in [one, two] {
        puppet.sends(group, &approve(&theirs)).ok();
    }
    assert_eq!(recovery(group), None);
}

#[test]
fn a_settlement_can_not_be_decided_before_the_contest() {
    let club = Club::new();
    let Club { group, new, .. } = &club;
    club.can_not_do(settle(Some(new)), "no recovery of seat 1");
    club.decides(vec![recover(new)]);
    club.can_not_do(
        settle(Some(new)),
        "was not contested before this proposal opened",
    );
    club.contests().ok();
    let reserve = group.passes(&club.voters(), "In reserve", vec![settle(Some(new))]);
    club.decides(vec![settle(None), recover(new)]);
    club.contests().ok();
    reserve.execution().ok();
    assert_eq!(reserve.status(), Status::ExecutionFailed);
    assert!(recovery(group).unwrap().is_contested());
}

#[test]
fn a_recovery_ends_when_the_seat_goes_to_another_person() {
    let club = Club::new().with_plan(&[]);
    let Club {
        world, group, new, ..
    } = &club;
    club.uses_code(new).ok();
    let stale = group.passes(&club.voters(), "Recover", vec![recover(new)]);
    club.decides(vec![hand_over(group, 1, &world.cosmos("Dora"))]);
    stale.execution().ok();
    assert_eq!(stale.status(), Status::ExecutionFailed);
    world.advance(NOTICE);
    club.completes(new).refused("no recovery of seat 1");
    club.uses_code(new).refused("is not the recovery code");
}

#[test]
fn approvals_must_match_expire_and_end_with_the_wallet_that_gave_them() {
    let club = Club::new().with_plan(&[2, 3]);
    let Club {
        world, group, new, ..
    } = &club;
    club.approves(2, new).ok();
    club.approves(3, &world.cosmos("another wallet")).ok();
    world.advance(NOTICE);
    club.approves(3, new).ok();
    assert_eq!(recovery(group), None);
    let laptop = world.cosmos("Cleo's laptop");
    club.others[1].adds(group, &laptop);
    let wallet = club.others[1].wallet();
    laptop.sends(group, &ExecuteMsg::DropWallet { wallet }).ok();
    club.approves(2, new).ok();
    assert_eq!(recovery(group), None);
    laptop.sends(group, &approve(new)).ok();
    assert!(recovery(group).is_some());
}

#[test]
fn another_members_wallet_is_refused() {
    let club = Club::new().with_plan(&[2, 3]);
    let (ben, taken) = (&club.others[0], "already holds seat 2");
    club.approves(2, ben).refused(taken);
    club.uses_code(ben).refused(taken);
    club.can_not_do(recover(ben), taken);
    club.old
        .sends(&club.group, &approve(&club.new))
        .refused("is not a guardian");
}

#[test]
fn a_frozen_seat_cannot_cancel_a_meeting_or_discard_an_entry() {
    let club = Club::new();
    let opens_at = Seconds::days(35).after(club.world.now());
    let meeting = folkmoot_api::meetings::MeetingSpec::new(1, ANN, opens_at, opens_at + 7_200);
    let proposal = crate::world::spec("A motion", vec![]);
    club.old
        .sends(
            &club.group,
            &ExecuteMsg::ProposeMotion { proposal, meeting },
        )
        .ok();
    let motions = vec![club.group.newest().id];
    let entry = folkmoot_group::books::Entry {
        amount: cosmwasm_std::coin(500, "books~USD"),
        reference: "Sales".into(),
        reversal: false,
    };
    club.old
        .sends(&club.group, &ExecuteMsg::RecordEntry(entry.clone()))
        .ok();
    club.decides(vec![recover(&club.new)]);

    for msg in [
        ExecuteMsg::PostponeMotions {
            motions: motions.clone(),
            opens_at: opens_at + 86_400,
        },
        ExecuteMsg::CancelMotions { motions },
        ExecuteMsg::DiscardEntry(entry),
    ] {
        club.old.sends(&club.group, &msg).refused(FROZEN);
    }
}
