//! The main test harness: an embedded chain, and helpers to create groups, vote and run relayers.
//!
//! A typical test calls `World::with`, creates a group with `create_group`, and starts a relayer with `relay`. It then acts
//! with `propose`, `vote` or `cast`, and awaits `Relay::settle` before checking the result.
//!
//! People are identified by name (see `builders.rs`). The account `founder` creates and funds groups, `<name>'s relayer`
//! signs for the group `<name>`, and `carrier` signs for all other groups.
//!
//! There are two manual clocks: `advance` moves the chain's, and `clock.advance` moves the relayers'.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::query::v1beta1::PageRequest;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{BasicAllowance, MsgGrantAllowance};
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    QueryAllContractStateRequest, QueryAllContractStateResponse,
};
use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use folkmoot_chain::clock::{self, ManualClock, SystemClock};
use folkmoot_chain::{
    Client, Included, Job, Node, Prices, Signer, WriteError, Writer, WriterConfig, execute,
    instantiate2, send,
};
use folkmoot_daemon::config::{Config, Fees};
use folkmoot_daemon::duty::{Faults, NoFaults};
use folkmoot_daemon::relay::{Contract, Relay, Signers, start_with};
use folkmoot_embedded::group_code;
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{
    ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, SeatSpec, SignedBallot, Text,
    WalletSignature,
};
use folkmoot_group::wallet::Wallet;
use folkmoot_localnet::{BlockMode, Clock, Config as ChainConfig, Handle, spawn};
use folkmoot_rules::{BallotFields, Choice, ProposalId};
use prost::{Message, Name};
use serde_json::{Value, json};
use tempfile::TempDir;

pub use super::builders::{DAY, DENOM};
use super::builders::{account, ethereum};

pub const GENESIS: u64 = 1_767_225_600;

const FUNDS: u128 = 1_000_000_000;

/// A running chain with funded accounts, and the clock and folder that its relayers use.
pub struct World {
    pub chain: Handle,
    pub client: Client,
    pub clock: Arc<ManualClock>,
    pub folder: TempDir,
    pub http: reqwest::Client,
    chain_config: ChainConfig,
    writers: BTreeMap<String, Writer>,
}

/// A world whose chain has been stopped.
pub struct StoppedWorld {
    folder: TempDir,
    chain_config: ChainConfig,
    writers: BTreeMap<String, Writer>,
}

impl StoppedWorld {
    /// Restarts the chain at the same address.
    pub async fn start(self) -> World {
        let Self {
            folder,
            chain_config,
            writers,
        } = self;
        let chain = spawn(chain_config.clone()).await.unwrap();
        World {
            client: Client::connect(&chain.rpc_url()).await.unwrap(),
            clock: Arc::new(ManualClock::at(GENESIS)),
            http: reqwest::Client::new(),
            chain,
            folder,
            chain_config,
            writers,
        }
    }
}

impl World {
    /// Stops the chain, which keeps its state in a file.
    pub async fn stopped(self) -> StoppedWorld {
        let Self {
            chain,
            folder,
            mut chain_config,
            writers,
            ..
        } = self;
        let url = chain.rpc_url();
        chain_config.port = url.rsplit_once(':').unwrap().1.parse().unwrap();
        chain.shutdown().await.unwrap();
        StoppedWorld {
            folder,
            chain_config,
            writers,
        }
    }

    /// Starts a chain with a funded account for each name. Include `founder`, and `<name>'s relayer` for each group.
    pub async fn with(names: &[&str]) -> Self {
        Self::with_blocks(names, BlockMode::PerTransaction).await
    }

    /// Like `with`, but with a choice of when blocks are produced.
    pub async fn with_blocks(names: &[&str], block: BlockMode) -> Self {
        let address = |name: &&str| account(name).address("wasm").unwrap();
        let folder = tempfile::tempdir().unwrap();
        let chain_config = ChainConfig {
            state: Some(folder.path().join("chain.json")),
            block,
            clock: Clock::Manual {
                start: GENESIS,
                step_millis: 1_000,
            },
            codes: vec![group_code()],
            accounts: 1,
            extra_balances: names.iter().map(|name| (address(name), FUNDS)).collect(),
            ..ChainConfig::default()
        };
        let chain = spawn(chain_config.clone()).await.unwrap();
        let client = Client::connect(&chain.rpc_url()).await.unwrap();
        let clock = Arc::new(ManualClock::at(GENESIS));
        let mut writer_config = WriterConfig::new("wasm", format!("0{DENOM}").parse().unwrap());
        writer_config.poll = Duration::from_millis(5);
        // People pay whatever gas price the chain requires.
        let price = |number: u32| format!("{number}{DENOM}").parse().unwrap();
        writer_config.prices = Some(Prices::between(price(0), price(1_000), 100));
        // If blocks come later, people poll by the system clock, since the relayers' clock may be stopped.
        let writer_clock: Arc<dyn clock::Clock> = match chain_config.block {
            BlockMode::PerTransaction => clock.clone(),
            _ => Arc::new(SystemClock),
        };
        let mut writers = BTreeMap::new();
        for name in names {
            let signer = Arc::new(account(name));
            let (client, clock) = (client.clone(), Arc::clone(&writer_clock));
            let writer = Writer::spawn(client, signer, clock, writer_config.clone()).unwrap();
            writers.insert((*name).to_owned(), writer);
        }
        Self {
            chain,
            client,
            clock,
            folder,
            chain_config,
            http: reqwest::Client::new(),
            writers,
        }
    }

