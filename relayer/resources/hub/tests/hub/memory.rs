//! Aggregates and event ids that have left memory. The harness evicts everything that it can.

use folkmoot_commons::wire::AggregateQuery;
use folkmoot_commons::{Kind, Member, Rule, Status, Uuid};
use folkmoot_group::action::Action;
use folkmoot_hub::{Filter, migrate};
use folkmoot_rules::SeatId;
use harness::world::DAY;
use serde_json::json;

use super::cluster::{Cluster, NAMES, count, request, run};

/// Has the bakery ask for aid and withdraw the request.
async fn withdrawn(cluster: &Cluster, need: &str) -> Uuid {
    let asked = cluster.record(0, "mutual_aid_requested", None, json!({ "need": need }));
    let id = asked.await.unwrap();
    cluster
        .record(0, "withdrawn", Some(id), json!({}))
        .await
        .unwrap();
    id
}

fn is_in_memory(cluster: &Cluster, id: Uuid) -> bool {
    (cluster.hub(0)).read(|state| state.in_memory().any(|one| one.head.id == id))
}

#[tokio::test]
async fn closed_aggregates_leave_memory_and_are_still_found() {
    let mut cluster = Cluster::shared().await;
    let closed = [
        withdrawn(&cluster, "Flour").await,
        withdrawn(&cluster, "Salt").await,
    ];
    let open = cluster.exchange(0, 1).await;
    cluster.settle().await;
    let everything = cluster.hub(0).read(|state| state.all().to_vec());
    for _ in 0..2 {
        let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
        assert!(is_in_memory(&cluster, open) && !is_in_memory(&cluster, closed[0]));
        assert_eq!(
            hub.aggregate(&baker, closed[0]).unwrap().head.status,
            Status::Withdrawn
        );
        assert_eq!(hub.trails(&baker, &closed).await.unwrap().len(), 4);
        assert_eq!(hub.read(|state| state.all().to_vec()), everything);
        assert_eq!(hub.read(|state| state.of(Kind::MutualAid).count()), 2);

        let mut query: AggregateQuery =
            serde_json::from_value(json!({ "kind": "mutual_aid", "limit": 1 })).unwrap();
        for (id, next) in [(closed[0], Some(closed[0])), (closed[1], None)] {
            let page = hub.aggregates(&baker, &query).unwrap();
            assert_eq!((page.items[0].head.id, page.next), (id, next));
            query.after = page.next;
        }
        let filter = Filter::Kind(Kind::MutualAid, Some(Status::Withdrawn));
        assert_eq!(hub.newest(&baker, filter, 1).unwrap()[0].head.id, closed[1]);
        let farmer = cluster.caller(2, "farm");
        assert_eq!(
            hub.newest(&farmer, Filter::Kind(Kind::Exchange, None), 9)
                .unwrap(),
            []
        );

        cluster.stop(0).await;
        cluster.start(0).await;
        cluster.settle().await;
    }
}

#[tokio::test]
async fn an_uncached_read_finds_open_and_evicted_aggregates() {
    let cluster = Cluster::shared().await;
    let closed = withdrawn(&cluster, "Flour").await;
    let open = cluster.exchange(0, 1).await;
    cluster.settle().await;
    assert!(!is_in_memory(&cluster, closed));
    let found = (cluster.hub(0)).read(|state| state.read_uncached([open, closed, Uuid::max()]));
    let ids: Vec<_> = found.iter().map(|one| one.head.id).collect();
    assert_eq!(ids, [open, closed]);
}

#[tokio::test]
async fn a_key_is_recognised_after_its_event_id_has_left_memory() {
    let cluster = Cluster::shared().await;
    let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
    let ask = |need: &str| {
        hub.submit(
            &baker,
            "key",
            request("mutual_aid_requested", None, json!({ "need": need })),
        )
    };
    let first = ask("Flour").await.unwrap();
    cluster.settle().await;
    let (events, mut db) = (hub.position(), cluster.database(0).await);
    assert_eq!(
        count(&mut db, "event_ids WHERE id <> ''").await as u64,
        events
    );
    assert_eq!(ask("Flour").await.unwrap().aggregate_id, first.aggregate_id);
    assert_eq!(ask("Salt").await.unwrap_err().rule, Rule::KeyReused);
    assert_eq!(hub.position(), events);
}

