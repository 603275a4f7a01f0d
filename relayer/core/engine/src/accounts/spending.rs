//! Enforces each group's daily budget for fees, and records what was spent.

use async_trait::async_trait;
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{BroadcastHook, PendingTx, TxHash};
use folkmoot_plan::{Key, Kind};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Payment, Repository, StoreError};
use tracing::warn;

use super::Accounts;
use super::funds::{Funds, Limit, Priority, Shortfall};
use super::ledger::{Ledger, first_that_passes};
use crate::context::Context;

/// The kind under which orders appear in budgets and metrics, alongside the kinds of job.
pub(crate) const CARRY_ORDERS: &str = "carry_orders";
/// The kind for statements from a partner that sends unusually many. Like orders, they leave a reserve for ballots.
pub(crate) const LINK_EXCESS: &str = "link_excess";
/// The kind for everything that a veto needs, from its proposal to its execution.
pub(crate) const VETO: &str = "veto";
/// Precedes the kind of a fee that a served group pays for a linked group.
pub(super) const NEIGHBOUR: &str = "neighbour_";
/// Orders that cost more than their estimates stop at this percentage of the budget, so that ballots can still be paid.
const MAX_PERCENT_FOR_ORDERS: u128 = 70;

/// Returns the priority with which a message of this kind is promised.
pub(crate) fn priority_of(kind: &str) -> Priority {
    match kind {
        CARRY_ORDERS | LINK_EXCESS => Priority::Order,
        // A claim has no deadline, and a funding cycle can end with thousands.
        _ if kind == Kind::PayClaims.as_str() => Priority::Order,
        _ if kind == VETO || kind == Kind::RollUp.as_str() => Priority::Reserve,
        _ => Priority::Vote,
    }
}

impl Accounts {
    /// Returns the kind that an order is charged to. A seat's first ballot in the box and a teller's count can each
    /// succeed only once, so they count as ballots. A member who keeps changing their vote can't spend the ballots' part.
    pub(crate) fn kind_of_order(&self, group: &str, act: &ExecuteMsg) -> &'static str {
        let own = act.proposal().map(|proposal| (group, proposal));
        if let Some((deciding, proposal)) = own.or(act.upstream_proposal())
            && matches!(proposal.actions[..], [Action::Veto { .. }])
            && self.read(|state| state.houses.contains(deciding))
        {
            return VETO;
        }
        let ExecuteMsg::BallotBox { proposal, request } = act else {
            return CARRY_ORDERS;
        };
        match request {
            Request::Vote { revision: 1, .. }
            | Request::SecretVote { revision: 1, .. }
            | Request::Share(_) => self.kind_of_ballot(group, *proposal),
            _ => CARRY_ORDERS,
        }
    }

    pub(crate) fn kind_of_ballot(&self, group: &str, proposal: ProposalId) -> &'static str {
        if self.is_veto(group, proposal) {
            VETO
        } else {
            Kind::CarryBallots.as_str()
        }
    }

    pub(crate) fn kind_of_job(&self, key: &Key) -> &'static str {
        let is_step_of_proposal = matches!(
            key.kind,
            Kind::CarryBallots
                | Kind::FanOut
                | Kind::CountAbsent
                | Kind::MoveOn
                | Kind::Execute
                | Kind::ReportVeto
        );
        if is_step_of_proposal && self.is_veto(&key.group, ProposalId(key.subject)) {
            VETO
        } else {
            key.kind.as_str()
        }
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
        let hash = pending.hash.to_string();
        let funds = match self.find_budget(store, group, kind, pending).await? {
            Ok(funds) => funds,
            Err(shortfall) => return Ok(Err(shortfall.detail)),
        };
        let payment = Payment {
            hash,
            place: pending.place,
            kind: match funds.spent_on_neighbours {
                Some(_) => format!("{NEIGHBOUR}{kind}"),
                None => kind.to_owned(),
            },
            group: funds.group,
            payer: pending.payer.clone(),
            amount: pending.fee,
            timeout_height: pending.timeout_height,
        };
        store.payments().signed(&payment, self.clock.now()).await?;
        Ok(Ok(()))
    }

    /// A message that was promised is itself part of the queue. Other messages must leave the queue's coins alone.
    async fn find_budget(
        &self,
        store: &mut dyn Repository,
        group: &str,
        kind: &str,
        pending: &PendingTx,
    ) -> Result<Result<Funds, Shortfall>, StoreError> {
        let promised = [
            CARRY_ORDERS,
            Kind::CarryBallots.as_str(),
            Kind::FanOut.as_str(),
        ];
        let (priority, ignores_queue) = match priority_of(kind) {
            Priority::Reserve => (Priority::Reserve, true),
            _ if promised.contains(&kind) => (Priority::Vote, true),
            priority => (priority, false),
        };
        let tariff = self.accounts.tariff_at_any_price();
        let mut ledger = if ignores_queue {
            Ledger::new(self, tariff)
        } else {
            Ledger::read(self, tariff, store).await?
        };
        ledger.load(store, group).await?;
        ledger.add_signed(store, &pending.hash.to_string()).await?;
        let mut candidates = ledger.funds(group, None);
        if ignores_queue {
            candidates.iter_mut().for_each(|funds| funds.queued = 0);
        }
        Ok(first_that_passes(candidates, |funds| {
            funds.check(priority, pending.fee)?;
            let on_orders = ledger.spent_on(&funds.group, CARRY_ORDERS);
            let most = funds.budget / 100 * MAX_PERCENT_FOR_ORDERS;
            if kind != CARRY_ORDERS || on_orders.saturating_add(pending.fee) <= most {
                return Ok(());
            }
            let detail = format!(
                "orders may use at most {MAX_PERCENT_FOR_ORDERS}% of the budget of group {}, which renews at midnight UTC",
                funds.group
            );
            let limit = Limit::Budget;
            Err(Shortfall { limit, detail })
        }))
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
