//! Sites, each a chain and a relayer behind a gate, and the links between their groups.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_chain::Node;
use folkmoot_database::{Database, Source};
use folkmoot_engine::{Fees, Signers};
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, ProposalView, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_protocol::links::{LinkKind, LinkStatus, Links, Terms};
use folkmoot_rules::{Choice, ProposalId, Rule, Seconds};
use folkmoot_server::{Config, Relayer};
use folkmoot_store::SqlStore;
use harness::builders::{account, member};
use harness::world::{GENESIS, World};
use serde_json::Value;

use super::gate::Gate;

pub const LEAD: Seconds = Seconds::days(3);
/// Only a hung test waits this long.
const PATIENCE: Duration = Duration::from_secs(240);

/// Ann is the only person in every group, so her vote decides.
pub struct Site {
    pub world: World,
    pub gate: Gate,
    pub config: Config,
    /// The name of the key that signs for each group.
    pub keys: BTreeMap<String, String>,
    pub former_key: Option<&'static str>,
    pub relay: Option<Relayer>,
    pub database: PathBuf,
    files: u64,
}

pub struct Backup {
    chain: Value,
    database: PathBuf,
}

impl Site {
    /// Starts a site that can have the groups with these names. Its clock is `skew` seconds ahead.
    pub async fn open(chain_id: &str, skew: u64, groups: &[&str]) -> Self {
        let relayers: Vec<String> = groups.iter().map(|name| relayer_of(name)).collect();
        let mut names = vec!["founder", "carrier", "Ann", "spare", "next", "caterer"];
        names.extend(relayers.iter().map(String::as_str));
        let world = World::on_chain(&names, chain_id, GENESIS + skew).await;
        let gate = Gate::open().await;
        let mut config = world.relayer_config("relay.db");
        config.engine.peers.own.clone_from(&gate.url);
        config.engine.fees = Fees::at("0.001ustake".parse().unwrap());
        let mut site = Self {
            database: world.file("relay.db"),
            world,
            gate,
            config,
            keys: BTreeMap::new(),
            former_key: None,
            relay: None,
            files: 0,
        };
        site.start().await;
        site
    }

    pub async fn start(&mut self) {
        let mut signers = Signers::default().with_carrier(Arc::new(account("carrier")));
        for (group, key) in &self.keys {
            signers = signers.with_group(group, Arc::new(account(key)));
        }
        if let Some(key) = self.former_key {
            signers = signers.with_former(Arc::new(account(key)));
        }
        self.config.engine.database = Source::File(self.database.clone());
        let relay = self.world.relayer_signing(&self.config, signers).await;
        self.gate.lead_to(relay.api_url());
        self.relay = Some(relay);
    }

    /// Aborts the relayer, as a power failure would.
    pub fn kill(&mut self) {
        self.gate.lead_to(String::new());
        self.relay = None;
    }

    pub async fn restart(&mut self) {
        self.kill();
        self.start().await;
    }

    pub fn relay(&self) -> &Relayer {
        self.relay.as_ref().unwrap()
    }

    pub fn links(&self) -> &dyn Links {
        self.relay().links()
    }

    pub fn status(&self, proxy: &str) -> LinkStatus {
        self.links().status(proxy).unwrap()
    }

    pub async fn height(&self) -> u64 {
        self.world.client.status().await.unwrap().height
    }

    pub fn new_file(&mut self) -> PathBuf {
        self.files += 1;
        self.world.file(&format!("{}.db", self.files))
    }

    pub async fn backup(&mut self) -> Backup {
        let database = self.new_file();
        copy_database(&self.database, &database).await;
        Backup {
            chain: self.world.snapshot().await,
            database,
        }
    }

    /// Kills the site and puts the backup in its place, which can be used again. The time doesn't go back.
    pub async fn roll_back(&mut self, backup: &mut Backup) {
        self.kill();
        let before = self.world.now().await;
        self.world.roll_back(backup.chain.clone()).await;
        backup.chain = self.world.snapshot().await;
        let lost = before.saturating_sub(self.world.now().await);
        self.world.advance(lost + 1).await;
        self.database = self.new_file();
        std::fs::copy(&backup.database, &self.database).unwrap();
    }

