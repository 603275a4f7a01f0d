//! Entries, payments and shares in a venture's books.

use folkmoot_api::joint_books::VentureStage;
use folkmoot_rules::{SeatId, Status};

use super::*;

const SHARES: [u128; 2] = [40_000, 20_000];

#[test]
fn the_smaller_club_gets_a_third_of_what_the_barbecue_left() {
    let venture = Venture::funded(&SHARES);
    venture.decides(vec![venture.pay_caterer(50_000)]);
    let smaller = &venture.clubs[1];
    assert_eq!(smaller.leaves(&venture.group), [(smaller.address(), 3_333)]);
    assert_eq!(balance(&venture.group), 6_667);
}

#[test]
fn a_partner_cannot_escape_a_payment_that_has_passed() {
    let venture = Venture::funded(&SHARES);
    let barbecue = venture.passes(vec![venture.pay_caterer(50_000)]);
    venture.passes(vec![venture.pay_caterer(900_000)]);
    assert_eq!(venture.clubs[1].leaves(&venture.group), []);
    assert_eq!(
        venture.refunds(&barbecue.execution().ok().events),
        [0, 3_333]
    );
    assert_eq!(balance(&venture.group), 6_667);
}

#[test]
fn joint_money_returns_only_by_an_entry_and_a_charge_leaves_approved_payments_covered() {
    let venture = Venture::funded(&SHARES);
    venture.decides(vec![venture.pay_caterer(10_000)]);
    let amount = income(10_000, "").amount;
    let cancellation = folkmoot_api::books::Cancellation::new("caterer".into(), amount, None);
    venture.decides(vec![Action::CancelPayment(cancellation.into())]);
    assert_eq!(balance(&venture.group), 50_000);

    venture.passes(vec![venture.pay_caterer(49_000)]);
    let charge = Entry {
        reversal: true,
        ..income(1_001, "Bank fee")
    };
    let enters = |club: usize, step| venture.clubs[club].enters(&venture.group, step, &charge);
    enters(0, Record).ok();
    enters(1, Confirm).refused("approved payments need this money");
}

#[test]
fn a_removed_partner_shares_the_payments_of_the_same_decision() {
    let venture = Venture::funded(&SHARES);
    let remove = Action::RemoveSeat { seat: SeatId(2) };
    let paid = venture.decides(vec![remove, venture.pay_caterer(50_000)]);
    assert_eq!(paid[1], (venture.clubs[1].address(), 3_333));
}

#[test]
fn an_entry_takes_two_partners_including_the_account_holder() {
    let venture = Venture::funded(&[0, 0, 0]);
    let tickets = income(900, "Tickets");
    let enters = |club: usize, step| venture.clubs[club].enters(&venture.group, step, &tickets);
    enters(1, Record).ok();
    enters(1, Confirm).refused("another partner");
    enters(2, Confirm).refused("holds the bank account");
    let decision = venture.passes(vec![Action::ConfirmEntry(tickets.clone().into())]);
    decision.executes();
    assert_eq!(decision.status(), Status::ExecutionFailed);
    enters(0, Confirm).ok();
    assert_eq!(balance(&venture.group), 900);
    assert_eq!(
        venture.clubs[1].leaves(&venture.group),
        [],
        "a gift is no share"
    );
    enters(1, Record).refused("is not a partner");
}

#[test]
fn a_request_takes_no_money_and_caps_what_a_partner_can_put_in() {
    let venture = Venture::funded(&SHARES);
    let shares = venture.terms(&venture.books().split(10_000)).shares;
    venture.decides(vec![Action::RequestShares {
        denom: USD.into(),
        shares,
    }]);
    let smaller = &venture.clubs[1];
    assert_eq!(balance(&smaller.group), 80_000);
    let too_much = vec![pay_share(&venture.group, 3_334)];
    smaller.group.can_not_do(
        &smaller.everybody(),
        too_much,
        "has asked for 3333books~USD",
    );
    smaller.decides(vec![pay_share(&venture.group, 3_333)]);
    venture.confirms_shares();
    assert_eq!(venture.books().partners[1].paid_in.u128(), 23_333);
}

#[test]
fn closing_shares_out_every_cent() {
    let venture = Venture::funded(&[100, 100, 100]);
    venture.decides(vec![venture.pay_caterer(200)]);
    let paid = venture.decides(vec![Action::CloseVenture {}]);
    assert_eq!(
        paid.iter().map(|(_, cents)| *cents).collect::<Vec<_>>(),
        [34, 33, 33]
    );
    assert_eq!(venture.books().stage, VentureStage::Closed {});
    assert!(venture.partners().is_empty());
}

#[test]
fn after_the_end_date_the_partners_get_the_money_and_not_the_heir() {
    let world = World::new();
    let sunset = Seconds::days(200).after(world.now());
    let rules = joint_charter().with(|charter| {
        charter.sunset = Some(sunset);
        charter.heir = Some(world.account("heir").into());
    });
    let venture = Venture::between(Venture::clubs(&world, 2), &SHARES, &rules).agreed(&SHARES);
    venture.confirms_shares();
    world.advance_to(sunset);
    let events = venture
        .anybody_sends(&ExecuteMsg::WindUp { denoms: vec![] })
        .ok()
        .events;
    let owners = venture.clubs.iter().map(Club::address);
    assert_eq!(payments(&events), owners.zip(SHARES).collect::<Vec<_>>());
}

#[test]
fn an_account_holder_that_leaves_hands_the_money_over_to_a_sole_partner() {
    let venture = Venture::funded(&SHARES);
    venture.clubs[0].leaves(&venture.group);
    let sole = &venture.clubs[1];
    assert_eq!(venture.books().account_holder, sole.address());
    let handover = venture.books().handovers.remove(0).entry;
    assert_eq!(handover.amount, coin(20_000, USD));
    venture.clubs[0]
        .enters(&venture.group, AcceptHandover, &handover)
        .refused("no such entry");
    sole.enters(&venture.group, AcceptHandover, &handover).ok();
    assert_eq!(venture.books().handovers, []);

    let tickets = income(900, "Tickets");
    sole.enters(&venture.group, Record, &tickets).ok();
    sole.enters(&venture.group, Confirm, &tickets)
        .refused("another partner");
    venture.decides(vec![Action::ConfirmEntry(tickets.into())]);
    assert_eq!(balance(&venture.group), 20_900);
}

#[test]
fn a_share_in_transit_goes_back_to_a_partner_that_left() {
    for step in [Confirm, Discard] {
        let venture = Venture::forming(&SHARES).agreed(&SHARES);
        let share = venture.books().due.remove(1).entry;
        let leaver = &venture.clubs[1];
        leaver.enters(&venture.group, Record, &share).ok();
        assert_eq!(leaver.leaves(&venture.group), []);
        let paid = payments(
            &venture.clubs[0]
                .enters(&venture.group, step, &share)
                .ok()
                .events,
        );
        let owed: u128 = paid.iter().map(|(_, cents)| cents).sum();
        assert_eq!(owed, if step == Confirm { 20_000 } else { 0 });
        assert_eq!(balance(&leaver.group) + owed, OPENING_BALANCE);
    }
}

#[test]
fn the_account_holder_keeps_a_federations_books_for_its_venture() {
    let venture = Venture::funded(&SHARES);
    let federation = venture.pays_into_a_federation(500);
    assert_eq!([&venture.group, &federation].map(balance), [59_500, 500]);
}
