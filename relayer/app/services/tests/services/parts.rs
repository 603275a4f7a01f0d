//! The partners' accounts and their settlement. Each club starts with $1,000.

mod clubs;
mod late_money;
mod loss_limit;
mod position;
mod reporting;

use std::sync::Arc;

use folkmoot_api::accounts::Accounts;
use folkmoot_journal::{Model, Settlements};
use folkmoot_rules::Choice;
use folkmoot_services::books::{self, Decision};
use folkmoot_services::{Context, ventures};
use harness::builders::DAY;
use harness::club::SWIMMERS;
use harness::site::input;
use serde_json::json;

use self::clubs::{Participant, finish, founders, pass, spend};
use crate::ventures::{funded_venture, proposed_venture};

#[track_caller]
fn assert_says(text: &str, wanted: &str) {
    assert!(text.contains(wanted), "{text}");
}

#[tokio::test]
async fn a_late_partner_bears_no_earlier_cost() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    spend(&both, 50_000).await;
    let preview = paddlers.join(&both).await;
    assert_says(&preview, "which come to $100");
    assert_says(
        &preview,
        "from $0 to $300. Its fraction of later income and costs would be 3/9",
    );
    finish(&[hikers, swimmers, paddlers]).await;
    assert_eq!(hikers.refunds().await, [6_667, 3_333, 30_000]);
    let periods = paddlers
        .books(&venture.venture)
        .await
        .joint
        .unwrap()
        .periods;
    let sums = periods
        .iter()
        .map(|period| &period.accounts[0])
        .map(|own| [own.ratio, own.opening, own.shares, own.result, own.part]);
    assert_eq!(
        sums.collect::<Vec<_>>(),
        [[2, 0, 40_000, -33_333, 6_667], [4, 6_667, 0, 0, 6_667]]
    );
}

#[tokio::test]
async fn paying_in_credits_only_the_payer_and_first_fills_its_deficit() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let pay_in = || Decision::PayShare {
        venture: venture.venture.clone(),
    };
    spend(&both, 50_000).await;
    hikers
        .propose(&venture.venture, Decision::RequestShares { amount: 30_000 })
        .await;
    pass(&both).await;
    assert_says(
        &hikers.propose(hikers.address, pay_in()).await,
        "from $66.67 to $266.67",
    );
    swimmers.propose(swimmers.address, pay_in()).await;
    venture
        .club
        .decide(swimmers.address, &SWIMMERS, Choice::No)
        .await;
    pass(&[hikers]).await;
    finish(&both).await;
    assert_eq!(hikers.refunds().await, [26_667, 3_333]);

    spend(&both, 24_000).await;
    assert_eq!(hikers.refunds().await, [6_000, 0]);
    assert_says(
        &swimmers.propose(swimmers.address, pay_in()).await,
        "The first $46.67 would cover",
    );
}

#[tokio::test]
async fn a_refund_waits_for_income_that_was_recorded_before_leaving() {
    let venture = funded_venture().await;
    let both @ [_, swimmers] = founders(&venture);
    spend(&both, 50_000).await;
    swimmers.record(30_000, None).await;
    let preview = swimmers.leave().await;
    for wanted in ["waits up to 30 days", "recorded $300 of income", "Tickets"] {
        assert_says(&preview, wanted);
    }
    assert_says(
        &swimmers.books(swimmers.address).await.settlements.concat(),
        "$33.33",
    );
    assert_eq!(finish(&both).await, [60_000, 93_333]);
}

#[tokio::test]
async fn a_charge_that_the_holder_discards_after_closing_is_no_claim() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    swimmers.record(-300, None).await;
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&both).await;
    hikers.discard(&venture.venture).await;
    assert_eq!(finish(&both).await, [100_000, 100_000]);
}

#[tokio::test]
async fn a_share_that_is_confirmed_after_leaving_is_owed_back_once() {
    let venture = proposed_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    pass(&both).await;
    swimmers.mark_share().await;
    hikers.mark_share().await;
    swimmers.leave().await;
    assert_eq!(finish(&both).await, [60_000, 100_000]);
    assert_eq!(hikers.expected_at_bank().await, 100_000);
    assert_eq!(swimmers.expected_at_bank().await, 100_000);
}

#[tokio::test]
async fn a_leavers_unconfirmed_share_is_owed_back_until_it_takes_back_its_mark() {
    let venture = proposed_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    pass(&both).await;
    let id = swimmers.mark_share().await;
    swimmers.leave().await;
    venture.club.wait(30 * DAY).await;
    assert_eq!(hikers.owed(&id).await, [-20_000, 0]);
    swimmers
        .update(&id, json!({ "take_back": { "number": 0 } }))
        .await;
    assert_eq!(finish(&[swimmers]).await, [100_000]);
}