    /// Like `folkmoot restore`. That leaves its record in the web app's database, which these sites lack, so the links get
    /// a record that differs.
    pub async fn restore(&mut self, backup: &mut Backup) {
        self.roll_back(backup).await;
        let store = SqlStore::open(&self.database).await.unwrap();
        for link in store.links().list().await.unwrap() {
            let links = store.links();
            links.set_known_restore(&link.proxy, 1).await.unwrap();
        }
        store.close().await;
        self.start().await;
    }

    /// Returns a charter under which everybody must agree within this many days, and which trusts the proxy.
    pub fn charter(&self, days: u32) -> CharterSpec {
        CharterSpec {
            trusted_code: vec![self.links().proxy_checksum()],
            group_accounts: vec![self.world.address("spare")],
            ..CharterSpec::simple(Rule::majority_of_all(), Seconds::days(days))
        }
    }

    pub async fn add_group(&mut self, name: &str, days: u32) -> String {
        let charter = self.charter(days);
        self.add(name, charter, vec![member("Ann")], true).await
    }

    pub async fn add(
        &mut self,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
        is_founded: bool,
    ) -> String {
        let creation = self
            .world
            .instantiate_group(name, charter, seats, is_founded);
        let group = creation.await;
        let key = relayer_of(name);
        let signer = Arc::new(account(&key));
        self.relay().operate(&group, signer).await.unwrap();
        self.keys.insert(group.clone(), key);
        group
    }

    /// Proposes and votes. The relayer does the rest.
    pub async fn decide(&self, group: &str, actions: Vec<Action>, choice: Choice) -> ProposalId {
        let title = format!("Decision at {}", self.height().await);
        let proposal = proposal(&title, actions);
        let propose = ExecuteMsg::Propose { proposal };
        self.world.call("Ann", group, &propose).await.unwrap();
        let contract = self.world.contract(group);
        let latest = contract.latest_proposals(5).await.unwrap();
        let id = latest
            .iter()
            .find(|view| view.title == title)
            .unwrap()
            .proposal;
        self.world.vote("Ann", group, id, choice).await;
        id
    }

    pub async fn pass(&self, group: &str, action: Action) -> ProposalId {
        self.decide(group, vec![action], Choice::Yes).await
    }

    pub async fn amend(&self, group: &str, change: impl FnOnce(&mut CharterSpec)) -> ProposalId {
        let mut view = self.world.contract(group).charter().await.unwrap();
        change(&mut view.charter);
        let amendment = Action::AmendCharter {
            version: view.version,
            charter: Box::new(view.charter),
        };
        self.pass(group, amendment).await
    }

    /// Returns a group's latest proposals, newest first.
    pub async fn latest(&self, group: &str) -> Vec<ProposalView> {
        let contract = self.world.contract(group);
        contract.latest_proposals(10).await.unwrap()
    }

    /// Votes on each mirror that still takes a vote, and returns those mirrors.
    pub async fn answer(&self, group: &str, choice: Choice) -> Vec<ProposalView> {
        let mut answered = Vec::new();
        for view in self.latest(group).await {
            if !view.origin.is_mirror()
                || view.roll_up.is_some()
                || view.tally.seats.yes + view.tally.seats.no > 0
            {
                continue;
            }
            let vote = ExecuteMsg::Vote {
                proposal: view.proposal,
                choice,
                reason: None,
            };
            if self.world.call("Ann", group, &vote).await.is_ok() {
                answered.push(view);
            }
        }
        answered
    }

    pub async fn metrics(&self) -> String {
        let url = format!("{}/metrics", self.relay().admin_url());
        let response = self.world.http.get(url).send().await.unwrap();
        response.text().await.unwrap()
    }
}

fn relayer_of(group: &str) -> String {
    format!("{group}'s relayer")
}

async fn copy_database(from: &Path, to: &Path) {
    let source = Source::File(from.to_owned());
    let database = Database::open(source, &folkmoot_store::schema()).await;
    let database = database.unwrap();
    let mut connection = database.writer().acquire().await.unwrap();
    let copy = format!("VACUUM INTO '{}'", to.display());
    folkmoot_database::execute(&mut connection, &copy)
        .await
        .unwrap();
    drop(connection);
    database.close().await;
}

