//! A partner's refund: its account, its unpaid shares, and the cap on refunds.

use folkmoot_group::books::PendingEntry;

use super::*;

fn after_the_barbecue() -> Venture {
    let venture = Venture::funded(&[40_000, 20_000]);
    venture.decides(vec![venture.pay_caterer(50_000)]);
    venture
}

#[test]
fn a_late_partner_pays_for_nothing_earlier_and_enters_the_ratio_with_its_share() {
    let mut venture = after_the_barbecue();
    venture
        .clubs
        .push(Club::new(&venture.world, "Paddlers", 2, charter().spec()));
    let paddlers = &venture.clubs[2];
    venture.decides(vec![
        actions::admit(paddlers.group.seat_spec(LEAD)),
        venture.request(2, 30_000),
    ]);
    paddlers.decides(joining(&venture.group, 30_000));
    venture.confirms_shares();
    assert_eq!(venture.parts(), [6_667, 3_333, 30_000]);
    venture.receives(&income(900, "Tickets"));
    assert_eq!(venture.closes(), [7_067, 3_533, 30_300]);
}

#[test]
fn a_top_up_credits_only_its_payer_and_later_income_fills_a_deficit_first() {
    let venture = after_the_barbecue();
    venture.tops_up(0, 20_000);
    assert_eq!(venture.parts(), [26_667, 3_333]);
    venture.decides(vec![venture.pay_caterer(24_000)]);
    assert_eq!(venture.parts(), [6_000, 0]);
    assert_eq!(venture.accounts().current.results(), [-49_333, -24_667]);
    venture.receives(&income(30_000, "Tickets"));
    assert_eq!(venture.closes(), [30_667, 5_333]);
}

#[test]
fn a_partner_that_refuses_to_pay_more_gets_none_of_the_new_money() {
    let venture = Venture::funded(&[5_000, 5_000]);
    venture.decides(vec![venture.pay_caterer(10_000)]);
    venture.tops_up(0, 1_000);
    assert_eq!(venture.loses(1), [0, 0]);
}

#[test]
fn the_first_small_share_does_not_buy_the_reserves() {
    let venture = Venture::funded(&[0, 0]);
    venture.receives(&income(5_000, "Grant"));
    venture.tops_up(1, 10);
    assert_eq!(venture.loses(1), [0, 10]);
    assert_eq!(balance(&venture.group), 5_000);
}

#[test]
fn a_leaver_that_never_paid_owes_its_part_of_the_costs() {
    let venture = Venture::forming(&[400, 400]).agreed(&[400, 400]);
    venture.receives(&venture.books().due[0].entry);
    venture.decides(vec![venture.pay_caterer(400)]);
    let events = venture.clubs[1].departure(&venture.group);
    assert_eq!(venture.debts(&events), [(1, 0, 200), (1, 1, 200)]);
    assert_eq!(venture.parts(), [0]);
}

#[test]
fn leaving_first_takes_no_cash_that_another_partner_has_not_paid() {
    let venture = Venture::forming(&[400; 3]).agreed(&[400; 3]);
    for due in venture.books().due.iter().step_by(2) {
        venture.receives(&due.entry);
    }
    venture.decides(vec![venture.pay_caterer(600)]);
    let events = venture.clubs[2].departure(&venture.group);
    assert_eq!(venture.debts(&events), [(1, 2, 100)]);
    assert_eq!(venture.refunds(&events), [0, 0, 200]);
    assert_eq!(balance(&venture.group), 100);
}

