//! Records a job's transaction before it is broadcast.

use async_trait::async_trait;
use folkmoot_chain::{BroadcastHook, PendingTx, TxHash};
use folkmoot_plan::Key;
use folkmoot_store::{ReceiptId, SignedTx, StoreError};
use tracing::warn;

use crate::context::Context;
use crate::faults::FaultPoint;

/// Records a job's transaction with its ballots and its fee. Stops the broadcast if the fee exceeds the group's budget.
pub(super) struct TxRecorder {
    pub context: Context,
    pub key: Key,
    pub receipts: Vec<ReceiptId>,
}

#[async_trait]
impl BroadcastHook for TxRecorder {
    async fn signed(&self, ticket: &PendingTx) -> Result<(), String> {
        match self.write(ticket).await {
            Ok(is_allowed) => is_allowed?,
            Err(error) if !self.receipts.is_empty() => return Err(error.to_string()),
            // The contract applies other messages only once, so sending twice is better than sending late.
            Err(error) => warn!(%error, "a transaction leaves without a note in the book"),
        }
        self.context.faults.reach(FaultPoint::Signed).await;
        Ok(())
    }

    async fn included(&self, hash: TxHash) {
        self.context.mark_paid(&hash.to_string()).await;
    }
}

impl TxRecorder {
    async fn write(&self, ticket: &PendingTx) -> Result<Result<(), String>, StoreError> {
        let (key, group) = (self.key.to_string(), &self.key.group);
        let tx = SignedTx {
            hash: ticket.hash.to_string(),
            from_height: ticket.from_height,
            timeout_height: ticket.timeout_height,
            place: ticket.place,
        };
        let now = self.context.clock.now();
        // Receipts must survive any crash, so ballots need a durable transaction.
        let mut store = match self.receipts.is_empty() {
            true => self.context.store.begin_light().await?,
            false => self.context.store.begin().await?,
        };
        let kind = self.key.kind;
        let allowed = self
            .context
            .record_fee(store.as_mut(), group, kind.as_str(), ticket)
            .await?;
        if allowed.is_err() {
            store.cancel().await?;
            return Ok(allowed);
        }
        store.duties().signed(&key, &tx, now).await?;
        store.ballots().signed(&self.receipts, &tx, now).await?;
        store.save().await?;
        Ok(Ok(()))
    }
}
