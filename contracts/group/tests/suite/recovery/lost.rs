//! A member has lost her key, and everybody means well.

use cosmwasm_std::{coin, from_json};
use folkmoot_group::charter::Basis;
use folkmoot_group::msg::{Hindrance, Initiator, Warning};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::Rule;

use super::*;
use crate::world::orders::{KINDS, Key, Kind};
use crate::world::{DENOM, spec};

#[test]
fn a_decision_gives_a_new_wallet_and_stake_role_and_delegations_stay() {
    let club = Club::new();
    let Club {
        world,
        group,
        old,
        new,
        ..
    } = &club;
    club.decides(vec![appoint(1, "chair")]);
    old.delegates(group, &club.others[0]);
    club.others[3].delegates(group, old);
    let before = (group.seat(1), group.delegations());
    club.decides(vec![recover(new)]);
    let from = recovery(group).unwrap().from;
    world.advance_to(from - 1);
    club.completes(new)
        .refused("the notice of the recovery ends at");
    world.advance_to(from);
    club.completes(&club.others[0])
        .refused("is not the new wallet");
    club.completes(new).ok();
    let mut expected = before;
    expected.0.holder = new.seat().holder;
    assert_eq!((group.seat(1), group.delegations()), expected);
    assert_eq!(group.holders("chair"), [ANN]);
    old.leaves(group).refused("holds no seat");
    club.all_goes_to(new);
}

#[test]
fn the_notice_is_the_key_notice_but_at_least_a_week() {
    for (key_notice, days) in [(0, 7), (30, 30)] {
        let world = World::new();
        let [ann, ben, cleo, new] = ["Ann", "Ben", "Cleo", "new"].map(|name| world.cosmos(name));
        let rules = charter().with(|charter| charter.key_notice = Seconds::days(key_notice));
        let group = world
            .group("Trio")
            .people([&ann, &ben, &cleo])
            .charter(&rules)
            .found();
        let decision = group.passes(&[&ben, &cleo], "Recover", vec![recover(&new)]);
        let now = world.now();
        world.in_one_block(|| decision.executes());
        assert_eq!((recovery(&group).unwrap().from - now) / 86_400, days);
    }
}

#[test]
fn recovery_keeps_a_weight_that_is_based_on_contributions() {
    let world = World::new();
    let [ann, ben, cleo, new] = ["Ann", "Ben", "Cleo", "new"].map(|name| world.cosmos(name));
    let rules = charter()
        .weighting(Basis::ByContribution, None)
        .with(|charter| charter.contribution_denom = Some(DENOM.into()));
    let group = &world
        .group("Partners")
        .people([&ann, &ben, &cleo])
        .charter(&rules)
        .found();
    for (member, amount) in [(&ann, 4_000), (&ben, 3_000), (&cleo, 3_000)] {
        member.stakes(&world, group, amount);
        member.pledges(group, amount).ok();
    }
    let cycle = open_cycle(world.now() + Seconds::days(360).0);
    group.decides(&[&ben, &cleo], "A year", vec![cycle]);
    group.decides(&[&ben, &cleo], "Recover", vec![recover(&new)]);
    world.advance(NOTICE);
    new.sends(group, &ExecuteMsg::CompleteRecovery { seat: ANN })
        .ok();
    assert_eq!(group.seat(1).weight, 4_000);
}

#[test]
fn two_of_the_charters_guardians_recover_a_seat() {
    let club = Club::new().with_charter_guardians();
    for _ in 0..2 {
        club.approves(2, &club.new).ok();
        assert_eq!(recovery(&club.group), None);
    }
    club.approves(3, &club.new).ok();
    assert_eq!(
        recovery(&club.group).unwrap().initiator,
        Initiator::CharterGuardians
    );
    club.world.advance(NOTICE);
    club.completes(&club.new).ok();
    club.all_goes_to(&club.new);
}

#[test]
fn a_members_own_guardians_replace_the_charters() {
    let club = Club::new().with_charter_guardians().with_plan(&[4, 5]);
    for guardian in [2, 3, 4] {
        club.approves(guardian, &club.new).ok();
    }
    assert_eq!(recovery(&club.group), None);
    club.approves(5, &club.new).ok();
    assert_eq!(
        recovery(&club.group).unwrap().initiator,
        Initiator::OwnGuardians
    );
}

#[test]
fn a_plan_is_checked() {
    let club = Club::new();
    let Club { group, old, .. } = &club;
    let eleven: Vec<u32> = (2..13).collect();
    for (guardians, reason) in [
        (&[2][..], "no guardians or 2 to 10, not 1"),
        (&eleven, "no guardians or 2 to 10, not 11"),
        (&[1, 2], "seat 1 can't be a guardian"),
        (&[2, 2], "seat 2 can't be a guardian"),
        (&[2, 9], "there is no seat 9"),
    ] {
        old.sends(group, &plan(guardians, None)).refused(reason);
    }
    old.sends(group, &plan(&[], Some(old)))
        .refused("already holds seat 1");
}

