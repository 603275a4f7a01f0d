//! The journal's record of a joint decision after a partner has left.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_group::action::Action;
use folkmoot_journal::{Follower, SqlStore};
use folkmoot_rules::Choice;
use harness::joint::JointGroup;

#[tokio::test]
async fn a_partner_that_has_left_stays_in_earlier_decisions() {
    let venture = JointGroup::new().await;
    let JointGroup {
        world,
        north,
        south,
        joint,
    } = &venture;
    let relay = venture.relay().await;
    let decision = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    for (group, voters) in [
        (north, ["Eve", "Eli", "Eno"]),
        (south, ["Sam", "Sue", "Sid"]),
    ] {
        let mirror = venture.mirror(group, decision).await.proposal;
        for voter in voters {
            world.cast(&relay, voter, group, mirror, Choice::Yes).await;
        }
        relay.settle().await.unwrap();
    }
    let store = SqlStore::open(&world.folder.path().join("journal")).await;
    let follower = Follower::open(Arc::new(store.unwrap()), world.client.clone(), 4).await;
    let mut follower = follower.unwrap();
    let groups = BTreeSet::from([joint.clone()]);
    let asks = |follower: &mut Follower| {
        let model = follower.model();
        model.groups[joint].proposal(decision).unwrap().asks.clone()
    };
    follower.catch_up(&groups).await.unwrap();
    let asked = asks(&mut follower);
    assert_eq!(asked.len(), 2);

    let group = joint.clone();
    let leave = vec![Action::Leave { group }];
    let leaving = world.propose("Bob", south, "Leave", leave).await;
    relay.settle().await.unwrap();
    for voter in ["Sam", "Sue", "Sid"] {
        world.cast(&relay, voter, south, leaving, Choice::Yes).await;
    }
    relay.settle().await.unwrap();
    let reported = world.contract(joint).asks(decision).await.unwrap();
    assert_eq!(reported.len(), 1);

    let report = Box::pin(follower.check(&groups)).await.unwrap();
    assert_eq!(report.differences, []);
    assert_eq!(asks(&mut follower), asked);
    follower.rebuild(&groups).await.unwrap();
    assert_eq!(asks(&mut follower), asked);
}
