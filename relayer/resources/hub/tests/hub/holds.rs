//! An exchange holds its days only briefly, unless the owner takes it up.

use folkmoot_commons::{Rule, Uuid};
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId};
use harness::world::DAY;
use serde_json::json;

use super::cluster::{Cluster, hour};

/// Has the couriers ask for the bakery's van on the day of an hour.
async fn ask(cluster: &Cluster, van: Uuid, nth: i64) -> Uuid {
    let day = hour(nth).start.date_naive();
    let terms = json!({
        "resource_id": van,
        "requesting_cooperative": cluster.ids[1],
        "offering_cooperative": cluster.ids[0],
        "requested_period": { "start_date": day, "end_date": day },
    });
    let proposed = cluster.record(1, "resource_exchange_proposed", None, terms);
    proposed.await.unwrap()
}

async fn open_owners_vote(cluster: &Cluster, exchange: Uuid) {
    let proposal = cluster.proposal(0, exchange).unwrap();
    let message = ExecuteMsg::Propose { proposal };
    let sent = cluster.world.call("bakery", &cluster.groups[0], &message);
    sent.await.unwrap();
    cluster.settle().await;
}

#[tokio::test]
async fn days_are_freed_after_a_day_of_silence_or_a_no_and_never_given_twice() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let van = cluster.offer(0, "Van", "open").await;
    let ignored = ask(&cluster, van, 1).await;
    let refused = ask(&cluster, van, 25).await;
    let late = ask(&cluster, van, 49).await;
    open_owners_vote(&cluster, refused).await;
    let is_taken = async |nth| cluster.book(0, van, nth).await.unwrap_err().rule == Rule::Taken;
    assert!(is_taken(1).await);

    cluster.world.advance(DAY + 60).await;
    cluster.settle().await;
    let terms = cluster.proposal(0, ignored).unwrap();
    let booking = cluster.book(0, van, 1).await.unwrap();
    assert!(is_taken(25).await, "the owner is voting");
    let group = &cluster.groups[0];
    let no = cluster
        .world
        .vote("bakery", group, ProposalId(3), Choice::No);
    no.await;
    cluster.settle().await;
    cluster.book(0, van, 25).await.unwrap();

    open_owners_vote(&cluster, late).await;
    assert!(is_taken(49).await, "the owner's vote holds free days again");

    assert_eq!(cluster.proposal(0, ignored).unwrap_err().rule, Rule::Taken);
    for side in [0, 1] {
        cluster.pass_proposal(side, terms.clone()).await;
    }
    cluster.settle().await;
    assert_eq!(cluster.status(0, ignored), "proposed");
    let cancelled = cluster.record(0, "booking_cancelled", Some(booking), json!({}));
    cancelled.await.unwrap();
    cluster.settle().await;
    assert_eq!(cluster.status(0, ignored), "approved");
    assert!(is_taken(1).await);
}
