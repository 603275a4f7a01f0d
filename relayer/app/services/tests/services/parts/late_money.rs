//! Each partner's balance after money that was recorded late. The Hikers put in $400, and hold the Swimmers' $200.

use folkmoot_api::charter::Stage;
use folkmoot_protocol::intake::Problem;
use folkmoot_rules::{Choice, Seconds};
use folkmoot_services::books::accounts;
use folkmoot_services::books::joint_steps::{self, VentureBalances};
use folkmoot_services::books::{self, Decision, ObligationKind};
use folkmoot_services::ventures;
use harness::builders::DAY;
use harness::site::input;
use harness::venture::Venture;
use serde_json::{Value, json};

use super::assert_says;
use super::clubs::{Participant, finish, founders, pass, spend};
use crate::ventures::funded_venture;

/// A day before any change of partners.
pub(super) const EARLIER: Option<&str> = Some("2025-12-31");

impl Participant<'_> {
    async fn balances(self) -> VentureBalances {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.address);
        Box::pin(joint_steps::view(cx, club, self.venture))
            .await
            .unwrap()
    }

    async fn balance(self) -> i64 {
        self.balances().await.partners[0].owed
    }

    async fn correction(self) -> i64 {
        self.balances().await.correction.unwrap().amount
    }

    /// Records an entry as the sole partner, whose members confirm it.
    pub(super) async fn book_alone(self, amount: i64, date: Option<&str>) {
        self.record(amount, date).await;
        self.confirm(self.venture).await;
        pass(&[self]).await;
    }

    async fn to_pay(self) -> Vec<String> {
        let payments = self.books(self.address).await.to_pay;
        payments
            .iter()
            .map(|payment| payment.money.amount.to_string())
            .collect()
    }
}

pub(super) async fn close(clubs: &[Participant<'_>]) {
    clubs[0].propose(clubs[0].venture, Decision::Close {}).await;
    pass(clubs).await;
}

/// After a barbecue of $500 the Paddlers join, and an earlier fee and grant are then recorded.
pub(super) async fn with_late_grant<'a>(
    venture: &'a Venture,
    third: &'a str,
) -> [Participant<'a>; 3] {
    let both @ [hikers, swimmers] = founders(venture);
    let all = [hikers, swimmers, hikers.paddlers(third)];
    spend(&both, 50_000).await;
    assert_says(
        &all[2].join(&both).await,
        "bring the venture's books up to date",
    );
    finish(&all).await;
    hikers.record(-300, EARLIER).await;
    hikers.record(300_000, EARLIER).await;
    let entry = swimmers.books(&venture.venture).await.to_confirm.remove(0);
    assert_says(&entry.details.concat(), "2/3");
    assert_eq!(finish(&all).await, [60_000, 80_000, 70_000]);
    assert_eq!(hikers.refunds().await, [206_467, 103_233, 30_000]);
    all
}

#[tokio::test]
async fn a_late_grant_gives_no_debt_even_if_everything_is_spent() {
    let venture = funded_venture().await;
    let third = founders(&venture)[0].found_paddlers().await;
    let all @ [.., paddlers] = Box::pin(with_late_grant(&venture, &third)).await;
    let periods = paddlers
        .books(&venture.venture)
        .await
        .joint
        .unwrap()
        .periods;
    let own = &periods.last().unwrap().accounts[2];
    assert_eq!(
        [own.result, own.adjustment, own.part],
        [99_900, -99_900, 30_000]
    );
    spend(&all, 339_700).await;
    paddlers.leave().await;
    assert_eq!(finish(&all).await, [60_000, 80_000, 70_000]);
}

#[tokio::test]
async fn a_newcomer_leaves_with_one_payment_of_its_fair_part() {
    let venture = funded_venture().await;
    let third = founders(&venture)[0].found_paddlers().await;
    let all @ [hikers, _, paddlers] = Box::pin(with_late_grant(&venture, &third)).await;
    assert_says(&paddlers.leave().await, "$300");
    assert_eq!(hikers.to_pay().await, ["30000"]);
    assert_eq!(hikers.correction().await, 99_900);
    assert_eq!(finish(&all).await, [60_000, 80_000, 100_000]);
    assert_eq!(hikers.refunds().await, [206_467, 103_233]);
    assert_eq!(hikers.expected_at_bank().await, 369_700);
    close(&all[..2]).await;
    assert_eq!(finish(&all).await, [266_467, 183_233, 100_000]);
}

