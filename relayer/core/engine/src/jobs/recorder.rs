//! Records the transaction of a job or of a batch of orders before it is broadcast.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use async_trait::async_trait;
use folkmoot_chain::{BroadcastHook, PendingTx, TxHash};
use folkmoot_plan::Key;
use folkmoot_store::{ReceiptId, SignedTx, StoreError};
use tracing::warn;

use super::record::JobRecord;
use crate::context::Context;
use crate::faults::FaultPoint;

/// Records a transaction with its receipts and its fee. Stops the broadcast if the fee exceeds the group's budget.
pub(crate) struct TxRecorder {
    pub context: Context,
    pub purpose: Purpose,
    /// The ballots or orders in the transaction.
    pub receipts: Vec<ReceiptId>,
    /// Set once a transaction with a fee has been signed.
    pub has_fee: AtomicBool,
}

/// What a transaction is sent for.
pub(crate) enum Purpose {
    /// With a record, the job is claimed in the same commit if necessary.
    Job(Key, Option<Arc<JobRecord>>),
    Orders {
        group: String,
        kind: &'static str,
    },
}

#[async_trait]
impl BroadcastHook for TxRecorder {
    async fn signed(&self, pending: &PendingTx) -> Result<(), String> {
        self.has_fee.fetch_or(pending.fee > 0, Ordering::Relaxed);
        match self.write(pending).await {
            Ok(is_allowed) => is_allowed?,
            Err(error) if !self.receipts.is_empty() => return Err(error.to_string()),
            // The contract applies other messages only once, so sending twice is better than sending late.
            Err(error) => warn!(%error, "can't record a transaction; sending it anyway"),
        }
        if matches!(self.purpose, Purpose::Job(..)) {
            self.context.faults.reach(FaultPoint::Signed).await;
        }
        Ok(())
    }

    async fn included(&self, hash: TxHash) {
        if self.has_fee.load(Ordering::Relaxed) {
            self.context.mark_paid(&hash.to_string()).await;
        }
    }
}

impl TxRecorder {
    async fn write(&self, pending: &PendingTx) -> Result<Result<(), String>, StoreError> {
        let (group, kind) = match &self.purpose {
            Purpose::Job(key, _) => (key.group.as_str(), self.context.accounts.kind_of_job(key)),
            Purpose::Orders { group, kind } => (group.as_str(), *kind),
        };
        let tx = SignedTx {
            hash: pending.hash.to_string(),
            from_height: pending.from_height,
            timeout_height: pending.timeout_height,
            place: pending.place,
        };
        let now = self.context.clock.now();
        // Receipts must survive any crash, so they need a durable transaction.
        let mut store = if self.receipts.is_empty() {
            self.context.store.begin_light().await?
        } else {
            self.context.store.begin().await?
        };
        let allowed = self
            .context
            .record_fee(store.as_mut(), group, kind, pending)
            .await?;
        if allowed.is_err() {
            store.cancel().await?;
            return Ok(allowed);
        }
        let mut claimed = None;
        match &self.purpose {
            Purpose::Job(key, record) => {
                if let Some(record) = record {
                    claimed = Some((record, record.write_claim(store.as_mut()).await?));
                }
                let key = key.to_string();
                store.jobs().signed(&key, &tx, now).await?;
                store.ballots().signed(&self.receipts, &tx, now).await?;
            }
            Purpose::Orders { .. } => {
                store.orders().signed(&self.receipts, &tx, now).await?;
            }
        }
        store.save().await?;
        if let Some((record, claim)) = claimed {
            record.mark_claimed(claim);
        }
        Ok(Ok(()))
    }
}
