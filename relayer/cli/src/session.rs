//! Sends a command's messages: in the signer's own transactions, or as signed ballots and orders through a relayer.

use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{
    Account, Client, Draft, Event, GasPrice, Included, Job, LocalSigner, Node, Signer, Simulation,
    Writer, WriterConfig, execute,
};
use folkmoot_group::msg::ExecuteMsg;

use super::api::Receipt;
use super::args::{ActingArgs, SignArgs};
use super::orders::ByRelayer;
use super::reader::Reader;
use super::{CliError, transaction};

/// The interval at which a transaction is polled. It is short because a user is waiting.
const POLL: Duration = Duration::from_millis(100);

/// The number of polls for the next block, and the interval between them: a minute in total.
const NEXT_BLOCK: (usize, Duration) = (600, POLL);

/// A wallet that is connected to a chain and ready to send messages.
#[derive(Debug)]
pub struct Session {
    pub client: Client,
    pub address: String,
    /// Whether messages are only simulated.
    pub dry_run: bool,
    way: Way,
}

/// How messages reach the chain.
#[derive(Debug)]
enum Way {
    Own(Box<Payer>),
    Relayer(Box<ByRelayer>),
}

/// An account that sends its own transactions.
#[derive(Debug)]
struct Payer {
    signer: Arc<dyn Signer>,
    config: WriterConfig,
    writer: Writer,
}

/// The result of sending messages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sent {
    /// The transaction is in a block.
    Included(Included),
    /// The transaction was simulated successfully.
    DryRun(Tried),
    /// A relayer has accepted a ballot, or put an order on the chain.
    Relayed {
        receipt: Receipt,
        /// The order's events, if the node provided them.
        events: Vec<Event>,
    },
    /// A dry run of a relayed message. Nothing is signed or simulated, because anyone who sees a signed order can
    /// submit it.
    Unsigned,
}

impl Sent {
    /// Returns the events that were emitted, or would have been.
    pub fn events(&self) -> &[Event] {
        match self {
            Self::Included(included) => &included.events,
            Self::DryRun(tried) => &tried.events,
            Self::Relayed { events, .. } => events,
            Self::Unsigned => &[],
        }
    }
}

/// The result of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tried {
    pub cost: Cost,
    /// The events that would have been emitted.
    pub events: Vec<Event>,
}

/// The estimated cost of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct Cost {
    /// The gas that the simulation used.
    pub gas: u64,
    /// The fee that would be paid.
    pub fee: String,
}

impl Session {
    /// Loads the key, connects to the node and starts a transaction writer.
    pub async fn open(args: &SignArgs) -> Result<Self, CliError> {
        let signer = args.signer.signer()?;
        let client = Client::connect(&args.chain.node).await?;
        let config = args.signer.writer(&client, &args.chain.prefix).await?;
        let session = Self::with(client, signer, config)?;
        Ok(Self {
            dry_run: args.dry_run,
            ..session
        })
    }

    /// Like [`Self::open`], for a member's own actions. These go through a relayer for an Ethereum key, and also for a
    /// Cosmos key that has no account yet, if a relayer is given.
    pub async fn acting(args: &ActingArgs) -> Result<Self, CliError> {
        let sign = &args.sign;
        let (prefix, is_ethereum) = (&sign.chain.prefix, sign.signer.is_ethereum()?);
        if !is_ethereum && (args.relayer.is_none() || sign.signer.is_mnemonic()) {
            return Self::open(sign).await;
        }
        let key = sign.signer.key()?;
        let client = Client::connect(&sign.chain.node).await?;
        let address = super::keys::address_of(&key, prefix)?;
        if !is_ethereum && client.account(&address).await?.is_some() {
            return Self::open(sign).await;
        }
        Ok(Self {
            client,
            address,
            dry_run: sign.dry_run,
            way: Way::Relayer(Box::new(ByRelayer::new(key, args))),
        })
    }

    /// Creates a session with a fixed gas price.
    pub fn of(
        client: Client,
        signer: LocalSigner,
        prefix: &str,
        gas_price: GasPrice,
    ) -> Result<Self, CliError> {
        Self::with(client, signer, WriterConfig::new(prefix, gas_price))
    }

    /// Like [`Session::of`], with control over how fees are chosen.
    pub fn with(
        client: Client,
        signer: LocalSigner,
        mut config: WriterConfig,
    ) -> Result<Self, CliError> {
        let signer: Arc<dyn Signer> = Arc::new(signer);
        config.poll = POLL;
        let clock = Arc::new(SystemClock);
        let writer = Writer::spawn(client.clone(), Arc::clone(&signer), clock, config.clone())?;
        Ok(Self {
            client,
            address: writer.address().to_owned(),
            dry_run: false,
            way: Way::Own(Box::new(Payer {
                signer,
                config,
                writer,
            })),
        })
    }

    /// Sends a message without funds to a group, by transaction or through the relayer, and waits for the result.
    pub async fn act(&self, group: &str, message: ExecuteMsg) -> Result<Sent, CliError> {
        match &self.way {
            Way::Own(_) => {
                let call = execute(&self.address, group, &message, Vec::new())?;
                self.send(vec![call]).await
            }
            Way::Relayer(relayer) => {
                let reader = Reader::new(&self.client, group);
                let file = relayer.draft(&reader, &self.address, message).await?;
                match self.dry_run {
                    true => Ok(Sent::Unsigned),
                    false => relayer.carry(&self.client, &file).await,
                }
            }
        }
    }

    /// Sends messages in one transaction, and waits until it is in a block. A dry run only simulates them.
    pub async fn send(&self, messages: Vec<Any>) -> Result<Sent, CliError> {
        let payer = match &self.way {
            Way::Own(payer) => payer,
            Way::Relayer(relayer) => return Err(relayer.no_transactions()),
        };
        if self.dry_run {
            return Ok(Sent::DryRun(self.attempt(payer, messages).await?));
        }
        let written = payer.writer.write(Job::of(messages)).await;
        written.map(Sent::Included).map_err(transaction::explain)
    }

    /// Waits for a new block. Nodes simulate transactions in the latest block, and a group can't open proposals in the
    /// block in which it was founded.
    pub async fn next_block(&self) -> Result<(), CliError> {
        let last = self.client.status().await?.height;
        for _ in 0..NEXT_BLOCK.0 {
            if self.client.status().await?.height > last {
                return Ok(());
            }
            tokio::time::sleep(NEXT_BLOCK.1).await;
        }
        Err(CliError::refused(format!(
            "chain {} has stood at height {last} for a minute",
            self.client.chain_id()
        )))
    }

    /// Simulates a transaction on the node, and returns its events and cost.
    async fn attempt(&self, payer: &Payer, messages: Vec<Any>) -> Result<Tried, CliError> {
        let account = self.client.account(&self.address).await?;
        let draft = Draft {
            messages,
            memo: String::new(),
            timeout_height: 0,
            gas_limit: 0,
            fee: Vec::<ProtoCoin>::new(),
            granter: None,
            chain_id: self.client.chain_id().to_owned(),
            account: account.unwrap_or(Account {
                number: 0,
                sequence: 0,
            }),
        };
        let tx = draft.unsigned(payer.signer.public_key());
        let simulated = self.client.simulate(tx).await;
        let Simulation { gas, events } =
            simulated.map_err(|error| transaction::explain(error.into()))?;
        let price = &payer.config.gas_price;
        let wanted = gas.saturating_mul(payer.config.gas_percent) / 100;
        let cost = Cost {
            gas,
            fee: format!("{}{}", price.fee(wanted), price.denom()),
        };
        Ok(Tried { cost, events })
    }
}
