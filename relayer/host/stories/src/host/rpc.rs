//! A host on a chain that is reached over RPC. It signs and pays for transactions as a wallet does, and runs the real
//! relayer. It moves the chain's clock if it can, and otherwise waits.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContractResponse;
use folkmoot_api::ballot_box::BoxQuery;
use folkmoot_api::msg::{QueryMsg, SignedBallot};
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{
    ChainError, Client, Included, Job, Node, WriteError, Writer, WriterConfig, coin, execute,
    instantiate2, send,
};
use folkmoot_embedded::{BALLOT_BOX_WASM, uploadable_codes};
use folkmoot_founding::StandardBox;
use folkmoot_localnet::{Config, Handle, spawn};
use folkmoot_rules::{ProposalId, Seconds};
use folkmoot_runtime::Site;
use folkmoot_runtime::demo::DemoRequests;
use prost::{Message as _, Name};
use serde_json::Value;
use tokio::sync::Mutex;

use super::chain_config::{ChainConfig, embedded_config};
use super::clock::ChainClock;
use super::relayer::{Relayer, Services};
use super::{Account, BallotOutcome, Host, Message, Outcome, Setting, submit_ballots};
use crate::error::{HostError, broken};

/// The interval between polls for a transaction's result.
const POLL: Duration = Duration::from_millis(150);
/// The gas limit, as a percentage of the simulated gas.
const GAS_PERCENT: u64 = 150;
/// How many blocks a transaction stays valid for. A node that runs many stories at once can be slow.
const TIMEOUT_BLOCKS: u64 = 200;
/// The number of attempts at a query that no node answers, and the delay between them.
const RETRIES: (usize, Duration) = (50, Duration::from_millis(200));

/// A [`Host`] on a chain that is reached over RPC.
pub struct Rpc {
    client: Client,
    clock: ChainClock,
    setting: Setting,
    writing: WriterConfig,
    writers: RefCell<BTreeMap<String, Writer>>,
    purse: Account,
    relayer: Mutex<Relayer>,
    /// The embedded chain, if this host started one. It stops when the host is dropped.
    chain: Option<Handle>,
}

impl Rpc {
    /// Starts an embedded chain on a free port. Its clock advances only with each block or on request.
    pub async fn embedded() -> Result<Self, HostError> {
        Self::start_chain(embedded_config(), "").await
    }

    /// Like [`Self::embedded`], for one of several chains. Their people and servers have different keys.
    pub(crate) async fn embedded_as(chain_id: &str) -> Result<Self, HostError> {
        let mut config = embedded_config();
        chain_id.clone_into(&mut config.chain_id);
        Self::start_chain(config, chain_id).await
    }

    /// Gives the web app its IP address instead of `localhost`. A browser shares cookies between one host's ports.
    pub(crate) async fn publish_by_address(&self) {
        self.relayer.lock().await.publish_by_address();
    }

    async fn start_chain(config: Config, edition: &str) -> Result<Self, HostError> {
        let mut chain = spawn(Config {
            uploadable: uploadable_codes(),
            ..config
        })
        .await
        .map_err(broken)?;
        chain.serve_in_process();
        let chain_config = ChainConfig {
            edition: edition.to_owned(),
            ..ChainConfig::embedded(&chain)?
        };
        let host = Self::connect(chain_config).await?;
        Ok(Self {
            chain: Some(chain),
            ..host
        })
    }

    /// Connects to a running chain, and starts a relayer for it.
    pub async fn connect(chain_config: ChainConfig) -> Result<Self, HostError> {
        let client = Client::connect_any(&chain_config.nodes)
            .await
            .map_err(host_error)?;
        let code = client
            .code_info(chain_config.code_id)
            .await
            .map_err(host_error)?;
        let code = code.ok_or_else(|| {
            broken(format!(
                "the chain has no contract code with ID {}",
                chain_config.code_id
            ))
        })?;
        let clock = ChainClock::of(&client).await?;
        let setting = Setting {
            chain_id: client.chain_id().to_owned(),
            prefix: chain_config.prefix.clone(),
            denom: chain_config.denom.clone(),
            code_id: code.id,
            checksum: code.checksum,
            time: chain_config.time.unwrap_or_else(|| clock.scale()),
            edition: chain_config.edition.clone(),
            pocket_money: chain_config.pocket_money(),
        };
        let height = client.status().await.map_err(host_error)?.height;
        let relayer = Relayer::start(&chain_config, height, &setting).await?;
        let mut writing = WriterConfig::new(&chain_config.prefix, chain_config.gas_price);
        writing.poll = POLL;
        writing.gas_percent = GAS_PERCENT;
        writing.timeout_blocks = TIMEOUT_BLOCKS;
        Ok(Self {
            client,
            clock,
            purse: Account::of("the founder", chain_config.purse, &chain_config.prefix)?,
            setting,
            writing,
            writers: RefCell::default(),
            relayer: Mutex::new(relayer),
            chain: None,
        })
    }

