//! The chain that a run uses, with named accounts and helpers to act on it. It is either an embedded chain with a
//! manual clock, or a network of real nodes that runs in real time.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use faults::Proxy;
use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, SeatSpec, Text};
use folkmoot_chain::clock::{Clock, ManualClock, SystemClock};
use folkmoot_chain::{
    Client, Included, Job, LocalSigner, Node, Signer, WriteError, Writer, WriterConfig, coin,
    execute, instantiate2, send,
};
use folkmoot_embedded::group_code;
use folkmoot_engine::contract::Contract;
use folkmoot_localnet::{Clock as ChainClock, Config as ChainConfig, Handle, spawn};
use folkmoot_rules::{Choice, ProposalId, Seconds};
use k256::ecdsa::SigningKey;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::chain_params::{DENOM, GAS_PRICE, PREFIX};
use crate::real::Real;

/// Each account's initial balance.
pub const FUNDS: u128 = 1_000_000_000;
pub const DAY: u64 = 86_400;
const GENESIS: u64 = 1_767_225_600;
/// A RAM disk for temporary folders. Its files survive a killed process, and syncing them costs nothing.
const IN_MEMORY: &str = "/dev/shm";

/// The environment that runs execute in.
#[derive(Debug, Clone)]
pub struct Stage {
    /// The path of the `chaos` binary, which is also started as each relayer.
    pub program: PathBuf,
    /// Real nodes to use, or `None` to give each run its own embedded chain.
    pub real: Option<Arc<Real>>,
    /// The folder for the relayers' logs, or `None` to turn logging off.
    pub logs: Option<PathBuf>,
}

/// Derives an account's key from its name. Each run has its own `edition`, so runs on a shared chain don't share keys.
pub fn account(edition: &str, name: &str) -> LocalSigner {
    let seed = Sha256::digest(format!("{name} in {edition}"));
    LocalSigner::from_key(SigningKey::from_slice(&seed).unwrap())
}

enum Time {
    /// Time only advances on request.
    Set(Arc<ManualClock>),
    /// Real time, in which a simulated day lasts this many seconds.
    Real(u64),
}

/// A chain, and a transaction writer for each named account.
pub struct World {
    pub client: Client,
    pub folder: TempDir,
    pub http: reqwest::Client,
    /// The namespace that separates this run's keys from other runs'.
    pub edition: String,
    /// The nodes' RPC addresses.
    pub nodes: Vec<String>,
    time: Time,
    code: (u64, [u8; 32]),
    writers: BTreeMap<String, Writer>,
    chain: Option<Handle>,
}

impl World {
    /// Starts or connects to a chain, and funds an account for each name.
    pub async fn with(stage: &Stage, edition: String, names: &[String]) -> Self {
        match &stage.real {
            Some(real) => Self::shared(real, edition, names).await,
            None => Self::embedded(edition, names).await,
        }
    }

    async fn embedded(edition: String, names: &[String]) -> Self {
        let address = |name: &String| account(&edition, name).address(PREFIX).unwrap();
        let chain = spawn(ChainConfig {
            clock: ChainClock::Manual {
                start: GENESIS,
                step_millis: 1_000,
            },
            codes: vec![group_code()],
            accounts: 1,
            extra_balances: names.iter().map(|name| (address(name), FUNDS)).collect(),
            min_gas_price: GAS_PRICE.parse().unwrap(),
            ..ChainConfig::default()
        });
        let chain = chain.await.unwrap();
        let (code, _, checksum) = chain.codes()[0].clone();
        let time = Time::Set(Arc::new(ManualClock::at(GENESIS)));
        let nodes = vec![chain.rpc_url()];
        let world = Self::of(edition, names, nodes, time, (code, checksum)).await;
        Self {
            chain: Some(chain),
            ..world
        }
    }

    /// Connects to the shared network, and funds the accounts from one of its genesis accounts.
    async fn shared(real: &Real, edition: String, names: &[String]) -> Self {
        let time = Time::Real(real.day);
        let world = Self::of(edition, names, real.nodes.clone(), time, real.code).await;
        let purse = world.writer(real.purse());
        let gifts = names.iter().map(|name| {
            let funds = vec![coin(FUNDS, DENOM)];
            send(purse.address(), &world.address(name), funds)
        });
        purse.write(Job::of(gifts.collect())).await.unwrap();
        world
    }