    pub fn address(&self, name: &str) -> String {
        self.writers[name].address().to_owned()
    }

    pub async fn set_gas_price(&self, price: &str) {
        self.rpc("folkmoot_set_gas_price", json!({ "price": price }))
            .await;
    }

    pub async fn now(&self) -> u64 {
        self.client.status().await.unwrap().time
    }

    /// Advances the chain's time and produces a block. The relayers' clock doesn't move.
    pub async fn advance(&self, seconds: u64) {
        self.rpc("folkmoot_advance_time", json!({ "seconds": seconds }))
            .await;
    }

    /// Returns the number of transactions in the mempool.
    pub async fn unconfirmed(&self) -> u64 {
        let mempool = self.rpc("num_unconfirmed_txs", json!({})).await;
        mempool["total"].as_str().unwrap().parse().unwrap()
    }

    /// Takes a snapshot of the chain, for `roll_back`.
    pub async fn snapshot(&self) -> Value {
        self.rpc("folkmoot_snapshot", json!({})).await
    }

    /// Rolls the chain back to a snapshot, and produces a new block on top of it.
    pub async fn roll_back(&self, snapshot: Value) {
        self.rpc("folkmoot_revert", snapshot).await;
        self.client.set_back_to(0);
        self.advance(7).await;
    }

    async fn rpc(&self, method: &str, params: Value) -> Value {
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let answer = self.http.post(self.chain.rpc_url()).json(&call).send();
        let answer: Value = answer.await.unwrap().json().await.unwrap();
        assert!(answer.get("error").is_none(), "{answer}");
        answer["result"].clone()
    }