pub fn proposal(title: &str, actions: Vec<Action>) -> ProposalSpec {
    ProposalSpec {
        title: title.to_owned(),
        text: Text::None,
        actions,
        parties: Vec::new(),
    }
}

pub fn group_seat(name: &str, address: &str, lead_time: Seconds) -> SeatSpec {
    SeatSpec {
        name: name.to_owned(),
        holder: Holder::Group {
            address: address.to_owned(),
            lead_time,
        },
        standing: Standing::Core,
        weight: None,
    }
}

/// Returns the terms of a link between two groups, and the salt with which each site creates its proxy.
pub async fn draft_terms(
    kind: LinkKind,
    (upper_site, upper): (&Site, &str),
    (lower_site, lower): (&Site, &str),
    period: Seconds,
) -> (Terms, Vec<u8>) {
    let salt = format!("{upper} and {lower}").into_bytes();
    let terms = Terms {
        kind,
        upper: upper_site
            .links()
            .party(upper, "Upper", &salt)
            .await
            .unwrap(),
        lower: lower_site
            .links()
            .party(lower, "Lower", &salt)
            .await
            .unwrap(),
        period,
        max_members: 3,
        documents: Vec::new(),
    };
    (terms, salt)
}

/// Creates the two proxies for a link between two groups.
pub async fn pair(
    kind: LinkKind,
    (upper_site, upper): (&Site, &str),
    (lower_site, lower): (&Site, &str),
    period: Seconds,
) -> Terms {
    let (terms, salt) = draft_terms(kind, (upper_site, upper), (lower_site, lower), period).await;
    for site in [upper_site, lower_site] {
        site.links().create(&terms, &salt).await.unwrap();
    }
    terms
}

/// Runs the jobs that are due on the running sites, and has each try its links once.
pub async fn sync(sites: &[&Site]) {
    for relay in sites.iter().filter_map(|site| site.relay.as_ref()) {
        relay.settle().await.unwrap();
        for link in relay.links().statuses() {
            drop(relay.links().sync_now(&link.own().proxy).await);
        }
    }
}

/// Syncs until that makes no more blocks.
pub async fn settle(sites: &[&Site]) {
    let mut before = Vec::new();
    for _ in 0..100 {
        sync(sites).await;
        let mut heights = Vec::new();
        for site in sites {
            heights.push(site.height().await);
        }
        if heights == before {
            return;
        }
        before = heights;
    }
    panic!("the sites never settled: {}", describe(sites));
}

/// Syncs until the condition holds, and lets the relayers' delays pass.
pub async fn until(sites: &[&Site], what: &str, condition: impl AsyncFn() -> bool) {
    for _ in 0..60 {
        sync(sites).await;
        if condition().await {
            return;
        }
        for site in sites {
            site.world.clock.advance(Duration::from_secs(2));
        }
    }
    panic!("waited in vain until {what}: {}", describe(sites));
}

/// Waits for a condition without syncing, and with the relayers' clocks stopped, so that only a change can cause a request.
pub async fn unaided(sites: &[&Site], what: &str, condition: impl AsyncFn() -> bool) {
    let started = Instant::now();
    while !condition().await {
        assert!(
            started.elapsed() < PATIENCE,
            "waited in vain until {what}: {}",
            describe(sites)
        );
        for relay in sites.iter().filter_map(|site| site.relay.as_ref()) {
            relay.nudge().await.unwrap();
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Lets days pass on all chains and clocks.
pub async fn wait(sites: &[&Site], days: u32) {
    let length = Seconds::days(days).0;
    let mut latest = 0;
    for site in sites {
        latest = latest.max(site.world.now().await);
    }
    for site in sites {
        site.world.clock.advance(Duration::from_secs(length));
    }
    for site in sites {
        let left = (latest + length).saturating_sub(site.world.now().await);
        site.world.advance(left).await;
    }
}

pub fn describe(sites: &[&Site]) -> String {
    let relays = sites.iter().filter_map(|site| site.relay.as_ref());
    let lines = relays
        .flat_map(|relay| relay.links().statuses())
        .map(|link| {
            let LinkStatus {
                side,
                stage,
                position,
                waiting,
                fault,
                ..
            } = link;
            format!("\n{side:?} {stage:?}, {waiting} waiting, {fault:?}, {position:?}")
        });
    lines.collect()
}