#[tokio::test]
async fn a_holder_that_leaves_hands_over_the_others_fair_parts() {
    let venture = funded_venture().await;
    let third = founders(&venture)[0].found_paddlers().await;
    let all @ [hikers, _, paddlers] = Box::pin(with_late_grant(&venture, &third)).await;
    hikers.leave().await;
    let handover = paddlers.books(&third).await.handovers.remove(0);
    assert_eq!(handover.money.amount.to_string(), "133233");
    assert_eq!(handover.booked.unwrap().amount.to_string(), "199833");
    assert!(paddlers.work(&third).await);
    assert_eq!(paddlers.correction().await, -66_600);
    assert_eq!(finish(&all).await, [266_467, 80_000, 70_000]);
    assert_eq!(hikers.expected_at_bank().await, 266_467);
    assert_eq!(paddlers.expected_at_bank().await, 203_233);
}

#[tokio::test]
async fn a_discarded_duplicate_is_only_a_note() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    spend(&both, 50_000).await;
    hikers.record(30_000, None).await;
    finish(&both).await;
    swimmers.record(30_000, None).await;
    hikers.discard(&venture.venture).await;
    assert_says(&swimmers.leave().await, "Already recorded");
    assert_says(
        &swimmers.balances().await.uncounted.concat(),
        "Already recorded",
    );
    assert_eq!(finish(&both).await, [60_000, 93_333]);
}

#[tokio::test]
async fn lapsed_income_counts_once_it_is_recorded_again_with_its_date() {
    for (date, refund) in [(EARLIER, 13_333), (None, 3_333)] {
        let venture = funded_venture().await;
        let both @ [hikers, swimmers] = founders(&venture);
        spend(&both, 50_000).await;
        finish(&both).await;
        swimmers.record(30_000, None).await;
        swimmers.leave().await;
        venture.club.wait(30 * DAY).await;
        assert_eq!(swimmers.balance().await, 3_333);
        let first_id = swimmers.books(swimmers.address).await.debts.remove(0).id;
        hikers.book_alone(30_000, date).await;
        assert_eq!(hikers.to_pay().await, [refund.to_string()]);
        let visit = venture.club.visit("Sam").await;
        let (cx, club) = visit.in_group(swimmers.address);
        Box::pin(books::preview_debt(cx, club, &first_id))
            .await
            .unwrap();
        assert_eq!(swimmers.owed(&first_id).await, [refund; 2]);
        assert_eq!(
            swimmers.balances().await.late_entries.len(),
            usize::from(date.is_some())
        );
        finish(&both).await;
        assert_eq!(hikers.expected_at_bank().await, 100_000 - refund);
        assert_eq!(swimmers.expected_at_bank().await, 80_000 + refund);
    }
}

#[tokio::test]
async fn a_charge_that_a_leaver_discards_counts_once_it_is_recorded_again() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    hikers.record(-300, None).await;
    swimmers.leave().await;
    swimmers.discard(swimmers.address).await;
    assert_eq!(swimmers.balance().await, 20_000);
    hikers.book_alone(-300, EARLIER).await;
    assert_eq!(finish(&both).await, [60_000, 99_900]);
}

#[tokio::test]
async fn a_payment_cannot_take_a_leavers_late_income() {
    let venture = funded_venture().await;
    let [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    hikers.book_alone(30_000, EARLIER).await;
    let visit = venture.club.visit("Hana").await;
    let (cx, joint) = visit.in_group(&venture.venture);
    for (amount, refusal) in [(60_001, Some("above-free-money")), (60_000, None)] {
        let request = input(json!({ "payee": "me", "amount": amount, "description": "Tent" }));
        let result = Box::pin(books::request_payment(cx, joint, request)).await;
        assert_eq!(result.err().map(|error| error.code), refusal);
    }

    let third = hikers.found_paddlers().await;
    let visit = venture.club.visit("Pia").await;
    let (cx, club) = visit.in_group(&third);
    let terms = json!({ "name": "League", "share": "4500", "partners": [{ "name": "Summer Committee", "share": "60001" }] });
    let issued = Box::pin(ventures::start(
        cx,
        venture.club.host(),
        club,
        input(terms),
        None,
    ))
    .await;
    let plan = hikers
        .accept(&venture.venture, &issued.unwrap().links[0].link)
        .await;
    let visit = venture.club.visit("Hana").await;
    let (cx, joint) = visit.in_group(&venture.venture);
    let joining = Box::pin(ventures::proposal(
        cx,
        venture.club.host(),
        joint,
        &plan.id,
        None,
    ))
    .await;
    let refusal = Problem::from(joining.unwrap_err());
    assert_eq!(refusal.code.as_str(), "/problems/above-free-money");
}

#[tokio::test]
async fn a_partly_paid_refund_keeps_its_transfer_and_the_rest_follows_the_balance() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    let id = swimmers.books(swimmers.address).await.debts.remove(0).id;
    hikers.transfer(&id, 5_000).await;
    hikers.book_alone(-9_000, EARLIER).await;
    assert_eq!(hikers.to_pay().await, ["12000"]);
    assert_eq!(finish(&both).await, [60_000, 97_000]);
    for (amount, own) in [(3_000, 98_000), (-6_000, 96_000), (9_000, 99_000)] {
        hikers.book_alone(amount, EARLIER).await;
        assert_eq!(finish(&both).await, [60_000, own]);
    }
    assert_eq!(hikers.expected_at_bank().await, 98_000);
    assert_eq!(swimmers.expected_at_bank().await, 99_000);
}

