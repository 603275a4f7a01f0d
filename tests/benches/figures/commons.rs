//! Benchmarks the commons server over gRPC and HTTP. The clients, server and database share one machine. To use
//! PostgreSQL, point `TEST_POSTGRES` at an empty database.

mod history;
mod resources;
mod search;
mod stalls;

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_client::Client;
use folkmoot_commons::Caller;
use folkmoot_commons::wire::Grant;
use folkmoot_gateway::grpc::icn::event_store_client::EventStoreClient;
use folkmoot_gateway::grpc::icn::{EconomicEvent, EventBatch, EventQuery};
use folkmoot_hub::Hub;
use folkmoot_stories::{Account, Host, Recorder, Rpc, Services};
use futures::future::try_join_all;
use serde_json::{Value, json};
use tonic::transport::Channel;

use super::common::Failure;
use super::scale::Scale;

#[derive(Clone)]
struct Bench {
    hub: Arc<Hub>,
    store: EventStoreClient<Channel>,
    http: reqwest::Client,
    token: String,
    caller: Caller,
}

fn event(name: &str, data: &Value) -> EconomicEvent {
    EconomicEvent {
        event_id: folkmoot_commons::Uuid::new_v4().to_string(),
        event_type: name.to_owned(),
        event_data: data.to_string().into(),
        ..Default::default()
    }
}

fn need(nth: usize) -> EconomicEvent {
    event(
        "mutual_aid_requested",
        &json!({ "need": format!("{nth} sacks of flour") }),
    )
}

fn resource(nth: usize) -> EconomicEvent {
    event("resource_registered", &resources::resource(nth))
}

fn tell(what: &str, figure: std::fmt::Arguments<'_>) {
    println!("{what}: {figure}");
}

fn rate(what: &str, events: usize, begun: Instant) {
    tell(
        what,
        format_args!(
            "{:.0} a second, of {events}",
            events as f64 / begun.elapsed().as_secs_f64()
        ),
    );
}

fn percentile(mut times: Vec<Duration>, percent: usize) -> Duration {
    times.sort();
    times[(times.len() - 1) * percent / 100]
}

fn memory() -> Result<String, Failure> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    Ok(status
        .lines()
        .find_map(|line| line.strip_prefix("VmRSS:"))
        .unwrap_or_default()
        .trim()
        .to_owned())
}

/// Runs the commons story, and signs in as a steward.
async fn start() -> Result<(Rpc, Bench), Failure> {
    let host = Rpc::embedded().await?;
    host.use_services(Services {
        postgres: std::env::var("TEST_POSTGRES").ok(),
        ..Services::default()
    })
    .await;
    folkmoot_stories::commons::play(&host, &Recorder::default()).await?;
    let (hub, baker) = (
        host.hub().await.ok_or("no commons")?,
        Account::named("Bakery 1", host.setting())?,
    );
    let text = hub.challenge(&baker.address)?.text;
    let signature = json!(
        folkmoot_wallets::sign_adr036(baker.signer(), "wasm", &text)
            .await?
            .signature
    );
    let token = hub
        .grant(Grant::Wallet {
            text,
            signature,
            cooperative: None,
            bind: None,
        })
        .await?
        .access_token;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(folkmoot_gateway::grpc::serve(
        Arc::clone(&hub),
        listener,
        None,
        Default::default(),
    ));
    let bench = Bench {
        caller: hub.caller(&baker.address, None)?,
        hub,
        store: EventStoreClient::connect(url).await?,
        http: harness::http::client(),
        token,
    };
    Ok((host, bench))
}

/// Measures searches among this many resources, and then how long other requests wait during expensive ones.
pub async fn measure_search(resources: usize) -> Result<(), Failure> {
    let (host, bench) = start().await?;
    bench
        .batches("resources in batches", resources, resource)
        .await?;
    bench.book_some().await?;
    bench.searching().await?;
    bench.rush().await?;
    // A small run uses small batches, so that it also finishes in a development build.
    bench.stalls(&host, (resources / 100).clamp(1, 1_000)).await
}

