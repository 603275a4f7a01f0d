//! The cost of a request is bounded, and a slow request doesn't delay others.

use std::sync::{Arc, mpsc};
use std::time::Duration;

use folkmoot_client::Client;
use folkmoot_commons::Rule;
use folkmoot_gateway::grpc::icn;
use reqwest::Method;
use serde_json::{Value, json};
use tonic::Code;
use tonic::transport::{Certificate, Channel, ClientTlsConfig};

use super::cluster::{Cluster, hour, request};

/// The query that GraphiQL and code generators send.
const INTROSPECTION: &str = "
    { __schema { queryType { name } mutationType { name } subscriptionType { name } types { ...Type }
      directives { name description locations args(includeDeprecated: true) { ...Input } } } }
    fragment Type on __Type { kind name description
      fields(includeDeprecated: true) { name description args(includeDeprecated: true) { ...Input } type { ...Ref } isDeprecated deprecationReason }
      inputFields(includeDeprecated: true) { ...Input } interfaces { ...Ref } possibleTypes { ...Ref }
      enumValues(includeDeprecated: true) { name description isDeprecated deprecationReason } }
    fragment Input on __InputValue { name description type { ...Ref } defaultValue }
    fragment Ref on __Type { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name
      ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name } } } } } } } } } }";

/// Returns the first error's message, or an empty string.
async fn graphql_error(client: &Client, query: &str) -> String {
    let sent = client.request(Method::POST, "graphql");
    let answer = sent.json(&json!({ "query": query })).send().await.unwrap();
    let answer: Value = answer.json().await.unwrap();
    let message = answer["errors"][0]["message"].as_str();
    message.unwrap_or_default().to_owned()
}

fn numbered(count: usize, text: impl Fn(usize) -> String) -> String {
    (0..count).map(text).collect()
}