#[tokio::test]
async fn a_short_share_counts_as_far_as_it_has_arrived_and_a_bounced_one_is_reversed() {
    let venture = proposed_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    pass(&both).await;
    let id = swimmers.mark_share().await;
    hikers.discard(&venture.venture).await;
    for (moved, balance) in [
        (15_000, 15_000),
        (5_000, 20_000),
        (-20_000, 0),
        (20_000, 20_000),
    ] {
        hikers.transfer(&id, moved).await;
        hikers.record_debt(&venture.venture, &id).await;
        swimmers.confirm(&venture.venture).await;
        assert_eq!(
            venture
                .club
                .balance("Sol", &venture.venture)
                .await
                .cast_signed(),
            balance
        );
        assert_eq!(swimmers.owed(&id).await, [20_000 - balance; 2]);
        assert_eq!(hikers.expected_at_bank().await, 100_000 + balance);
    }
    assert_eq!(finish(&both).await, [60_000, 80_000]);
}

#[tokio::test]
async fn an_unpaid_share_is_set_off_and_the_rest_is_owed_directly() {
    let venture = proposed_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    pass(&both).await;
    hikers.mark_share().await;
    swimmers.confirm(&venture.venture).await;
    spend(&both, 30_000).await;
    let preview = swimmers.leave().await;
    assert_says(&preview, "“Swimmers” would owe $100 directly to “Hikers”");
    assert_says(&preview, "no longer have to pay $100");
    assert_says(&preview, "stays owed as well");
    assert_eq!(finish(&both).await, [70_000, 90_000]);
    assert_eq!(hikers.expected_at_bank().await, 80_000);
    assert_eq!(swimmers.expected_at_bank().await, 90_000);
}

#[tokio::test]
async fn a_successor_pays_nothing_that_it_has_not_received() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    let all = [hikers, swimmers, paddlers];
    finish(&all).await;
    hikers.leave().await;
    paddlers.leave().await;
    venture.club.wait(30 * DAY).await;
    assert!(paddlers.books(paddlers.address).await.to_pay.is_empty());
    assert_eq!(finish(&all).await, [100_000, 80_000, 100_000]);
    for club in all {
        assert_eq!(club.expected_at_bank().await, 100_000, "{:?}", club.members);
    }
}

#[tokio::test]
async fn closed_books_share_a_federations_refund_and_later_income() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    let visit = venture.club.visit("Pia").await;
    let (cx, club) = visit.in_group(&third);
    let terms = json!({ "name": "League", "share": "4500", "partners": [{ "name": "Summer Committee", "share": "4500" }] });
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

    assert_says(
        &hikers.propose(&venture.venture, Decision::Close {}).await,
        "$370",
    );
    pass(&both).await;
    assert_eq!(
        finish(&[in_league[1], hikers, swimmers]).await,
        [95_500, 100_000, 100_000]
    );
    hikers.record(3_000, None).await;
    assert_eq!(finish(&both).await, [102_000, 101_000]);
}

#[tokio::test]
async fn members_are_notified_if_accounts_from_an_upgrade_lower_their_refund() {
    let venture = funded_venture().await;
    let [hikers, swimmers] = founders(&venture);
    swimmers.record(30_000, None).await;
    hikers.confirm(&venture.venture).await;
    let visit = venture.club.visit("Sol").await;
    let (cx, club) = visit.in_group(swimmers.address);
    for heir in [None, Some(venture.venture.clone())] {
        let mut model = Model::clone(cx.chain);
        let joint = Arc::make_mut(model.groups.get_mut(&venture.venture).unwrap());
        let mut accounts = Accounts::open(joint.joint_books().unwrap(), 90_000);
        accounts.heir.clone_from(&heir);
        joint.set_accounts(Some(accounts), Settlements::default());
        let chain = &Arc::new(model);
        let notices = books::updates(Context { chain, ..cx }, club).await.unwrap();
        assert_eq!(notices.len(), usize::from(heir.is_some()));
        let leaving = input(json!({ "leave": { "group": venture.venture } }));
        let preview = books::consequences(Context { chain, ..cx }, club, &leaving).concat();
        assert_eq!(
            preview.contains("but its refund is limited"),
            heir.is_some(),
            "{preview}"
        );
        for notice in notices {
            for text in ["$200", "$300", "at most what it put in"] {
                assert_says(&notice.headline, text);
            }
        }
    }
}

#[tokio::test]
async fn a_higher_invoice_is_shared_even_after_leaving_or_closing() {
    for (closes, balances) in [(false, [60_000, 82_333]), (true, [64_667, 82_333])] {
        let venture = funded_venture().await;
        let both @ [hikers, swimmers] = founders(&venture);
        spend(&both, 50_000).await;
        let id = hikers.books(hikers.address).await.to_pay.remove(0).id;
        hikers.transfer(&id, 53_000).await;
        if closes {
            hikers.propose(&venture.venture, Decision::Close {}).await;
            pass(&both).await;
        } else {
            swimmers.leave().await;
        }
        let visit = venture.club.visit("Hana").await;
        let (cx, club) = visit.in_group(hikers.address);
        let side = input(json!({ "id": id, "role": "payer" }));
        hikers
            .sign(
                Box::pin(books::propose_write_off(cx, club, &side))
                    .await
                    .unwrap(),
            )
            .await;
        pass(&[hikers]).await;
        assert_eq!(finish(&both).await, balances);
    }
}

