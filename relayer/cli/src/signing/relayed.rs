//! Signs a member's message as a ballot or an order, submits it to a relayer, and waits for the result.

use std::time::Duration;

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_chain::keystore::{KeyInfo, KeyKind};
use folkmoot_chain::{Client, TxResult};
use folkmoot_engine::orders::order_events;
use folkmoot_protocol::intake::ReceiptState;
use folkmoot_rules::Seconds;
use folkmoot_wallets::{sign_adr036, sign_eip712};
use reqwest::StatusCode;

use super::draft::{draft_ballot, draft_order};
use super::file::SignedFile;
use super::submit::{CANCELLED, submit_file};
use crate::args::{KeystoreArgs, SignArgs, no_transactions};
use crate::chain::events::is_cancelled;
use crate::chain::reader::Reader;
use crate::chain::transaction::Sent;
use crate::relayer_api::{Receipt, RelayerApi};
use crate::{CliError, display};

/// How long an order stays valid. It is short, so that an order reported as failed can't take effect a week later.
pub const ORDER_LIFETIME: Seconds = Seconds(3_600);

/// A key that sends no transactions: an Ethereum key, or a Cosmos key without an account.
#[derive(Debug)]
pub struct RelayedSigner {
    key: KeyInfo,
    prefix: String,
    keys: KeystoreArgs,
}

impl RelayedSigner {
    /// Doesn't check the passphrase, which isn't needed until something is signed.
    pub fn new(key: KeyInfo, args: &SignArgs) -> Self {
        Self {
            key,
            prefix: args.chain.prefix.clone(),
            keys: args.signer.keys.clone(),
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

    /// The error for a draft that no relayer was named for.
    pub fn no_relayer(&self, file: &SignedFile) -> CliError {
        CliError::refused(format!(
            "key {} is an Ethereum key: choose a relayer to submit its {} with --relayer or FOLKMOOT_RELAYER",
            self.key.name,
            noun(file)
        ))
    }

    pub async fn sign(&self, file: &SignedFile) -> Result<WalletSignature, CliError> {
        let signable = file.signable();
        let signable = signable.map_err(|error| CliError::refused(error.to_string()))?;
        let keys = &self.keys;
        let name = &self.key.name;
        Ok(match self.key.kind {
            KeyKind::Ethereum => sign_eip712(&keys.load_ethereum(name)?, &signable.digest)?,
            KeyKind::Cosmos => sign_adr036(&keys.load(name)?, &self.prefix, &signable.text).await?,
        })
    }
}

/// Whether a message has the form of a ballot or an order. Any other needs a transaction.
pub fn can_be_relayed(message: &ExecuteMsg) -> bool {
    message.ordered().is_some() || matches!(message, ExecuteMsg::Vote { .. })
}

/// Converts a message that [can be relayed](can_be_relayed) to an unsigned ballot or order for the wallet's seat.
pub async fn draft(
    reader: &Reader<'_>,
    wallet: &str,
    message: ExecuteMsg,
) -> Result<SignedFile, CliError> {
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

/// Whether the relayer refused a submission for a reason of its own: it is down, busy or out of money, or doesn't serve
/// the group.
pub fn is_unavailable(error: &CliError) -> bool {
    matches!(
        error,
        CliError::Refused(_)
            | CliError::RelayerCannotPay { .. }
            | CliError::RelayerRefused {
                status: StatusCode::NOT_FOUND | StatusCode::TOO_MANY_REQUESTS,
                ..
            }
    )
}

/// The relayer that submits what a member signs.
#[derive(Debug)]
pub struct Relayer {
    api: RelayerApi,
    /// How long to wait for a receipt to become final.
    wait: Duration,
}

impl Relayer {
    pub fn at(url: &str, wait: Duration) -> Result<Self, CliError> {
        let api = RelayerApi::at(url)?;
        Ok(Self { api, wait })
    }

    /// Returns the receipt's ID.
    pub async fn submit(
        &self,
        file: &SignedFile,
        signature: WalletSignature,
    ) -> Result<String, CliError> {
        submit_file(&self.api, file, vec![signature]).await
    }

    /// Waits for the relayer to put a submission on the chain.
    ///
    /// # Errors
    /// Fails if the group rejects it, or an order other than a vote isn't confirmed in time.
    pub async fn result(
        &self,
        client: &Client,
        file: &SignedFile,
        number: &str,
    ) -> Result<Sent, CliError> {
        let what = noun(file);
        let receipt = self.api.receipt(number, self.wait).await?;
        let transaction = transaction_of(client, &receipt).await;
        let gas_used = transaction.as_ref().map(|found| found.gas_used);
        let all_events = transaction.map(|found| found.events).unwrap_or_default();
        if let Some(reason) = receipt.refusal() {
            let log = receipt.contract_error.as_deref().unwrap_or(reason);
            let error = CliError::contract(format!("the {what} was refused: "), log);
            if let Some(order) = file.order.as_ref().filter(|order| order.act.pays())
                && is_cancelled(&all_events, &file.group, order.seat, order.number)
            {
                return Err(CliError::refused(format!("{error}. {CANCELLED}")));
            }
            return Err(error);
        }
        let events = match &file.order {
            None => Vec::new(),
            // A relayer may hold a vote for a fuller batch.
            Some(order) if is_box_vote(&order.act) && receipt.state == ReceiptState::Received => {
                Vec::new()
            }
            // A repeated ballot counts once, but rerunning the command would sign a second order.
            Some(order) if receipt.state != ReceiptState::Carried => {
                return Err(CliError::refused(format!(
                    "the relayer has the signed action, but did not submit it within {} s. It may still do so until {}: \
                     before you try again, check {}",
                    self.wait.as_secs(),
                    display::instant(order.expires),
                    self.api.receipt_url(number)
                )));
            }
            Some(order) => {
                order_events(&all_events, &file.group, order.seat.0.into(), order.number)
            }
        };
        Ok(Sent::Relayed {
            receipt,
            events,
            gas_used,
        })
    }
}

fn is_box_vote(message: &ExecuteMsg) -> bool {
    matches!(
        message,
        ExecuteMsg::BallotBox {
            request: Request::Vote { .. } | Request::SecretVote { .. },
            ..
        }
    )
}

fn noun(file: &SignedFile) -> &'static str {
    file.order.as_ref().map_or("ballot", |_| "signed action")
}

/// Fetches a receipt's transaction, waiting for the node to get its block. A failure only loses details of the report.
async fn transaction_of(client: &Client, receipt: &Receipt) -> Option<TxResult> {
    let (hash, height) = (receipt.tx.as_ref()?.parse().ok()?, receipt.height?);
    let block = client.wait_for_block(height).await.ok()??;
    block.txs.into_iter().find(|tx| tx.hash == hash)
}
