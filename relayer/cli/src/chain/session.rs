//! Sends a command's messages: in the signer's own transactions, or as signed ballots and orders through a relayer.

use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{
    Account, Client, Draft, Gas, GasPrice, Job, LocalSigner, Node, Signer, Simulation, WriteError,
    Writer, WriterConfig, execute,
};
use folkmoot_wallets::sign_adr036;

use super::reader::Reader;
use super::transaction::{Cost, DryRunResult, Sent};
use super::{errors, events, preflight, secrecy};
use crate::args::{ActingArgs, SignArgs};
use crate::output::print_stderr;
use crate::signing::file::SignedFile;
use crate::signing::relayed::{RelayedSigner, Relayer, can_be_relayed, draft, is_unavailable};
use crate::signing::sealing::Sources;
use crate::signing::web_app::SignInArgs;
use crate::site_discovery::site_of_chain;
use crate::{CliError, display, keystore};

/// The interval at which a transaction is polled. It is short because a user is waiting.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The number of polls for the next block, and the interval between them: a minute in total.
const NEXT_BLOCK_POLLS: (usize, Duration) = (600, POLL_INTERVAL);

/// A wallet that is connected to a chain and ready to send messages.
#[derive(Debug)]
pub struct Session {
    pub client: Client,
    pub address: String,
    /// Whether messages are only simulated.
    pub dry_run: bool,
    /// The member group that the signer has chosen to propose through.
    pub through: Option<String>,
    key: Key,
    relayer: Option<Relayer>,
    /// The site that keeps private groups' texts.
    site: Option<Box<SignInArgs>>,
}

#[derive(Debug)]
enum Key {
    Paying(Box<Payer>),
    Relayed(Box<RelayedSigner>),
}

/// An account that sends its own transactions.
#[derive(Debug)]
struct Payer {
    signer: Arc<dyn Signer>,
    config: WriterConfig,
    writer: Writer,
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

    /// Like [`Self::open`], for a member's own actions. These go through the relayer, if one is known.
    pub async fn acting(args: &ActingArgs) -> Result<Self, CliError> {
        let mut session = Self::with_members_key(args).await?;
        let relayer = args.relayer.as_deref();
        session.relayer = relayer.map(|url| Relayer::at(url, args.wait)).transpose()?;
        session.through.clone_from(&args.through);
        session.find_site(args.relayer.clone(), &args.sign);
        Ok(session)
    }

    /// Uses the `named` site for private texts, or else the site that runs the chain, if there is one.
    pub fn find_site(&mut self, named: Option<String>, sign: &SignArgs) {
        let (chain, signer) = (&sign.chain, &sign.signer);
        let address =
            named.or_else(|| site_of_chain(chain, &signer.keys.home, self.client.chain_id()));
        self.site = address.map(|address| {
            let mut site = SignInArgs::new(address, chain, signer);
            site.require_key();
            Box::new(site)
        });
    }

