//! Strangers' gifts can't hide anything. Any list that anybody can grow is paginated, and the group's own denominations
//! come first.

use cosmwasm_std::{Coin, coin};
use folkmoot_group::msg::{Claimant, ExecuteMsg, QueryMsg, TreasurySum, TreasuryView};
use folkmoot_rules::SeatId;

use crate::world::{Attempt, DENOM, Group, Trio, World, actions, money};

/// Gives the group a hundred unknown denominations.
fn dust(world: &World, group: &Group, name: &str) {
    let outsider = world.account("an outsider");
    let dust: Vec<Coin> = (0..100)
        .map(|number| coin(1, format!("{name}{number:03}")))
        .collect();
    world.mint_coins(&outsider, dust.clone());
    let gift = ExecuteMsg::Contribute {};
    let sent = world.attempt_raw(&outsider, &group.address, &gift, &dust);
    sent.ok();
}

const MADE: &str = "factory/wasm1outsider/";

fn treasury(group: &Group) -> TreasuryView {
    group.ask(&QueryMsg::Treasury {})
}

fn denoms(view: &TreasuryView) -> Vec<&str> {
    let sums = view.sums.iter();
    sums.map(|sum| sum.balance.denom.as_str()).collect()
}

/// This holds whether the dust arrives before or after, and whatever it is called.
#[test]
fn dust_from_strangers_does_not_hide_the_groups_balance() {
    for (name, first) in [(MADE, true), (MADE, false), ("aaa", false)] {
        let Trio { world, group, .. } = Trio::new();
        if first {
            dust(&world, &group, name);
        }
        group.receives(1_000);
        dust(&world, &group, name);
        assert_eq!(group.funds().common, 1_000, "{name}");
        let view = treasury(&group);
        assert_eq!(view.sums.len(), 100);
        assert!(view.more);
        assert!(denoms(&view).contains(&DENOM));
    }
}

/// Denominations that a seat staked or gave, a decision moved or the charter names come before strangers' gifts.
#[test]
fn known_denominations_are_listed_before_those_from_strangers() {
    let rules = crate::world::charter()
        .with(|charter| charter.contribution_denom = Some("ibc/named".into()));
    let trio = Trio::with(&rules);
    let Trio {
        world, group, ann, ..
    } = &trio;
    dust(world, group, "aaa");
    dust(world, group, MADE);
    let known = ["ibc/decided", "ibc/given", "ibc/named", "ibc/staked"];
    let all = known.map(|denom| coin(9, denom));
    let [decided, given, named, staked] = all.clone();
    world.mint_coins(&ann.address, vec![given.clone()]);
    let gift = ExecuteMsg::Contribute {};
    let sent = world.attempt_raw(&ann.address, &group.address, &gift, &[given]);
    sent.ok();
    ann.tries_to_stake(world, group, &[staked]).ok();
    // These two denominations arrive without a message.
    world.mint_coins(&group.address, vec![decided, named]);
    let payee = world.account("payee");
    let pays = folkmoot_group::action::Action::Spend {
        to: payee.to_string(),
        amount: vec![coin(2, "ibc/decided")],
        cycle: None,
    };
    group.decides(&trio.everybody(), "Pay", vec![pays]);
    let view = treasury(group);
    let shown = denoms(&view);
    let mut first = shown.get(..4).unwrap().to_vec();
    first.sort_unstable();
    assert_eq!(first, known);
    // The rest can be read to the end.
    let mut gifts = 0;
    let mut start_after = None;
    loop {
        let page: Vec<TreasurySum> = group.ask(&QueryMsg::Gifts {
            start_after,
            limit: Some(30),
        });
        gifts += page.len();
        start_after = page.last().map(|sum| sum.balance.denom.clone());
        if page.len() < 30 {
            break;
        }
    }
    assert_eq!(gifts, 200);
    let sums = |start_after: Option<&str>, limit| {
        let start_after = start_after.map(Into::into);
        let sums: Vec<TreasurySum> = group.ask(&QueryMsg::Sums { start_after, limit });
        let denoms = sums.into_iter().map(|sum| sum.balance.denom);
        denoms.collect::<Vec<_>>()
    };
    assert_eq!(sums(None, Some(2)), ["ibc/decided", "ibc/given"]);
    assert_eq!(sums(Some("ibc/given"), None), ["ibc/staked"]);
}

