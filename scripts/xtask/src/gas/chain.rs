//! Sends the benchmark's transactions. All are signed the same way, and their gas is read from the block.

use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use cosmos_sdk_proto::Any;
use folkmoot_chain::{Account, Client, Draft, LocalSigner, Node, Signer, TxHash, TxResult, coin};

use super::network::Network;

/// Every transaction pays a fee, so that its gas includes the transfer, as on a live chain.
const FEE: u128 = 5_000;
/// A higher limit does not change the gas used.
const GAS_LIMIT: u64 = 6_000_000;
/// For storing the code and creating large groups. The minimum fee grows with the gas limit.
const LARGE_FEE: u128 = 10_000;
const LARGE_GAS_LIMIT: u64 = 20_000_000;
const POLL_INTERVAL: Duration = Duration::from_millis(40);
/// Enough polls for one minute.
const MAX_POLLS: usize = 1_500;

/// The chain that the benchmark runs on.
pub struct Chain {
    pub client: Client,
    pub prefix: String,
    /// The denomination of fees and treasuries.
    pub denom: String,
}

/// An account that signs transactions. It tracks its own sequence, so that it can send several in one block.
pub struct Sender {
    pub address: String,
    signer: LocalSigner,
    numbers: Cell<Account>,
}

/// A transaction that has been broadcast.
pub struct Sent {
    what: String,
    hash: TxHash,
}

impl Chain {
    pub async fn connect(network: &Network) -> Result<Self> {
        let client = Client::connect(network.node()?).await?;
        Ok(Self {
            client,
            prefix: network.description.prefix.clone(),
            denom: network.description.denom.clone(),
        })
    }

    /// Loads the account for this key, which must exist.
    pub async fn sender(&self, signer: LocalSigner) -> Result<Sender> {
        let address = signer.address(&self.prefix)?;
        let numbers = self.client.account(&address).await?;
        let numbers = numbers.with_context(|| format!("there is no account {address}"))?;
        Ok(Sender {
            address,
            signer,
            numbers: Cell::new(numbers),
        })
    }

    /// Signs and broadcasts a transaction with the sender's next sequence.
    pub async fn send(&self, by: &Sender, what: &str, messages: Vec<Any>) -> Result<Sent> {
        self.send_within(by, what, messages, (GAS_LIMIT, FEE)).await
    }

    /// Like [`Self::send`], with a higher gas limit.
    pub async fn send_large(&self, by: &Sender, what: &str, messages: Vec<Any>) -> Result<Sent> {
        self.send_within(by, what, messages, (LARGE_GAS_LIMIT, LARGE_FEE))
            .await
    }

    async fn send_within(
        &self,
        by: &Sender,
        what: &str,
        messages: Vec<Any>,
        (gas_limit, fee): (u64, u128),
    ) -> Result<Sent> {
        let account = by.numbers.get();
        let draft = Draft {
            messages,
            memo: String::new(),
            timeout_height: 0,
            gas_limit,
            fee: vec![coin(fee, &self.denom)],
            granter: None,
            chain_id: self.client.chain_id().to_owned(),
            account,
        };
        let signed = draft.sign(&by.signer).await?;
        let hash = self.client.broadcast(signed.bytes).await;
        by.numbers.set(Account {
            sequence: account.sequence + 1,
            ..account
        });
        Ok(Sent {
            what: what.to_owned(),
            hash: hash.with_context(|| what.to_owned())?,
        })
    }

    /// Waits until a transaction is in a block. Returns an error if it failed.
    pub async fn included(&self, sent: &Sent) -> Result<TxResult> {
        for _ in 0..MAX_POLLS {
            if let Some(found) = self.client.transaction(sent.hash).await? {
                let (what, log) = (&sent.what, &found.log);
                ensure!(found.code == 0, "{what} failed: {log}");
                return Ok(found);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let limit = POLL_INTERVAL * u32::try_from(MAX_POLLS)?;
        anyhow::bail!("{} was not included in a block within {limit:?}", sent.what)
    }

    /// Sends a transaction and waits for it.
    pub async fn send_and_wait(
        &self,
        by: &Sender,
        what: &str,
        messages: Vec<Any>,
    ) -> Result<TxResult> {
        let sent = self.send(by, what, messages).await?;
        self.included(&sent).await
    }

    /// Waits until all of these transactions are in a block.
    pub async fn all(&self, sent: &[Sent]) -> Result<Vec<TxResult>> {
        let mut results = Vec::with_capacity(sent.len());
        for sent in sent {
            results.push(self.included(sent).await?);
        }
        Ok(results)
    }

    /// The balance of `address` in the chain's denomination.
    pub async fn balance(&self, address: &str) -> Result<u128> {
        Ok(self.client.balance(address, &self.denom).await?)
    }
}
