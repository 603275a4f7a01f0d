//! Enforces each group's daily budget for fees, and records what was spent.

use async_trait::async_trait;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{BroadcastHook, PendingTx, TxHash};
use folkmoot_plan::Kind;
use folkmoot_store::{Payment, Repository, StoreError};
use tracing::warn;

use crate::context::Context;

/// The kind under which orders appear in budgets and metrics, alongside the kinds of job.
pub(crate) const CARRY_ORDERS: &str = "carry_orders";
/// The kind for statements from a partner that sends unusually many. Like orders, they leave a reserve for ballots.
pub(crate) const LINK_EXCESS: &str = "link_excess";

/// Returns the kind that an order is charged to. A seat's first ballot in the box and a teller's count can each succeed
/// only once, so they may use the reserve for ballots. A member who keeps changing their vote can't spend it.
pub(crate) fn budget_kind(act: &ExecuteMsg) -> &'static str {
    let ExecuteMsg::BallotBox { request, .. } = act else {
        return CARRY_ORDERS;
    };
    match request {
        Request::Vote { revision: 1, .. }
        | Request::SecretVote { revision: 1, .. }
        | Request::Share(_) => Kind::CarryBallots.as_str(),
        _ => CARRY_ORDERS,
    }
}

impl Context {
    /// Records the fee of a transaction that is about to be broadcast for a group. If the fee exceeds the group's
    /// budget, writes nothing and returns the reason as the inner error.
    pub async fn record_fee(
        &self,
        store: &mut dyn Repository,
        group: &str,
        kind: &str,
        pending: &PendingTx,
    ) -> Result<Result<(), String>, StoreError> {
        if pending.fee == 0 {
            // Gas is free on a site's own chain. The group still appears in the metrics.
            self.metrics.spent(group, kind, 0);
            return Ok(Ok(()));
        }
        let now = self.clock.now();
        let hash = pending.hash.to_string();
        let paid = store.payments().on_day(group, now).await?;
        let spent = paid.saturating_add(store.payments().signed_in(&hash, group).await?);
        if let Some(reason) = self.over_budget(group, kind, spent, pending.fee) {
            return Ok(Err(reason));
        }
        let payment = Payment {
            hash,
            place: pending.place,
            group: group.to_owned(),
            kind: kind.to_owned(),
            payer: pending.payer.clone(),
            amount: pending.fee,
            timeout_height: pending.timeout_height,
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
            CARRY_ORDERS | LINK_EXCESS => 40,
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
    pub async fn mark_paid(&self, hash: &str) {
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
            Err(error) => warn!(hash, %error, "can't record a paid fee in the budget"),
        }
    }
}

/// Charges a transaction that belongs to no job to a group's budget.
pub(crate) struct BudgetCharge {
    context: Context,
    group: String,
    kind: &'static str,
}

impl BudgetCharge {
    pub(crate) fn new(context: &Context, group: &str, kind: &'static str) -> Self {
        Self {
            context: context.clone(),
            group: group.to_owned(),
            kind,
        }
    }
}

#[async_trait]
impl BroadcastHook for BudgetCharge {
    async fn signed(&self, pending: &PendingTx) -> Result<(), String> {
        let noting = async {
            let mut store = self.context.store.begin().await?;
            let allowed = self
                .context
                .record_fee(store.as_mut(), &self.group, self.kind, pending)
                .await?;
            store.save().await.map(|()| allowed)
        };
        noting
            .await
            .map_err(|error: StoreError| error.to_string())?
    }

    async fn included(&self, hash: TxHash) {
        self.context.mark_paid(&hash.to_string()).await;
    }
}