#[tokio::test]
async fn graphql_refuses_queries_that_multiply() {
    let cluster = Cluster::shared().await;
    let baker = cluster.client("bakery").await;
    let large = json!({ "name": "Van", "resource_type": "van", "access_model": "open", "description": "x".repeat(4_000) });
    for _ in 0..10 {
        let registered = cluster.record(0, "resource_registered", None, large.clone());
        registered.await.unwrap();
    }
    let doubling = numbered(16, |nth| {
        format!("fragment f{nth} on Query {{ ...f{0} ...f{0} }}", nth + 1)
    });
    let fields = numbered(300, |nth| format!("n{nth}: name "));
    let details = numbered(1_000, |nth| format!("d{nth}: details "));
    let mut wrong = Vec::new();
    for (query, expected) in [
        (
            format!("{{ ...f0 }} {doubling} fragment f16 on Query {{ __typename }}"),
            "more than 20000 fields",
        ),
        (
            format!("{{ __schema {{ types {{ fields {{ type {{ {fields} }} }} }} }} }}"),
            "more than 20000 fields",
        ),
        (
            "{ ...f } fragment f on Query { ...f }".to_owned(),
            "32 levels",
        ),
        (format!("{{ {}: __typename }}", "a".repeat(201)), "alias"),
        (
            format!(r#"{{ aggregates(kind: "resource", first: 10) {{ {details} }} }}"#),
            "16 MB",
        ),
    ] {
        let error = graphql_error(&baker, &query).await;
        if !error.contains(expected) {
            wrong.push((expected, error));
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
    assert_eq!(graphql_error(&baker, INTROSPECTION).await, "");
}

#[tokio::test]
async fn graphql_counts_type_names_for_each_item_of_a_list() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let baker = cluster.client("bakery").await;
    let names = numbered(280, |nth| format!("a{nth}: __typename "));
    for query in [
        format!("{{ resources(first: 200) {{ ...f }} }} fragment f on Aggregate {{ {names} }}"),
        format!("query($size: Int = 200) {{ events(first: $size) {{ {names} }} }}"),
        format!("{{ governanceEvents(first: 200) {{ items {{ {names} }} }} }}"),
        format!("{{ resources(first: 5) {{ events {{ {names} }} }} }}"),
    ] {
        let error = graphql_error(&baker, &query).await;
        assert!(error.contains("20000 fields"), "{query:.60}: {error}");
    }
    let usual = "{ resources(first: 200) { __typename id participants { __typename id } } }";
    assert_eq!(graphql_error(&baker, usual).await, "");
}

#[tokio::test]
async fn graphql_refuses_deep_brackets_before_parsing() {
    let cluster = Cluster::shared().await;
    let baker = cluster.client("bakery").await;
    for level in ["[", "[\"]\"", "[#]\n", "[\"\"\"\"]\"\"\""] {
        let brackets = level.repeat(40_000 / json!(level).to_string().len());
        let query = format!("{{ resources(filter: {brackets}) {{ id }} }}");
        let error = graphql_error(&baker, &query).await;
        assert!(error.contains("32 levels"), "{level}: {error:.200}");
    }
    let words = "[".repeat(100);
    let harmless = format!(r#"{{ resources(words: "van\"{words}") {{ id }} }} # {words}"#);
    assert_eq!(graphql_error(&baker, &harmless).await, "");
}

#[tokio::test]
async fn a_batch_of_slow_schedules_is_refused() {
    let cluster = Cluster::shared().await;
    let rule = json!({ "start": "2026-01-01T09:00:00", "end": "2026-01-01T17:00:00", "time_zone": "UTC", "rrule": "FREQ=DAILY;COUNT=25000" });
    let shed = json!({ "name": "Shed", "resource_type": "shed", "access_model": "open", "availability_schedule": vec![rule; 14] });
    let shed = request("resource_registered", None, shed);
    let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
    let batch = (0..10).map(|nth| (nth.to_string(), shed.clone())).collect();
    let refused = hub.submit_all(&baker, batch).await.map(drop).unwrap_err();
    assert_eq!(refused.rule, Rule::Invalid);
    assert!(refused.detail.contains("smaller batches"), "{refused}");
    hub.submit(&baker, "alone", shed).await.unwrap();
}

#[tokio::test]
async fn a_batch_has_at_most_sixty_bookings() {
    let cluster = Cluster::shared().await;
    let van = cluster.offer(0, "Van", "open").await;
    let (hub, courier) = (cluster.hub(1), cluster.caller(1, "couriers"));
    let booking = |nth: i64| {
        let data = json!({ "resource_id": van, "period": hour(nth) });
        (nth.to_string(), request("booking_requested", None, data))
    };
    let too_many = hub.submit_all(&courier, (0..61).map(booking).collect());
    let refused = too_many.await.map(drop).unwrap_err();
    assert_eq!(refused.rule, Rule::Invalid);
    assert_eq!(
        refused.detail,
        "a batch can have at most 60 bookings, not 61"
    );
    let allowed = hub.submit_all(&courier, (0..60).map(booking).collect());
    allowed.await.unwrap();
}

async fn event_store(cluster: &Cluster) -> icn::event_store_client::EventStoreClient<Channel> {
    let address = cluster.relay(0).commons().unwrap().grpc.unwrap();
    let tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(&cluster.certificate));
    let endpoint = Channel::from_shared(format!("https://{address}")).unwrap();
    let channel = endpoint.tls_config(tls).unwrap().connect().await.unwrap();
    icn::event_store_client::EventStoreClient::new(channel)
}

#[tokio::test]
async fn grpc_takes_at_most_128_kib_of_event_data() {
    let cluster = Cluster::shared().await;
    let mut store = event_store(&cluster).await;
    let bearer = format!("Bearer {}", cluster.token("bakery").await);
    let padded = |bytes: usize| {
        let mut event_data = br#"{ "need": "Flour" }"#.to_vec();
        event_data.resize(bytes, b' ');
        let mut sent = tonic::Request::new(icn::EconomicEvent {
            event_id: bytes.to_string(),
            event_type: "mutual_aid_requested".to_owned(),
            event_data,
            ..Default::default()
        });
        sent.metadata_mut()
            .insert("authorization", bearer.parse().unwrap());
        sent
    };
    store.append_event(padded(131_072)).await.unwrap();
    let refused = store.append_event(padded(131_073)).await.unwrap_err();
    assert_eq!(refused.code(), Code::InvalidArgument);
    assert_eq!(
        refused.message(),
        "event_data has 131073 bytes, at most 131072 are allowed"
    );
}

#[tokio::test]
async fn grpc_explains_an_id_that_the_caller_chose() {
    let cluster = Cluster::shared().await;
    let mut sent = tonic::Request::new(icn::EconomicEvent {
        event_id: "1".to_owned(),
        event_type: "mutual_aid_requested".to_owned(),
        aggregate_id: folkmoot_commons::Uuid::from_u128(7).to_string(),
        event_data: br#"{ "need": "Flour" }"#.to_vec(),
        ..Default::default()
    });
    let bearer = format!("Bearer {}", cluster.token("bakery").await);
    sent.metadata_mut()
        .insert("authorization", bearer.parse().unwrap());
    let mut store = event_store(&cluster).await;
    let refused = store.append_event(sent).await.unwrap_err();
    assert_eq!(refused.code(), Code::NotFound);
    let message = refused.message();
    assert!(message.contains("leave aggregate_id empty"), "{message}");
}

#[tokio::test]
async fn grpc_counts_a_batch_before_decoding_it() {
    let cluster = Cluster::shared().await;
    let mut store = event_store(&cluster).await;
    for (events, code) in [
        (1_000, Code::Unauthenticated),
        (10_001, Code::InvalidArgument),
    ] {
        let events = vec![icn::EconomicEvent::default(); events];
        let refused = store.append_events(icn::EventBatch { events }).await;
        assert_eq!(refused.unwrap_err().code(), code);
    }
}

#[tokio::test]
async fn a_report_reads_each_event_once() {
    let cluster = Cluster::shared().await;
    let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
    let need = request("mutual_aid_requested", None, json!({ "need": "Flour" }));
    let batch = (0..1_000).map(|nth| (nth.to_string(), need.clone()));
    hub.submit_all(&baker, batch.collect()).await.unwrap();
    let first = hub.report(&baker).await.unwrap();
    cluster.offer(1, "Bike", "open").await;
    cluster.offer(1, "Safe", "internal").await;
    let before = hub.metrics.database_uses.get();
    let second = hub.report(&baker).await.unwrap();
    let pages = hub.metrics.database_uses.get() - before;
    assert_eq!((second.events - first.events, pages), (1, 1));
    let couriers = hub.report(&cluster.caller(1, "couriers")).await.unwrap();
    assert_eq!(couriers.events, second.events + 1);
}

#[tokio::test]
async fn availability_leaves_out_held_days_and_withdrawn_resources() {
    let cluster = Cluster::shared().await;
    let (van, time) = (cluster.offer(0, "Van", "open").await, hour(1));
    let day = time.start.date_naive();
    let terms = json!({ "resource_id": van, "requesting_cooperative": cluster.ids[1], "offering_cooperative": cluster.ids[0], "requested_period": { "start_date": day, "end_date": day } });
    let proposed = cluster.record(1, "resource_exchange_proposed", None, terms);
    let exchange = proposed.await.unwrap();
    let free = |by, name| {
        let caller = cluster.caller(by, name);
        cluster.hub(0).availability(&caller, van, time).unwrap()
    };
    assert_eq!((free(1, "couriers"), free(2, "farm")), (vec![], vec![]));
    for id in [exchange, van] {
        let withdrawn = cluster.record(0, "withdrawn", Some(id), json!({}));
        withdrawn.await.unwrap();
    }
    assert_eq!(free(2, "farm"), []);
}

/// The runtime has one worker, so the probe is answered only if no request blocks that worker.
#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn health_is_answered_while_requests_wait_for_the_lock() {
    let cluster = Cluster::shared().await;
    let (hub, baker) = (Arc::clone(cluster.hub(0)), cluster.client("bakery").await);
    let ((locked, is_locked), (release, released)) = (mpsc::channel(), mpsc::channel());
    let reader = std::thread::spawn(move || {
        hub.read(|_| {
            locked.send(()).unwrap();
            released.recv_timeout(Duration::from_secs(30)).is_ok()
        })
    });
    is_locked.recv().unwrap();
    let need = request("mutual_aid_requested", None, json!({ "need": "Flour" }));
    let probes = async {
        let url = format!("{}/healthz", cluster.relay(0).api_url());
        for _ in 0..50 {
            let answer = cluster.http.get(&url).send().await.unwrap();
            assert_eq!(answer.status(), 200);
        }
        release.send(()).unwrap();
    };
    let (written, me, ()) = tokio::join!(baker.submit("key", need), baker.me(), probes);
    assert!(reader.join().unwrap(), "the probes waited for the lock");
    assert!(written.is_ok() && me.is_ok());
}