#[test]
fn a_share_can_arrive_short_or_twice_and_can_bounce() {
    let venture = Venture::forming(&[400, 200]).agreed(&[400, 200]);
    let share = venture.books().due.remove(1).entry.reference;
    let unpaid = || venture.books().unpaid(&venture.clubs[1].address()).u128();
    venture.receives(&income(150, &share));
    assert_eq!(unpaid(), 50);
    for excess in [150, 200] {
        let events = venture.receives(&income(200, &share));
        let overpaid = events
            .iter()
            .find(|event| event.ty == "wasm-share_overpaid");
        assert_eq!(cents_in(overpaid.unwrap(), "amount"), excess);
        assert_eq!((unpaid(), balance(&venture.group)), (0, 200));
    }
    venture.confirms_shares();
    venture.enters(0, Record, &charge(201, &share)).ok();
    venture
        .enters(1, Confirm, &charge(201, &share))
        .refused("only 200books~USD of this share");
    venture.enters(1, Discard, &charge(201, &share)).ok();
    venture.receives(&charge(200, &share));
    assert_eq!((unpaid(), venture.parts()), (200, vec![400, 200]));
    assert_eq!(venture.loses(1), [0, 0]);
    assert_eq!(balance(&venture.clubs[1].group), OPENING_BALANCE);
}

#[test]
fn a_removed_partner_gets_what_the_cap_withheld_when_the_others_close() {
    for (spent, refunds) in [(0, [300; 3]), (200, [200, 200, 300]), (800, [0, 0, 100])] {
        let venture = Venture::funded(&[0; 3]);
        venture.receives(&income(900, "Grant"));
        venture.tops_up(2, 60);
        assert_eq!(
            venture.by_club(&venture.decides(vec![venture.removal(2)])),
            [0, 0, 60]
        );
        if spent > 0 {
            venture.decides(vec![venture.pay_caterer(spent)]);
        }
        assert_eq!(venture.closes(), refunds);
    }
}

#[test]
fn the_last_partner_to_leave_does_not_take_a_removed_partners_claim() {
    let venture = Venture::funded(&[0; 3]);
    venture.receives(&income(900, "Grant"));
    venture.decides(vec![venture.removal(2)]);
    assert_eq!(venture.loses(1), [0; 3]);
    assert_eq!(venture.loses(0), [600, 0, 300]);
}

#[test]
fn the_partners_of_an_overseen_venture_cannot_leave_with_its_grant() {
    for heir_is_partner in [false, true] {
        let venture = Venture::funded(&[400, 200]);
        let charity = venture.world.account("a charity").to_string();
        let heir = if heir_is_partner {
            venture.clubs[0].address()
        } else {
            charity.clone()
        };
        let funders = venture.gets_overseers(Some(heir));
        venture.receives(&income(6_000, "Grant"));
        assert_eq!(venture.loses(1), [0, 200]);
        let payee = if heir_is_partner {
            funders.address()
        } else {
            charity
        };
        let last = &venture.clubs[0];
        assert_eq!(
            last.leaves(&venture.group),
            [(last.address(), 400), (payee, 6_000)]
        );
    }
}

#[test]
fn a_group_with_people_keeps_its_money_when_its_only_member_group_leaves() {
    let world = World::new();
    let people = world.crowd("member", 5);
    let everybody = Vec::from_iter(&people);
    let club = Club::new(&world, "Club", 2, charter().spec());
    let founding = world
        .group("Network")
        .charter(&joint_charter())
        .people(&people);
    let network = founding.group_seat(&club.group, LEAD).found();
    club.decides(joining(&network, 0));
    let terms = BooksTerms::new(USD, club.address(), vec![]);
    network.decides(&everybody, "Books", vec![Action::StartBooks(terms.into())]);
    let dues = income(5_000, "Dues");
    club.enters(&network, Record, &dues).ok();
    network.decides(&everybody, "Dues", vec![Action::ConfirmEntry(dues.into())]);

    assert_eq!(club.leaves(&network), []);
    assert_eq!(balance(&network), 0, "the club still has the money");
    let owed = network
        .ask::<Vec<PendingEntry>>(&QueryMsg::PendingEntries {})
        .remove(0);
    people[0]
        .sends(&network, &ExecuteMsg::ConfirmEntry(owed.entry))
        .ok();
    assert_eq!(balance(&network), 5_000);
    people[0]
        .sends(&network, &ExecuteMsg::RecordEntry(income(1, "More dues")))
        .ok();
}
