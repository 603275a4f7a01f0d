//! The harness for commons tests: registered cooperatives, on one server or several.
//!
//! Each cooperative has a steward and a contributor, called its hand. Methods identify a cooperative by its index in
//! `NAMES`. Start with `Cluster::shared`, send commands with `record`, approve motions with `adopt`, and call `settle`
//! before checking the result.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;

use chrono::{DateTime, TimeDelta};
use folkmoot_client::Client;
use folkmoot_commons::wire::{Grant, Personal, Request};
use folkmoot_commons::{Aggregate, Caller, Kind, Period, Refusal, Uuid};
use folkmoot_daemon::config::{Commons, Config, Secret, Site, Tls};
use folkmoot_daemon::relay::Relay;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_hub::Hub;
use folkmoot_rules::{Choice, SeatId, Seconds};
use harness::builders::{account, charter, ethereum, member, signer};
use harness::world::{DENOM, GENESIS, World};
use serde_json::{Value, json};
use sqlx::{AnyConnection, AssertSqlSafe, Connection};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

/// The names of the cooperatives, and also of their stewards. The bakery's contributor is `bakery's hand`.
pub const NAMES: [&str; 5] = ["bakery", "couriers", "farm", "grocery", "workshop"];

pub struct Cluster {
    pub world: World,
    pub network: String,
    pub groups: Vec<String>,
    pub ids: Vec<Uuid>,
    pub servers: Vec<Server>,
    pub http: reqwest::Client,
    pub certificate: String,
}

pub struct Server {
    pub config: Config,
    pub relay: Option<Relay>,
    /// The target of the proxy at the server's public address. Changing it closes all connections.
    pub line: watch::Sender<Option<SocketAddr>>,
}

pub fn service(name: &str) -> Option<String> {
    std::env::var(format!("TEST_{name}")).ok()
}

pub async fn connect(url: &str) -> AnyConnection {
    sqlx::any::install_default_drivers();
    AnyConnection::connect(url).await.unwrap()
}

pub async fn run(db: &mut AnyConnection, statements: &str) -> Result<u64, String> {
    let done = sqlx::raw_sql(AssertSqlSafe(statements.to_owned()))
        .execute(db)
        .await;
    done.map(|done| done.rows_affected())
        .map_err(|error| error.to_string())
}

pub async fn count(db: &mut AnyConnection, rows: &str) -> i64 {
    sqlx::query_scalar(AssertSqlSafe(format!("SELECT count(*) FROM {rows}")))
        .fetch_one(db)
        .await
        .unwrap()
}

/// Starts a TCP proxy with no target. Returns its port, and a sender that sets the target.
pub async fn line() -> (u16, watch::Sender<Option<SocketAddr>>) {
    let (listener, (line, target)) = (
        TcpListener::bind("127.0.0.1:0").await.unwrap(),
        watch::channel(None::<SocketAddr>),
    );
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((mut inbound, _)) = listener.accept().await {
            let mut target = target.clone();
            tokio::spawn(async move {
                let to = (*target.borrow_and_update())?;
                let mut outbound = TcpStream::connect(to).await.ok()?;
                inbound
                    .set_nodelay(true)
                    .and(outbound.set_nodelay(true))
                    .ok()?;
                tokio::select! {
                    biased;
                    _ = target.changed() => None,
                    copied = tokio::io::copy_bidirectional(&mut inbound, &mut outbound) => copied.ok(),
                }
            });
        }
    });
    (port, line)
}

pub fn request(name: &str, about: Option<Uuid>, data: Value) -> Request {
    serde_json::from_value(json!({ "event_type": name, "aggregate_id": about, "data": data }))
        .unwrap()
}

/// Returns the hour that starts one week and `nth` hours after genesis.
pub fn hour(nth: i64) -> Period {
    let start =
        DateTime::from_timestamp(GENESIS.cast_signed(), 0).unwrap() + TimeDelta::hours(168 + nth);
    Period {
        start,
        end: start + TimeDelta::hours(1),
    }
}

pub async fn sign(name: &str, text: &str) -> Value {
    if NAMES.contains(&name) {
        json!(
            folkmoot_wallets::sign_adr036(&account(name), "wasm", text)
                .await
                .unwrap()
                .signature
        )
    } else {
        json!(
            folkmoot_wallets::sign_eip191(&ethereum(name), text)
                .unwrap()
                .signature
        )
    }
}

