//! A wallet's pending changes end when the wallet is removed, and the member can see them until then.

use folkmoot_group::charter::Delegating;
use folkmoot_group::msg::{ExecuteMsg, PendingChange};
use folkmoot_rules::Seconds;

use crate::recovery::{keys, plan};
use crate::world::{Group, Person, World, charter};

const WEEK: Seconds = Seconds::days(7);

/// Seat 1 has the first three wallets, and Ben has seat 2.
fn group() -> (World, Group, [Person; 5]) {
    let world = World::new();
    let people = ["Ann", "stolen", "tablet", "Ben", "thief"].map(|name| world.cosmos(name));
    let [ann, stolen, tablet, ben, _] = &people;
    let seats = [ann.seat_with(&[stolen, tablet]), ben.seat()];
    let rules = charter().delegation(Delegating::InVotes);
    let group = world.group("Two").seats(seats).charter(&rules).found();
    (world, group, people)
}

fn add(wallet: &Person) -> ExecuteMsg {
    let wallet = wallet.wallet();
    ExecuteMsg::AddWallet { wallet }
}

fn remove(wallet: &Person) -> ExecuteMsg {
    let wallet = wallet.wallet();
    ExecuteMsg::DropWallet { wallet }
}

#[test]
fn removing_a_wallet_cancels_the_changes_that_it_started() {
    let (world, group, [ann, stolen, tablet, ben, thief]) = &group();
    ann.stakes(world, group, 10_000);
    stolen.sends(group, &add(thief)).ok();
    stolen.names_pay_out(group, &thief.address).ok();
    stolen.sends(group, &plan(&[], Some(thief))).ok();
    stolen.sends(group, &remove(tablet)).ok();
    stolen.delegates(group, ben);
    stolen.pledges(group, 10_000).ok();
    assert!(matches!(
        keys(group).unwrap().pending[..],
        [
            PendingChange::Offer { .. },
            PendingChange::PayOut { .. },
            PendingChange::Plan { .. }
        ]
    ));
    ann.sends(group, &remove(stolen)).ok();
    thief.confirms(group, 1).refused("has not offered");
    assert_eq!(group.free_and_pledged(1), (10_000, 0));
    world.advance(WEEK);
    assert_eq!(group.seat(1).holder, ann.seat_with(&[tablet]).holder);
    assert_eq!(group.delegations(), []);
    assert!(keys(group).unwrap().plan.is_empty());
    ann.takes_back(group, 10_000).ok();
    assert_eq!(ann.balance(), 10_000);
}

#[test]
fn a_wallet_cannot_start_changes_while_its_removal_is_announced() {
    let (world, group, [ann, stolen, tablet, ben, thief]) = &group();
    ann.sends(group, &remove(stolen)).ok();
    world.advance(Seconds::days(6));
    let name_pay_out = ExecuteMsg::NamePayOut {
        address: thief.address.to_string(),
    };
    let delegate = ExecuteMsg::Delegate {
        to: Some(ben.seat_in(group)),
        procedures: vec![],
        until: world.now() + WEEK.0,
    };
    for msg in [
        add(thief),
        name_pay_out,
        plan(&[], Some(thief)),
        remove(tablet),
        delegate,
    ] {
        stolen.sends(group, &msg).refused("is being removed");
    }
    ann.stakes(world, group, 10_000);
    stolen.pledges(group, 1).refused("is being removed");
}

#[test]
fn removing_a_wallet_keeps_the_changes_that_other_wallets_started() {
    let (world, group, [ann, stolen, _, ben, _]) = &group();
    let laptop = world.cosmos("laptop");
    ann.sends(group, &add(&laptop)).ok();
    ann.names_pay_out(group, &laptop.address).ok();
    ann.delegates(group, ben);
    ann.stakes(world, group, 10_000);
    stolen.pledges(group, 10_000).ok();
    ann.pledges(group, 6_000).ok();
    ann.sends(group, &remove(stolen)).ok();
    laptop.confirms(group, 1).ok();
    world.advance(WEEK);
    assert_eq!(group.pay_out(1).address, Some(laptop.address.to_string()));
    assert_eq!(group.delegations(), [(1, 2)]);
    assert_eq!(group.free_and_pledged(1), (10_000, 6_000));
}

#[test]
fn an_offer_expires_after_a_week_and_can_be_renewed() {
    let (world, group, [ann, ..]) = &group();
    let laptop = world.cosmos("laptop");
    ann.sends(group, &add(&laptop)).ok();
    world.advance(WEEK);
    assert_eq!(group.seat(1).offered, []);
    laptop.confirms(group, 1).refused("has not offered");
    ann.adds(group, &laptop);
}

#[test]
fn any_wallet_cancels_a_change_of_the_plan() {
    let (world, group, [ann, stolen, _, _, thief]) = &group();
    let keep = ExecuteMsg::KeepRecoveryPlan {};
    stolen.sends(group, &plan(&[], Some(thief))).ok();
    ann.sends(group, &keep).ok();
    ann.sends(group, &keep)
        .refused("no change of the recovery plan");
    world.advance(WEEK);
    assert!(keys(group).unwrap().plan.is_empty());
}