    /// Creates a group that is its own admin, with `<name>'s relayer` as its group account. Returns its address.
    pub async fn create_group(
        &self,
        name: &str,
        mut charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> String {
        charter
            .group_accounts
            .push(self.address(&format!("{name}'s relayer")));
        let founder = &self.writers["founder"];
        let (_, creator) = bech32::decode(founder.address()).unwrap();
        let checksum = self.chain.codes()[0].2;
        let creator = CanonicalAddr::from(creator);
        let address = instantiate2_address(&checksum, &creator, name.as_bytes()).unwrap();
        let prefix = bech32::Hrp::parse("wasm").unwrap();
        let address = bech32::encode::<bech32::Bech32>(prefix, &address).unwrap();
        let message = InstantiateMsg {
            name: name.to_owned(),
            charter,
            seats,
            founded: true,
        };
        let admin = Some(address.as_str());
        let salt = name.as_bytes();
        let founding =
            instantiate2(founder.address(), admin, 1, name, &message, vec![], salt).unwrap();
        founder.write(Job::of(vec![founding])).await.unwrap();
        address
    }

    /// Sends a message to a group's contract, in a transaction signed by `by`.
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

    /// Contributes the founder's coins to a group's common fund.
    pub async fn contribute(&self, group: &str, amount: u128) {
        let writer = &self.writers["founder"];
        let funds = vec![folkmoot_chain::coin(amount, DENOM)];
        let gift = execute(writer.address(), group, &ExecuteMsg::Contribute {}, funds).unwrap();
        writer.write(Job::of(vec![gift])).await.unwrap();
    }

    /// Sends the founder's coins to an address by bank transfer.
    pub async fn send(&self, to: &str, amount: u128) {
        let writer = &self.writers["founder"];
        let funds = vec![folkmoot_chain::coin(amount, DENOM)];
        let message = send(writer.address(), to, funds);
        writer.write(Job::of(vec![message])).await.unwrap();
    }

    /// Transfers the whole balance of one named account to another.
    pub async fn send_all(&self, from: &str, to: &str) {
        let writer = &self.writers[from];
        let all = self.balance(writer.address()).await;
        let funds = vec![folkmoot_chain::coin(all, DENOM)];
        let message = send(writer.address(), &self.address(to), funds);
        writer.write(Job::of(vec![message])).await.unwrap();
    }

    /// Gives `grantee` an unlimited fee allowance from `granter`.
    pub async fn grant_fees(&self, granter: &str, grantee: &str) {
        let allowance = BasicAllowance::default();
        let grant = MsgGrantAllowance {
            granter: self.address(granter),
            grantee: self.address(grantee),
            allowance: Some(Any {
                type_url: BasicAllowance::type_url(),
                value: allowance.encode_to_vec(),
            }),
        };
        let message = Any {
            type_url: MsgGrantAllowance::type_url(),
            value: grant.encode_to_vec(),
        };
        let writer = &self.writers[granter];
        writer.write(Job::of(vec![message])).await.unwrap();
    }

    pub fn contract<'a>(&'a self, group: &'a str) -> Contract<'a> {
        Contract::new(&self.client, group)
    }

    pub async fn proposal(&self, group: &str, id: ProposalId) -> ProposalView {
        self.contract(group).proposal(id).await.unwrap()
    }

    /// Opens a proposal and returns its number.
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

    pub async fn vote(&self, by: &str, group: &str, proposal: ProposalId, choice: Choice) {
        let message = ExecuteMsg::Vote {
            proposal,
            choice,
            reason: None,
        };
        self.call(by, group, &message).await.unwrap();
    }

    /// Signs a ballot with the Ethereum wallet of `by`, without submitting it.
    pub async fn ballot(
        &self,
        by: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> SignedBallot {
        let view = self.proposal(group, proposal).await;
        self.ballot_on(&view, by, group, choice, 1, view.deadline)
    }

    pub fn ballot_on(
        &self,
        view: &ProposalView,
        by: &str,
        group: &str,
        choice: Choice,
        revision: u32,
        expires: u64,
    ) -> SignedBallot {
        let wallet = ethereum(by);
        let fields = BallotFields {
            chain: self.chain.chain_id(),
            group,
            proposal: view.proposal,
            title: &view.title,
            content_hash: view.content_hash.as_slice().try_into().unwrap(),
            choice: choice.as_str(),
            reason: "",
            revision,
            expires,
        };
        let signature = wallet.sign_digest(&fields.eip712_digest()).unwrap();
        SignedBallot {
            choice,
            reason: String::new(),
            revision,
            expires,
            signatures: vec![WalletSignature {
                wallet: Wallet::Ethereum(wallet.address()),
                signature: signature.to_vec().into(),
            }],
        }
    }

    /// Returns a relayer configuration whose database is in the world's folder.
    pub fn config(&self, database: &str) -> Config {
        let nodes = [self.chain.rpc_url()];
        let fees = Fees::at(format!("0{DENOM}").parse().unwrap());
        Config {
            chain_id: Some(self.chain.chain_id().to_owned()),
            database: self.folder.path().join(database),
            poll_interval: Duration::from_millis(10),
            websocket: false,
            ..Config::inside(&nodes, self.folder.path(), fees).unwrap()
        }
    }

    /// Starts a relayer for `groups`, given as names and addresses. It signs for other groups with the carrier's
    /// account.
    pub async fn relay(&self, groups: &[(&str, &str)]) -> Relay {
        self.relay_with("relay.db", groups, Arc::new(NoFaults))
            .await
    }

    pub async fn relay_with(
        &self,
        database: &str,
        groups: &[(&str, &str)],
        faults: Arc<dyn Faults>,
    ) -> Relay {
        let config = self.config(database);
        self.start_relay(&config, groups, faults).await
    }

    /// Like `relay`, but with the given configuration.
    pub async fn relay_from(&self, config: &Config, groups: &[(&str, &str)]) -> Relay {
        self.start_relay(config, groups, Arc::new(NoFaults)).await
    }

    async fn start_relay(
        &self,
        config: &Config,
        groups: &[(&str, &str)],
        faults: Arc<dyn Faults>,
    ) -> Relay {
        let mut signers = Signers::default().with_carrier(Arc::new(account("carrier")));
        for (name, address) in groups {
            let signer = Arc::new(account(&format!("{name}'s relayer")));
            signers = signers.with_group(address, signer);
        }
        start_with(config, signers, self.clock.clone(), faults)
            .await
            .unwrap()
    }

    /// Returns every key and value that a contract stores, as text.
    pub async fn raw_state(&self, contract: &str) -> String {
        let request = QueryAllContractStateRequest {
            address: contract.to_owned(),
            pagination: Some(PageRequest {
                limit: 100_000,
                ..PageRequest::default()
            }),
        };
        let path = "/cosmwasm.wasm.v1.Query/AllContractState";
        let state: QueryAllContractStateResponse = self.client.query(path, &request).await.unwrap();
        assert!(state.pagination.is_none_or(|page| page.next_key.is_empty()));
        let bytes = state
            .models
            .into_iter()
            .flat_map(|one| [one.key, one.value]);
        String::from_utf8_lossy(&bytes.flatten().collect::<Vec<_>>()).into_owned()
    }

    /// Returns whether any file in the world's folder contains `text`.
    pub fn has_on_disk(&self, text: &str) -> bool {
        let files = std::fs::read_dir(self.folder.path()).unwrap();
        let mut files = files
            .flatten()
            .filter_map(|file| std::fs::read(file.path()).ok());
        files.any(|bytes| String::from_utf8_lossy(&bytes).contains(text))
    }

    /// Waits until the relayer reports that it is ready.
    pub async fn ready(&self, relay: &Relay) {
        self.probe(relay, 200).await;
    }

    /// Waits until the relayer reports that it is not ready, and returns the reasons.
    pub async fn not_ready(&self, relay: &Relay) -> Value {
        self.probe(relay, 503).await
    }

    /// Polls `/readyz` until it has the expected status. The relayer only rereads the chain when its clock allows.
    async fn probe(&self, relay: &Relay, expected: u16) -> Value {
        let mut last = Value::Null;
        for _ in 0..1_000 {
            let (status, answer) = self.get(relay, "/readyz").await;
            if status == expected {
                return answer;
            }
            last = answer;
        }
        panic!("/readyz never said {expected}, but {last}");
    }

    /// Posts one ballot or a batch to the relayer. Returns the status and the body.
    pub async fn submit(
        &self,
        relay: &Relay,
        group: &str,
        proposal: ProposalId,
        body: &Value,
    ) -> (u16, Value) {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballots");
        self.post(relay, &path, body).await
    }

    pub async fn post(&self, relay: &Relay, path: &str, body: &Value) -> (u16, Value) {
        let url = format!("{}{path}", relay.api_url());
        let answer = self.http.post(url).json(body).send().await.unwrap();
        let status = answer.status().as_u16();
        (status, answer.json().await.unwrap())
    }

    /// Requests the data that a wallet must sign to vote.
    pub async fn ballot_form(
        &self,
        relay: &Relay,
        group: &str,
        proposal: ProposalId,
        wanted: &Value,
    ) -> (u16, Value) {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballot-form");
        self.post(relay, &path, wanted).await
    }

    /// Sends a GET to the public port if the path starts with `/api/`, and otherwise to the admin port.
    pub async fn get(&self, relay: &Relay, path: &str) -> (u16, Value) {
        let url = match path.starts_with("/api/") {
            true => relay.api_url(),
            false => relay.admin_url(),
        };
        let url = format!("{url}{path}");
        let answer = self.http.get(url).send().await.unwrap();
        let status = answer.status().as_u16();
        (status, answer.json().await.unwrap())
    }

    /// Signs a ballot, submits it to the relayer, and returns the receipt's id.
    pub async fn cast(
        &self,
        relay: &Relay,
        by: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> String {
        let ballot = self.ballot(by, group, proposal, choice).await;
        let body = serde_json::to_value(ballot).unwrap();
        let (status, answer) = self.submit(relay, group, proposal, &body).await;
        assert_eq!(status, 202, "{answer}");
        answer["receipt"].as_str().unwrap().to_owned()
    }

    pub async fn receipt(&self, relay: &Relay, receipt: &str) -> Value {
        let (status, answer) = self
            .get(relay, &format!("/api/v1/receipts/{receipt}"))
            .await;
        assert_eq!(status, 200, "{answer}");
        answer
    }

    /// Advances the relayers' clock a second at a time until the condition holds. Panics after 2,000 steps.
    pub async fn until(&self, what: &str, condition: impl AsyncFn() -> bool) {
        for _ in 0..2_000 {
            if condition().await {
                return;
            }
            self.clock.advance(Duration::from_secs(1));
            // Let the chain's and the database's threads run.
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        panic!("waited in vain until {what}");
    }

    /// Waits until a receipt has left the state `received`, and returns it.
    pub async fn final_receipt(&self, relay: &Relay, receipt: &str) -> Value {
        let has_ended = async || self.receipt(relay, receipt).await["state"] != "received";
        self.until("a receipt ends", has_ended).await;
        self.receipt(relay, receipt).await
    }

    /// Returns the number of transactions that a named account has sent.
    pub async fn transactions(&self, name: &str) -> u64 {
        let account = self.client.account(&self.address(name)).await.unwrap();
        account.map_or(0, |account| account.sequence)
    }

    pub async fn balance(&self, address: &str) -> u128 {
        self.client.balance(address, DENOM).await.unwrap()
    }
}
