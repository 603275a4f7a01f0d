//! Proofs of approval: only a matching decision by each cooperative counts.

use folkmoot_commons::Rule;
use folkmoot_commons::wire::{Accepted, Reservation};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::Choice::{No, Yes};
use folkmoot_rules::{ProposalId, SeatId};
use harness::builders::spend;
use serde_json::json;

use super::cluster::{Cluster, NAMES, hour, request};

#[tokio::test]
async fn an_exchange_takes_the_exact_decision_of_each_and_the_exact_payment() {
    let cluster = Cluster::shared().await;
    let (id, other) = (cluster.exchange(0, 1).await, cluster.exchange(0, 1).await);
    let stays = async |by, actions, status| {
        cluster.decide(by, actions).await;
        cluster.settle().await;
        assert_eq!(cluster.status(0, id), status);
    };
    let (right, other) = (cluster.motion(0, id), cluster.motion(1, other));
    let mut other_hash = right.clone();
    if let [Action::AdoptDocument(document)] = &mut other_hash[..] {
        document.sha256 = [7; 32].into();
    }
    assert_eq!(
        cluster
            .record(1, "resource_exchange_approved", Some(id), json!({}))
            .await
            .unwrap_err()
            .rule,
        Rule::Forbidden
    );
    stays(0, right.clone(), "proposed").await;
    stays(2, right.clone(), "proposed").await;
    stays(1, other_hash, "proposed").await;
    stays(1, other.clone(), "proposed").await;
    stays(1, [right.clone(), other].concat(), "proposed").await;
    stays(1, right, "approved").await;
    cluster.execute(id).await;
    let invoice = cluster.proposal(0, id).unwrap();
    stays(0, invoice.actions.clone(), "executed").await;
    for (payee, amount, status) in [
        (1, 29_999, "executed"),
        (2, 30_000, "executed"),
        (1, 30_000, "settled"),
    ] {
        cluster
            .pass_proposal(
                0,
                ProposalSpec {
                    actions: vec![spend(&cluster.groups[payee], amount)],
                    ..invoice.clone()
                },
            )
            .await;
        cluster.settle().await;
        assert_eq!(cluster.status(0, id), status);
    }
    // The payment of the wrong amount is recorded as a dispute.
    assert_eq!(cluster.disputes(0).len(), 1);
}

#[tokio::test]
async fn a_payment_for_what_was_annulled_meanwhile_makes_a_dispute() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    futures::join!(cluster.adopt(0, id), cluster.adopt(1, id));
    cluster.settle().await;
    cluster.execute(id).await;
    let invoice = cluster.proposal(0, id).unwrap();
    let complaint = json!({ "about": id, "reason": "It was broken" });
    let dispute = cluster
        .record(0, "dispute_raised", None, complaint)
        .await
        .unwrap();
    let off = json!({ "agreement": "Off", "annul": true });
    cluster
        .record(0, "dispute_resolution_proposed", Some(dispute), off)
        .await
        .unwrap();
    futures::join!(cluster.adopt(0, dispute), cluster.adopt(1, dispute));
    cluster.settle().await;
    assert_eq!(
        (cluster.status(0, id), cluster.disputes(0).len()),
        ("annulled", 1)
    );

    cluster.pass_proposal(0, invoice).await;
    cluster.settle().await;
    let [_, stray] = &cluster.disputes(0)[..] else {
        panic!("{:?}", cluster.disputes(0))
    };
    assert!(stray.head.title.ends_with("has paid what was not owed"));
    assert_eq!(stray.dispute().unwrap().complaint.about, id);
}

#[tokio::test]
async fn a_request_replayed_after_the_vote_still_reports_that_it_needed_a_vote() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let press = cluster.offer(1, "Press", "by_exchange").await;
    let terms = json!({ "resource_id": press, "requesting_cooperative": cluster.ids[0], "offering_cooperative": cluster.ids[1] });
    let (baker, terms) = (
        cluster.caller(0, "bakery"),
        request("resource_exchange_proposed", None, terms),
    );
    let first = cluster
        .hub(0)
        .submit(&baker, "key", terms.clone())
        .await
        .unwrap();
    futures::join!(
        cluster.adopt(0, first.aggregate_id),
        cluster.adopt(1, first.aggregate_id)
    );
    cluster.settle().await;
    let again = cluster.hub(0).submit(&baker, "key", terms).await.unwrap();
    assert_eq!(
        again,
        Accepted {
            to_sign: Vec::new(),
            ..first
        }
    );
}