#[tokio::test]
async fn an_unreadable_aggregate_is_not_mistaken_for_a_missing_one() {
    let cluster = Cluster::shared().await;
    let id = withdrawn(&cluster, "Flour").await;
    cluster.settle().await;
    let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
    let mut db = cluster.database(0).await;
    run(
        &mut db,
        "ALTER TABLE snapshots RENAME COLUMN body TO hidden",
    )
    .await
    .unwrap();
    assert_eq!(
        hub.aggregate(&baker, id).unwrap_err().rule,
        Rule::Unavailable
    );
    let again = cluster.record(0, "withdrawn", Some(id), json!({})).await;
    assert_eq!(again.unwrap_err().rule, Rule::Unavailable);
    run(
        &mut db,
        "ALTER TABLE snapshots RENAME COLUMN hidden TO body",
    )
    .await
    .unwrap();
    assert_eq!(hub.aggregate(&baker, id).unwrap().head.title, "Flour");
}

/// Has the bakery dispute an aggregate.
async fn dispute(cluster: &Cluster, about: Uuid) -> Uuid {
    let complaint = json!({ "about": about, "reason": "It was broken" });
    cluster
        .record(0, "dispute_raised", None, complaint)
        .await
        .unwrap()
}

#[tokio::test]
async fn closed_disputes_leave_memory_and_are_still_listed_with_their_subject() {
    let mut cluster = Cluster::shared().await;
    let exchange = cluster.exchange(0, 1).await;
    let mut ids = Vec::new();
    for _ in 0..4 {
        ids.push(dispute(&cluster, exchange).await);
    }
    cluster
        .record(0, "withdrawn", Some(ids[0]), json!({}))
        .await
        .unwrap();
    for (id, annul) in [(ids[2], false), (ids[3], true)] {
        let terms = json!({ "agreement": "Agreed", "annul": annul });
        let proposed = cluster.record(0, "dispute_resolution_proposed", Some(id), terms);
        proposed.await.unwrap();
        futures::join!(cluster.adopt(0, id), cluster.adopt(1, id));
    }
    for _ in 0..2 {
        cluster.settle().await;
        assert_eq!(cluster.status(0, exchange), "annulled");
        assert!(!is_in_memory(&cluster, exchange));
        let kept: Vec<_> = ids.iter().map(|id| is_in_memory(&cluster, *id)).collect();
        assert_eq!(kept, [false, true, false, false]);
        let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
        let found = hub.read(|state| {
            state
                .disputes(exchange)
                .map(|one| one.head.id)
                .collect::<Vec<_>>()
        });
        assert_eq!(found, ids);
        let listed = hub.newest(&baker, Filter::Kind(Kind::Dispute, None), 9);
        assert_eq!(listed.unwrap().len(), 4);

        // The next start has to index the existing disputes.
        let location = hub.settings.database.clone();
        cluster.stop(0).await;
        migrate(&location, Some(6)).await.unwrap();
        cluster.start(0).await;
    }
}

#[tokio::test]
async fn a_former_member_leaves_memory_once_the_profile_is_erased() {
    let cluster = Cluster::shared().await;
    let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
    let [former, current] = [0, 1].map(|nth| Member::id(cluster.ids[nth], 2));
    hub.erase(&cluster.caller(1, &format!("{}'s hand", NAMES[1])), current)
        .await
        .unwrap();
    cluster
        .decide(0, vec![Action::RemoveSeat { seat: SeatId(2) }])
        .await;
    for (days, is_kept) in [(89, true), (2, false)] {
        cluster.world.advance(days * DAY).await;
        cluster.settle().await;
        assert_eq!(is_in_memory(&cluster, former), is_kept);
        assert!(is_in_memory(&cluster, current));
        let listed = hub.newest(&baker, Filter::Kind(Kind::Member, None), 9);
        assert_eq!(listed.unwrap(), [hub.aggregate(&baker, former).unwrap()]);
    }
}

#[tokio::test]
async fn a_forgotten_decision_is_checked_again_after_a_rollback_without_a_restart() {
    let cluster = Cluster::shared().await;
    let id = cluster.exchange(0, 1).await;
    cluster.adopt(0, id).await;
    let before = cluster.world.snapshot().await;
    cluster.adopt(1, id).await;
    cluster.settle().await;
    assert_eq!(
        (cluster.status(0, id), cluster.disputes(0).len()),
        ("approved", 0)
    );
    cluster.world.roll_back(before).await;
    for _ in 0..9 {
        cluster.world.advance(1).await;
    }
    let is_disputed = async || {
        // These may fail until the followers have found the fork.
        drop(cluster.relay(0).refresh_pages().await);
        drop(cluster.hub(0).settle().await);
        cluster.hub(0).read(|state| state.disputes(id).count()) == 1
    };
    cluster.world.until("it is disputed", is_disputed).await;
}
