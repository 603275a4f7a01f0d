//! What a seat does with a key that sends no transactions: signed as a ballot or an order, handed in, and waited for.

use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{KeyInfo, KeyKind};
use folkmoot_chain::{Client, Event, Node};
use folkmoot_daemon::relay::order_events;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::Seconds;
use folkmoot_wallets::{sign_adr036, sign_eip712};

use super::acts::{ballot_file, order_file};
use super::carry::CANCELLED;
use super::file::SignedFile;
use super::hand_in::hand_in_one;
use crate::api::{Api, Receipt};
use crate::args::{ActingArgs, KeystoreArgs, no_transactions};
use crate::reader::Reader;
use crate::session::Sent;
use crate::transaction::is_cancelled;
use crate::{CliError, words};

/// How long an order may be carried: whoever was told that it failed must not find it done next week.
const GOOD_FOR: Seconds = Seconds(3_600);
/// How often the relayer's block is looked for on a node that lags, and how long after the time before.
const LOOKS: (usize, Duration) = (50, Duration::from_millis(100));

/// A key that sends no transactions, and the relayer that submits what it signs.
#[derive(Debug)]
pub struct ByRelayer {
    key: KeyInfo,
    prefix: String,
    keys: KeystoreArgs,
    relayer: Option<String>,
    wait: Duration,
}

impl ByRelayer {
    /// Neither passphrase nor relayer is needed before something is signed.
    pub fn new(key: KeyInfo, args: &ActingArgs) -> Self {
        Self {
            key,
            prefix: args.sign.chain.prefix.clone(),
            keys: args.sign.signer.keys.clone(),
            relayer: args.relayer.clone(),
            wait: args.wait,
        }
    }

    /// The error for something that only a transaction can do.
    pub fn no_transactions(&self) -> CliError {
        let name = &self.key.name;
        match self.key.kind {
            KeyKind::Ethereum => no_transactions(name),
            KeyKind::Cosmos => CliError::refused(format!(
                "this needs a transaction, and key {name} has no account yet: it gets one with its first coins \
                 (`folkmoot keys fund {name}`)"
            )),
        }
    }

    /// A message as the ballot or the order of a wallet's seat.
    ///
    /// # Errors
    /// Only a transaction carries it, or the wallet has no seat.
    pub async fn draft(
        &self,
        reader: &Reader<'_>,
        wallet: &str,
        message: ExecuteMsg,
    ) -> Result<SignedFile, CliError> {
        let group = format!("group {}", reader.address());
        if message.ordered().is_none() && !matches!(message, ExecuteMsg::Vote { .. }) {
            return Err(self.no_transactions());
        }
        let seat = match message.outside_signer_for() {
            Some(seat) => seat,
            None => reader.seat_held(wallet, &group).await?.seat,
        };
        match message {
            ExecuteMsg::Vote {
                proposal,
                choice,
                reason,
            } => {
                let said = (choice, reason.unwrap_or_default());
                ballot_file(reader, seat, proposal, said, None).await
            }
            act => order_file(reader, seat, act, None, GOOD_FOR).await,
        }
    }

    /// Signs it, hands it in, and waits until the relayer has carried it.
    ///
    /// # Errors
    /// No relayer is named, it or the group refuses, or an order is not carried in time.
    pub async fn carry(&self, client: &Client, file: &SignedFile) -> Result<Sent, CliError> {
        let what = file.order.as_ref().map_or("ballot", |_| "order");
        let relayer = self.relayer.as_deref().ok_or_else(|| {
            CliError::refused(format!(
                "key {} is an Ethereum wallet's: name the relayer that carries its {what} with --relayer or \
                 FOLKMOOT_RELAYER",
                self.key.name
            ))
        })?;
        let api = Api::at(relayer)?;
        let signable = file.signable();
        let signable = signable.map_err(|error| CliError::refused(error.to_string()))?;
        let (keys, name) = (self.keys.open()?, &self.key.name);
        let signature = match self.key.kind {
            KeyKind::Ethereum => sign_eip712(&keys.load_ethereum(name)?, &signable.digest)?,
            KeyKind::Cosmos => sign_adr036(&keys.load(name)?, &self.prefix, &signable.text).await?,
        };
        let number = hand_in_one(&api, file, vec![signature]).await?;
        let receipt = api.receipt(&number, self.wait).await?;
        if let Some(reason) = receipt.refusal() {
            let reason = words::here().reason(reason);
            let mut text = format!("the {what} was refused: {reason}");
            if let Some(order) = file.order.as_ref().filter(|order| order.act.pays())
                && let Some(events) = transaction_events(client, &receipt).await
                && is_cancelled(&events, &file.group, order.seat, order.number)
            {
                text = format!("{text}. {CANCELLED}");
            }
            return Err(CliError::refused(text));
        }
        let events = match &file.order {
            None => Vec::new(),
            // the very same ballot counts once, but a command that is run again signs another order
            Some(order) if receipt.state != "carried" => {
                return Err(CliError::refused(format!(
                    "the relayer has the order, and has not carried it within {} s. It may do so until {}: before you \
                     try again, look at {}",
                    self.wait.as_secs(),
                    words::instant(order.expires),
                    api.receipt_url(&number)
                )));
            }
            Some(order) => {
                let all = transaction_events(client, &receipt).await;
                order_events(
                    &all.unwrap_or_default(),
                    &file.group,
                    order.seat.0.into(),
                    order.number,
                )
            }
        };
        Ok(Sent::Relayed { receipt, events })
    }
}

/// The events of a receipt's transaction, once the node has its block. What is done is done without them.
async fn transaction_events(client: &Client, receipt: &Receipt) -> Option<Vec<Event>> {
    let (hash, height) = (receipt.tx.as_ref()?.parse().ok()?, receipt.height?);
    for _ in 0..LOOKS.0 {
        if let Some(block) = client.block(height).await.ok()? {
            let found = block.txs.into_iter().find(|tx| tx.hash == hash);
            return found.map(|tx| tx.events);
        }
        SystemClock.sleep(LOOKS.1).await;
    }
    None
}