    /// Returns the URL of the node in use.
    pub fn node_url(&self) -> &str {
        self.client.node_url()
    }

    /// Returns the URL of the relayer's API, or `None` while the relayer is stopped.
    pub async fn api_url(&self) -> Option<String> {
        self.relayer.lock().await.api_url()
    }

    /// Sets the external services of the commons server. Call this before a story starts that server.
    pub async fn use_services(&self, services: Services) {
        self.relayer.lock().await.services = services;
    }

    /// Returns the commons server, once a story has started it.
    pub async fn hub(&self) -> Option<Arc<folkmoot_hub::Hub>> {
        self.relayer.lock().await.hub()
    }

    /// Starts the web app, which shows everything that has happened so far. On the built-in chain it is a demo, whose
    /// requests the caller must answer.
    ///
    /// # Errors
    /// Fails if the relayer can't be restarted with the web app.
    pub async fn open_pages(&self) -> Result<(Arc<Site>, Option<DemoRequests>), HostError> {
        let mut carrier = None;
        // On any other chain, letting visitors create groups would cost real coins.
        if self.chain.is_some() {
            let account = Account::named("the pages' carrier", &self.setting)?;
            self.submit(
                &self.purse,
                vec![Message::Send {
                    to: account.address.clone(),
                    amount: self.setting.pocket_money,
                }],
            )
            .await?;
            carrier = Some(account.signer().clone());
        }
        self.relayer
            .lock()
            .await
            .open_pages(
                carrier,
                self.setting.code_id,
                &self.setting.denom,
                self.node_url(),
            )
            .await
    }

    /// Has the embedded chain produce this many blocks.
    pub(crate) async fn mine(&self, blocks: u64) -> Result<(), HostError> {
        let chain = self
            .chain
            .as_ref()
            .and_then(Handle::caller)
            .ok_or_else(|| broken("blocks can only be added to the built-in chain"))?;
        let request = serde_json::json!({ "jsonrpc": "2.0", "id": 1, "method": "folkmoot_mine", "params": { "blocks": blocks } });
        chain
            .answer(request)
            .await
            .unwrap_or_default()
            .get("error")
            .map_or(Ok(()), |error| Err(broken(error)))
    }

    fn encode(&self, by: &Account, message: Message) -> Result<Any, ChainError> {
        let from = &by.address;
        let coins = |amount| match amount {
            0 => vec![],
            amount => vec![coin(amount, &self.setting.denom)],
        };
        match message {
            Message::Call { group, msg, amount } => execute(from, &group, &msg, coins(amount)),
            Message::Send { to, amount } => Ok(send(from, &to, coins(amount))),
            Message::Found { address, salt, msg } => {
                let (admin, code) = (Some(address.as_str()), self.setting.code_id);
                instantiate2(from, admin, code, &msg.name, &msg, vec![], &salt)
            }
        }
    }

    /// Returns the account's writer, starting it on first use.
    fn writer(&self, account: &Account) -> Result<Writer, HostError> {
        let mut writers = self.writers.borrow_mut();
        if let Some(writer) = writers.get(&account.address) {
            return Ok(writer.clone());
        }
        let signer = Arc::new(account.signer().clone());
        let clock = Arc::new(SystemClock);
        let writer = Writer::spawn(self.client.clone(), signer, clock, self.writing.clone());
        let writer = writer.map_err(broken)?;
        writers.insert(account.address.clone(), writer.clone());
        Ok(writer)
    }

    /// Retries a query that no node answers. Each attempt goes to the next node.
    async fn with_retries<T, F>(&self, ask: impl Fn() -> F) -> Result<T, HostError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        let (times, wait) = RETRIES;
        for _ in 1..times {
            match ask().await {
                Err(error) if error.is_retry() => tokio::time::sleep(wait).await,
                answer => return answer.map_err(host_error),
            }
        }
        ask().await.map_err(host_error)
    }
}

#[async_trait(?Send)]
impl Host for Rpc {
    fn setting(&self) -> &Setting {
        &self.setting
    }

    fn purse(&self) -> &Account {
        &self.purse
    }

