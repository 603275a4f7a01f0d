//! Acts for a key that can't send transactions: signs a ballot or an order, submits it to a relayer, and waits for the
//! result.

use std::time::Duration;

use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_chain::keystore::{KeyInfo, KeyKind};
use folkmoot_chain::{Client, Event};
use folkmoot_engine::orders::order_events;
use folkmoot_protocol::intake::ReceiptState;
use folkmoot_rules::Seconds;
use folkmoot_wallets::{sign_adr036, sign_eip712};

use super::draft::{draft_ballot, draft_order};
use super::file::SignedFile;
use super::submit::{CANCELLED, submit_file};
use crate::args::{ActingArgs, KeystoreArgs, no_transactions};
use crate::chain::events::is_cancelled;
use crate::chain::reader::Reader;
use crate::chain::transaction::Sent;
use crate::relayer_api::{Receipt, RelayerApi};
use crate::{CliError, display};

/// How long an order stays valid. It is short, so that an order reported as failed can't take effect a week later.
pub const ORDER_LIFETIME: Seconds = Seconds(3_600);

/// A key that sends no transactions, and the relayer that submits what it signs.
#[derive(Debug)]
pub struct RelayedSigner {
    key: KeyInfo,
    prefix: String,
    keys: KeystoreArgs,
    relayer: Option<String>,
    wait: Duration,
}

impl RelayedSigner {
    /// Doesn't check the passphrase or the relayer, which aren't needed until something is signed.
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

    /// Converts a message to an unsigned ballot or order for the wallet's seat.
    ///
    /// # Errors
    /// Fails if the message needs a transaction, or the wallet has no seat.
    pub async fn draft(
        &self,
        reader: &Reader<'_>,
        wallet: &str,
        message: ExecuteMsg,
    ) -> Result<SignedFile, CliError> {
        if message.ordered().is_none() && !matches!(message, ExecuteMsg::Vote { .. }) {
            return Err(self.no_transactions());
        }
        let seat = match message.outside_signer_for() {
            Some(seat) => seat,
            None => reader.require_seat(wallet).await?.seat,
        };
        match message {
            ExecuteMsg::Vote {
                proposal,
                choice,
                reason,
            } => {
                let vote = (choice, reason.unwrap_or_default());
                let view = reader.proposal(proposal).await?;
                draft_ballot(reader, seat, &view, vote, None).await
            }
            act => draft_order(reader, seat, act, None, ORDER_LIFETIME).await,
        }
    }

    /// Signs a draft, submits it, and waits for the relayer to put it on the chain.
    ///
    /// # Errors
    /// Fails if no relayer was given, the relayer or the group rejects it, or an order isn't confirmed in time.
    pub async fn submit(&self, client: &Client, file: &SignedFile) -> Result<Sent, CliError> {
        // Fail before asking for the passphrase.
        let api = self.api(file)?;
        let signable = file.signable();
        let signable = signable.map_err(|error| CliError::refused(error.to_string()))?;
        let keys = &self.keys;
        let name = &self.key.name;
        let signature = match self.key.kind {
            KeyKind::Ethereum => sign_eip712(&keys.load_ethereum(name)?, &signable.digest)?,
            KeyKind::Cosmos => sign_adr036(&keys.load(name)?, &self.prefix, &signable.text).await?,
        };
        self.submit_signed(api, client, file, signature).await
    }

    /// Creates the relayer's client. Fails if its URL is missing or invalid.
    pub fn api(&self, file: &SignedFile) -> Result<RelayerApi, CliError> {
        let relayer = self.relayer.as_deref().ok_or_else(|| {
            CliError::refused(format!(
                "key {} is an Ethereum key: choose a relayer to submit its {} with --relayer or FOLKMOOT_RELAYER",
                self.key.name,
                noun(file)
            ))
        })?;
        RelayerApi::at(relayer)
    }

    /// Like [`Self::submit`], with a signature from any key.
    pub async fn submit_signed(
        &self,
        api: RelayerApi,
        client: &Client,
        file: &SignedFile,
        signature: WalletSignature,
    ) -> Result<Sent, CliError> {
        let what = noun(file);
        let number = submit_file(&api, file, vec![signature]).await?;
        let receipt = api.receipt(&number, self.wait).await?;
        if let Some(reason) = receipt.refusal() {
            let log = receipt.contract_error.as_deref().unwrap_or(reason);
            let error = CliError::contract(format!("the {what} was refused: "), log);
            if let Some(order) = file.order.as_ref().filter(|order| order.act.pays())
                && let Some(events) = transaction_events(client, &receipt).await
                && is_cancelled(&events, &file.group, order.seat, order.number)
            {
                return Err(CliError::refused(format!("{error}. {CANCELLED}")));
            }
            return Err(error);
        }
        let events = match &file.order {
            None => Vec::new(),
            // A repeated ballot counts once, but rerunning the command would sign a second order.
            Some(order) if receipt.state != ReceiptState::Carried => {
                return Err(CliError::refused(format!(
                    "the relayer has the signed action, but did not submit it within {} s. It may still do so until {}: \
                     before you try again, check {}",
                    self.wait.as_secs(),
                    display::instant(order.expires),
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

fn noun(file: &SignedFile) -> &'static str {
    file.order.as_ref().map_or("ballot", |_| "signed action")
}

/// Fetches the events of a receipt's transaction, waiting for the node to get its block. A failure only loses the
/// events.
async fn transaction_events(client: &Client, receipt: &Receipt) -> Option<Vec<Event>> {
    let (hash, height) = (receipt.tx.as_ref()?.parse().ok()?, receipt.height?);
    let block = client.wait_for_block(height).await.ok()??;
    let found = block.txs.into_iter().find(|tx| tx.hash == hash);
    found.map(|tx| tx.events)
}
