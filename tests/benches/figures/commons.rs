//! The commons behind their sockets. Clients, server and database share the machine. `TEST_POSTGRES` names an empty database.

use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_client::Client;
use folkmoot_commons::wire::{Grant, Reservation};
use folkmoot_commons::{Period, Rule, Search};
use folkmoot_gateway::grpc::icn::event_store_client::EventStoreClient;
use folkmoot_gateway::grpc::icn::{EconomicEvent, EventBatch, EventQuery};
use folkmoot_hub::Hub;
use folkmoot_stories::{Account, Host, Recorder, Rpc, Services};
use futures::future::{join_all, try_join_all};
use serde_json::{Value, json};
use tonic::transport::Channel;

use super::common::Failure;

const THINGS: [&str; 8] = [
    "van", "oven", "press", "kitchen", "ladder", "tractor", "hall", "lathe",
];
const TRAITS: [&str; 5] = ["electric", "large", "mobile", "old", "quiet"];

#[derive(Clone)]
struct Bench {
    hub: Arc<Hub>,
    store: EventStoreClient<Channel>,
    token: String,
}

fn event(name: &str, data: &Value) -> EconomicEvent {
    EconomicEvent {
        event_id: folkmoot_commons::Uuid::new_v4().to_string(),
        event_type: name.to_owned(),
        event_data: data.to_string().into(),
        ..Default::default()
    }
}

fn need(_: usize) -> EconomicEvent {
    event(
        "mutual_aid_requested",
        &json!({ "need": "Two sacks of flour" }),
    )
}

fn resource(nth: usize) -> EconomicEvent {
    let data = json!({
        "name": format!("{} {} {nth}", TRAITS[nth % 5], THINGS[nth % 8]),
        "resource_type": THINGS[nth % 8],
        "description": "In good order, ask at the gate for the key and bring it back clean",
        "access_model": "open",
        "location": { "latitude": 42.0 + (nth % 199) as f64 / 100.0, "longitude": (nth % 211) as f64 / 100.0 },
        "cost_model": { "rate": { "cents": nth % 4_999, "currency": "EUR" }, "per": "hour" },
        "availability_schedule": [{ "start": format!("2026-06-01T0{}:00:00", nth % 9), "end": "2026-06-01T20:00:00", "time_zone": "Europe/Madrid", "rrule": "FREQ=DAILY" }],
    });
    event("resource_registered", &data)
}

#[expect(clippy::print_stdout, reason = "the figures are its output")]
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

/// With so many events in the log at last.
pub async fn measure(events: usize) -> Result<(), Failure> {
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
        hub,
        store: EventStoreClient::connect(url).await?,
        token,
    };
    bench.lag().await?;
    let begun = Instant::now();
    let client = async |bench: Bench| {
        bench
            .one_by_one(1_000)
            .await
            .map_err(|error| error.to_string())
    };
    for done in try_join_all((0..32).map(|_| tokio::spawn(client(bench.clone())))).await? {
        done?;
    }
    rate("gRPC append, 32 clients", 32_000, begun);
    bench.projected().await?;
    rate("32 clients, until the read models have them", 32_000, begun);
    bench.batches("batches of 1,000", 50_000, need).await?;
    bench
        .batches("resources in batches", 100_000, resource)
        .await?;
    bench.finding().await?;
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
                self.store
                    .clone()
                    .append_events(self.signed(EventBatch {
                        events: (from..events.min(from + 1_000)).map(make).collect(),
                    })?)
                    .await?;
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

    /// How long it takes until the tables have all that the log has now.
    async fn projected(&self) -> Result<Duration, Failure> {
        let (begun, position) = (Instant::now(), self.hub.position());
        while self.hub.bookmark("projections").await? < position {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        Ok(begun.elapsed())
    }

    async fn lag(&self) -> Result<(), Failure> {
        let ticks = (0..200).map(|tick| async move {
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

    async fn finding(&self) -> Result<(), Failure> {
        let client =
            &Client::new(reqwest::Client::new(), &self.hub.settings.origin).with_token(&self.token);
        let (hour, mut times, mut found) = (
            Period {
                start: "2026-09-01T10:00:00Z".parse()?,
                end: "2026-09-01T11:00:00Z".parse()?,
            },
            Vec::new(),
            Vec::new(),
        );
        for nth in 0..200 {
            let (q, max_cost) = (
                Some(format!(
                    "{} {}",
                    THINGS[nth % 8],
                    if nth % 3 == 0 { "" } else { TRAITS[nth % 5] }
                )),
                Some("30EUR".to_owned()),
            );
            let search = Search {
                q,
                max_cost,
                latitude: Some(43.0),
                longitude: Some(1.0),
                within_km: Some(60),
                free_from: Some(hour.start),
                free_until: Some(hour.end),
                ..Search::default()
            };
            let begun = Instant::now();
            found = client.search(&search).await?.items;
            times.push(begun.elapsed());
        }
        tell(
            "search by words, place, time and cost",
            format_args!("p95 {:.1?}", percentile(times, 95)),
        );
        let (id, begun) = (
            found.first().ok_or("nothing was found")?.head.id,
            Instant::now(),
        );
        let answers = join_all((0..200).map(|nth| async move {
            client
                .reserve(&format!("rush {nth}"), id, &Reservation::of(hour))
                .await
        }))
        .await;
        let taken = answers
            .iter()
            .filter(|answer| {
                answer
                    .as_ref()
                    .is_err_and(|refusal| refusal.rule == Rule::Taken)
            })
            .count();
        tell(
            "200 after the same hour",
            format_args!(
                "{} booked, {taken} told that it is taken, the last after {:.0?}",
                answers.iter().flatten().count(),
                begun.elapsed()
            ),
        );
        Ok(())
    }
}