    async fn submit(&self, by: &Account, messages: Vec<Message>) -> Result<Outcome, HostError> {
        let messages = messages.into_iter().map(|message| self.encode(by, message));
        let messages: Vec<_> = messages.collect::<Result<_, _>>().map_err(host_error)?;
        let writer = self.writer(by)?;
        let mut written = writer.write(Job::of(messages.clone())).await;
        // wasmd simulates at the height of its last block, and a group still waits in the block in which its voters joined.
        let refusal = written.as_ref().err().and_then(WriteError::refusal);
        let is_waiting =
            refusal.is_some_and(|refusal| refusal.log.contains("group.waiting_for_voters"));
        if is_waiting && matches!(self.clock, ChainClock::RealTime) {
            self.next_block().await?;
            written = writer.write(Job::of(messages)).await;
        }
        let included = written.map_err(write_error)?;
        Ok(Outcome {
            height: included.height,
            answers: answers(&included)?,
            events: included.events,
        })
    }

    async fn query(&self, group: &str, query: &QueryMsg) -> Result<Value, HostError> {
        self.with_retries(|| self.client.smart(group, query)).await
    }

    async fn ballot_box(&self) -> Result<String, HostError> {
        let writer = &self.writer(&self.purse)?;
        let send = |message| async move {
            writer.write(Job::of(vec![message])).await?;
            Ok::<(), Box<dyn std::error::Error>>(())
        };
        StandardBox::new(BALLOT_BOX_WASM)
            .ensure(&self.client, &self.purse.address, send)
            .await
            .map_err(broken)
    }

    async fn query_box(&self, address: &str, query: &BoxQuery) -> Result<Value, HostError> {
        self.with_retries(|| self.client.smart(address, query))
            .await
    }

    async fn balance(&self, address: &str) -> Result<u128, HostError> {
        let denom = &self.setting.denom;
        self.with_retries(|| self.client.balance(address, denom))
            .await
    }

    async fn now(&self) -> Result<u64, HostError> {
        let status = self.with_retries(|| self.client.status()).await?;
        Ok(status.time)
    }

    async fn next_block(&self) -> Result<(), HostError> {
        self.clock.next_block(&self.client).await
    }

    async fn advance(&self, time: Seconds) -> Result<(), HostError> {
        self.clock.pass(&self.client, time).await
    }

    async fn relay_for(&self, group: &str, account: &Account) -> Result<(), HostError> {
        self.relayer.lock().await.operate(group, account).await
    }

    async fn commons(&self, network: &str) -> Result<Arc<folkmoot_hub::Hub>, HostError> {
        self.relayer
            .lock()
            .await
            .open_commons(network, &self.setting.denom)
            .await
    }

    async fn set_relaying(&self, relaying: bool) -> Result<(), HostError> {
        let mut relayer = self.relayer.lock().await;
        if relaying {
            relayer.resume().await
        } else {
            relayer.pause().await
        }
    }

    async fn settle(&self) -> Result<(), HostError> {
        self.relayer.lock().await.settle().await
    }

    async fn carry(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: Vec<SignedBallot>,
    ) -> Result<Vec<BallotOutcome>, HostError> {
        let relayer = self.relayer.lock().await;
        if relayer.is_running() {
            return relayer.carry(group, proposal, &ballots).await;
        }
        submit_ballots(self, &self.purse, group, proposal, ballots).await
    }
}

/// Converts a chain error, keeping the chain's own message for a refusal.
fn host_error(error: ChainError) -> HostError {
    match error {
        ChainError::Refused { refusal, .. } => HostError::Refused(refusal.log),
        error => HostError::Broken(error.to_string()),
    }
}

/// Like [`host_error`], for a failed transaction.
fn write_error(error: WriteError) -> HostError {
    match (error.refusal(), &error) {
        (Some(refusal), _) => HostError::Refused(refusal.log.clone()),
        (None, WriteError::Unfunded { .. }) => HostError::Refused(error.to_string()),
        (None, _) => HostError::Broken(error.to_string()),
    }
}

/// Returns the response data of each message.
fn answers(included: &Included) -> Result<Vec<Vec<u8>>, HostError> {
    let read = |response: Any| {
        if response.type_url != MsgExecuteContractResponse::type_url() {
            return Ok(vec![]);
        }
        let answer = MsgExecuteContractResponse::decode(response.value.as_slice());
        answer.map(|answer| answer.data).map_err(broken)
    };
    let responses = included.responses().map_err(host_error)?;
    responses.into_iter().map(read).collect()
}
