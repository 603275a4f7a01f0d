//! What the pages say and do when something around them fails.

use std::sync::atomic::Ordering;

use faults::{Fault, Proxy};

use super::{Browser, Club, between};

#[tokio::test]
async fn a_proposal_that_can_not_be_read_is_shown_as_such() {
    let mut club = Club::open().await;
    let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
    proxy.set(Fault::Unheard { proposal: 1 });
    club.config.nodes = vec![proxy.url()];
    club.config.database.set_file_name("older.db");
    club.relay = club
        .world
        .relay_by(&club.config, &[("club", &club.group)])
        .await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    for page in [
        "/".to_owned(),
        club.at("proposals"),
        format!("/groups/{}", club.group),
    ] {
        eve.open(&page).await.says(200, "shows nowhere: #1");
    }
    eve.open(&club.at("proposals/1"))
        .await
        .says(501, "This proposal exists");
}
