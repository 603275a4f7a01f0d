//! Records a job's transaction before it is broadcast.

use async_trait::async_trait;
use folkmoot_chain::{Announce, Ticket, TxHash};
use folkmoot_plan::{Key, Kind};
use folkmoot_store::{Payment, ReceiptId, Repository, SignedTx, StoreError};
use tracing::warn;

use super::{Context, Point};

/// The kind under which orders appear in budgets and metrics, alongside the kinds of job.
pub(crate) const CARRY_ORDERS: &str = "carry_orders";

/// Records a job's transaction with its ballots and its fee. Stops the broadcast if the fee exceeds the group's budget.
pub(super) struct Note {
    pub context: Context,
    pub key: Key,
    pub receipts: Vec<ReceiptId>,
}

#[async_trait]
impl Announce for Note {
    async fn signed(&self, ticket: &Ticket) -> Result<(), String> {
        match self.write(ticket).await {
            Ok(is_allowed) => is_allowed?,
            Err(error) if !self.receipts.is_empty() => return Err(error.to_string()),
            // The contract applies other messages only once, so sending twice is better than sending late.
            Err(error) => warn!(%error, "a transaction leaves without a note in the book"),
        }
        self.context.faults.reach(Point::Signed).await;
        Ok(())
    }

    async fn included(&self, hash: TxHash) {
        self.context.paid(&hash.to_string()).await;
    }
}

impl Note {
    async fn write(&self, ticket: &Ticket) -> Result<Result<(), String>, StoreError> {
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
            .account_for(store.as_mut(), group, kind.as_str(), ticket)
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

impl Context {
    /// Records the fee of a transaction that is about to be broadcast for a group. If the fee exceeds the group's
    /// budget, writes nothing and returns the reason as the inner error.
    pub(crate) async fn account_for(
        &self,
        store: &mut dyn Repository,
        group: &str,
        kind: &str,
        ticket: &Ticket,
    ) -> Result<Result<(), String>, StoreError> {
        let now = self.clock.now();
        let hash = ticket.hash.to_string();
        let paid = store.payments().on_day(group, now).await?;
        let spent = paid.saturating_add(store.payments().signed_in(&hash, group).await?);
        if let Some(reason) = self.over_budget(group, kind, spent, ticket.fee) {
            return Ok(Err(reason));
        }
        let payment = Payment {
            hash,
            place: ticket.place,
            group: group.to_owned(),
            kind: kind.to_owned(),
            payer: ticket.payer.clone(),
            amount: ticket.fee,
            timeout_height: ticket.timeout_height,
        };
        store.payments().signed(&payment, now).await?;
        Ok(Ok(()))
    }

    /// Returns why `fee` exceeds the budget after `spent` today, if it does. One seat can send many orders, so orders
    /// leave a reserve for ballots. Everything else leaves a reserve for roll-ups.
    pub(crate) fn over_budget(
        &self,
        group: &str,
        kind: &str,
        spent: u128,
        fee: u128,
    ) -> Option<String> {
        let budget = self.accounts.budget();
        let kept = match kind {
            CARRY_ORDERS => 40,
            _ if kind == Kind::RollUp.as_str() => 0,
            _ => 20,
        };
        let room = budget.saturating_sub(budget / 100 * kept);
        let denom = self.accounts.denom();
        (spent.saturating_add(fee) > room).then(|| {
            format!(
                "{spent}{denom} were spent for group {group} today, and {fee}{denom} more are above its budget of \
                 {budget}{denom} a day, of which {kept} % are kept for what is more urgent"
            )
        })
    }

    /// Marks a transaction's fee as paid, because it is in a block. Repeated calls count it once.
    pub(crate) async fn paid(&self, hash: &str) {
        let noted = async {
            let mut store = self.store.begin_light().await?;
            let paid = store.payments().paid(hash, self.clock.now()).await?;
            store.save().await?;
            Ok::<_, StoreError>(paid)
        };
        match noted.await {
            Ok(paid) => {
                for part in paid {
                    self.metrics.spent(&part.group, &part.kind, part.amount);
                }
            }
            Err(error) => warn!(hash, %error, "a fee was paid and is not counted"),
        }
    }
}