/// Once a decision moves a stranger's denomination, it is known, and isn't listed twice.
#[test]
fn a_strangers_denomination_becomes_known_once_it_is_spent() {
    let trio = Trio::new();
    let Trio { world, group, .. } = &trio;
    group.receives(1_000);
    let gifts = |group: &Group| {
        let gifts: Vec<TreasurySum> = group.ask(&QueryMsg::Gifts {
            start_after: None,
            limit: None,
        });
        gifts.len()
    };
    assert_eq!(gifts(group), 1);
    let payee = world.account("payee");
    group.decides(&trio.everybody(), "Pay", vec![actions::spend(&payee, 400)]);
    assert_eq!(gifts(group), 0);
    assert_eq!(group.treasury(), (600, 1_000, 400));
}

/// Winding up takes the treasury's first page by default, and other denominations by name. Dust can't block it.
#[test]
fn dust_cannot_block_winding_up() {
    let trio = Trio::new();
    let Trio {
        world, group, ann, ..
    } = &trio;
    group.receives(1_000);
    dust(world, group, MADE);
    dust(world, group, "aaa");
    let outsider = world.account("an outsider");
    let flood = Coin::new(cosmwasm_std::Uint256::MAX, "a flood");
    world.mint_coins(&outsider, vec![flood.clone()]);
    let gift = ExecuteMsg::Contribute {};
    let sent = world.attempt_raw(&outsider, &group.address, &gift, &[flood]);
    sent.ok();
    for person in trio.everybody() {
        person.leaves(group).ok();
    }
    ann.sends(group, &ExecuteMsg::WindUp { denoms: vec![] })
        .ok();
    let heir = Claimant::Address(world.account("founder of Trio").to_string());
    assert_eq!(group.due_to(&heir), 1_000);
    // Denominations that anybody bequeaths by name are still listed after the known ones.
    let names: Vec<String> = (70..100)
        .map(|number| format!("{MADE}{number:03}"))
        .collect();
    world.mint_coins(&group.address, money(5));
    ann.sends(group, &ExecuteMsg::WindUp { denoms: names }).ok();
    assert!(denoms(&treasury(group)).contains(&DENOM));
    ann.sends(
        group,
        &ExecuteMsg::WindUp {
            denoms: vec![DENOM.into()],
        },
    )
    .ok();
    group.pays(world, &heir).ok();
    assert_eq!(world.balance(&world.account("founder of Trio")), 1_005);
}

/// Stakes an unknown denomination for a seat.
fn stakes_dust(world: &World, group: &Group, seat: u32, number: usize) -> Attempt {
    let outsider = world.account("an outsider");
    let dust = vec![coin(1, format!("{MADE}{number:03}"))];
    world.mint_coins(&outsider, dust.clone());
    let stake = ExecuteMsg::StakeFor { seat: SeatId(seat) };
    world.attempt_raw(&outsider, &group.address, &stake, &dust)
}

/// Strangers can't promote a denomination by staking it for members, even once those withdraw it or leave.
#[test]
fn staked_dust_does_not_hide_the_groups_balance() {
    let world = World::new().without_dumps();
    let people = world.crowd("member", 21);
    let group = world.group("Many").people(&people).found();
    group.receives(1_000);
    for number in 0..105 {
        let seat = u32::try_from(number / 5 + 1).unwrap();
        stakes_dust(&world, &group, seat, number).ok();
    }
    assert_eq!(group.funds().common, 1_000);
    for person in people.iter().skip(1) {
        person.leaves(&group).ok();
    }
    assert_eq!(group.funds().common, 1_000);
    assert!(treasury(&group).more);
}

/// A member who can't send coins relies on others to stake for them, so strangers must not be able to fill the slots
/// first.
#[test]
fn staked_dust_cannot_block_a_stake_in_the_groups_own_denomination() {
    let Trio {
        world, group, ann, ..
    } = Trio::new();
    for number in 0..5 {
        stakes_dust(&world, &group, 3, number).ok();
    }
    stakes_dust(&world, &group, 3, 5).refused("at most 5 denominations");
    let stake = || {
        world.mint(&ann.address, 7);
        let stake = ExecuteMsg::StakeFor { seat: SeatId(3) };
        world.attempt_raw(&ann.address, &group.address, &stake, &money(7))
    };
    stake().refused("at most 5 denominations");
    ann.gives(&group, 1);
    stake().ok();
    assert_eq!(group.free_and_pledged(3), (7, 0));
}
