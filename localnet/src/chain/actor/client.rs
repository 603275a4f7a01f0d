//! The actor's client. It decodes transactions and verifies signatures in the caller's task, so that this work runs in
//! parallel and does not hold up the actor.

use std::collections::HashMap;
use std::sync::mpsc::Sender;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use folkmoot_chain::read_rule::ChainReader;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio::sync::{broadcast, oneshot, watch};

use super::command::{BroadcastMode, Command, PreparedTx, TxStatus};
use super::outbox::Head;
use crate::chain::error::{AbciError, Kind};
use crate::chain::tx::{self, DecodedTx, Msg, SignatureCheck, SignerAccount};
use crate::chain::{coins, render};
use crate::filter::{Filter, TxContent, TxPart};
use crate::rpc::{Backend, Method, Notification, RpcError, TxBytes};

/// A native contract that loops forever can't be stopped, but its callers can be given an error.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// Sends commands to the actor.
#[derive(Clone)]
pub struct ChainClient {
    commands: Sender<Command>,
    notifications: broadcast::Sender<Arc<Notification>>,
    pub(super) head: watch::Receiver<Head>,
    shared: Arc<Shared>,
    gas_cap: u64,
    reader: ChainReader,
}

struct Shared {
    chain_id: String,
    prefix: String,
    /// Whether the methods that change time, revert state and access files are enabled.
    allows_dev_methods: bool,
    /// A cache of signer accounts. The actor verifies a signature again if the cached account turns out to be stale.
    accounts: RwLock<HashMap<String, SignerAccount>>,
    /// It applies before the actor sees a transaction, so a replay doesn't depend on it.
    call_filter: RwLock<Option<Filter>>,
}

impl ChainClient {
    pub fn new(
        commands: Sender<Command>,
        notifications: broadcast::Sender<Arc<Notification>>,
        head: watch::Receiver<Head>,
        chain_id: String,
        prefix: String,
        allows_dev_methods: bool,
    ) -> Self {
        let accounts = RwLock::default();
        Self {
            commands,
            notifications,
            head,
            shared: Arc::new(Shared {
                chain_id,
                prefix,
                allows_dev_methods,
                accounts,
                call_filter: RwLock::default(),
            }),
            gas_cap: u64::MAX,
            reader: ChainReader::unrestricted(),
        }
    }

    /// Returns a client whose simulations and queries are limited to `gas_cap`, or to the chain's own limit if that is
    /// lower.
    pub(crate) fn with_gas_cap(&self, gas_cap: u64) -> Self {
        Self {
            gas_cap,
            ..self.clone()
        }
    }

    /// Returns a client that gets only what `reader` may see.
    pub(crate) fn with_reader(&self, reader: ChainReader) -> Self {
        Self {
            reader,
            ..self.clone()
        }
    }

    pub fn filter_calls(&self, filter: Filter) {
        let current = self.shared.call_filter.write();
        *current.unwrap_or_else(PoisonError::into_inner) = Some(filter);
    }

    /// Refuses a fee that a wallet added on a hosted chain, where gas is free and the coins stand for money. A program's fee
    /// is its own choice, and `relay init` has configured relayers with one. A replay doesn't come through here, so earlier
    /// blocks stay valid.
    fn check_fee(&self, tx: DecodedTx) -> Result<DecodedTx, AbciError> {
        let is_hosted = !self.shared.allows_dev_methods;
        if is_hosted && !tx.fee_coins.is_empty() && tx::is_amino(&tx) {
            let fee = coins::text(&tx.fee_coins);
            let detail = format!(
                "this site charges no fees, but your wallet added {fee}: nothing was paid; set the fee to 0 in the wallet, and sign again"
            );
            return Err(AbciError::new(Kind::Unauthorized, detail));
        }
        Ok(tx)
    }

    async fn check_calls(&self, tx: DecodedTx) -> Result<DecodedTx, AbciError> {
        let Some(filter) = self.filter() else {
            return Ok(tx);
        };
        for part in parts_of(&tx) {
            if let Some(reason) = filter(part).await {
                return Err(AbciError::new(Kind::Unauthorized, reason));
            }
        }
        Ok(tx)
    }