#[tokio::test]
async fn a_balance_that_was_written_off_is_not_asked_for_again() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    finish(&both).await;
    hikers.book_alone(-9_000, EARLIER).await;
    let id = hikers.books(hikers.address).await.differences.remove(0).id;
    let visit = venture.club.visit("Hana").await;
    let (cx, club) = visit.in_group(hikers.address);
    let side = input(json!({ "id": id, "role": "payee" }));
    hikers
        .sign(
            Box::pin(books::propose_write_off(cx, club, &side))
                .await
                .unwrap(),
        )
        .await;
    pass(&[hikers]).await;
    assert_eq!(finish(&both).await, [60_000, 100_000]);
    assert_eq!(hikers.refunds().await, [31_000]);
    hikers.book_alone(-3_000, EARLIER).await;
    assert_eq!(finish(&both).await, [60_000, 99_000]);
    assert_eq!(hikers.expected_at_bank().await, 89_000);
}

/// The venture puts $450 into the Paddlers' league, and takes it back after the Swimmers have left with $50.
async fn return_nested_share(venture: &Venture) {
    let both @ [hikers, swimmers] = founders(venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    let visit = venture.club.visit("Pia").await;
    let (cx, club) = visit.in_group(&third);
    let terms = json!({ "name": "League", "share": "4500", "partners": [{ "name": "Summer Committee", "share": "45000" }] });
    let issued = Box::pin(ventures::start(
        cx,
        venture.club.host(),
        club,
        input(terms),
        None,
    ))
    .await
    .unwrap();
    let plan = hikers.accept(&venture.venture, &issued.links[0].link).await;
    hikers.agree(&venture.venture, &plan.id).await.unwrap();
    pass(&both).await;
    paddlers.agree(&third, &plan.id).await.unwrap();
    pass(&[paddlers]).await;
    let league = plan.venture.unwrap();
    let in_league = [hikers, paddlers].map(|club| Participant {
        venture: &league,
        ..club
    });
    finish(&in_league).await;
    assert_says(&swimmers.leave().await, "share of $450 in “League”");
    assert_eq!(finish(&both).await, [60_000, 85_000]);
    hikers
        .propose(
            &venture.venture,
            Decision::Leave {
                venture: league.clone(),
            },
        )
        .await;
    pass(&[hikers]).await;
    finish(&[in_league[1], hikers, swimmers]).await;
}

#[tokio::test]
async fn a_share_that_returns_from_a_larger_venture_reaches_the_leaver() {
    let venture = funded_venture().await;
    let both @ [hikers, _] = founders(&venture);
    Box::pin(return_nested_share(&venture)).await;
    assert_eq!(finish(&both).await, [60_000, 100_000]);
    assert_eq!(hikers.refunds().await, [40_000]);
}

#[tokio::test]
async fn a_debt_that_only_the_upgrade_creates_waits_for_both_treasurers() {
    let venture = funded_venture().await;
    let both @ [_, swimmers] = founders(&venture);
    let visit = venture.club.visit("Hana").await;
    // With a later time, everything in this test is from before the upgrade.
    let upgraded_at = visit.context().now() + 100 * DAY;
    let insert = sqlx::query("INSERT INTO books_settings VALUES ('', 'balances-since', $1)");
    insert
        .bind(upgraded_at.to_string())
        .execute(visit.context().db.writer())
        .await
        .unwrap();
    Box::pin(return_nested_share(&venture)).await;
    for club in both {
        assert_eq!(finish(&both).await, [60_000, 85_000]);
        assert_eq!(swimmers.balances().await.partners[0].unconfirmed, 15_000);
        for (member, may_confirm) in [(club.members[1], false), (club.members[0], true)] {
            let visit = venture.club.visit(member).await;
            let (cx, group) = visit.in_group(club.address);
            let result = Box::pin(joint_steps::confirm_debt(
                cx,
                group,
                club.venture,
                swimmers.address,
            ))
            .await;
            assert_eq!(result.is_ok(), may_confirm, "{result:?}");
        }
    }
    assert_eq!(finish(&both).await, [60_000, 100_000]);
}

#[tokio::test]
async fn a_charge_after_closing_lowers_the_refunds_unless_it_is_discarded() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    close(&both).await;
    hikers.record(-9_000, None).await;
    swimmers.discard(&venture.venture).await;
    hikers.record(-12_000, None).await;
    swimmers.confirm(&venture.venture).await;
    assert_eq!(hikers.to_pay().await, ["16000"]);
    assert_eq!(finish(&both).await, [92_000, 96_000]);
    assert_eq!(hikers.expected_at_bank().await, 92_000);
}