#[tokio::test]
async fn the_network_binds_only_the_parties_that_it_asked() {
    let cluster = Cluster::shared().await;
    let world = &cluster.world;
    let (first, second, third) = (
        cluster.exchange(0, 1).await,
        cluster.exchange(0, 1).await,
        cluster.exchange(0, 1).await,
    );
    // A failed motion can be put to the vote again.
    for (number, id, parties, votes, statuses) in [
        (
            1,
            first,
            &[][..],
            [(0, Yes), (2, Yes)],
            ("executed", "proposed"),
        ),
        (
            2,
            second,
            &[1, 3],
            [(0, Yes), (2, Yes)],
            ("executed", "proposed"),
        ),
        (
            3,
            third,
            &[1, 2],
            [(0, Yes), (1, No)],
            ("rejected", "proposed"),
        ),
        (
            4,
            third,
            &[1, 2],
            [(0, Yes), (1, Yes)],
            ("executed", "approved"),
        ),
    ] {
        let proposal = ProposalSpec {
            title: "Terms".to_owned(),
            text: Text::None,
            actions: cluster.motion(0, id),
            parties: parties.iter().copied().map(SeatId).collect(),
        };
        world
            .call(
                NAMES[0],
                &cluster.groups[0],
                &ExecuteMsg::ProposeUpstream {
                    group: cluster.network.clone(),
                    proposal,
                },
            )
            .await
            .unwrap();
        cluster.settle().await;
        assert_eq!(cluster.proposal(0, id).is_ok(), parties.is_empty());
        for (voter, choice) in votes {
            let mirror = ProposalId(
                world
                    .contract(&cluster.groups[voter])
                    .group()
                    .await
                    .unwrap()
                    .proposals,
            );
            world
                .vote(NAMES[voter], &cluster.groups[voter], mirror, choice)
                .await;
        }
        cluster.settle().await;
        world.advance(7 * harness::world::DAY).await;
        cluster.settle().await;
        assert_eq!(
            (
                world
                    .proposal(&cluster.network, ProposalId(number))
                    .await
                    .status
                    .as_str(),
                cluster.status(0, id)
            ),
            statuses
        );
    }
}

#[tokio::test]
async fn a_proof_that_the_chain_has_lost_makes_a_dispute_which_a_decision_resolves() {
    let mut cluster = Cluster::shared().await;
    let id = cluster.exchange(0, 1).await;
    cluster.adopt(0, id).await;
    let before = cluster.world.snapshot().await;
    cluster.adopt(1, id).await;
    cluster.settle().await;
    assert_eq!(
        (cluster.status(0, id), cluster.disputes(0).len()),
        ("approved", 0)
    );
    cluster.stop(0).await;
    cluster.world.roll_back(before).await;
    for _ in 0..5 {
        cluster.world.advance(1).await;
    }
    cluster.start(0).await;
    cluster.settle().await;
    let [dispute] = &cluster.disputes(0)[..] else {
        panic!("{:?}", cluster.disputes(0))
    };
    assert!(
        dispute.head.title.ends_with(&cluster.groups[1]),
        "{dispute:?}"
    );
    let refused = cluster
        .record(
            0,
            "resource_exchange_step_confirmed",
            Some(id),
            json!({ "step": 1 }),
        )
        .await;
    assert_eq!(refused.unwrap_err().rule, Rule::Disputed);
    cluster
        .record(
            1,
            "dispute_resolution_proposed",
            Some(dispute.head.id),
            json!({ "agreement": "It is off", "annul": true }),
        )
        .await
        .unwrap();
    for side in [0, 1] {
        cluster.adopt(side, dispute.head.id).await;
    }
    cluster.settle().await;
    assert_eq!(
        (cluster.status(0, id), cluster.disputes(0).len()),
        ("annulled", 1)
    );
}