    fn filter(&self) -> Option<Filter> {
        let filter = self.shared.call_filter.read();
        filter.unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) async fn request<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, RpcError> {
        let (reply, answer) = oneshot::channel();
        let ended = || RpcError::internal("the chain has stopped");
        self.commands.send(command(reply)).map_err(|_| ended())?;
        match tokio::time::timeout(REQUEST_TIMEOUT, answer).await {
            Ok(Ok(answer)) => Ok(answer),
            Ok(Err(_)) => Err(RpcError::internal(
                "the chain did not respond: it has stopped, or this request made it panic",
            )),
            Err(_) => {
                let seconds = REQUEST_TIMEOUT.as_secs();
                Err(RpcError::internal(format!("no answer in {seconds} s")))
            }
        }
    }

    /// Produces an empty block now, and returns once it is durable.
    pub async fn tick(&self) -> Result<(), RpcError> {
        self.request(|reply| Command::Tick { reply }).await?
    }

    /// Stops the actor, and returns once its file is closed.
    pub async fn stop(&self) -> Result<(), RpcError> {
        self.request(|reply| Command::Stop { reply }).await?
    }

    /// Stops the actor without waiting for it.
    pub(crate) fn stop_soon(&self) {
        let (reply, _) = oneshot::channel();
        // Sending fails only if the actor has already stopped.
        drop(self.commands.send(Command::Stop { reply }));
    }

    async fn signer_accounts(
        &self,
        signers: &[String],
    ) -> Result<Vec<Option<SignerAccount>>, RpcError> {
        {
            let cache = self
                .shared
                .accounts
                .read()
                .unwrap_or_else(PoisonError::into_inner);
            let cached: Option<Vec<SignerAccount>> = signers
                .iter()
                .map(|signer| cache.get(signer).cloned())
                .collect();
            if let Some(cached) = cached {
                return Ok(cached.into_iter().map(Some).collect());
            }
        }
        let addresses = signers.to_vec();
        let found = self
            .request(|reply| Command::LookUpSigners {
                signers: addresses,
                reply,
            })
            .await?;
        let mut cache = self
            .shared
            .accounts
            .write()
            .unwrap_or_else(PoisonError::into_inner);
        for (signer, account) in signers.iter().zip(&found) {
            if let Some(account) = account {
                cache.insert(signer.clone(), account.clone());
            }
        }
        Ok(found)
    }

    async fn signature_checks(&self, tx: &DecodedTx) -> Result<Vec<SignatureCheck>, RpcError> {
        let accounts = self.signer_accounts(&tx.signers).await?;
        let each = accounts.into_iter().enumerate();
        // The actor rejects a signer without an account, so later signatures need no check.
        let checked = each.map_while(|(index, account)| {
            account.map(|account| tx::verify(tx, index, &self.shared.chain_id, account))
        });
        Ok(checked.collect())
    }

    async fn send(&self, bytes: Vec<u8>, mode: BroadcastMode) -> Result<Value, RpcError> {
        let hash = Sha256::digest(&bytes);
        let decoded = tx::decode(bytes, &self.shared.prefix);
        let decoded = decoded.and_then(|decoded| self.check_fee(decoded));
        let decoded = match async { self.check_calls(decoded?).await }.await {
            Ok(decoded) => decoded,
            Err(error) => {
                return Ok(broadcast_response(
                    &hash,
                    mode,
                    0,
                    TxStatus::Rejected(error),
                ));
            }
        };
        let gas_wanted = decoded.fee.gas_limit;
        let signature_checks = self.signature_checks(&decoded).await?;
        let prepared = Box::new(PreparedTx {
            tx: decoded,
            signature_checks,
        });
        let sent = self
            .request(|reply| Command::Send {
                prepared,
                mode,
                reader: self.reader.clone(),
                reply,
            })
            .await??;
        Ok(broadcast_response(&hash, mode, gas_wanted, sent))
    }

    /// Clears the account cache, after the chain was reverted or replaced.
    fn clear_account_cache(&self) {
        let mut cache = self
            .shared
            .accounts
            .write()
            .unwrap_or_else(PoisonError::into_inner);
        cache.clear();
    }
}

fn parts_of(tx: &DecodedTx) -> Vec<TxPart> {
    let mut parts = Vec::new();
    for message in &tx.messages {
        let (sender, recipient, content) = match message {
            Msg::Execute(call) => (
                &call.sender,
                &call.contract,
                Some(TxContent::Call(call.msg.clone())),
            ),
            Msg::Instantiate(new) => (
                &new.sender,
                &new.admin,
                Some(TxContent::Creation(new.msg.clone())),
            ),
            Msg::Instantiate2(new) => (
                &new.sender,
                &new.admin,
                Some(TxContent::Creation(new.msg.clone())),
            ),
            Msg::Send(payment) => (&payment.from_address, &payment.to_address, None),
            _ => continue,
        };
        let memo = (!tx.body.memo.is_empty()).then_some(TxContent::Memo);
        parts.extend(content.into_iter().chain(memo).map(|content| TxPart {
            sender: sender.clone(),
            // Bech32 also allows capital letters.
            recipient: recipient.to_ascii_lowercase(),
            content,
        }));
    }
    parts
}