#[tokio::test]
async fn the_holder_advances_a_late_cost_above_the_books() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    finish(&both).await;
    hikers.record(-50_000, EARLIER).await;
    while hikers.work(&venture.venture).await {}
    let debt = swimmers.books(swimmers.address).await.differences.remove(0);
    assert_eq!(
        (debt.kind, debt.sides[0].owed),
        (ObligationKind::Claim, 16_667)
    );
    let lines = swimmers.balances().await.partners.remove(0).lines;
    assert_eq!(
        lines.iter().map(|line| line.amount).collect::<Vec<_>>(),
        [20_000, -16_667, -20_000]
    );
    assert_eq!(finish(&both).await, [60_000, 83_333]);
    assert_eq!(venture.club.balance("Hana", &venture.venture).await, 6_667);
    assert_eq!(hikers.expected_at_bank().await, 66_667);
}

#[tokio::test]
async fn a_duplicate_is_reversed_although_a_leaver_has_been_paid_its_part_of_it() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    hikers.record(300_000, None).await;
    finish(&both).await;
    swimmers.leave().await;
    assert_eq!(finish(&both).await, [60_000, 200_000]);

    let visit = venture.club.visit("Hana").await;
    let (cx, joint) = visit.in_group(&venture.venture);
    let (id, _) = books::reversible(cx, joint).next().unwrap();
    let advance = Box::pin(books::reverse_income(cx, joint, &id, "key")).await;
    hikers.sign(advance.unwrap().order).await;
    while hikers.work(&venture.venture).await {}
    assert_eq!(swimmers.balance().await, -100_000);
    assert_eq!(finish(&both).await, [60_000, 100_000]);
    assert_eq!(hikers.refunds().await, [40_000]);
}

