//! Shares a joint group's capital accounts, its settlements and its partners' balances.

use folkmoot_api::accounts::Period;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{BooksHistory, Group, Movement};

use super::dues;
use super::items::{Item, SharedParts};
use super::scope::Scope;
use crate::base::context::Context;
use crate::books::balances::has_balances;
use crate::books::balances::load::balances_of;
use crate::books::balances::types::Balances;
use crate::books::history::movements::movements_for;
use crate::links::addresses::{Incoming, local_address, replace_in};
use crate::links::json::to_json;

/// Limits on what a partner's site can make this one calculate.
const MAX_ACCOUNTS: usize = 200;
const MAX_WAITING: usize = 50;

/// Returns the key and the JSON of each shared joint group's item.
pub(super) async fn to_send(
    cx: Context<'_>,
    scope: &Scope<'_>,
) -> sqlx::Result<Vec<(String, String)>> {
    let mut all = Vec::new();
    for joint in &scope.shared {
        let Some(accounts) = joint
            .accounts()
            .filter(|_| scope.proxy.side == LinkSide::Above)
        else {
            continue;
        };
        let mut balances = Balances::clone(&*balances_of(cx, joint).await?);
        balances.unpaid_dues.extend(dues::unpaid(cx, joint).await?);
        let mut parts = SharedParts {
            group: joint.address().to_owned(),
            accounts: accounts.clone(),
            settlements: joint.history.settlements().clone(),
            claims: match joint.remote() {
                Some(remote) => remote.claims.clone(),
                None => Vec::new(),
            },
            balances: has_balances(joint).then_some(balances),
        };
        if scope.until == 0 || scope.is_former() {
            parts.keep_own(scope, joint);
        }
        all.push((
            format!("parts/{}", joint.address()),
            to_json(&Item::Parts(Box::new(parts))),
        ));
    }
    Ok(all)
}

impl SharedParts {
    /// A former partner gets its own periods and debts. An invited one gets the open period, for its vote on joining.
    fn keep_own(&mut self, scope: &Scope<'_>, joint: &Group) {
        let partner = scope.reader;
        let is_own = |period: &Period| period.partner(partner).is_some();
        self.accounts.waiting.retain(is_own);
        if scope.is_former() {
            let current = std::mem::take(&mut self.accounts.current);
            let withheld = current
                .accounts
                .into_iter()
                .filter(|account| account.group == partner && account.exit.is_none());
            self.accounts.current.accounts.extend(withheld);
        }
        self.claims
            .retain(|claim| claim.debtor == partner || claim.creditor == partner);
        if let Some(balances) = &mut self.balances {
            balances.keep_own(partner, !scope.is_former());
        }
        let settlements = &mut self.settlements;
        settlements
            .periods
            .retain(|settled| is_own(&settled.period));
        settlements.ended_heights.clear();
        settlements
            .accepted
            .retain(|(reference, _)| reference.starts_with(partner));
        settlements
            .handover_parts
            .retain(|part| part.reference.starts_with(partner));
        let shown = movements_for(joint, partner, scope.until);
        settlements.share_references.retain(|(reference, _)| {
            shown
                .iter()
                .any(|index| joint.history.movements[*index].other == *reference)
        });
        settlements.debts.retain_mut(|debt| {
            debt.refund = debt
                .refund
                .and_then(|index| shown.binary_search(&index).ok());
            debt.refund.is_some() || debt.creditor == partner
        });
    }

    /// Returns the item with this site's addresses. Only the link's own joint group may name this site's group.
    pub(super) fn received(&self, incoming: &Incoming<'_>) -> Option<Self> {
        let proxy = incoming.proxy;
        let settled = self
            .settlements
            .periods
            .iter()
            .map(|settled| &settled.period);
        let fair = self.balances.iter().flat_map(|balances| &balances.periods);
        let mut periods = settled
            .chain(fair.map(|period| &period.fair))
            .chain(&self.accounts.waiting)
            .chain([&self.accounts.current]);
        let is_allowed = proxy.side == LinkSide::Below
            && (self.group == proxy.partner().group
                || !to_json(self).contains(&proxy.partner().proxy))
            && self.balances.as_ref().is_none_or(Balances::is_plausible)
            && self.accounts.waiting.len() <= MAX_WAITING
            && periods.all(|period| period.accounts.len() <= MAX_ACCOUNTS);
        let mut parts =
            replace_in(self, &|word: &str| incoming.translate(word)).filter(|_| is_allowed)?;
        // The keys of transfers name a creditor in this way, even if this site has no copy of it.
        for (claim, sent) in parts.claims.iter_mut().zip(&self.claims) {
            claim.creditor = local_address(proxy, &sent.creditor);
        }
        if let Some((balances, sent)) = parts.balances.as_mut().zip(self.balances.as_ref()) {
            for (claim, sent) in balances.claims.iter_mut().zip(&sent.claims) {
                claim.creditor = local_address(proxy, &sent.creditor);
            }
        }
        Some(parts)
    }

    /// Restores the cause of each refund that a debtor pays. The books travel with another cause in its place.
    pub(super) fn mark_refunds(&mut self, books: &mut BooksHistory) {
        for debt in &mut self.settlements.debts {
            match debt.refund.and_then(|index| books.movements.get_mut(index)) {
                Some(refund) if refund.other == debt.creditor && refund.coin == debt.amount => {
                    Movement::DEBT_ASSIGNED.clone_into(&mut refund.cause)
                }
                _ => debt.refund = None,
            }
        }
    }
}
