//! Leaving and closing while an entry, a payment or a handover is waiting.

use folkmoot_group::action::Ground;
use folkmoot_rules::Status;

use super::*;
use crate::world::houses::veto;
use crate::world::spec;

#[test]
fn a_refund_includes_the_entries_that_were_waiting_and_no_later_ones() {
    let venture = Venture::funded(&[400, 200]);
    let tickets = income(300, "Tickets");
    let fee = charge(3, "Bank fee");
    venture.enters(1, Record, &tickets).ok();
    venture.enters(0, Record, &fee).ok();
    assert_eq!(venture.loses(1), [0, 0]);
    venture.cannot(Action::ConfirmEntry(fee.clone().into()), "another partner");
    venture.cannot(venture.pay_caterer(398), "without refunds");
    venture.enters(0, Record, &income(900, "Later")).ok();
    venture
        .enters(1, Discard, &income(900, "Later"))
        .refused("is not a partner");
    venture.enters(1, Confirm, &fee).ok();
    assert_eq!(
        venture.refunds(&venture.enters(0, Confirm, &tickets).ok().events),
        [0, 299]
    );
}

#[test]
fn after_30_days_only_the_income_that_the_holder_recorded_counts() {
    let venture = Venture::funded(&[400, 200]);
    venture.enters(0, Record, &income(30, "Raffle")).ok();
    venture.enters(0, Record, &charge(600, "Everything")).ok();
    venture.enters(1, Record, &income(9_000, "Wishful")).ok();
    assert_eq!(venture.closes(), [0, 0]);
    assert!(venture.waits(29).is_empty());
    assert!(
        venture
            .anybody_sends(&venture.next_step().unwrap().message)
            .outcome()
            .is_err()
    );
    assert_eq!(venture.refunds(&venture.waits(1)), [420, 210]);
}

#[test]
fn a_handover_includes_waiting_income_and_cannot_be_spent_until_it_arrives() {
    let venture = Venture::funded(&[400, 200]);
    let tickets = income(900, "Tickets");
    venture.enters(0, Record, &tickets).ok();
    venture.loses(0);
    venture
        .enters(1, Record, &income(1, "More"))
        .refused("account holder has left");
    venture.cannot(venture.pay_caterer(150), "account holder has left");
    assert_eq!(
        venture.refunds(&venture.enters(1, Confirm, &tickets).ok().events),
        [1_000, 0]
    );
    let handover = venture.books().handovers.remove(0).entry;
    assert_eq!(units(&handover.amount), 500);
    venture
        .enters(1, AcceptHandover, &income(501, &handover.reference))
        .refused("no such entry");
    venture
        .enters(1, AcceptHandover, &income(100, &handover.reference))
        .ok();
    venture.cannot(venture.pay_caterer(101), "without refunds and handovers");
    venture.decides(vec![venture.pay_caterer(100)]);
}

#[test]
fn a_new_account_holder_pays_nothing_that_it_has_not_received() {
    let venture = Venture::funded(&[100, 200, 300]);
    venture.receives(&income(12_000, "Invented"));
    venture.loses(0);
    assert_eq!(venture.books().account_holder, venture.clubs[2].address());
    assert_eq!(venture.loses(1), [0; 3]);
    assert_eq!(venture.debts(&venture.waits(30)), [(0, 1, 4_200)]);
    assert_eq!(units(&venture.books().handovers[0].entry.amount), 6_300);
}

#[test]
fn the_end_date_does_not_erase_a_transferred_share() {
    let world = World::new();
    let rules = joint_charter().with(|charter| {
        charter.sunset = Some(Seconds::days(200).after(world.now()));
        charter.heir = Some(world.account("heir").into());
    });
    let venture =
        Venture::between(Venture::clubs(&world, 2), &[400, 200], &rules).agreed(&[400, 200]);
    venture
        .enters(0, Record, &venture.books().due[1].entry)
        .ok();
    assert_eq!(venture.refunds(&venture.waits(200)), [0, 0]);
    assert_eq!(venture.refunds(&venture.waits(30)), [0, 200]);
    assert_eq!(balance(&venture.clubs[1].group), OPENING_BALANCE - 200);
}

