//! Results, decision records and audit trails are signed by a group's account.

use folkmoot_hub::{DownloadSignature, proposal_id};
use harness::browser::Browser;
use serde_json::{Value, json};

use super::cluster::Cluster;
use super::governance::get;

#[tokio::test]
async fn results_records_and_trails_are_signed_and_no_change_goes_unnoticed() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (id, group) = (cluster.exchange(0, 1).await, &cluster.groups[0]);
    for side in [0, 1] {
        cluster.adopt(side, id).await;
    }
    cluster.settle().await;
    let baker = cluster.client("bakery").await;
    let mut browser = Browser::of(cluster.relay(0), "bakery's hand").await;
    let record_page = format!("/groups/{group}/proposals/3/record");
    browser.sign_in("/commons").await.open(&record_page).await;
    let link = format!("{record_page}.json");
    browser.shows(200, &format!("{link}\""));
    let mut download = async |path: &str| {
        let file = &browser.open(path).await.shows(200, "").html;
        file.parse::<Value>().unwrap()
    };
    let mut record = download(&link).await;
    DownloadSignature::take(&mut record).unwrap();
    serde_json::from_value::<folkmoot_journal::Record>(record).unwrap();

    let results = format!("proposals/{}/results", proposal_id(group, 3));
    let files = [
        (download(&link).await, "/title"),
        (get(&baker, &results).await, "/votes/0/vote_type"),
        (
            download(&format!("/commons/{id}/trail.json")).await,
            "/0/event/amount/cents",
        ),
        (
            get(&baker, &format!("aggregates/{id}/trail")).await,
            "/1/position",
        ),
    ];
    let account = cluster.world.address("bakery's relayer");
    for (mut file, field) in files {
        let signature = DownloadSignature::take(&mut file).unwrap().expect(field);
        assert_eq!((&signature.account, &signature.group), (&account, group));
        assert!(signature.covers(&file), "{field}");
        let mut for_another_group = signature.clone();
        for_another_group.group.clone_from(&cluster.groups[1]);
        assert!(!for_another_group.covers(&file), "{field}");
        *file.pointer_mut(field).expect(field) = json!(0);
        assert!(!signature.covers(&file), "{field}");
    }
}

#[tokio::test]
async fn a_third_cooperative_gets_neither_the_trail_nor_the_proposals_of_an_exchange() {
    let cluster = Cluster::shared().await;
    let (id, farmer) = (cluster.exchange(0, 1).await, cluster.client("farm").await);
    for part in ["trail", "proposals"] {
        let request = farmer.request(reqwest::Method::GET, &format!("aggregates/{id}/{part}"));
        assert_eq!(request.send().await.unwrap().status(), 404);
    }
}