/// The venture joins the Paddlers as a member, and is charged $120.
async fn owe_dues(both: [Participant<'_>; 2], paddlers: Participant<'_>) {
    let site = paddlers.site;
    let spec = |action: Value| input(json!({ "title": "A change", "actions": [action] }));
    let visit = site.visit("Hana").await;
    let (_, joint) = visit.in_group(paddlers.venture);
    let lead_time = joint.state.about.charter.charter.lead_time();
    let visit = site.visit("Pia").await;
    let (_, club) = visit.in_group(paddlers.address);
    // A member group needs time for its own vote.
    let mut charter = club.state.about.charter.charter.clone();
    charter.upstream.round.period = Seconds::days(30);
    for procedure in &mut charter.procedures {
        if let Stage::Decide(round) = &mut procedure.stages[0] {
            round.period = Seconds::days(30);
        }
    }
    let amendment = json!({ "amend_charter": { "version": 1, "charter": charter } });
    paddlers.submit(paddlers.address, spec(amendment)).await;
    site.wait(7 * DAY).await;
    site.decide(paddlers.address, &paddlers.members, Choice::Yes)
        .await;
    site.wait(31 * DAY).await;
    let holder = json!({ "group": { "address": paddlers.venture, "lead_time": lead_time } });
    let admission = json!({ "admit_seat": { "seat": { "name": "Summer", "holder": holder } } });
    paddlers.submit(paddlers.address, spec(admission)).await;
    pass(&[paddlers]).await;
    let joining = json!({ "join": { "group": paddlers.address, "lead_time": lead_time } });
    both[0].submit(paddlers.venture, spec(joining)).await;
    pass(&both).await;

    let rate = json!({ "amount": 12_000, "every": "year", "first_day": "2026-01-01" });
    let visit = site.visit("Pia").await;
    let (cx, club) = visit.in_group(paddlers.address);
    Box::pin(books::set_dues(cx, club, input(json!({ "rate": rate }))))
        .await
        .unwrap();
    let change = json!({ "rate": { "account": 4, "rate": rate } });
    let correction = input(json!({ "change": change, "reason": "As agreed" }));
    Box::pin(accounts::correct(cx, club, correction))
        .await
        .unwrap();
}

#[tokio::test]
async fn votes_to_join_leave_and_close_name_the_ventures_unpaid_dues() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    Box::pin(owe_dues(both, hikers.paddlers(&third))).await;
    let leaving = json!({ "leave": { "group": venture.venture } });
    let closing = json!({ "close_venture": {} });
    for (member, group, action) in [
        ("Sol", swimmers.address, leaving),
        ("Hugo", hikers.venture, closing),
    ] {
        let visit = venture.club.visit(member).await;
        let (cx, group) = visit.in_group(group);
        let warnings = Box::pin(books::unpaid_dues(cx, group, &input(action))).await;
        assert_says(&warnings.unwrap().concat(), "$120");
    }

    let members = ["Ria", "Rob", "Roy"];
    let address = Box::pin(venture.club.add_club("Rowers", &members)).await;
    Box::pin(venture.club.fund(&address, &members)).await;
    let visit = venture.club.visit("Ria").await;
    let (cx, uninvited) = visit.in_group(&address);
    let joining = input(json!({ "join": { "group": venture.venture, "lead_time": DAY } }));
    let warnings = Box::pin(books::unpaid_dues(cx, uninvited, &joining)).await;
    assert!(warnings.unwrap().is_empty());
    let rowers = Participant {
        address: &address,
        members,
        ..hikers
    };
    assert_says(&Box::pin(rowers.join(&both)).await, "$120");
}

#[tokio::test]
async fn an_earlier_leaver_shares_a_cost_after_closing_up_to_its_refund() {
    for (cost, balances) in [(50_000, [66_667, 83_333]), (70_000, [50_000, 80_000])] {
        let venture = funded_venture().await;
        let both @ [hikers, swimmers] = founders(&venture);
        swimmers.leave().await;
        close(&[hikers]).await;
        finish(&both).await;
        hikers.record(-cost, EARLIER).await;
        venture.club.wait(30 * DAY).await;
        assert_eq!(finish(&both).await, balances);
        assert_eq!(hikers.expected_at_bank().await.cast_unsigned(), balances[0]);
    }
}

#[tokio::test]
async fn a_leavers_balance_stays_with_the_holder_that_owed_it() {
    for accepts_first in [false, true] {
        let venture = funded_venture().await;
        let third = founders(&venture)[0].found_paddlers().await;
        let both @ [hikers, swimmers] = founders(&venture);
        let all @ [.., paddlers] = [hikers, swimmers, hikers.paddlers(&third)];
        paddlers.join(&both).await;
        finish(&all).await;
        swimmers.leave().await;
        finish(&all).await;
        hikers.record(15_000, EARLIER).await;
        paddlers.confirm(&venture.venture).await;
        assert_eq!(hikers.to_pay().await, ["5000"]);

        hikers.leave().await;
        let handover = paddlers.books(&third).await.handovers.remove(0);
        assert_eq!(handover.money.amount.to_string(), "30000");
        if accepts_first {
            assert!(paddlers.work(&third).await);
            assert!(paddlers.books(&third).await.handovers.is_empty());
        }
        assert_eq!(hikers.to_pay().await, ["5000"]);
        assert!(paddlers.to_pay().await.is_empty());
        assert_eq!(finish(&all).await, [110_000, 105_000, 70_000]);
        assert_eq!(hikers.expected_at_bank().await, 110_000);
        assert_eq!(paddlers.expected_at_bank().await, 100_000);
    }
}
