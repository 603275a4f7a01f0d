//! REST, GraphQL, gRPC and topics.

use std::path::PathBuf;

use folkmoot_commons::wire::EventQuery;
use folkmoot_daemon::config::Secret;
use folkmoot_gateway::grpc::icn;
use folkmoot_gateway::topics::TOPICS;
use futures::{StreamExt, TryStreamExt};
use reqwest::Method;
use serde_json::{Value, json};
use tonic::transport::{Certificate, Channel, ClientTlsConfig};

use super::cluster::{Cluster, request, service};

#[tokio::test]
async fn rest_asks_for_a_bearer_token_after_an_unknown_one() {
    let cluster = Cluster::shared().await;
    let baker = cluster.client("bakery").await;
    let (http, sent) = baker.request(Method::GET, "events").build_split();
    let mut sent = sent.unwrap();
    let unknown = "Bearer unknown".parse().unwrap();
    sent.headers_mut().insert("authorization", unknown);
    let answer = http.execute(sent).await.unwrap();
    assert_eq!(answer.status(), 401);
    assert_eq!(answer.headers()["www-authenticate"], "Bearer");
}

#[tokio::test]
async fn rest_has_tags_versions_pages_problems_and_a_stream() {
    let cluster = Cluster::shared().await;
    let (baker, id) = (cluster.client("bakery").await, cluster.exchange(0, 1).await);
    let read = |tag| {
        baker
            .request(Method::GET, &format!("aggregates/{id}"))
            .header("if-none-match", tag)
            .send()
    };
    assert_eq!(read("\"1\"").await.unwrap().status(), 304);
    let mut stream = baker
        .request(Method::GET, "events/stream")
        .header("last-event-id", cluster.hub(0).position())
        .send()
        .await
        .unwrap();
    cluster.offer(2, "Tractor", "internal").await;
    for (key, version, status) in [
        ("", "\"1\"", 422),
        ("key", "\"2\"", 412),
        ("key", "\"1\"", 201),
        ("key", "\"1\"", 201),
        ("other", "\"2\"", 409),
    ] {
        let sent = baker
            .request(Method::POST, "events")
            .header("idempotency-key", key)
            .header("if-match", version);
        let answer = sent
            .json(&request("withdrawn", Some(id), json!({})))
            .send()
            .await
            .unwrap();
        assert_eq!(
            (
                answer.status().as_u16(),
                answer.headers()["content-type"] == "application/problem+json"
            ),
            (status, status != 201)
        );
    }
    assert_eq!(read("\"1\"").await.unwrap().headers()["etag"], "\"2\"");
    let told = String::from_utf8(stream.chunk().await.unwrap().unwrap().into()).unwrap();
    assert!(
        told.starts_with(&format!(
            "id: {}\nevent: withdrawn\n",
            cluster.hub(0).position()
        )),
        "{told}"
    );
    let (whole, mut paged) = (
        baker.events(&EventQuery::default()).await.unwrap().items,
        Vec::new(),
    );
    let mut query = EventQuery {
        limit: Some(4),
        after: Some(0),
        ..EventQuery::default()
    };
    while query.after.is_some() {
        let page = baker.events(&query).await.unwrap();
        paged.extend(page.items);
        query.after = page.next;
    }
    assert_eq!((paged.len(), paged), (11, whole));
    let metrics = cluster
        .http
        .get(cluster.relay(0).admin_url() + "/metrics")
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    assert!(
        metrics.contains("folkmoot_commons_responses_total{status=\"412\"} 1")
            && metrics.ends_with("# EOF\n"),
        "{metrics}"
    );
}

