//! No party wins a disputed recovery by the order or the timing of its messages.

use cosmwasm_std::Storage;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_group::msg::{Initiator, PendingChange};
use folkmoot_rules::Status;

use super::*;
use crate::world::spec;

fn guardians_name(club: &Club, wallet: &Person) {
    club.approves(2, wallet).ok();
    club.approves(3, wallet).ok();
}

#[track_caller]
fn group_upholds_the_new_phone(club: &Club) {
    club.decides(vec![settle(Some(&club.new))]);
    club.world.advance(NOTICE);
    club.completes(&club.new).ok();
    club.all_goes_to(&club.new);
}

#[test]
fn a_stolen_code_erases_neither_the_guardians_approvals_nor_their_choice() {
    let club = Club::new().with_plan(&[2, 3, 4]);
    let thief = club.world.cosmos("a thief");
    club.uses_code(&thief).ok();
    for guardian in [2, 3, 4] {
        club.approves(guardian, &club.new).ok();
        club.uses_code(&thief).ok();
    }
    club.world.advance(NOTICE);
    club.completes(&thief).refused("is contested");
    assert_eq!(
        recovery(&club.group).unwrap().endorsed,
        Some(club.new.wallet())
    );
    group_upholds_the_new_phone(&club);
}

#[test]
fn a_stolen_code_cannot_agree_with_another_party_and_then_switch_wallets() {
    let group_names = |club: &Club, wallet: &Person| club.decides(vec![recover(wallet)]);
    for other_party_names in [guardians_name, group_names] {
        let club = Club::new().with_plan(&[2, 3]);
        club.uses_code(&club.new).ok();
        other_party_names(&club, &club.new);
        club.uses_code(&club.world.cosmos("a thief")).ok();
        group_upholds_the_new_phone(&club);
    }
}

#[test]
fn a_stolen_code_cannot_end_a_recovery_by_naming_the_lost_wallet() {
    let club = Club::new().with_plan(&[]);
    club.decides(vec![recover(&club.new)]);
    club.uses_code(&club.old).ok();
    club.uses_code(&club.old).ok();
    assert!(recovery(&club.group).is_some());
}

#[test]
fn a_majority_cannot_erase_the_guardians_approvals() {
    let club = Club::new().with_plan(&[2, 3]);
    let theirs = club.world.cosmos("the majority's wallet");
    club.approves(2, &club.new).ok();
    club.decides(vec![recover(&theirs)]);
    club.decides(vec![settle(None), recover(&theirs)]);
    club.approves(3, &club.new).ok();
    assert!(recovery(&club.group).unwrap().is_contested());
}

#[test]
fn a_member_calls_off_her_own_recovery_and_can_use_her_code_again() {
    let club = Club::new().with_plan(&[]);
    club.uses_code(&club.new).ok();
    club.contests().ok();
    club.uses_code(&club.old).ok();
    assert_eq!(recovery(&club.group), None);
    club.uses_code(&club.new).ok();
}

#[test]
fn the_code_can_name_the_wallet_before_it_contests() {
    let club = Club::new().with_plan(&[]);
    club.decides(vec![recover(&club.new)]);
    club.uses_code(&club.old).ok();
    club.contests().ok();
    club.all_goes_to(&club.old);
}

#[test]
fn a_thiefs_contest_does_not_lift_the_freeze_when_the_code_names_the_other_wallet() {
    let club = Club::new().with_plan(&[]);
    let laptop = club.world.cosmos("Ann's laptop");
    club.old.adds(&club.group, &laptop);
    club.decides(vec![recover(&club.new)]);
    club.contests().ok();
    club.uses_code(&laptop).ok();
    club.old.takes_back(&club.group, 1).refused(FROZEN);
}

#[test]
fn a_majority_that_ends_a_members_own_recovery_does_not_remove_her_protection() {
    let club = Club::new().with_plan(&[]);
    let theirs = club.world.cosmos("the majority's wallet");
    club.uses_code(&club.new).ok();
    club.contests().ok();
    club.decides(vec![settle(None), recover(&theirs)]);
    club.contests().ok();
    club.can_not_do(settle(Some(&theirs)), "must name");
    club.uses_code(&club.old).ok();
    club.all_goes_to(&club.old);
}