fn broadcast_response(hash: &[u8], mode: BroadcastMode, gas_wanted: u64, sent: TxStatus) -> Value {
    let checked = match &sent {
        TxStatus::Rejected(error) => render::check_tx(gas_wanted, Err(error)),
        TxStatus::InMempool(gas) => render::check_tx(gas_wanted, Ok(*gas)),
        TxStatus::Included(record) => render::check_tx(gas_wanted, Ok(record.result.gas_used)),
    };
    match (mode, sent) {
        (BroadcastMode::Check, _) => checked,
        (BroadcastMode::Sync, TxStatus::Rejected(error)) => render::refused(hash, &error),
        (BroadcastMode::Sync, _) => render::broadcast(hash),
        (BroadcastMode::Commit, TxStatus::Included(record)) => json!({
            "check_tx": checked,
            "tx_result": render::tx_result(&record.result),
            "hash": render::hash(hash),
            "height": record.height.to_string(),
        }),
        (BroadcastMode::Commit, _) => json!({
            "check_tx": checked,
            "tx_result": render::no_result(),
            "hash": render::hash(hash),
            "height": "0",
        }),
    }
}

impl Backend for ChainClient {
    fn for_request(&self, _: &axum::http::Extensions) -> Option<Self> {
        Some(self.clone())
    }

    async fn call(&self, method: Method) -> Result<Value, RpcError> {
        match method {
            Method::BroadcastTxSync { tx: TxBytes(bytes) } => {
                self.send(bytes, BroadcastMode::Sync).await
            }
            Method::BroadcastTxCommit { tx: TxBytes(bytes) } => {
                self.send(bytes, BroadcastMode::Commit).await
            }
            Method::BroadcastTxAsync { tx: TxBytes(bytes) } => {
                let answer = render::broadcast(&Sha256::digest(&bytes));
                let client = self.clone();
                // An asynchronous broadcast does not report the outcome.
                tokio::spawn(async move { drop(client.send(bytes, BroadcastMode::Sync).await) });
                Ok(answer)
            }
            Method::CheckTx { tx: TxBytes(bytes) } => self.send(bytes, BroadcastMode::Check).await,
            Method::Subscribe { .. } | Method::Unsubscribe { .. } | Method::UnsubscribeAll {} => {
                // The WebSocket handler implements these itself.
                Err(RpcError::method_not_found())
            }
            method if method.is_dev_method() && !self.shared.allows_dev_methods => {
                Err(RpcError::method_not_found())
            }
            method => {
                let replaces_state = matches!(
                    method,
                    Method::FolkmootRevert { .. } | Method::FolkmootLoad { .. }
                );
                let gas_cap = self.gas_cap;
                let call = |reply| Command::Call {
                    method,
                    gas_cap,
                    reader: self.reader.clone(),
                    reply,
                };
                let answer = self.request(call).await?;
                if replaces_state {
                    self.clear_account_cache();
                }
                answer
            }
        }
    }

    fn notifications(&self) -> broadcast::Receiver<Arc<Notification>> {
        self.notifications.subscribe()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::mpsc;

    fn client(commands: Sender<Command>) -> ChainClient {
        let (notifications, _) = broadcast::channel(1);
        let (_, head) = watch::channel(None);
        ChainClient::new(
            commands,
            notifications,
            head,
            "c".into(),
            "wasm".into(),
            true,
        )
    }

    #[tokio::test]
    async fn a_call_to_a_stopped_chain_is_an_error() {
        let (commands, received) = mpsc::channel();
        drop(received);
        let error = client(commands).call(Method::Health {}).await.unwrap_err();
        assert_eq!(
            (error.code, error.data.as_str()),
            (-32603, "the chain has stopped")
        );
    }

    #[tokio::test]
    async fn a_call_is_an_error_if_the_chain_stops_before_answering() {
        let (commands, received) = mpsc::channel();
        let actor = std::thread::spawn(move || drop(received.recv()));
        let error = client(commands).call(Method::Health {}).await.unwrap_err();
        assert!(error.data.contains("did not respond"), "{error}");
        actor.join().unwrap();
    }
}