impl Cluster {
    /// Starts three cooperatives on one server.
    pub async fn shared() -> Self {
        Self::of(3, 1, |_| {}).await
    }

    pub async fn of(cooperatives: usize, servers: usize, change: impl Fn(&mut Config)) -> Self {
        let relayers = NAMES.map(|name| format!("{name}'s relayer"));
        let world = World::with(
            &[
                &["founder", "carrier", "network's relayer"][..],
                &NAMES,
                &relayers.each_ref().map(String::as_str),
            ]
            .concat(),
        )
        .await;
        let (mut groups, mut seats) = (Vec::new(), Vec::new());
        for name in &NAMES[..cooperatives] {
            let hand = SeatSpec {
                standing: Standing::Contributor,
                ..signer(&format!("{name}'s hand"))
            };
            let address = world
                .create_group(name, charter(3), vec![member(name), hand])
                .await;
            world.contribute(&address, 1_000_000).await;
            groups.push(address.clone());
            seats.push(SeatSpec {
                holder: Holder::Group {
                    address,
                    lead_time: Seconds::days(3),
                },
                ..member(name)
            });
        }
        let network = world.create_group("network", charter(7), seats).await;
        let identity = &harness::http::TLS_IDENTITY;
        let (certificate, files) = (
            identity.cert.pem(),
            ["certificate", "key"].map(|name| world.folder.path().join(name)),
        );
        std::fs::write(&files[0], &certificate).unwrap();
        std::fs::write(&files[1], identity.signing_key.serialize_pem()).unwrap();
        let http = harness::http::client();
        let mut cluster = Self {
            world,
            network,
            groups,
            ids: Vec::new(),
            servers: Vec::new(),
            http,
            certificate,
        };
        for nth in 0..cooperatives {
            cluster
                .decide(
                    nth,
                    vec![
                        Action::Join {
                            group: cluster.network.clone(),
                            lead_time: Seconds::days(3),
                        },
                        Action::appoint(SeatId(1)),
                    ],
                )
                .await;
        }
        cluster.serve(servers, files, change).await;
        cluster.register().await;
        cluster
    }

    async fn serve(&mut self, servers: usize, files: [PathBuf; 2], change: impl Fn(&mut Config)) {
        let lines = futures::future::join_all((0..servers).map(|_| line())).await;
        let origins: Vec<_> = lines
            .iter()
            .map(|(port, _)| format!("https://127.0.0.1:{port}"))
            .collect();
        for (nth, (_, line)) in lines.into_iter().enumerate() {
            let commons = Commons {
                network: self.network.clone(),
                federation: origins.clone(),
                admins: vec![ethereum("admin").address()],
                auditors: vec![ethereum("auditor").address()],
                grpc_listen: Some(([127, 0, 0, 1], 0).into()),
                ..Commons::default()
            };
            let tls = Tls {
                identity: Some(files.clone()),
                authorities: Some(files[0].clone()),
            };
            let mut config = Config {
                pages: Some(Site::default()),
                commons: Some(commons),
                postgres: faults::new_postgres_database().await.map(Secret),
                tls,
                ..self.world.config(&format!("{nth}.db"))
            };
            config.peers.own.clone_from(&origins[nth]);
            change(&mut config);
            self.servers.push(Server {
                config,
                relay: None,
                line,
            });
        }
        for nth in 0..servers {
            self.start(nth).await;
        }
    }

    async fn register(&mut self) {
        for (nth, (name, group)) in NAMES.iter().zip(self.groups.clone()).enumerate() {
            let arrangements = json!({ "server": self.hub(nth).settings.origin, "stewards": [1], "mandate": { "cents": 5_000, "currency": "EUR" } });
            let tender = json!({ "currency": "EUR", "denom": DENOM, "units_per_cent": 10 });
            // Every group decides by majority, whatever its registration says.
            let model = if nth == 1 { "consensus" } else { "majority" };
            let data = json!({ "legal_name": name, "domain": format!("{name}.example"), "governance_model": model, "group": group, "tender": tender, "arrangements": arrangements });
            self.ids.push(
                self.record(nth, "cooperative_proposed", None, data)
                    .await
                    .unwrap(),
            );
            self.adopt(nth, self.ids[nth]).await;
        }
        self.settle().await;
        for (nth, name) in NAMES.iter().enumerate().take(self.ids.len()) {
            self.hub(nth)
                .enrol(
                    &self.caller(nth, &format!("{name}'s hand")),
                    "first",
                    &Personal::default(),
                )
                .await
                .unwrap();
        }
    }

