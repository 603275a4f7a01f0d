//! The journal's copy of an office stays equal to the contract's, although much of it changes without an event.

use std::collections::BTreeSet;

use folkmoot_journal::Follower;

use super::{MAYA, PRIYA, Shop, WES};
use crate::DAY;

async fn assert_current(shop: &Shop, when: &str) {
    let club = &shop.site.club;
    let store = club.config.journal().unwrap().open().await.unwrap();
    let mut follower = Follower::open(store, club.world.client.clone(), 4)
        .await
        .unwrap();
    let report = Box::pin(follower.check(&BTreeSet::new())).await.unwrap();
    assert_eq!(report.groups, 1);
    assert_eq!(report.differences, [], "{when}");
}

#[tokio::test]
async fn limits_appeals_recalls_and_holdovers_are_read_again() {
    let mut shop = Shop::open().await;
    shop.request_payment("A hinge", "200").await;
    shop.sign(PRIYA).await;
    shop.vote("yes").await;
    shop.review(MAYA, "propose/remove?seat=6", &[]).await;
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    shop.review(WES, "propose/appeal?proposal=2", &[]).await;
    shop.sign(WES).await;
    assert_current(&shop, "during an appeal").await;
    shop.vote("no").await;
    assert_current(&shop, "after an appeal").await;

    shop.review(WES, "propose/release?role=board&seat=2", &[])
        .await;
    shop.sign(WES).await;
    shop.vote("yes").await;
    assert_current(&shop, "after a recall").await;

    for (days, when) in [
        (14, "after an outdated decision's wait"),
        (20, "in the limit's next period"),
        (120, "after Maya's term"),
        (180, "once Maya no longer counts as chosen"),
    ] {
        shop.site.wait(days * DAY).await;
        assert_current(&shop, when).await;
    }
}