#[tokio::test]
async fn graphql_asks_the_database_once_for_any_list_and_bounds_its_cost() {
    let cluster = Cluster::shared().await;
    let baker = cluster.client("bakery").await;
    let ask = async |query: &str| {
        baker
            .request(Method::POST, "graphql")
            .json(&json!({ "query": query }))
            .send()
            .await
            .unwrap()
            .json::<Value>()
            .await
            .unwrap()
    };
    for nth in 0..20 {
        let answer = ask(&format!(r#"mutation {{ record(idempotencyKey: "{nth}", eventType: "mutual_aid_requested", data: {{ need: "Flour" }}) {{ status }} }}"#)).await;
        assert_eq!(answer["data"]["record"]["status"], "open", "{answer}");
    }
    let uses = || cluster.hub(0).metrics.database_uses.get();
    let before = uses();
    let answer = ask(
        r#"{ aggregates(kind: "mutual_aid") { participants { domain } events { valueflows } } }"#,
    )
    .await;
    let one = json!({ "participants": [{ "domain": "bakery.example" }], "events": [{ "valueflows": "vf:Intent" }] });
    assert_eq!(
        (&answer["data"]["aggregates"], uses() - before),
        (&json!(vec![one; 20]), 1)
    );
    let foreign = ask(&format!(
        r#"{{ aggregate(id: "{}") {{ title }} }}"#,
        cluster.exchange(1, 2).await
    ))
    .await;
    assert_eq!(foreign["errors"][0]["extensions"]["rule"], "unknown");
    let dear = format!(
        "{{ {} }}",
        (0..21)
            .map(|nth| format!("e{nth}: events {{ id }} "))
            .collect::<String>()
    );
    let deep = format!(
        "{{ __schema {{ types {{ {} name {} }} }} }}",
        "ofType {".repeat(14),
        "}".repeat(14)
    );
    for (query, why) in [
        (dear, "Query is too complex."),
        (deep, "Query is nested too deep."),
    ] {
        assert_eq!(ask(&query).await["errors"][0]["message"], why);
    }
}

#[tokio::test]
async fn grpc_appends_streams_and_tallies_by_tls_with_health_and_reflection() {
    use tonic_reflection::pb::v1::{
        ServerReflectionRequest, server_reflection_client::ServerReflectionClient,
        server_reflection_request::MessageRequest,
    };
    let cluster = Cluster::shared().await;
    let endpoint = Channel::from_shared(format!(
        "https://{}",
        cluster.relay(0).commons().unwrap().grpc.unwrap()
    ))
    .unwrap();
    let channel = endpoint
        .tls_config(
            ClientTlsConfig::new().ca_certificate(Certificate::from_pem(&cluster.certificate)),
        )
        .unwrap()
        .connect()
        .await
        .unwrap();
    let bearer = &format!("Bearer {}", cluster.token("bakery").await);
    let signed = move |mut request: tonic::Request<()>| {
        request
            .metadata_mut()
            .insert("authorization", bearer.parse().unwrap());
        Ok(request)
    };
    let event = |key: &str, need: &str| icn::EconomicEvent {
        event_id: key.to_owned(),
        event_type: "mutual_aid_requested".to_owned(),
        event_data: json!({ "need": need }).to_string().into(),
        ..Default::default()
    };
    let refused = icn::event_store_client::EventStoreClient::new(channel.clone())
        .append_event(event("1", "Flour"))
        .await;
    assert_eq!(refused.unwrap_err().code(), tonic::Code::Unauthenticated);
    let mut store =
        icn::event_store_client::EventStoreClient::with_interceptor(channel.clone(), signed);
    let first = store
        .append_event(event("1", "Flour"))
        .await
        .unwrap()
        .into_inner();
    let refused = store
        .append_events(icn::EventBatch {
            events: vec![event("2", "Salt"), event("1", "Yeast")],
        })
        .await;
    assert_eq!(
        refused
            .unwrap_err()
            .metadata()
            .get("folkmoot-rule")
            .unwrap(),
        "key-reused"
    );
    let stream = store
        .stream_events(icn::EventQuery {
            event_type: "mutual_aid_requested".to_owned(),
            ..Default::default()
        })
        .await
        .unwrap();
    let told: Vec<_> = stream
        .into_inner()
        .map_ok(|one| (one.event_id, one.event_data))
        .try_collect()
        .await
        .unwrap();
    assert_eq!(
        told,
        [(first.id, br#"{"need":"Flour","description":""}"#.to_vec())]
    );

    let mut governance =
        icn::governance_client::GovernanceClient::with_interceptor(channel.clone(), signed);
    let mut asked = icn::VotingRequest {
        title: "Rye".to_owned(),
        ..Default::default()
    };
    let session = governance
        .initiate_voting(asked.clone())
        .await
        .unwrap()
        .into_inner();
    (asked.signature, asked.expires) = (
        super::cluster::sign("bakery", &session.text)
            .await
            .as_str()
            .unwrap()
            .to_owned(),
        session.expires,
    );
    governance.initiate_voting(asked).await.unwrap();
    cluster.settle().await;
    for (proposal, outcome, yes) in [(2, "passed", Some(&1)), (3, "undecided", None)] {
        let tally = governance
            .tally(icn::ProposalRef {
                group: cluster.groups[0].clone(),
                proposal,
                id: String::new(),
            })
            .await
            .unwrap()
            .into_inner();
        assert_eq!(
            (tally.outcome.as_str(), tally.weights.get("yes")),
            (outcome, yes)
        );
    }
    let health = tonic_health::pb::health_client::HealthClient::new(channel.clone())
        .check(tonic_health::pb::HealthCheckRequest {
            service: "icn.EventStore".to_owned(),
        })
        .await;
    assert_eq!(health.unwrap().get_ref().status().as_str_name(), "SERVING");
    let list = futures::stream::iter([ServerReflectionRequest {
        host: String::new(),
        message_request: Some(MessageRequest::ListServices(String::new())),
    }]);
    let listed = ServerReflectionClient::new(channel)
        .server_reflection_info(list)
        .await
        .unwrap()
        .into_inner()
        .message()
        .await;
    assert!(format!("{listed:?}").contains("icn.Governance"));
}

/// Completes an exchange while the broker is unreachable or untrusted. Then connects, and compares the topics with the
/// log.
async fn published(broker: &str, read: impl AsyncFn(&str) -> Vec<Value>) {
    let (port, _leads_nowhere) = super::cluster::line().await;
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    futures::join!(cluster.adopt(0, id), cluster.adopt(1, id));
    cluster.settle().await;
    cluster.execute(id).await;
    let authority = PathBuf::from(service("AUTHORITY").unwrap());
    let mut tries = vec![
        (format!("nats://127.0.0.1:{port}"), None),
        (broker.to_owned(), None),
    ];
    if broker.contains('@') {
        tries.push((broker.replace('@', "wrong@"), Some(authority.clone())));
    }
    tries.push((broker.to_owned(), Some(authority)));
    let last = tries.len() - 1;
    for (nth, (url, authorities)) in tries.into_iter().enumerate() {
        cluster.stop(0).await;
        let config = &mut cluster.servers[0].config;
        (
            config.commons.as_mut().unwrap().broker,
            config.tls.authorities,
        ) = (Some(Secret(url)), authorities);
        cluster.start(0).await;
        let publisher = cluster.relay(0).commons().unwrap().publisher.as_ref();
        let sent = publisher.unwrap().publish().await;
        assert_eq!(
            (sent.is_ok(), cluster.hub(0).metrics.topic_lag.get() == 0),
            (nth == last, nth == last),
            "{nth}: {sent:?}"
        );
    }
    for ((topic, _), versions) in TOPICS.into_iter().zip([&[1][..], &[2], &[3, 4, 5]]) {
        let own = read(topic)
            .await
            .into_iter()
            .filter(|one| one["aggregate_id"] == json!(id) && one["event_data"].is_object());
        assert_eq!(
            own.map(|one| one["version"].clone()).collect::<Vec<_>>(),
            versions,
            "{topic}"
        );
    }
    for (topic, name) in [
        (4, "proposal_created"),
        (4, "consensus_reached"),
        (5, "vote_cast"),
    ] {
        assert!(
            read(TOPICS[topic].0)
                .await
                .iter()
                .any(|one| one["event_type"] == name && one["group"] == cluster.groups[0]),
            "{name}"
        );
    }
}

#[tokio::test]
#[ignore = "needs NATS: scripts/commons-tests"]
async fn nats_gets_each_event_with_its_id_and_in_order() {
    let url = service("NATS").unwrap();
    let read = async |topic: &str| {
        let stream = async_nats::jetstream::new(async_nats::connect(&url).await.unwrap())
            .get_stream("ICN")
            .await
            .unwrap();
        let consumer = stream
            .create_consumer(async_nats::jetstream::consumer::pull::Config {
                filter_subject: topic.to_owned(),
                ..Default::default()
            })
            .await
            .unwrap();
        let messages = consumer
            .fetch()
            .max_messages(1_000)
            .messages()
            .await
            .unwrap()
            .map(|message| {
                let message = message.unwrap().message;
                let payload: Value = serde_json::from_slice(&message.payload).unwrap();
                assert_eq!(
                    payload["event_id"],
                    message
                        .headers
                        .unwrap()
                        .get("Nats-Msg-Id")
                        .unwrap()
                        .as_str()
                );
                payload
            });
        messages.collect().await
    };
    published(&url.replace("nats:", "tls:"), read).await;
}

#[tokio::test]
#[ignore = "needs Kafka: scripts/commons-tests"]
async fn kafka_gets_each_event_with_its_id_and_in_order() {
    let url = service("KAFKA").unwrap();
    let read = async |topic: &str| {
        let (client, mut all) = (
            rskafka::client::ClientBuilder::new(vec![url.replace("kafka://", "")])
                .build()
                .await
                .unwrap(),
            Vec::new(),
        );
        for partition in 0..3 {
            let partition = client
                .partition_client(
                    topic,
                    partition,
                    rskafka::client::partition::UnknownTopicHandling::Retry,
                )
                .await
                .unwrap();
            for one in partition.fetch_records(0, 1..1 << 20, 10).await.unwrap().0 {
                let payload: Value = serde_json::from_slice(&one.record.value.unwrap()).unwrap();
                assert_eq!(
                    payload["event_id"].as_str().unwrap().as_bytes(),
                    one.record.headers["event_id"]
                );
                all.push(payload);
            }
        }
        all
    };
    published(&service("KAFKA_TLS").unwrap(), read).await;
}