    pub fn sources(&self) -> Sources<'_> {
        Sources {
            site: self.site.as_deref(),
            node: Some(&self.client),
        }
    }

    async fn with_members_key(args: &ActingArgs) -> Result<Self, CliError> {
        let sign = &args.sign;
        let (prefix, is_ethereum) = (&sign.chain.prefix, sign.signer.is_ethereum()?);
        if !is_ethereum && (args.relayer.is_none() || sign.signer.is_mnemonic()) {
            return Self::open(sign).await;
        }
        let key = sign.signer.key()?;
        let client = Client::connect(&sign.chain.node).await?;
        let address = keystore::address_of(&key, prefix)?;
        if !is_ethereum && client.account(&address).await?.is_some() {
            return Self::open(sign).await;
        }
        Ok(Self {
            client,
            address,
            dry_run: sign.dry_run,
            site: None,
            through: None,
            relayer: None,
            key: Key::Relayed(Box::new(RelayedSigner::new(key, sign))),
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
        config.poll = POLL_INTERVAL;
        let clock = Arc::new(SystemClock);
        let writer = Writer::spawn(client.clone(), Arc::clone(&signer), clock, config.clone())?;
        Ok(Self {
            client,
            address: writer.address().to_owned(),
            dry_run: false,
            site: None,
            through: None,
            relayer: None,
            key: Key::Paying(Box::new(Payer {
                signer,
                config,
                writer,
            })),
        })
    }

    /// Sends a message without funds to a group, by transaction or through the relayer, and waits for the result.
    pub async fn act(&self, group: &str, message: ExecuteMsg) -> Result<Sent, CliError> {
        let message = Box::pin(self.sources().seal(group, message, self.dry_run)).await?;
        Box::pin(self.act_sealed(group, message)).await
    }

    /// Like [`Self::act`], for a message that the site has prepared.
    pub async fn act_sealed(&self, group: &str, message: ExecuteMsg) -> Result<Sent, CliError> {
        let reader = Reader::new(&self.client, group);
        let request = match &message {
            ExecuteMsg::BallotBox { request, .. } => Some(request),
            _ => None,
        };
        let is_secret_vote = matches!(request, Some(Request::SecretVote { .. }));
        let has_tellers_data = matches!(request, Some(Request::KeyStep { .. } | Request::Share(_)));
        // A simulation would show the node a teller's data, or a signed order that it could submit.
        if self.dry_run && (is_secret_vote || has_tellers_data) {
            return Ok(Sent::Unsigned);
        }
        if self.uses_relayer(&reader, &message).await? {
            return Box::pin(self.relay(&reader, message)).await;
        }
        if is_secret_vote {
            // Tellers can check an order's signature without trusting a node.
            let file = draft(&reader, &self.address, message).await?;
            let signature = self.sign(&file).await?;
            return self.carry_in_own_transaction(file, signature).await;
        }
        self.act_by_transaction(&reader, &message).await
    }

    async fn uses_relayer(
        &self,
        reader: &Reader<'_>,
        message: &ExecuteMsg,
    ) -> Result<bool, CliError> {
        match &self.key {
            Key::Relayed(_) if can_be_relayed(message) => Ok(true),
            Key::Relayed(key) => Err(key.no_transactions()),
            // Simulating a transaction checks more than an unsigned ballot can.
            Key::Paying(_) if self.dry_run && !self.lacks_account().await => Ok(false),
            Key::Paying(_) => Ok(self.relayer.is_some()
                && can_be_relayed(message)
                && (message.outside_signer_for().is_some()
                    || reader.seat_of(&self.address).await?.is_some())),
        }
    }

    async fn act_by_transaction(
        &self,
        reader: &Reader<'_>,
        message: &ExecuteMsg,
    ) -> Result<Sent, CliError> {
        if let Some(proposal) = secrecy::open_vote_in(message) {
            secrecy::check_public(reader, proposal).await?;
        }
        let warnings = preflight::check_transaction(reader, &self.address, message).await;
        let warnings = warnings.iter().flatten();
        warnings
            .filter(|warning| !warning.is_reported)
            .for_each(preflight::print);
        let call = execute(&self.address, reader.address(), message, Vec::new())?;
        self.send_as_member(call).await
    }

    async fn relay(&self, reader: &Reader<'_>, message: ExecuteMsg) -> Result<Sent, CliError> {
        let file = draft(reader, &self.address, message.clone()).await?;
        let mut warnings = preflight::check_order(reader, &self.address, &file).await?;
        // The command's report has the others, unless there is no transaction.
        warnings.retain(|warning| self.dry_run || !warning.is_reported);
        warnings.iter().for_each(preflight::print);
        if self.dry_run {
            return Ok(Sent::Unsigned);
        }
        // Fail before asking for the passphrase.
        self.check_can_submit(&file)?;
        let signature = self.sign(&file).await?;
        if file.order.is_some() {
            return self.carry_order(file, signature).await;
        }
        match self.try_relayer(&file, signature).await? {
            Some(sent) => Ok(sent),
            None => self.act_by_transaction(reader, &message).await,
        }
    }

    fn check_can_submit(&self, file: &SignedFile) -> Result<(), CliError> {
        match (&self.key, &self.relayer) {
            (Key::Relayed(key), None) => Err(key.no_relayer(file)),
            _ => Ok(()),
        }
    }

    async fn sign(&self, file: &SignedFile) -> Result<WalletSignature, CliError> {
        let payer = match &self.key {
            Key::Relayed(key) => return key.sign(file).await,
            Key::Paying(payer) => payer,
        };
        let signable = file
            .signable()
            .map_err(|error| CliError::refused(error.to_string()))?;
        Ok(sign_adr036(&*payer.signer, &payer.config.prefix, &signable.text).await?)
    }

    /// Returns `None` if the signer's own account has to submit the file, because no relayer can.
    async fn try_relayer(
        &self,
        file: &SignedFile,
        signature: WalletSignature,
    ) -> Result<Option<Sent>, CliError> {
        let Some(relayer) = &self.relayer else {
            return Ok(None);
        };
        let error = match relayer.submit(file, signature).await {
            Ok(receipt) => return Ok(Some(relayer.result(&self.client, file, &receipt).await?)),
            Err(error) => error,
        };
        if !is_unavailable(&error) || self.payer().is_err() || self.lacks_account().await {
            return Err(error);
        }
        let reason = display::inline_text(&error.plain_text());
        print_stderr(&format!(
            "Sending it from your own account, because {reason}"
        ));
        Ok(None)
    }

    /// Like [`Self::send`], and points a member who has no account to the relayer.
    async fn send_as_member(&self, call: Any) -> Result<Sent, CliError> {
        if self.dry_run {
            return self.send(vec![call]).await;
        }
        match self.payer()?.writer.write(Job::of(vec![call])).await {
            Err(WriteError::Unfunded { .. }) if self.lacks_account().await => {
                Err(CliError::refused(format!(
                    "{} can't pay: the chain has no such account. Add --relayer URL to have your group's \
                     relayer pay, or send the account some coins (see `folkmoot keys fund --help`)",
                    self.address
                )))
            }
            written => written.map(Sent::Included).map_err(errors::explain),
        }
    }

    async fn lacks_account(&self) -> bool {
        matches!(self.client.account(&self.address).await, Ok(None))
    }

    /// Submits an order that any key has signed. A dry run sends nothing, because a node could submit what it simulates.
    pub async fn carry_order(
        &self,
        file: SignedFile,
        signature: WalletSignature,
    ) -> Result<Sent, CliError> {
        if self.dry_run {
            return Ok(Sent::Unsigned);
        }
        self.check_can_submit(&file)?;
        match self.try_relayer(&file, signature.clone()).await? {
            Some(sent) => Ok(sent),
            // The order runs only once, even if the relayer has kept it.
            None => self.carry_in_own_transaction(file, signature).await,
        }
    }

    async fn carry_in_own_transaction(
        &self,
        file: SignedFile,
        signature: WalletSignature,
    ) -> Result<Sent, CliError> {
        let group = file.group.as_str();
        let orders: Vec<_> = file
            .order
            .map(|order| order.signed(vec![signature]))
            .into_iter()
            .collect();
        let call = execute(
            &self.address,
            group,
            &ExecuteMsg::CarryOrders { orders },
            Vec::new(),
        )?;
        let sent = self.send(vec![call]).await?;
        match events::attribute(sent.events(), group, "order_refused", "reason") {
            Some(reason) => Err(CliError::contract("", reason)),
            None => Ok(sent),
        }
    }

    /// Fails for a key that can only act through a relayer.
    pub fn check_can_send(&self) -> Result<(), CliError> {
        self.payer().map(drop)
    }

    fn payer(&self) -> Result<&Payer, CliError> {
        match &self.key {
            Key::Paying(payer) => Ok(payer),
            Key::Relayed(key) => Err(key.no_transactions()),
        }
    }

    /// Sends messages in one transaction, and waits until it is in a block. A dry run only simulates them.
    pub async fn send(&self, messages: Vec<Any>) -> Result<Sent, CliError> {
        let payer = self.payer()?;
        if self.dry_run {
            return Ok(Sent::DryRun(self.simulate(payer, messages).await?));
        }
        let written = payer.writer.write(Job::of(messages)).await;
        written.map(Sent::Included).map_err(errors::explain)
    }

    /// Like [`Self::send`], for messages that need very little gas. A simulation leaves out the gas for paying the fee,
    /// and their usual margin is too small to cover that.
    pub async fn send_small(&self, messages: Vec<Any>) -> Result<Sent, CliError> {
        /// On wasmd, paying a fee takes about 20,000 gas, and more through a grant.
        const FEE_GAS: u64 = 60_000;
        let payer = self.payer()?;
        let simulated = self.simulate(payer, messages.clone()).await?;
        if self.dry_run {
            return Ok(Sent::DryRun(simulated));
        }
        let with_margin = simulated.cost.gas.saturating_mul(payer.config.gas_percent) / 100;
        let mut job = Job::of(messages);
        job.gas = Gas::Fixed(with_margin.saturating_add(FEE_GAS));
        let written = payer.writer.write(job).await;
        written.map(Sent::Included).map_err(errors::explain)
    }

    /// Waits for a new block. Nodes simulate transactions in the latest block, and a group can't open proposals in the
    /// block in which it was founded.
    pub async fn next_block(&self) -> Result<(), CliError> {
        let last = self.client.status().await?.height;
        for _ in 0..NEXT_BLOCK_POLLS.0 {
            if self.client.status().await?.height > last {
                return Ok(());
            }
            tokio::time::sleep(NEXT_BLOCK_POLLS.1).await;
        }
        Err(CliError::refused(format!(
            "chain {} has been stuck at height {last} for a minute",
            self.client.chain_id()
        )))
    }

    /// Simulates a transaction on the node, and returns its events and cost.
    async fn simulate(&self, payer: &Payer, messages: Vec<Any>) -> Result<DryRunResult, CliError> {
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
            simulated.map_err(|error| errors::explain(error.into()))?;
        let price = &payer.config.gas_price;
        let gas_limit_estimate = gas.saturating_mul(payer.config.gas_percent) / 100;
        let cost = Cost {
            gas,
            fee: format!("{}{}", price.fee(gas_limit_estimate), price.denom()),
        };
        Ok(DryRunResult { cost, events })
    }
}