    /// Returns the names and addresses of the groups that a server hosts.
    fn served_by(&self, server: usize) -> Vec<(&'static str, &str)> {
        let all = NAMES
            .into_iter()
            .zip(self.groups.iter().map(String::as_str));
        all.skip(server).step_by(self.servers.len()).collect()
    }

    pub async fn start(&mut self, nth: usize) {
        let config = &self.servers[nth].config;
        let relay = self.world.relay_from(config, &self.served_by(nth)).await;
        // Every test then also checks that aggregates work after they have left memory.
        relay.commons().unwrap().hub.set_cache_size(0);
        relay.settle().await.unwrap();
        relay.refresh_pages().await.unwrap();
        self.servers[nth].relay = Some(relay);
        self.reconnect(nth);
    }

    /// Starts a second instance of the first server. With PostgreSQL it shares all its data.
    pub async fn start_replica(&self) -> Relay {
        let mut config = self.servers[0].config.clone();
        config.database.set_extension("second");
        let second = self.world.relay_from(&config, &self.served_by(0)).await;
        second.settle().await.unwrap();
        second.refresh_pages().await.unwrap();
        second
    }

    pub async fn stop(&mut self, nth: usize) {
        self.servers[nth].line.send_replace(None);
        self.servers[nth]
            .relay
            .take()
            .unwrap()
            .stop()
            .await
            .unwrap();
    }

    /// Makes a server reachable at its public address.
    pub fn reconnect(&self, nth: usize) {
        self.servers[nth].line.send_replace(
            self.relay(nth)
                .api_url()
                .split_once("//")
                .unwrap()
                .1
                .parse()
                .ok(),
        );
    }

    pub fn relay(&self, cooperative: usize) -> &Relay {
        self.servers[cooperative % self.servers.len()]
            .relay
            .as_ref()
            .unwrap()
    }

    pub fn hub(&self, cooperative: usize) -> &Arc<Hub> {
        &self.relay(cooperative).commons().unwrap().hub
    }

    /// Connects to a server's commons database as its owner.
    pub async fn database(&self, server: usize) -> AnyConnection {
        let config = &self.servers[server].config;
        let Some(Secret(url)) = &config.postgres else {
            return connect(&format!(
                "sqlite://{}",
                config.database.with_extension("commons.sqlite").display()
            ))
            .await;
        };
        let mut db = connect(url).await;
        run(&mut db, "SET folkmoot.scope = 'server'").await.unwrap();
        db
    }

    /// Runs all servers until none receives any new events.
    pub async fn settle(&self) {
        self.settle_among(&(0..self.servers.len()).collect::<Vec<_>>())
            .await;
    }

    pub async fn settle_among(&self, servers: &[usize]) {
        for nth in servers {
            self.relay(*nth).settle().await.unwrap();
            self.relay(*nth).refresh_pages().await.unwrap();
        }
        let (events, mut quiet) = (
            || {
                servers
                    .iter()
                    .map(|nth| self.hub(*nth).position())
                    .sum::<u64>()
            },
            0,
        );
        for _ in 0..12 {
            let before = events();
            for nth in servers {
                self.hub(*nth).settle().await.unwrap();
            }
            // Wait for two quiet rounds, since a connection that was just closed may fail once more.
            quiet = if events() == before { quiet + 1 } else { 0 };
            if quiet == 2 {
                return;
            }
        }
        panic!("the servers never come to rest");
    }

    pub fn wallet(&self, name: &str) -> String {
        if NAMES.contains(&name) {
            self.world.address(name)
        } else {
            ethereum(name).address()
        }
    }

    pub fn caller(&self, cooperative: usize, name: &str) -> Caller {
        self.hub(cooperative)
            .caller(&self.wallet(name), None)
            .unwrap()
    }

    /// Returns a client for the first server that isn't signed in.
    pub fn anonymous_client(&self) -> Client {
        Client::new(self.http.clone(), &self.hub(0).settings.origin)
    }

    pub async fn grant(&self, name: &str, bind: Option<String>) -> Grant {
        let text = self
            .anonymous_client()
            .challenge(&self.wallet(name))
            .await
            .unwrap();
        Grant::Wallet {
            signature: sign(name, &text).await,
            text,
            cooperative: None,
            bind,
        }
    }