#[test]
fn a_former_partner_gets_its_part_of_a_payment_that_is_vetoed() {
    let venture = Venture::funded(&[300, 300]);
    let funders = venture.gets_overseers(None);
    let payment = venture.passes(vec![venture.pay_caterer(600)]);
    assert_eq!(venture.loses(1), [0, 0]);
    payment.refer().ok();
    funders.decides(vec![veto(&payment, Ground::CaptureOrMalice)]);
    assert_eq!(venture.refunds(&venture.waits(0)), [0, 300]);
}

fn with_delay(days: u32) -> Venture {
    let rules = joint_charter().delayed("ordinary", Seconds::days(days));
    let venture = Venture::between(
        Venture::clubs(&World::new().without_dumps(), 2),
        &[300, 300],
        &rules,
    )
    .agreed(&[300, 300]);
    venture.confirms_shares();
    venture
}

#[test]
fn a_payment_lapses_120_days_after_a_departure() {
    let venture = with_delay(150);
    let payment = venture.passes(vec![venture.pay_caterer(600)]);
    venture.loses(1);
    assert!(venture.waits(119).is_empty());
    assert_eq!(venture.refunds(&venture.waits(1)), [0, 300]);
    assert_eq!(payment.status(), Status::Rescinded);
}

#[test]
fn a_hundred_proposals_do_not_hide_an_approved_payment() {
    let venture = with_delay(7);
    let payment = venture.passes(vec![venture.pay_caterer(400)]);
    payment.moves_on().ok();
    let leaver = &venture.clubs[1];
    for _ in 0..100 {
        leaver.people[0].proposes_upstream(&leaver.group, &venture.group, "Noise", vec![]);
    }
    assert_eq!(venture.loses(1), [0, 0]);
    venture.waits(7);
    assert_eq!(venture.refunds(&payment.execution().ok().events), [0, 100]);
}

#[test]
fn a_closed_venture_leaves_its_federation_and_shares_the_refund() {
    let venture = Venture::funded(&[400, 200]);
    let federation = venture.pays_into_a_federation(500);
    assert_eq!(venture.closes(), [67, 33]);
    assert!(federation.seat(2_u32).left_at.is_some());
    assert_eq!(balance(&federation), 0);
    assert_eq!(
        venture.refunds(&venture.receives(&income(500, "Refund"))),
        [333, 167]
    );

    venture.waits(100);
    venture.enters(0, Record, &income(30, "Deposit")).ok();
    assert!(venture.waits(29).is_empty());
    assert_eq!(venture.refunds(&venture.waits(1)), [20, 10]);
}

#[test]
fn a_decision_changes_the_account_holder_once_no_entry_waits() {
    let venture = Venture::funded(&[400, 200]);
    let terms = BooksTerms::new(USD, venture.clubs[1].address(), vec![]);
    let change = Action::StartBooks(terms.into());
    venture.enters(0, Record, &income(30, "Raffle")).ok();
    venture.cannot(change.clone(), "before the account holder changes");
    venture.enters(1, Confirm, &income(30, "Raffle")).ok();
    venture.decides(vec![change]);
    let handover = venture.books().handovers.remove(0).entry;
    assert_eq!(units(&handover.amount), 630);
    venture.enters(1, AcceptHandover, &handover).ok();
    assert_eq!(venture.closes(), [420, 210]);
}

#[test]
fn a_partner_fills_only_its_own_share_of_the_unfinished_payments() {
    let venture = with_delay(7);
    let club = &venture.clubs[1];
    let message = ExecuteMsg::ProposeUpstream {
        group: venture.group.address.to_string(),
        proposal: spec("Noise", vec![venture.pay_caterer(1)]),
    };
    let proposes = || club.people[0].sends(&club.group, &message);
    for _ in 0..50 {
        proposes().ok();
    }
    proposes().refused("50 unfinished payments from one proposer");
    venture.passes(vec![venture.pay_caterer(100)]);
    venture.waits(41);
    proposes().ok();
}

#[test]
fn a_former_holder_that_leaves_gets_no_cash_while_it_owes_the_handover() {
    let venture = Venture::funded(&[300, 300]);
    let terms = BooksTerms::new(USD, venture.clubs[1].address(), vec![]);
    venture.decides(vec![Action::StartBooks(terms.into())]);
    venture.receives(&income(600, "Tickets"));
    venture.loses(0);
    venture.waits(31);
    assert_eq!(venture.books().handovers, []);
    assert_eq!(balance(&venture.group), 600);
}

