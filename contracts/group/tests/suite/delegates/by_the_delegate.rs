//! A delegate hands her seat to her successor with one message.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{Covers, Delegating, ElectorateKind};
use folkmoot_group::msg::RecoveryPlan;
use folkmoot_rules::{Choice, Rule, Seconds};

use super::*;
use crate::world::actions;

#[test]
fn the_coop_keeps_its_seat_and_its_vote_on_open_proposals() {
    let federation = Federation::new();
    let (group, [milo, dana, _]) = (federation.group(), &federation.delegates);
    let (before, nora) = (group.seat(MILL), federation.person("Nora"));
    let voted = dana.proposes(group, "A fair", vec![]);
    milo.votes(&voted, Choice::No);
    let open = dana.proposes(group, "A stall", vec![]);

    federation.hands_over(milo, MILL, &nora).ok();
    assert_eq!(nora.seat_in(group), MILL);
    assert_eq!(
        (group.seat(MILL).name, group.seat(MILL).revision),
        (before.name, before.revision)
    );
    assert_eq!(voted.view().tally.seats.no, 1);
    milo.tries_to_vote(&open, Choice::No).refused("no seat");
    nora.votes(&open, Choice::Yes);
}

#[test]
fn her_offices_wallets_and_recovery_plan_end() {
    let federation = Federation::new();
    let (group, [milo, ..]) = (federation.group(), &federation.delegates);
    let [phone, code, nora] = ["Phone", "Code", "Nora"].map(|name| federation.person(name));
    federation.decides(vec![Action::appoint(MILL)]);
    milo.adds(group, &phone);
    let plan = RecoveryPlan {
        guardians: vec![],
        code: Some(code.wallet()),
    };
    milo.sends(group, &ExecuteMsg::SetRecoveryPlan { plan })
        .ok();
    group.world().advance(Seconds::days(30));
    federation.hands_over(milo, MILL, &phone).refused("seat 3");

    federation.hands_over(milo, MILL, &nora).ok();
    assert!(group.holders(BOARD).is_empty());
    assert!(!federation.has_representative());
    federation.hands_over(&phone, MILL, milo).refused("no seat");
    let (seat, wallet) = (MILL, milo.wallet());
    code.sends(group, &ExecuteMsg::RecoverWithCode { seat, wallet })
        .refused("not the recovery code");
}

#[test]
fn the_votes_that_others_entrusted_to_her_end() {
    let rules = charter().role(role(CHAIR)).role(role(TREASURER));
    let federation = Federation::under(rules.delegation(Delegating::Everywhere).spec());
    let (group, [milo, dana, eve]) = (federation.group(), &federation.delegates);
    dana.delegates(group, milo);
    let (open, nora) = (
        eve.proposes(group, "A fair", vec![]),
        federation.person("Nora"),
    );
    federation.hands_over(milo, MILL, &nora).ok();
    nora.votes(&open, Choice::Yes);
    assert_eq!(
        (group.delegations(), open.carried_for(dana)),
        (vec![], None)
    );
}

#[test]
fn the_successor_has_no_vote_on_the_boards_open_proposals() {
    let federation = Federation::new();
    let (group, [milo, dana, _]) = (federation.group(), &federation.delegates);
    federation.decides(vec![appoint(4, BOARD)]);
    let rules = charter().with(|spec| *spec = group.charter().charter);
    let rules = rules.procedure(
        "board",
        Covers::Kinds(vec![ActionKind::Statement]),
        Rule::majority(),
        Seconds::days(3),
    );
    let rules = rules.electorate("board", ElectorateKind::Role(BOARD.into()));
    federation.decides(vec![actions::amend(1, rules.spec())]);
    let (open, nora) = (
        dana.proposes(group, "A fair", vec![]),
        federation.person("Nora"),
    );
    assert_eq!((open.weight_of(MILL), open.weight_of(5)), (1, 0));
    federation.hands_over(milo, MILL, &nora).ok();
    nora.tries_to_vote(&open, Choice::Yes).refused("seat 3");
}

#[test]
fn it_is_only_for_delegates_and_never_to_a_member() {
    let federation = Federation::new();
    let ([milo, dana, _], tess) = (&federation.delegates, &federation.tess);
    let nora = federation.person("Nora");
    federation.hands_over(milo, MILL, dana).refused("seat 4");
    federation.hands_over(milo, MILL, tess).refused("seat 2");
    federation
        .hands_over(tess, SeatId(2), &nora)
        .refused("not the seat of a voting delegate");
    federation
        .hands_over(dana, MILL, &nora)
        .refused("only its delegate or two elected officers");

    let club = federation.coop.world.group("Club").people([milo]).found();
    let (seat, wallet) = (SeatId(1), nora.wallet());
    milo.sends(&club, &ExecuteMsg::HandOver { seat, wallet })
        .refused("not the seat of a voting delegate");
}

#[test]
fn an_earlier_decision_still_removes_or_recovers_the_seat_but_does_not_appoint_the_successor() {
    let federation = Federation::new();
    let (group, [milo, ..]) = (federation.group(), &federation.delegates);
    let (seat, wallet) = (MILL, federation.person("Milo's new phone").wallet());
    let [appointment, recovery, removal] = [
        Action::appoint(seat),
        Action::RecoverSeat { seat, wallet },
        Action::RemoveSeat { seat },
    ]
    .map(|action| federation.passes(vec![action]));
    federation
        .hands_over(milo, MILL, &federation.person("Nora"))
        .ok();

    appointment.executes();
    assert!(!federation.has_representative());
    recovery.executes();
    assert!(federation.recovery_from(MILL).is_some());
    removal.executes();
    assert!(group.seat(MILL).left_at.is_some());
}

#[test]
fn a_stolen_wallet_can_not_redirect_the_seats_coins_at_once() {
    let federation = Federation::new();
    let (group, [milo, ..]) = (federation.group(), &federation.delegates);
    let (world, thief) = (group.world(), federation.person("Thief"));
    milo.stakes(world, group, 100);
    federation
        .hands_over(milo, MILL, &thief)
        .refused("pay-out address");

    milo.names_pay_out(group, &world.account("The Mill's account"))
        .ok();
    world.advance(Seconds::days(30));
    let before = group.pay_out(MILL);
    milo.names_pay_out(group, &thief.address).ok();
    federation.hands_over(milo, MILL, &thief).ok();
    assert_eq!(group.pay_out(MILL), before);
}
