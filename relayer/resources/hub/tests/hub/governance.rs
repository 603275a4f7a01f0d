//! What a program learns about proposals: the id of one that it opened, and how it was decided.

use folkmoot_client::Client;
use folkmoot_commons::Uuid;
use folkmoot_commons::wire::{NewProposal, Signature};
use folkmoot_gateway::grpc::icn;
use folkmoot_hub::proposal_id;
use folkmoot_rules::{Choice, ProposalId};
use futures::TryStreamExt;
use harness::world::DAY;
use reqwest::Method;
use serde_json::{Value, json};
use tonic::transport::{Certificate, Channel, ClientTlsConfig};

use super::cluster::{Cluster, sign};

/// The number of each group's first proposal after joining and registering.
const NEXT: u64 = 3;

pub async fn get(client: &Client, path: &str) -> Value {
    let response = client.request(Method::GET, path).send().await.unwrap();
    let (status, body) = (response.status(), response.text().await.unwrap());
    assert_eq!(status, 200, "{path}: {body}");
    body.parse().unwrap()
}

/// Opens a proposal by REST, and returns its receipt.
async fn propose(cluster: &Cluster, name: &str, about: Option<Uuid>, title: &str) -> String {
    let client = cluster.client(name).await;
    let mut new = NewProposal {
        aggregate_id: about,
        title: Some(title.to_owned()),
        description: None,
        signed: None,
    };
    let form = client.propose(&new).await.unwrap();
    new.signed = Some(Signature {
        signature: sign(name, &form.text).await,
        expires: form.expires,
    });
    client.propose(&new).await.unwrap().receipt.unwrap()
}

/// An exchange that the bakery has approved and the couriers are voting on.
async fn half_approved(cluster: &Cluster) -> Uuid {
    let id = cluster.exchange(0, 1).await;
    cluster.adopt(0, id).await;
    propose(cluster, "couriers", Some(id), "Lend the press").await;
    cluster.settle().await;
    id
}

async fn vote_no(cluster: &Cluster) {
    let (world, group) = (&cluster.world, &cluster.groups[1]);
    world
        .vote("couriers", group, ProposalId(NEXT), Choice::No)
        .await;
    cluster.settle().await;
}

async fn vote_down(cluster: &Cluster) {
    vote_no(cluster).await;
    cluster.world.advance(4 * DAY).await;
    cluster.settle().await;
}

async fn grpc(cluster: &Cluster) -> Channel {
    let address = cluster.relay(0).commons().unwrap().grpc.unwrap();
    let tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(&cluster.certificate));
    let endpoint = Channel::from_shared(format!("https://{address}")).unwrap();
    endpoint.tls_config(tls).unwrap().connect().await.unwrap()
}

fn authorized<T>(token: &str, message: T) -> tonic::Request<T> {
    let mut request = tonic::Request::new(message);
    let bearer = format!("Bearer {token}").parse().unwrap();
    request.metadata_mut().insert("authorization", bearer);
    request
}

#[tokio::test]
async fn each_receipt_names_the_proposal_that_its_order_opened() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (rye, oats) = tokio::join!(
        propose(&cluster, "bakery", None, "Rye"),
        propose(&cluster, "bakery", None, "Oats")
    );
    cluster.settle().await;
    let baker = cluster.client("bakery").await;
    for (receipt, title) in [(&rye, "Rye"), (&oats, "Oats")] {
        let receipt = get(&baker, &format!("receipts/{receipt}")).await;
        let opened = &receipt["opened"];
        let id = opened["id"].as_str().unwrap_or_else(|| panic!("{receipt}"));
        let results = baker.results(id.parse().unwrap()).await.unwrap();
        assert_eq!(results.title, title);
        assert_eq!(
            json!([opened["group"], opened["proposal"]]),
            json!([results.group, results.proposal])
        );
    }
}

#[tokio::test]
async fn a_payment_names_the_event_that_it_pays_for() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    for side in [0, 1] {
        cluster.adopt(side, id).await;
    }
    cluster.settle().await;
    cluster.execute(id).await;
    let document = cluster.get(0, id).unwrap().head.motion.unwrap().document;
    cluster.adopt(0, id).await;
    cluster.settle().await;
    let baker = cluster.client("bakery").await;
    let payment = baker.proposals(NEXT).await.unwrap().pop().unwrap();
    let event = payment.related_event_id.map(|id| format!("icn:{id}"));
    assert_eq!(event, Some(document));
}

#[tokio::test]
async fn a_record_shows_that_one_party_said_no() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = half_approved(&cluster).await;
    let (baker, path) = (cluster.client("bakery").await, format!("aggregates/{id}"));
    let states = async || {
        // The record's version stays 1 while its parties vote.
        let request = baker.request(Method::GET, &path);
        let response = request.header("if-none-match", "\"1\"").send().await;
        let record: Value = response.unwrap().json().await.unwrap();
        cluster.ids[..2].iter().fold(Vec::new(), |mut found, id| {
            let mut decisions = record["decisions"].as_array().unwrap().iter();
            let own = decisions.find(|one| one["cooperative"] == json!(id));
            found.push(own.unwrap()["state"].as_str().unwrap().to_owned());
            found
        })
    };
    assert_eq!(states().await, ["approved", "pending"]);
    vote_no(&cluster).await;
    assert_eq!(states().await, ["approved", "rejected"], "already certain");
    cluster.world.advance(4 * DAY).await;
    cluster.settle().await;
    assert_eq!(states().await, ["approved", "rejected"]);
    let listed = get(&baker, &format!("{path}/proposals")).await;
    let mut outcomes: Vec<_> = listed.as_array().unwrap().iter().collect();
    outcomes.sort_by_key(|one| one["outcome"].to_string());
    assert_eq!(
        json!([outcomes[0]["outcome"], outcomes[1]["id"], outcomes.len()]),
        json!(["passed", proposal_id(&cluster.groups[1], NEXT), 2])
    );
}

