//! Two officers hand over the seat of a delegate who can't, with the wait of a recovery.

use folkmoot_rules::Seconds;

use super::*;
use crate::world::roles::{release, rotating};

const BAKERY: SeatId = SeatId(4);

#[test]
fn the_successor_gets_the_seat_after_the_wait_and_without_the_offices() {
    let federation = Federation::new();
    let (group, nora) = (federation.group(), federation.person("Nora"));
    federation.officers_hand_over(MILL, &nora).ok();
    let from = federation.recovery_from(MILL).unwrap();
    assert!(from >= Seconds::days(7).after(group.world().now()) - 60);
    federation.completes(MILL, &nora).refused(&from.to_string());
    assert_eq!(group.holders(BOARD), [MILL]);

    group.world().advance_to(from);
    federation.completes(MILL, &nora).ok();
    assert_eq!((nora.seat_in(group), group.holders(BOARD)), (MILL, vec![]));
}

#[test]
fn an_ordinary_recovery_keeps_the_offices() {
    let federation = Federation::new();
    let (group, phone) = (federation.group(), federation.person("Milo's new phone"));
    federation.decides(vec![Action::RecoverSeat {
        seat: MILL,
        wallet: phone.wallet(),
    }]);
    federation
        .hands_over(&federation.tess, MILL, &federation.person("Nora"))
        .refused("has to wait");
    group
        .world()
        .advance_to(federation.recovery_from(MILL).unwrap());
    federation.completes(MILL, &phone).ok();
    assert_eq!(group.holders(BOARD), [MILL]);
}

#[test]
fn it_takes_two_people_in_office_who_name_the_same_wallet_within_a_week() {
    let federation = Federation::new();
    let (sue, tess) = (&federation.coop.sue, &federation.tess);
    let [nora, otto] = ["Nora", "Otto"].map(|name| federation.person(name));
    let approves = |officer, successor| {
        federation.hands_over(officer, MILL, successor).ok();
        assert_eq!(federation.recovery_from(MILL), None);
    };
    federation.decides(vec![appoint(1, BOARD)]);
    approves(sue, &nora);
    approves(sue, &nora);
    approves(tess, &otto);
    assert_eq!(federation.keys(MILL).unwrap().handovers.len(), 2);
    federation.coop.world.advance(Seconds::days(7));
    approves(tess, &nora);
    federation.decides(vec![release(2, TREASURER)]);
    approves(sue, &nora);
}

#[test]
fn a_volunteer_is_no_officer() {
    let rules = charter().role(role(CHAIR)).role(role(TREASURER));
    let federation = Federation::under(rules.role(rotating("host", Seconds::days(30))).spec());
    federation.group().rotates("host").ok();
    assert_eq!(federation.group().holders("host"), [MILL]);
    federation
        .hands_over(&federation.delegates[0], BAKERY, &federation.person("Nora"))
        .refused("two elected officers");
}

#[test]
fn the_delegate_can_contest_and_the_coops_settle_it() {
    for is_upheld in [true, false] {
        let federation = Federation::new();
        let (group, [milo, ..]) = (federation.group(), &federation.delegates);
        let [nora, otto] = ["Nora", "Otto"].map(|name| federation.person(name));
        federation.officers_hand_over(MILL, &nora).ok();
        assert!(federation.hands_over(milo, MILL, &otto).outcome().is_err());
        milo.sends(group, &ExecuteMsg::ContestRecovery {}).ok();
        group
            .world()
            .advance_to(federation.recovery_from(MILL).unwrap());
        federation.completes(MILL, &nora).refused("contested");
        federation
            .hands_over(&federation.tess, MILL, &otto)
            .refused("has to wait");

        let wallet = is_upheld.then(|| nora.wallet());
        federation.decides(vec![Action::SettleRecovery { seat: MILL, wallet }]);
        assert_eq!(
            federation.completes(MILL, &nora).outcome().is_ok(),
            is_upheld
        );
        assert_eq!(group.holders(BOARD).is_empty(), is_upheld);
    }
}

#[test]
fn officers_hand_over_one_seat_at_a_time_and_can_correct_the_wallet() {
    let federation = Federation::new();
    let [nora, otto, pia] = ["Nora", "Otto", "Pia"].map(|name| federation.person(name));
    federation
        .hands_over(&federation.coop.sue, BAKERY, &pia)
        .ok();
    federation.officers_hand_over(MILL, &otto).ok();
    federation
        .hands_over(&federation.tess, BAKERY, &pia)
        .refused("handover of seat 3");

    federation.officers_hand_over(MILL, &nora).ok();
    federation
        .coop
        .world
        .advance_to(federation.recovery_from(MILL).unwrap());
    assert!(federation.completes(MILL, &otto).outcome().is_err());
    federation.completes(MILL, &nora).ok();
    federation.officers_hand_over(BAKERY, &pia).ok();
    assert!(federation.recovery_from(BAKERY).is_some());
}