#[tokio::test]
async fn a_cooperative_that_has_left_the_network_is_not_found_or_booked() {
    let cluster = Cluster::shared().await;
    let van = cluster.offer(1, "Van", "open").await;
    let booking = cluster.book(0, van, 0).await.unwrap();
    let found = || {
        cluster
            .hub(0)
            .search(&cluster.caller(0, "bakery"), &Default::default())
            .unwrap()
            .total
    };
    assert_eq!(found(), 1);
    cluster
        .decide(
            1,
            vec![Action::Leave {
                group: cluster.network.clone(),
            }],
        )
        .await;
    cluster.settle().await;
    assert_eq!(
        (found(), cluster.book(0, van, 1).await.unwrap_err().rule),
        (0, Rule::Closed)
    );
    cluster
        .record(0, "booking_cancelled", Some(booking), json!({}))
        .await
        .unwrap();
}

#[tokio::test]
async fn a_departed_cooperative_cannot_become_a_party_but_old_requests_still_replay() {
    let cluster = Cluster::of(3, 2, |_| {}).await;
    let van = cluster.offer(1, "Van", "open").await;
    let need = cluster.record(0, "mutual_aid_requested", None, json!({ "need": "Rain" }));
    let (need, help) = (need.await.ok(), json!({ "help": "A dance" }));
    cluster.settle().await;
    cluster
        .record(1, "mutual_aid_offered", need, help)
        .await
        .unwrap();
    let (hub, baker, time) = (
        cluster.hub(0),
        cluster.caller(0, "bakery"),
        Reservation::of(hour(0)),
    );
    let first = hub.reserve(&baker, "key", van, &time).await.unwrap();
    let group = cluster.network.clone();
    cluster.decide(1, vec![Action::Leave { group }]).await;
    cluster.settle().await;
    assert_eq!(hub.reserve(&baker, "key", van, &time).await, Ok(first));
    let (gone, oven) = (cluster.ids[1], cluster.offer(2, "Oven", "open").await);
    let today = hub.now().unwrap().date_naive();
    let work = json!({ "work": "Baking", "beneficiary": gone, "date": today, "minutes": 60 });
    let shared = json!({ "resource_id": oven, "period": hour(1), "shares": [{ "cooperative": gone, "weight": 1 }] });
    for (name, about, data) in [
        ("labor_contribution_recorded", None, work),
        ("booking_requested", None, shared),
        ("mutual_aid_accepted", need, json!({ "cooperative": gone })),
    ] {
        let refusal = cluster.record(0, name, about, data).await.unwrap_err();
        assert!(
            refusal.detail.ends_with("has left the network"),
            "{name}: {refusal}"
        );
    }
}

#[tokio::test]
async fn nothing_is_booked_under_a_mandate_that_the_chain_has_lost() {
    let mut cluster = Cluster::of(2, 2, |_| {}).await;
    let (van, bakery) = (cluster.offer(1, "Van", "open").await, cluster.ids[0]);
    let kept = cluster.get(0, bakery).unwrap();
    let same = json!(kept.cooperative().unwrap().registration.arrangements);
    let decide_again = async |cluster: &Cluster| {
        let name = "cooperative_arrangements_proposed";
        cluster
            .record(0, name, Some(bakery), same.clone())
            .await
            .unwrap();
        cluster.adopt(0, bakery).await;
        cluster.settle().await;
    };
    cluster.settle().await;
    let booking = cluster.book(0, van, 0).await.unwrap();
    let before = cluster.world.snapshot().await;
    decide_again(&cluster).await;
    cluster.stop(0).await;
    cluster.stop(1).await;
    cluster.world.roll_back(before).await;
    for _ in 0..5 {
        cluster.world.advance(1).await;
    }
    cluster.start(0).await;
    cluster.start(1).await;
    cluster.settle().await;
    let refusal = cluster.book(0, van, 1).await.unwrap_err();
    assert_eq!(
        (refusal.rule, cluster.disputes(0).len()),
        (Rule::Unproven, 1)
    );
    let cancelled = cluster.record(0, "booking_cancelled", Some(booking), json!({}));
    cancelled.await.unwrap();
    decide_again(&cluster).await;
    cluster.book(0, van, 1).await.unwrap();
}

#[tokio::test]
async fn a_proposals_title_says_what_it_does_and_reveals_no_terms() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    let reference = &id.to_string()[..8];
    let title = || cluster.proposal(0, id).unwrap().title;
    assert_eq!(title(), format!("Approve an exchange (ref. {reference})"));
    futures::join!(cluster.adopt(0, id), cluster.adopt(1, id));
    cluster.settle().await;
    cluster.execute(id).await;
    assert_eq!(
        title(),
        format!("Pay 30.00 EUR for an exchange (ref. {reference})")
    );
}
