//! Matches the payments that a joint group's site reports with those that this site has approved.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::{Group, Remote, home_number};
use folkmoot_rules::ProposalId;

use super::funds::{Approval, Cause};
use super::store::{Kind, Store};
use crate::database::Database;
use crate::error::Error;

/// The approvals for one joint group on another site. Each covers one payment.
pub struct Approvals<'a> {
    remote: &'a Remote,
    unused: Vec<Approval>,
}

impl<'a> Approvals<'a> {
    /// Returns `None` for a group on this site, whose proxies have checked every partner's signature.
    pub async fn of(db: &Database, payer: &'a Group) -> Result<Option<Self>, Error> {
        let Some(remote) = payer.remote() else {
            return Ok(None);
        };
        // A group behind the partner has no link with this site, and so no approvals.
        let proxy = payer.address();
        let unused = Store { db, proxy }.of_kind(Kind::Approval).await?;
        Ok(Some(Self { remote, unused }))
    }

    /// Uses up the approval of a decision's payment, or else of a refund. Returns false if there is neither.
    pub fn take(
        &mut self,
        proposal: ProposalId,
        payee: &str,
        amount: Uint256,
        denom: Option<&str>,
    ) -> bool {
        self.take_for(Cause::Decision(home_number(proposal)), payee, amount, denom)
            || self.take_for(Cause::Refund, payee, amount, denom)
    }

    /// Whether this site's group, as the former account holder, owes its successor this amount.
    pub fn take_handover(&mut self, successor: &str, coin: &Coin) -> bool {
        self.take_for(Cause::Handover, successor, coin.amount, Some(&coin.denom))
    }

    fn take_for(
        &mut self,
        cause: Cause,
        payee: &str,
        amount: Uint256,
        denom: Option<&str>,
    ) -> bool {
        let place = self.unused.iter().position(|approval| {
            let translated = self.remote.addresses.get(&approval.payee);
            approval.cause == cause
                && translated.unwrap_or(&approval.payee) == payee
                && approval.covers(amount, denom)
        });
        place.map(|place| self.unused.remove(place)).is_some()
    }
}
