//! The web app registers a member of a cooperative when they first open the shared resources.

use folkmoot_commons::{Permission, Role};
use folkmoot_group::action::Action;
use harness::browser::Browser;
use harness::builders::{ethereum, signer};
use serde_json::json;

use super::cluster::Cluster;

#[tokio::test]
async fn a_signed_in_member_is_registered_once_and_a_steward_can_still_take_the_role_away() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let seat = signer("nina");
    cluster.decide(0, vec![Action::AdmitSeat { seat }]).await;
    cluster.settle().await;
    let mut nina = Browser::of(cluster.relay(0), "nina").await;
    let wallet = ethereum("nina").address();
    let caller = || cluster.hub(0).caller(&wallet, None).unwrap();
    nina.open("/commons").await;
    assert_eq!(caller().roles, [Role::Guest].into());

    nina.sign_in("/commons/aid").await.shows(200, "");
    assert!(caller().may(Permission::TakePart));

    let (member, none) = (caller().actor.unwrap().member, json!({ "roles": [] }));
    let assigned = cluster.record(0, "member_roles_assigned", member, none);
    assigned.await.unwrap();
    nina.open("/commons").await.shows(200, "");
    assert!(!caller().may(Permission::TakePart));
}
