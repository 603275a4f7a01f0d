//! Promises to pay for ballots, within the database transaction that stores them.

use std::collections::BTreeSet;

use folkmoot_plan::Hold;
use folkmoot_protocol::intake::Problem;
use folkmoot_rules::ProposalId;
use folkmoot_store::{DAY, Repository, StoreError};

use super::checked::Checked;
use crate::Context;
use crate::accounts::{
    Funds, Ledger, PAYMENT_DELAY, Priority, Shortfall, first_that_passes, priority_of,
};
use crate::intake::admission::batch_hold;
use crate::intake::quota::SeatQuota;

/// Admits the ballots of one transaction.
pub(super) struct Costs<'a> {
    context: &'a Context,
    quota: &'a SeatQuota,
    /// `None` if gas is free.
    ledger: Option<Ledger<'a>>,
    /// The proposals for which a transaction has been added to the ledger.
    batches: BTreeSet<(String, ProposalId)>,
}

impl<'a> Costs<'a> {
    /// Reads the budgets of these ballots' groups.
    pub(super) async fn read(
        context: &'a Context,
        quota: &'a SeatQuota,
        store: &mut dyn Repository,
        groups: BTreeSet<String>,
    ) -> Result<Self, StoreError> {
        let tariff = context.accounts.tariff_at_any_price();
        let mut ledger = None;
        if !tariff.is_free() {
            context.accounts.holds().release(context.stamp());
            let ledger = ledger.insert(Ledger::read(context, tariff, store).await?);
            for group in groups {
                ledger.load(store, &group).await?;
            }
        }
        Ok(Self {
            context,
            quota,
            ledger,
            batches: BTreeSet::new(),
        })
    }

    /// Counts a new ballot against its group's funds and its seat's quota.
    pub(super) fn admit(&mut self, ballot: &Checked) -> Result<(), Problem> {
        let context = self.context;
        let group = &ballot.group;
        let payment = ballot.payment.as_ref().map_err(Problem::clone)?;
        let Some(ledger) = &mut self.ledger else {
            return self.quota.take(group, ballot.voter.seat.seat);
        };
        let batch = (group.clone(), ballot.proposal);
        let fee = if self.batches.contains(&batch) {
            ledger.tariff.further_ballot()
        } else {
            ledger.tariff.ballots(1)
        };
        let candidates = ledger.funds(group, Some(&payment.payer));
        let hold = schedule(context, ballot, candidates, fee);
        let hold = hold.map_err(|shortfall| context.refuse(group, shortfall))?;
        self.quota.take(group, ballot.voter.seat.seat)?;
        ledger.enqueue(group, fee);
        self.batches.insert(batch);
        if let Some(hold) = hold {
            (context.accounts.holds()).insert(ballot.receipt.clone(), hold);
        }
        Ok(())
    }
}

/// Decides when a ballot can be paid for: at once, in a later batch, or from tomorrow's budget.
fn schedule(
    context: &Context,
    ballot: &Checked,
    candidates: Vec<Funds>,
    fee: u128,
) -> Result<Option<Hold>, Shortfall> {
    let priority = priority_of(
        context
            .accounts
            .kind_of_ballot(&ballot.group, ballot.proposal),
    );
    let check = |funds: &Funds| funds.check(priority, fee);
    let shortfall = match first_that_passes(candidates.clone(), check) {
        Ok(_) if priority == Priority::Reserve => return Ok(None),
        Ok(funds) => return Ok(batch_hold(context, funds, fee, ballot.until)),
        Err(shortfall) => shortfall,
    };
    let midnight = context
        .stamp()
        .saturating_add(DAY - context.clock.now() % DAY);
    let paid_by = midnight.saturating_add(PAYMENT_DELAY);
    let mut tomorrow = (candidates.into_iter()).map(|funds| funds.renewed().until(paid_by));
    if paid_by < ballot.until && tomorrow.any(|funds| check(&funds).is_ok()) {
        return Ok(Some(Hold::ForBudget(midnight)));
    }
    Err(shortfall)
}
