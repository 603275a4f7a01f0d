//! What a command that sends something needs: a client, and an account with its one writer, or an Ethereum key with a
//! relayer that carries what it signs.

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

/// From one look for the transaction to the next: somebody is waiting.
const POLL: Duration = Duration::from_millis(100);

/// How often the next block is looked for, and how long after the time before: a minute.
const NEXT_BLOCK: (usize, Duration) = (600, POLL);

/// A wallet on a chain, ready to write.
#[derive(Debug)]
pub struct Session {
    /// The chain.
    pub client: Client,
    /// The wallet's address.
    pub address: String,
    /// Whether nothing is to be sent.
    pub dry_run: bool,
    way: Way,
}

/// How what is signed gets to the chain.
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

/// What became of messages that were to be sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sent {
    /// They are in a block.
    Included(Included),
    /// They would have been taken.
    DryRun(Tried),
    /// A relayer has taken a ballot, or carried an order.
    Relayed {
        /// What it says of it.
        receipt: Receipt,
        /// What the order did, as far as the node tells.
        events: Vec<Event>,
    },
    /// A dry run of what a relayer would carry. It is not tried: whoever sees a signed order can have it carried.
    Unsigned,
}

impl Sent {
    /// What happened, or would have.
    pub fn events(&self) -> &[Event] {
        match self {
            Self::Included(included) => &included.events,
            Self::DryRun(tried) => &tried.events,
            Self::Relayed { events, .. } => events,
            Self::Unsigned => &[],
        }
    }
}

/// A transaction that was only tried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tried {
    /// What it would cost.
    pub cost: Cost,
    /// What would have happened.
    pub events: Vec<Event>,
}

/// What a transaction would cost.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct Cost {
    /// The gas that the simulation took.
    pub gas: u64,
    /// The fee that would be paid.
    pub fee: String,
}

impl Session {
    /// Connects, finds the key and starts its writer.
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

    /// The same for what a seat does. An Ethereum key does that through a relayer, and so does a Cosmos key that has no
    /// account to send transactions from.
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

    /// The account of a signer on a chain.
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

    /// Tells a group something that takes no coins along, in whichever way this wallet can, and waits until it is done.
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

    /// Sends messages in one transaction and waits until it is in a block; in a dry run they are only tried.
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

    /// Until the chain has another block: a node tries a transaction in its last one, and a group that is founded there
    /// opens proposals from the next one on.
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

    /// Tries it on the node: what would happen and what it would cost, if the chain would take it.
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
