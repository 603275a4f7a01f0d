//! Sums up the served groups' funds for the operator.

use folkmoot_store::{DAY, StoreError};

use super::funds::{Funds, Priority};
use super::ledger::Ledger;
use crate::context::Context;

impl Context {
    /// Returns the funds of each served group, with the last known balances and grants. It is empty if gas is free.
    pub async fn funds(&self) -> Result<Vec<Funds>, StoreError> {
        let tariff = self.accounts.tariff_at_any_price();
        if tariff.is_free() {
            return Ok(Vec::new());
        }
        let mut store = self.store.read().await?;
        let mut ledger = Ledger::read(self, tariff, store.as_mut()).await?;
        let mut all = Vec::new();
        for group in self.accounts.operated() {
            ledger.load(store.as_mut(), &group).await?;
            let writer = self.accounts.own(&group);
            let payer = writer.and_then(|writer| self.accounts.payers().payer(writer.address()));
            let mut funds = ledger.funds(&group, payer.as_ref());
            // A subgroup may share its parent's budget.
            funds.retain(|funds| funds.group == group);
            all.append(&mut funds);
        }
        store.cancel().await?;
        Ok(all)
    }

    /// Describes the accounts and budgets that can't pay for a vote, and the last day's refusals and losses.
    pub async fn warnings(&self) -> Vec<String> {
        let mut warnings = self.accounts.troubles(self.stamp());
        let ballot = self.accounts.tariff_at_any_price().ballots(1);
        // The check of the database reports its failures.
        for mut funds in self.funds().await.unwrap_or_default() {
            funds.payer = None;
            let shortfall = funds.check(Priority::Vote, ballot).err();
            warnings.extend(shortfall.map(|shortfall| shortfall.detail));
        }
        warnings.extend(self.accounts.refusals.describe(self.clock.now()));
        let missed = self.missed_since(self.stamp().saturating_sub(DAY)).await;
        let missed = missed.map_or(0, |missed| missed.len());
        warnings.extend(
            (missed > 0).then(|| format!("deadlines missed in the last 24 hours: {missed}")),
        );
        warnings
    }
}