#[tokio::test]
async fn a_charge_that_lapses_at_closing_reaches_both_clubs_books() {
    let venture = funded_venture().await;
    let both @ [hikers, _] = founders(&venture);
    hikers.record(-300, None).await;
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&both).await;
    venture.club.wait(30 * DAY).await;
    assert_eq!(finish(&both).await, [99_800, 99_900]);
    assert_eq!(hikers.expected_at_bank().await, 99_800);
}

#[tokio::test]
async fn a_bill_after_closing_is_shared_unless_its_recorder_withdraws_it() {
    let venture = funded_venture().await;
    let both @ [hikers, _] = founders(&venture);
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&both).await;
    hikers.record(-90_000, None).await;
    hikers.discard(&venture.venture).await;
    hikers.record(-9_000, None).await;
    assert_eq!(finish(&both).await, [94_000, 97_000]);

    // Nobody confirms this one.
    hikers.record(-300, None).await;
    venture.club.wait(30 * DAY).await;
    assert_eq!(finish(&both).await, [93_800, 96_900]);
    assert_eq!(hikers.expected_at_bank().await, 93_800);

    let visit = venture.club.visit("Sam").await;
    let (cx, joint) = visit.in_group(&venture.venture);
    let bill = input(json!({ "amount": 500, "description": "Ice" }));
    let refusal = books::record_charge(cx, joint, bill, "key")
        .await
        .err()
        .unwrap();
    assert_eq!(refusal.code, "late-cost-of-holder");
}

#[tokio::test]
async fn a_successor_that_leaves_passes_on_the_part_that_it_has_received() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    let all = [hikers, swimmers, paddlers];
    finish(&all).await;
    hikers.leave().await;
    let id = paddlers.books(&third).await.handovers.remove(0).id;
    hikers.transfer(&id, 10_000).await;
    paddlers.transfer(&id, 10_000).await;
    assert!(paddlers.work(&third).await);
    paddlers.leave().await;
    venture.club.wait(30 * DAY).await;
    // Of the missing $400, $240 is now owed to the Paddlers directly.
    assert_eq!(hikers.owed(&id).await, [16_000, 16_000]);
    assert_eq!(finish(&all).await, [100_000, 80_000, 100_000]);
    for club in all {
        assert_eq!(club.expected_at_bank().await, 100_000, "{:?}", club.members);
    }
}

#[tokio::test]
async fn bills_after_closing_together_take_at_most_a_partners_refunds() {
    let venture = funded_venture().await;
    let both @ [hikers, _] = founders(&venture);
    spend(&both, 45_000).await;
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&both).await;
    assert_eq!(finish(&both).await, [70_000, 85_000]);
    let closing_time = async || {
        let mut periods = hikers.books(&venture.venture).await.joint.unwrap().periods;
        periods.pop().unwrap().ended_at
    };
    let closed_at = closing_time().await;
    // The Swimmers approved $200, so they keep $800. Late income raises their refund by $10.
    for (amount, balances) in [
        (-12_000, [62_000, 81_000]),
        (3_000, [64_000, 82_000]),
        (-9_000, [57_000, 80_000]),
        (-1_500, [55_500, 80_000]),
        // The Hikers first get back the $45 that they bore alone.
        (6_000, [61_000, 80_500]),
    ] {
        hikers.record(amount, None).await;
        assert_eq!(finish(&both).await, balances, "after {amount}");
    }
    assert_eq!(hikers.expected_at_bank().await, 61_000);
    assert_eq!(closing_time().await, closed_at);
}

#[tokio::test]
async fn a_bounced_share_that_was_not_reversed_in_time_is_deducted_from_the_refund() {
    let venture = proposed_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    pass(&both).await;
    let id = swimmers.mark_share().await;
    finish(&both).await;
    for club in both {
        club.transfer(&id, -5_000).await;
    }
    swimmers.leave().await;
    let refund = hikers.books(hikers.address).await.to_pay.remove(0);
    assert_says(&refund.warning.unwrap(), "$50");
    hikers.update(&refund.id, json!({ "set_off": {} })).await;
    hikers
        .update(&refund.id, json!({ "take_back": { "number": 0 } }))
        .await;
    assert_eq!(hikers.owed(&id).await, [5_000; 2]);

    for club in both {
        club.update(&id, json!({ "set_off": {} })).await;
    }
    assert_eq!(hikers.owed(&id).await, [0; 2]);
    assert_eq!(hikers.owed(&refund.id).await, [15_000; 2]);
    assert_eq!(hikers.expected_at_bank().await, 115_000);
    assert_eq!(finish(&both).await, [60_000, 100_000]);
    for club in both {
        assert_eq!(club.expected_at_bank().await, 100_000);
    }
}