    async fn of(
        edition: String,
        names: &[String],
        nodes: Vec<String>,
        time: Time,
        code: (u64, [u8; 32]),
    ) -> Self {
        let client = Client::connect_any(&nodes).await.unwrap();
        let folder = tempfile::tempdir_in(IN_MEMORY).or_else(|_| tempfile::tempdir());
        let mut world = Self {
            client,
            folder: folder.unwrap(),
            http: folkmoot_outbound::tls::http_client().build().unwrap(),
            edition,
            nodes,
            time,
            code,
            writers: BTreeMap::new(),
            chain: None,
        };
        for name in names {
            let writer = world.writer(account(&world.edition, name));
            world.writers.insert(name.clone(), writer);
        }
        world
    }

    fn writer(&self, signer: LocalSigner) -> Writer {
        let mut config = WriterConfig::new(PREFIX, format!("{GAS_PRICE}{DENOM}").parse().unwrap());
        let clock: Arc<dyn Clock> = match &self.time {
            Time::Set(clock) => {
                config.poll = Duration::from_millis(5);
                clock.clone()
            }
            Time::Real(_) => {
                config.poll = Duration::from_millis(200);
                config.timeout_blocks = 200;
                Arc::new(SystemClock)
            }
        };
        Writer::spawn(self.client.clone(), Arc::new(signer), clock, config).unwrap()
    }

    /// Starts a fault-injecting proxy in front of a node.
    pub async fn proxy(&self, node: &str, seed: u64) -> Proxy {
        let proxy = Proxy::seeded(node, seed).await.unwrap();
        if let Some(caller) = self.chain.as_ref().and_then(Handle::caller) {
            proxy.take_shortcut(move |request| {
                let caller = caller.clone();
                async move { caller.answer(request).await }
            });
        }
        proxy
    }

    /// Waits until the embedded chain has handled all earlier requests. Does nothing on real nodes.
    pub async fn take_turn(&self) {
        if let Some(caller) = self.chain.as_ref().and_then(Handle::caller) {
            let request = json!({"jsonrpc": "2.0", "id": 1, "method": "status"});
            caller.answer(request).await;
        }
    }

    pub fn address(&self, name: &str) -> String {
        self.writers[name].address().to_owned()
    }

    /// Converts a simulated duration to this chain's time scale.
    pub fn on_chain(&self, time: Seconds) -> Seconds {
        match self.time {
            Time::Set(_) => time,
            Time::Real(day) => Seconds((time.0 * day).div_ceil(DAY)),
        }
    }

    /// The manual clock's Unix time, or `None` on real nodes.
    pub fn set_time(&self) -> Option<u64> {
        match &self.time {
            Time::Set(clock) => Some(clock.now()),
            Time::Real(_) => None,
        }
    }

    /// Advances the chain's time, or sleeps on real nodes. The caller must also advance the relayers' manual clocks.
    pub async fn pass(&self, seconds: u64) {
        let Time::Set(clock) = &self.time else {
            let seconds = self.on_chain(Seconds(seconds)).0;
            return tokio::time::sleep(Duration::from_secs(seconds)).await;
        };
        self.advance(seconds).await;
        clock.advance(Duration::from_secs(seconds));
    }

    async fn advance(&self, seconds: u64) {
        let params = json!({ "seconds": seconds });
        self.ask("folkmoot_advance_time", params).await;
    }

    /// Takes a snapshot of the embedded chain.
    pub async fn snapshot(&self) -> Value {
        self.ask("folkmoot_snapshot", json!({})).await
    }

    /// Rolls the embedded chain back to a snapshot. It resumes at the current time, as a real chain would.
    pub async fn set_back(&self, snapshot: Value) {
        let now = self.client.status().await.unwrap().time;
        self.ask("folkmoot_revert", snapshot).await;
        self.client.set_back_to(0);
        let then = self.client.status().await.unwrap().time;
        self.advance(now - then + 1).await;
    }

