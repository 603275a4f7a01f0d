//! The settings that a group keeps in [reserved documents](folkmoot_api::reserved), and its payments within its limit.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::charter::Allowance;
use folkmoot_api::msg::DocumentView;
use folkmoot_api::reserved::{
    FEDERATION_LINK, is_federation, is_name, is_payment_limit, payment_limit,
};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::SeatId;

use super::history::Group;
use super::paid_cost::PaidCost;

impl Group {
    /// Returns the name that ballots and orders sign, which never changes.
    pub fn founding_name(&self) -> &str {
        &self.state.about.group.name
    }

    /// Returns the document whose title has replaced the founding name.
    pub fn renaming(&self) -> Option<&DocumentView> {
        self.state.about.documents.iter().rfind(|document| {
            is_name(&document.kind, &document.title, &document.uri) && document.parties.is_empty()
        })
    }

    /// Whether each voting member is a co-op, which pays dues and may vote through a delegate.
    pub fn is_federation(&self) -> bool {
        let mut documents = self.state.about.documents.iter();
        let latest = documents.rfind(|document| is_federation(&document.kind));
        latest.is_some_and(|document| document.uri == FEDERATION_LINK)
    }

    /// Returns each delegate who has offered a group a seat, with that seat, oldest first.
    pub fn seat_offers(&self) -> &[(SeatId, SeatId)] {
        &self.history.seat_offers
    }

    /// Whether the version of the group's contract has a feature.
    pub fn has(&self, feature: Feature) -> bool {
        feature.is_in(&self.state.about.group.contract)
    }

    /// Whether the contract would honour a limit for paying shared costs.
    pub fn can_have_payment_limit(&self) -> bool {
        self.has(Feature::ReservedDocuments)
            && !self.state.about.charter.charter.has_houses()
            && self.joint_books().is_none()
            && self.budget().is_none()
    }

    /// Returns how much the treasurer may pay to partners in each period without a vote.
    pub fn payment_limit(&self) -> Option<Allowance> {
        let mut documents = self.state.about.documents.iter();
        let document = documents.rfind(|document| is_payment_limit(&document.kind))?;
        payment_limit(&document.uri).filter(|_| self.can_have_payment_limit())
    }

    /// Returns the rest of the payment limit. Periods run back to back from the first payment.
    ///
    /// The contract's figure can differ if a decision has changed the period's length.
    pub fn payment_limit_left(&self, now: u64) -> Option<Coin> {
        let Allowance { amount, period } = self.payment_limit()?;
        let first = self.paid_costs().first().map_or(now, |cost| cost.at);
        let since = now - now.saturating_sub(first) % period.0;
        let latest = self.paid_costs().iter().rev();
        let current = latest.take_while(|cost| cost.at >= since);
        let spent: Uint256 = current.map(|cost| cost.amount.amount).sum();
        Some(Coin::new(amount.amount.saturating_sub(spent), amount.denom))
    }

    /// Returns the payments that were made within the limit, oldest first.
    pub fn paid_costs(&self) -> &[PaidCost] {
        &self.history.paid_costs
    }
}