/// No account takes part: the member, her code and her new key only sign orders.
#[test]
fn a_code_of_any_kind_recovers_a_seat_by_orders_and_can_do_nothing_else() {
    for kind in KINDS {
        let world = World::new();
        let [lost, new] = ["lost", "new"].map(|name| Key::new(Kind::Passkey, name));
        let code = Key::new(kind, "code");
        let group = world.group("One").seats([lost.seat()]).found();
        let plan = RecoveryPlan {
            guardians: vec![],
            code: Some(code.wallet()),
        };
        group.by_order(&lost, 1, ExecuteMsg::SetRecoveryPlan { plan });
        let (seat, wallet) = (ANN, new.wallet());
        let begin = ExecuteMsg::RecoverWithCode { seat, wallet };
        let signed = |number, act: &ExecuteMsg, key: &Key| {
            group.order(1, number, act.clone()).signed_by(&[key])
        };
        group.refuses_order(signed(2, &begin, &code), "is not the recovery code");
        world.advance(NOTICE);
        group.refuses_order(signed(2, &begin, &new), "is not the recovery code");
        let mut forged = signed(2, &begin, &Key::new(kind, "a stranger"));
        forged.signatures[0].wallet = code.wallet();
        group.refuses_order(forged, "does not match");
        let amount = coin(1, DENOM);
        for act in [
            ExecuteMsg::Leave {},
            ExecuteMsg::TakeStake { amount },
            ExecuteMsg::ContestRecovery {},
        ] {
            group.refuses_order(signed(2, &act, &code), code.wallet().key());
        }
        assert_eq!(group.carry_orders(vec![signed(2, &begin, &code)]), []);
        world.advance(NOTICE);
        let complete = ExecuteMsg::CompleteRecovery { seat };
        group.refuses_order(signed(3, &complete, &code), "is not the new wallet");
        assert_eq!(group.carry_orders(vec![signed(3, &complete, &new)]), []);
        assert_eq!(group.seat(1).holder, Holder::person(vec![new.wallet()]));
        group.refuses_order(signed(4, &begin, &code), "is not the recovery code");
    }
}

fn partners() -> (World, Group, [Person; 3]) {
    let world = World::new();
    let people = ["Ann", "Ben", "Ann's new phone"].map(|name| world.cosmos(name));
    let rules = charter().decides(Rule::majority_of_all(), NOTICE);
    let group = world
        .group("Partners")
        .people(&people[..2])
        .charter(&rules)
        .found();
    people[0].stakes(&world, &group, 500);
    (world, group, people)
}

#[test]
fn one_of_two_partners_recovers_the_other_after_90_days() {
    let (world, group, [_, ben, new]) = &partners();
    let complete = ExecuteMsg::CompleteRecovery { seat: ANN };
    ben.sends(group, &approve(new)).ok();
    world.advance(Seconds::days(89));
    new.sends(group, &complete)
        .refused("the notice of the recovery ends at");
    world.advance(Seconds::days(1));
    new.sends(group, &complete).ok();
    group.decides(&[ben, new], "We can decide again", vec![]);
    assert_eq!(group.free_and_pledged(1), (500, 0));
}

#[test]
fn a_partner_can_neither_freeze_nor_take_the_seat_of_one_who_answers() {
    let (world, group, [ann, ben, accomplice]) = &partners();
    ben.sends(group, &approve(accomplice)).ok();
    ann.takes_back(group, 100).ok();
    ann.sends(group, &ExecuteMsg::ContestRecovery {}).ok();
    world.advance(Seconds::days(90));
    let complete = ExecuteMsg::CompleteRecovery { seat: ANN };
    accomplice
        .sends(group, &complete)
        .refused("no recovery of seat 1");
    ann.takes_back(group, 400).ok();
}

#[test]
fn in_a_large_group_only_guardians_approve() {
    let world = World::new();
    let (members, new) = (world.crowd("member", 12), world.cosmos("new"));
    let group = world.group("Large").people(&members).found();
    members[1]
        .sends(&group, &approve(&new))
        .refused("seat 2 is not a guardian of seat 1");
}

#[test]
fn handing_over_or_removing_a_seat_warns_of_amount_and_address() {
    let club = Club::new();
    let Club {
        group, old, new, ..
    } = &club;
    let warnings = |action| -> Vec<Warning> {
        let opened = club.others[0].tries_to_propose(group, spec("Ann lost her key", vec![action]));
        opened
            .ok()
            .data
            .map(|data| from_json(data).unwrap())
            .unwrap_or_default()
    };
    for action in [hand_over(group, 1, new), Action::RemoveSeat { seat: ANN }] {
        let [warning] = &warnings(action)[..] else {
            panic!("expected one warning");
        };
        assert_eq!(warning.what, Hindrance::Stake);
        let expected = format!("owns 10000ustake, which will be paid to {}", old.address);
        assert!(warning.reason.contains(&expected), "{warning:?}");
    }
    assert_eq!(warnings(hand_over(group, 3, new)), []);
    assert_eq!(warnings(recover(new)), []);
}