#[test]
fn a_defence_that_comes_after_the_end_of_a_recovery_starts_no_other() {
    let club = Club::new().with_plan(&[]);
    club.decides(vec![recover(&club.new)]);
    club.contests().ok();
    club.decides(vec![settle(None)]);
    club.uses_code(&club.old).refused("already the only wallet");
}

#[test]
fn a_code_that_keeps_ending_its_own_recoveries_is_suspended_until_the_plan_is_replaced() {
    let club = Club::new().with_plan(&[]);
    for _ in 0..2 {
        club.uses_code(&club.new).ok();
        club.contests().ok();
        club.uses_code(&club.old).ok();
    }
    club.uses_code(&club.new).refused("is suspended");
    let initiator = Initiator::Code;
    assert_eq!(
        keys(&club.group).unwrap().pending,
        [PendingChange::Suspended { initiator }]
    );
    let club = club.with_plan(&[]);
    club.uses_code(&club.new).ok();
}

#[test]
fn an_old_settlement_does_not_lift_a_later_freeze() {
    for has_first_recovery_ended in [true, false] {
        let club = Club::new().with_plan(&[]);
        club.decides(vec![recover(&club.world.cosmos("another phone"))]);
        let spare = club
            .group
            .passes(&club.voters(), "End it", vec![settle(None)]);
        if has_first_recovery_ended {
            club.decides(vec![settle(None)]);
        }
        club.uses_code(&club.new).ok();
        spare.executes();
        assert!(
            spare
                .view()
                .failure
                .unwrap()
                .contains("is newer than this proposal")
        );
        club.old.takes_back(&club.group, 1).refused(FROZEN);
    }
}

#[test]
fn an_old_decision_does_not_restart_a_completed_recovery() {
    let club = Club::new().with_plan(&[]);
    let stolen = club.world.cosmos("a phone that was stolen next");
    let spare = club
        .group
        .passes(&club.voters(), "Recover", vec![recover(&stolen)]);
    club.uses_code(&club.new).ok();
    club.world.advance(NOTICE);
    club.completes(&club.new).ok();
    spare.executes();
    assert_eq!(recovery(&club.group), None);
}

#[test]
fn a_dispute_that_began_under_contract_0_4_0_keeps_the_guardians_choice() {
    let club = Club::new().with_plan(&[2, 3]);
    let thief = club.world.cosmos("a thief");
    club.uses_code(&thief).ok();
    guardians_name(&club, &club.new);
    // The earlier record ends with the recovery.
    let last_field = folkmoot_wire::to_record(&recovery(&club.group), Vec::new());
    let mut records = club.world.dump().into_iter();
    let (key, record) = records
        .find(|(key, _)| key.ends_with(b"\0\x01I\0\0\0\x01"))
        .unwrap();
    let start = record
        .windows(last_field.len())
        .position(|bytes| bytes == last_field)
        .unwrap();
    club.world.app(|app| {
        app.storage_mut()
            .set(&key, &record[..start + last_field.len()])
    });
    club.uses_code(&thief).ok();
    group_upholds_the_new_phone(&club);
}

#[test]
fn a_motion_to_end_one_recovery_does_not_end_the_next() {
    let club = Club::new().with_plan(&[]);
    club.decides(vec![recover(&club.new)]);
    let opens_at = Seconds::days(60).after(club.world.now());
    let msg = ExecuteMsg::ProposeMotion {
        proposal: spec("End the recovery", vec![settle(None)]),
        meeting: MeetingSpec::new(1, SeatId(2), opens_at, opens_at + 7_200),
    };
    club.others[0].sends(&club.group, &msg).ok();
    let motion = club.group.newest();
    club.decides(vec![settle(None)]);

    club.world.advance_to(opens_at);
    club.uses_code(&club.new).ok();
    motion.is_voted(&club.others, []);
    club.world.advance_to(motion.deadline());
    motion.executes();
    assert_eq!(motion.status(), Status::ExecutionFailed);
    assert!(recovery(&club.group).is_some());
}