    /// Returns the events of each successful transaction that called a contract.
    pub async fn calls(&self, contract: &str) -> Vec<Vec<Value>> {
        let query = format!("execute._contract_address='{contract}'");
        let params = json!({ "query": query, "page": "1", "per_page": "100" });
        let found = self.ask("tx_search", params).await;
        let txs = found["txs"].as_array().unwrap();
        assert_eq!(found["total_count"], txs.len().to_string(), "one page");
        let events = txs.iter().map(|tx| tx["tx_result"]["events"].as_array());
        events.map(|events| events.unwrap().clone()).collect()
    }

    /// Sends a JSON-RPC request to the first node that responds.
    async fn ask(&self, method: &str, params: Value) -> Value {
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        for node in &self.nodes {
            if let Ok(answer) = self.http.post(node).json(&call).send().await {
                let mut answer: Value = answer.json().await.unwrap();
                assert!(answer.get("error").is_none(), "{answer}");
                return answer["result"].take();
            }
        }
        panic!("no node answers {method}");
    }

    /// Creates a group that is its own admin, with the account named `own` as a group account. Returns its address.
    pub async fn found(
        &self,
        name: &str,
        own: &str,
        mut charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> String {
        charter.group_accounts.push(self.address(own));
        let founder = &self.writers["founder"];
        let (_, creator) = bech32::decode(founder.address()).unwrap();
        let (code, checksum) = self.code;
        let creator = CanonicalAddr::from(creator);
        let address = instantiate2_address(&checksum, &creator, name.as_bytes()).unwrap();
        let prefix = bech32::Hrp::parse(PREFIX).unwrap();
        let address = bech32::encode::<bech32::Bech32>(prefix, &address).unwrap();
        let message = InstantiateMsg {
            name: name.to_owned(),
            charter,
            seats,
            founded: true,
        };
        let (admin, salt) = (Some(address.as_str()), name.as_bytes());
        let founding = instantiate2(founder.address(), admin, code, name, &message, vec![], salt);
        let founded = founder.write(Job::of(vec![founding.unwrap()])).await;
        founded.unwrap();
        address
    }

    /// Sends a message to a group from the account named `by`.
    pub async fn call(
        &self,
        by: &str,
        group: &str,
        message: &ExecuteMsg,
    ) -> Result<Included, WriteError> {
        let writer = &self.writers[by];
        let call = execute(writer.address(), group, message, vec![]).unwrap();
        writer.write(Job::of(vec![call])).await
    }

    /// Sends messages in one transaction, which must succeed.
    pub async fn transact(&self, by: &str, messages: Vec<Any>) {
        self.writers[by].write(Job::of(messages)).await.unwrap();
    }

    /// Contributes coins to a group's common fund.
    pub async fn give(&self, group: &str, amount: u128) {
        let writer = &self.writers["founder"];
        let funds = vec![coin(amount, DENOM)];
        let gift = execute(writer.address(), group, &ExecuteMsg::Contribute {}, funds).unwrap();
        writer.write(Job::of(vec![gift])).await.unwrap();
    }

    pub async fn balance(&self, address: &str) -> u128 {
        self.client.balance(address, DENOM).await.unwrap()
    }

    pub fn contract<'a>(&'a self, group: &'a str) -> Contract<'a> {
        Contract::new(&self.client, group)
    }

    pub async fn proposal(&self, group: &str, id: ProposalId) -> ProposalView {
        self.contract(group).proposal(id).await.unwrap()
    }

    /// Opens a proposal and returns its ID.
    pub async fn propose(
        &self,
        by: &str,
        group: &str,
        title: &str,
        actions: Vec<Action>,
    ) -> ProposalId {
        let proposal = ProposalSpec {
            title: title.to_owned(),
            text: Text::None,
            actions,
            parties: vec![],
        };
        let message = ExecuteMsg::Propose { proposal };
        self.call(by, group, &message).await.unwrap();
        ProposalId(self.contract(group).group().await.unwrap().proposals)
    }

    pub async fn vote(
        &self,
        by: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> Result<Included, WriteError> {
        let message = ExecuteMsg::Vote {
            proposal,
            choice,
            reason: None,
        };
        self.call(by, group, &message).await
    }
}
