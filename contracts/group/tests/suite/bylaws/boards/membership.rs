//! A board can't choose its own voters.

use folkmoot_api::meetings::MeetingSpec;
use folkmoot_group::invitation::BatchSpec;

use super::*;

pub(super) fn invite(count: u32) -> Action {
    Action::Invite(BatchSpec {
        count,
        inviter: SeatId(8),
        voting: true,
        list: [1; 32].into(),
    })
}

#[test]
fn packing_the_membership_stops_at_the_yearly_number() {
    let coop = Coop::with_board();
    coop.decides(coop.suspension(6));
    coop.board_cannot(invite(3), "2 left, not 3");
    let late = coop.board_passes(vec![coop.admission("Friend")]);
    coop.board_decides(invite(2));
    fails(&late, "0 left, not 1");
    let restoring = coop.seat_change(6, None, Some(Standing::Core));
    coop.board_cannot(restoring.clone(), "0 left, not 1");

    coop.world.advance(YEAR);
    coop.board_decides(restoring);
    assert_eq!(coop.group.seat(6).standing, Standing::Core);
}

#[test]
fn expelling_and_suspending_share_a_yearly_number_of_their_own() {
    let coop = Coop::with_board();
    coop.board_decides(remove(1));
    coop.board_decides(coop.suspension(2));
    assert!(!coop.includes(coop.member(1)));
    coop.board_cannot(remove(3), "0 left, not 1");
    coop.board_decides(invite(2));
}

#[test]
fn the_board_removes_no_teller_and_no_holder_of_a_role() {
    let coop = Coop::with_board();
    let earlier = coop.board_passes(vec![remove(4)]);
    coop.decides(appoint_tellers(1..=3, 2));
    coop.decides(appoint(4, "treasurer"));
    coop.decides(Action::appoint(5));
    for seat in [1, 4, 5, 7] {
        coop.board_cannot(remove(seat), "has a role or is a teller");
        coop.board_cannot(coop.suspension(seat), "has a role or is a teller");
    }
    coop.world.advance(WEEK);
    fails(&earlier, "has a role");
}

#[test]
fn the_board_hands_no_seat_or_weight_to_a_friend() {
    let coop = Coop::with_board();
    let friend = coop.world.cosmos("Friend");
    for action in [
        coop.seat_change(1, Some(&friend), Some(Standing::Core)),
        Action::RecoverSeat {
            seat: SeatId(1),
            wallet: friend.wallet(),
        },
        Action::SettleRecovery {
            seat: SeatId(1),
            wallet: Some(friend.wallet()),
        },
        actions::admit(friend.seat_weighing(1_000)),
    ] {
        coop.board_cannot(action, "doesn't cover");
    }
}

#[test]
fn the_board_cannot_end_elections_by_admitting_a_group() {
    let coop = Coop::with_board();
    let front = coop.world.group("Front").people([coop.member(8)]).found();
    coop.board_cannot(
        actions::admit(front.seat_spec(Seconds::days(1))),
        "first member group",
    );
}

#[test]
fn the_board_cannot_change_the_voters_of_a_recall() {
    let coop = Coop::with_board();
    coop.decides(coop.editing(|rules| rules.rules[1].round.period = MONTH));
    let recall = coop.proposes(vec![release(7, BOARD)]);
    let expulsion = coop.board_passes(vec![remove(1)]);
    coop.board_decides(coop.admission("Friend"));
    coop.board_decides(coop.suspension(2));
    assert!(matches!(expulsion.status(), Status::Delayed { until } if until >= recall.deadline()));
    assert_eq!(recall.weight_of(10), 0);

    assert_eq!(coop.splits(&recall, 6, 3), Status::Passed);
    takes_effect(&recall);
    coop.world.advance(Seconds::days(1));
    fails(&expulsion, "changed the office");
}

/// Proposes a recall for a meeting in some days.
fn recall_motion(coop: &Coop, days: u64) -> Proposal {
    let opens_at = coop.world.now() + days * 86_400;
    let meeting = MeetingSpec::new(1, SeatId(1), opens_at, opens_at + 3_600);
    let proposal = spec("Recall", vec![release(7, BOARD)]);
    let motion = ExecuteMsg::ProposeMotion { proposal, meeting };
    coop.member(1).sends(&coop.group, &motion).ok();
    coop.group.newest()
}

fn withdraw(coop: &Coop, motion: &Proposal) {
    let proposal = motion.id;
    coop.member(1)
        .sends(&coop.group, &ExecuteMsg::Withdraw { proposal })
        .ok();
}

#[test]
fn a_withdrawn_recall_delays_no_expulsion() {
    let coop = Coop::with_board();
    let recall = recall_motion(&coop, 110);
    let earlier = coop.board_passes(vec![remove(2)]);
    withdraw(&coop, &recall);
    let later = coop.board_passes(vec![remove(3)]);
    earlier.execution().refused("until");
    coop.world.advance(WEEK);
    takes_effect(&earlier);
    takes_effect(&later);
}

#[test]
fn an_expulsion_waits_until_the_last_recall_is_called_off() {
    let coop = Coop::with_board();
    let [first, second] = [110, 90].map(|days| recall_motion(&coop, days));
    let expulsion = coop.board_passes(vec![remove(2)]);
    withdraw(&coop, &first);
    let until = second.deadline();
    assert_eq!(expulsion.status(), Status::Delayed { until });

    coop.world.advance(Seconds::days(80));
    let cancel = ExecuteMsg::CancelMotions {
        motions: vec![second.id],
    };
    coop.member(1).sends(&coop.group, &cancel).ok();
    takes_effect(&expulsion);
}

#[test]
fn withdrawing_a_recall_does_not_cut_an_appeal_short() {
    let coop = Coop::with_board();
    let recall = recall_motion(&coop, 110);
    let expulsion = coop.board_passes(vec![remove(2)]);
    coop.world.advance(MONTH);
    let until = coop.proposes(vec![rescind(&expulsion)]).deadline();
    withdraw(&coop, &recall);
    assert_eq!(expulsion.status(), Status::Delayed { until });
}

#[test]
fn a_flood_of_sham_recalls_hides_no_real_one() {
    let coop = Coop::with_board();
    let shams = [110; 12].map(|days| recall_motion(&coop, days));
    let real = recall_motion(&coop, 100);
    for sham in &shams {
        withdraw(&coop, sham);
    }
    let expulsion = coop.board_passes(vec![remove(2)]);
    assert!(matches!(expulsion.status(), Status::Delayed { until } if until >= real.deadline()));
}