#[test]
fn a_leaver_bears_a_passed_payment_that_was_waiting_for_a_share() {
    let venture = Venture::forming(&[400; 3]).agreed(&[400; 3]);
    let due = venture.books().due;
    venture.receives(&due[0].entry);
    let payment = venture.passes(vec![venture.pay_caterer(600)]);
    venture.loses(2);
    venture.receives(&due[1].entry);
    let settled = payments(&payment.execution().ok().events);
    // The leaver owes each of the others 100, and the bank has 100 for each.
    assert_eq!(venture.by_club(&settled)[..2], [100, 100]);
    assert_eq!(venture.closes(), [100, 100, 0]);
}

#[test]
fn a_sole_partner_that_closes_has_its_waiting_entries_counted_at_once() {
    let venture = Venture::funded(&[400, 200]);
    venture.loses(1);
    for entry in [
        income(30, "Raffle"),
        charge(3, "Bank fee"),
        charge(300, "Band"),
        charge(300, "Tent"),
    ] {
        venture.enters(0, Record, &entry).ok();
    }
    // One of the large costs isn't covered, and must not stop the closing.
    assert_eq!(venture.closes(), [127, 0]);
}

#[test]
fn a_cost_in_closed_books_is_recorded_and_changes_no_refund() {
    let venture = Venture::funded(&[400, 200]);
    venture.closes();
    let bill = charge(90, "Late bill");
    venture.enters(0, Record, &bill).ok();
    venture.enters(0, Confirm, &bill).refused("another partner");
    let confirmed = venture.enters(1, Confirm, &bill).ok().events;
    assert_eq!(venture.refunds(&confirmed), [0, 0]);
    assert_eq!(venture.next_step(), None);

    venture.enters(0, Record, &charge(3, "Ignored fee")).ok();
    venture.enters(0, Record, &income(30, "Deposit")).ok();
    assert_eq!(venture.refunds(&venture.waits(30)), [20, 10]);
    assert_eq!(balance(&venture.group), 0);
}

#[test]
fn a_joint_group_without_books_leaves_its_federation_when_it_ends() {
    for has_end_date in [true, false] {
        let world = World::new();
        let rules = joint_charter().with(|charter| {
            charter.sunset = has_end_date.then(|| Seconds::days(200).after(world.now()));
            charter.heir = Some(world.account("heir").into());
        });
        let venture = Venture::between(Venture::clubs(&world, 2), &[], &rules).agreed(&[0, 0]);
        let lead = Seconds::days(40);
        let period = Seconds::days(50);
        let rules = charter()
            .decides(Rule::majority(), period)
            .upstream(Rule::majority(), period);
        let founding = world.group("Federation").charter(&rules);
        let federation = founding.group_seat(&venture.group, lead).found();
        venture.decides(vec![actions::join(&federation, lead)]);
        venture.waits(199);
        assert_eq!(federation.seat(1_u32).left_at, None);
        if !has_end_date {
            venture.decides(vec![venture.removal(0), venture.removal(1)]);
        }
        venture.waits(1);
        assert!(federation.seat(1_u32).left_at.is_some());
    }
}

#[test]
fn an_undecided_payment_ends_when_a_partner_that_voted_for_it_leaves() {
    let venture = Venture::funded(&[400, 400, 400]);
    let payment = venture.asks(vec![venture.pay_caterer(600)]);
    venture.answers(2, &payment, Choice::Yes);
    assert_eq!(venture.loses(2), [0, 0, 400]);
    assert_eq!(payment.status(), Status::Withdrawn);
    assert_eq!(venture.parts(), [400, 400]);
}

#[test]
fn an_undecided_payment_ends_when_a_partner_that_voted_for_it_is_removed() {
    let venture = Venture::funded(&[400, 400, 400]);
    let payment = venture.asks(vec![venture.pay_caterer(600)]);
    venture.answers(2, &payment, Choice::Yes);
    venture.decides(vec![venture.removal(2)]);
    assert_eq!(payment.status(), Status::Withdrawn);
}

#[test]
fn a_leaver_ends_no_other_proposal() {
    let venture = Venture::funded(&[400, 400, 400]);
    let opposed = venture.asks(vec![venture.pay_caterer(100)]);
    let unanswered = venture.asks(vec![venture.pay_caterer(100)]);
    let request = venture.asks(vec![venture.request(0, 100)]);
    venture.answers(2, &opposed, Choice::No);
    venture.answers(2, &request, Choice::Yes);
    venture.loses(2);
    for proposal in [opposed, unanswered, request] {
        assert_eq!(proposal.status(), Status::Open);
    }
}