#[tokio::test]
async fn a_rejection_is_an_event_in_rest_and_in_the_stream() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = half_approved(&cluster).await;
    let baker = cluster.client("bakery").await;
    let path = format!("events/stream?type=proposal_rejected&aggregate_id={id}");
    let mut stream = baker.request(Method::GET, &path).send().await.unwrap();
    assert_eq!(stream.status(), 200);
    vote_down(&cluster).await;
    let page = get(&baker, "events?type=proposal_rejected").await;
    let [rejection] = page["items"].as_array().unwrap().as_slice() else {
        panic!("{page}");
    };
    let event = &rejection["event"];
    assert_eq!(
        json!([event["aggregate_id"], event["related_aggregate_id"]]),
        json!([proposal_id(&cluster.groups[1], NEXT), id])
    );
    let start = format!("id: {}\nevent: proposal_rejected\n", rejection["position"]);
    let mut received = String::new();
    while !received.contains(&start) {
        received += str::from_utf8(&stream.chunk().await.unwrap().unwrap()).unwrap();
    }

    let (mut types, mut after) = (Vec::new(), json!(0));
    while !after.is_null() {
        let path = format!("governance/events?aggregate_id={id}&limit=2&after={after}");
        let page = get(&baker, &path).await;
        let items = page["items"].as_array().unwrap().iter();
        types.extend(items.map(|one| one["event"]["event_type"].as_str().unwrap().to_owned()));
        after = page["next"].clone();
    }
    types.sort();
    let expected =
        "consensus_reached proposal_created proposal_created proposal_rejected vote_cast vote_cast";
    assert_eq!(types.join(" "), expected);
}

#[tokio::test]
async fn a_rejection_is_in_graphql_and_grpc() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = half_approved(&cluster).await;
    vote_down(&cluster).await;
    let rejected = proposal_id(&cluster.groups[1], NEXT);
    let query = format!(
        r#"{{ aggregate(id: "{id}") {{ decisions {{ state }} }}
            proposal(id: "{rejected}") {{ title }}
            proposals(after: 2) {{ outcome }}
            governanceEvents(eventType: "proposal_rejected") {{ items {{ aggregateId }} }} }}"#
    );
    let request = cluster.client("bakery").await;
    let request = request.request(Method::POST, "graphql");
    let response = request.json(&json!({ "query": query })).send().await;
    let response: Value = response.unwrap().json().await.unwrap();
    let data = &response["data"];
    assert_eq!(data["proposal"]["title"], "Lend the press", "{response}");
    assert_eq!(data["proposals"], json!([{ "outcome": "passed" }]));
    let events = &data["governanceEvents"]["items"];
    assert_eq!(events, &json!([{ "aggregateId": rejected }]));
    let decisions = data["aggregate"]["decisions"].as_array().unwrap();
    assert!(decisions.contains(&json!({ "state": "rejected" })));

    let (channel, token) = (grpc(&cluster).await, cluster.token("bakery").await);
    let query = icn::EventQuery {
        event_type: "proposal_rejected".to_owned(),
        ..Default::default()
    };
    let mut store = icn::event_store_client::EventStoreClient::new(channel.clone());
    let stream = store.stream_events(authorized(&token, query)).await;
    let ids = stream.unwrap().into_inner().map_ok(|one| one.aggregate_id);
    let ids: Vec<_> = ids.try_collect().await.unwrap();
    assert_eq!(ids, [rejected.to_string()]);

    let mut outcomes = icn::outcomes_client::OutcomesClient::new(channel);
    let exchange = icn::AggregateRef { id: id.to_string() };
    let listed = outcomes.list_decisions(authorized(&token, exchange)).await;
    let mut decisions = listed.unwrap().into_inner().decisions;
    decisions.retain(|one| one.state == "rejected");
    assert_eq!(decisions[0].proposal_id, rejected.to_string());
    let receipt = propose(&cluster, "bakery", None, "Rye").await;
    cluster.settle().await;
    let status = outcomes.get_receipt(authorized(&token, icn::ReceiptRef { receipt }));
    let opened = proposal_id(&cluster.groups[0], NEXT + 1).to_string();
    assert_eq!(status.await.unwrap().get_ref().proposal_id, opened);
}

#[tokio::test]
async fn a_vote_that_everybody_has_lost_closes_before_its_deadline() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    half_approved(&cluster).await;
    vote_no(&cluster).await;
    let baker = cluster.client("bakery").await;
    let page = get(&baker, "events?type=proposal_rejected").await;
    assert_eq!(page["items"].as_array().unwrap().len(), 1, "{page}");
}

#[tokio::test]
async fn a_proposal_is_found_before_the_journal_has_read_it() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let baker = cluster.client("bakery").await;
    let caller = cluster.caller(0, "bakery");
    let group = &cluster.groups[0];
    cluster.world.propose("bakery", group, "Rye", vec![]).await;
    let hub = cluster.hub(0);
    // The request is polled first, while the journal is still behind.
    let asked = hub.signed_results(&caller, proposal_id(group, NEXT));
    let (results, ()) = tokio::join!(biased; asked, cluster.settle());
    assert_eq!(results.unwrap()["title"], "Rye");
    let unknown = baker.results(proposal_id(group, NEXT + 1)).await;
    assert!(unknown.unwrap_err().to_string().contains("no proposal"));
}