    pub async fn token(&self, name: &str) -> String {
        self.anonymous_client()
            .token(&self.grant(name, None).await)
            .await
            .unwrap()
            .access_token
    }

    pub async fn client(&self, name: &str) -> Client {
        self.anonymous_client().with_token(&self.token(name).await)
    }

    /// Submits a command as the steward of cooperative `by`, on its own server. Returns the aggregate's id.
    pub async fn record(
        &self,
        by: usize,
        name: &str,
        about: Option<Uuid>,
        data: Value,
    ) -> Result<Uuid, Refusal> {
        Ok(self
            .hub(by)
            .submit(
                &self.caller(by, NAMES[by]),
                &Uuid::new_v4().to_string(),
                request(name, about, data),
            )
            .await?
            .aggregate_id)
    }

    pub async fn offer(&self, by: usize, name: &str, access: &str) -> Uuid {
        self.record(
            by,
            "resource_registered",
            None,
            json!({ "name": name, "resource_type": "tool", "access_model": access }),
        )
        .await
        .unwrap()
    }

    pub async fn book(&self, by: usize, resource: Uuid, nth: i64) -> Result<Uuid, Refusal> {
        self.record(
            by,
            "booking_requested",
            None,
            json!({ "resource_id": resource, "period": hour(nth) }),
        )
        .await
    }

    /// Registers a new resource for `giver`, and has `taker` propose an exchange of it for 30.00 EUR.
    pub async fn exchange(&self, taker: usize, giver: usize) -> Uuid {
        let resource = self.offer(giver, "Press", "by_exchange").await;
        self.hub(taker).settle().await.unwrap();
        let data = json!({ "resource_id": resource, "requesting_cooperative": self.ids[taker], "offering_cooperative": self.ids[giver], "exchange_terms": { "cost_sharing_amount": 3_000 } });
        self.record(taker, "resource_exchange_proposed", None, data)
            .await
            .unwrap()
    }

    /// The first two cooperatives confirm the one step of their approved exchange.
    pub async fn execute(&self, id: Uuid) {
        for side in [0, 1] {
            self.record(
                side,
                "resource_exchange_step_confirmed",
                Some(id),
                json!({ "step": 1 }),
            )
            .await
            .unwrap();
        }
        self.settle().await;
    }

    pub fn get(&self, cooperative: usize, id: Uuid) -> Option<Aggregate> {
        self.hub(cooperative).read(|state| state.get(id).cloned())
    }

    pub fn status(&self, cooperative: usize, id: Uuid) -> &'static str {
        self.get(cooperative, id)
            .map_or("unknown", |one| one.head.status.as_str())
    }

    pub fn disputes(&self, cooperative: usize) -> Vec<Aggregate> {
        self.hub(cooperative)
            .read(|state| state.of(Kind::Dispute).cloned().collect())
    }

    pub fn proposal(&self, by: usize, id: Uuid) -> Result<ProposalSpec, Refusal> {
        self.hub(by)
            .proposal_for(&self.get(by, id).unwrap().head, self.ids[by])
    }

    pub fn motion(&self, by: usize, id: Uuid) -> Vec<Action> {
        self.proposal(by, id).unwrap().actions
    }

    pub async fn adopt(&self, by: usize, id: Uuid) {
        self.pass_proposal(by, self.proposal(by, id).unwrap()).await;
    }

    pub async fn decide(&self, by: usize, actions: Vec<Action>) {
        self.pass_proposal(
            by,
            ProposalSpec {
                title: "A decision".to_owned(),
                text: Text::None,
                actions,
                parties: Vec::new(),
            },
        )
        .await;
    }

    pub async fn pass_proposal(&self, by: usize, proposal: ProposalSpec) {
        let (name, group) = (NAMES[by], &self.groups[by]);
        self.world
            .call(name, group, &ExecuteMsg::Propose { proposal })
            .await
            .unwrap();
        let proposal =
            folkmoot_rules::ProposalId(self.world.contract(group).group().await.unwrap().proposals);
        self.world.vote(name, group, proposal, Choice::Yes).await;
        // A relayer may have executed the proposal already.
        drop(
            self.world
                .call(name, group, &ExecuteMsg::Execute { proposal })
                .await,
        );
        assert_eq!(
            self.world.proposal(group, proposal).await.status.as_str(),
            "executed"
        );
    }
}