/// Measures memory after this many events, with a fixed number of open aggregates.
pub async fn measure_memory(events: u64) -> Result<(), Failure> {
    let (_host, bench) = start().await?;
    bench.write_history(events).await
}

/// Measures appends, projections and streaming, while growing the log to `events` events.
pub async fn measure(events: usize, scale: Scale) -> Result<(), Failure> {
    let (_host, bench) = start().await?;
    bench.lag(scale.choose(200, 2)).await?;
    let each = scale.choose(1_000, 2);
    let begun = Instant::now();
    let client = |bench: Bench| async move {
        bench
            .one_by_one(each)
            .await
            .map_err(|error| error.to_string())
    };
    for done in try_join_all((0..32).map(|_| tokio::spawn(client(bench.clone())))).await? {
        done?;
    }
    rate("gRPC append, 32 clients", 32 * each, begun);
    bench.projected().await?;
    rate(
        "32 clients, until the read models have them",
        32 * each,
        begun,
    );
    bench
        .batches("batches of 1,000", scale.choose(50_000, 50), need)
        .await?;
    bench
        .batches("resources in batches", scale.choose(100_000, 50), resource)
        .await?;
    bench
        .batches(
            "the rest in batches",
            events.saturating_sub(bench.hub.position() as usize),
            need,
        )
        .await?;
    let (begun, before, mut streamed) = (Instant::now(), memory()?, 0);
    let mut stream = bench
        .store
        .clone()
        .stream_events(bench.signed(EventQuery::default())?)
        .await?
        .into_inner();
    while stream.message().await?.is_some() {
        streamed += 1;
    }
    rate("stream", streamed, begun);
    tell(
        "memory",
        format_args!("{before} before it, {} after", memory()?),
    );
    Ok(())
}

impl Bench {
    fn signed<T>(&self, message: T) -> Result<tonic::Request<T>, Failure> {
        let mut request = tonic::Request::new(message);
        request
            .metadata_mut()
            .insert("authorization", format!("Bearer {}", self.token).parse()?);
        Ok(request)
    }

    fn client(&self) -> Client {
        Client::new(self.http.clone(), &self.hub.settings.origin).with_token(&self.token)
    }

    async fn append(&self, events: Vec<EconomicEvent>) -> Result<(), Failure> {
        let batch = self.signed(EventBatch { events })?;
        self.store.clone().append_events(batch).await?;
        Ok(())
    }

    async fn one_by_one(&self, events: usize) -> Result<(), Failure> {
        for nth in 0..events {
            self.store
                .clone()
                .append_event(self.signed(need(nth))?)
                .await?;
        }
        Ok(())
    }

    async fn batches(
        &self,
        what: &str,
        events: usize,
        make: fn(usize) -> EconomicEvent,
    ) -> Result<(), Failure> {
        let begun = Instant::now();
        let clients = (0..4).map(|client| async move {
            for from in (0..events).step_by(1_000).skip(client).step_by(4) {
                let batch = (from..events.min(from + 1_000)).map(make);
                self.append(batch.collect()).await?;
            }
            Ok::<_, Failure>(())
        });
        try_join_all(clients).await?;
        rate(what, events, begun);
        self.projected().await?;
        rate(
            &format!("{what}, until the read models have them"),
            events,
            begun,
        );
        Ok(())
    }

    /// Waits for the read models to reach the log's current position, and returns how long that took.
    async fn projected(&self) -> Result<Duration, Failure> {
        let (begun, position) = (Instant::now(), self.hub.position());
        while self.hub.bookmark("projections").await? < position {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        Ok(begun.elapsed())
    }

    async fn lag(&self, ticks: u32) -> Result<(), Failure> {
        let ticks = (0..ticks).map(|tick| async move {
            tokio::time::sleep(Duration::from_millis(50) * tick).await;
            try_join_all((0..50).map(|_| self.one_by_one(1))).await?;
            self.projected().await
        });
        let lags = try_join_all(ticks).await?;
        tell(
            "projection lag under 1,000 events a second",
            format_args!("p99 {:.0?}", percentile(lags, 99)),
        );
        Ok(())
    }
}
