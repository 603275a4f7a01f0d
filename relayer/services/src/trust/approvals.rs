//! Matches the payments that a joint group's site reports with those that this site has approved.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Model, Remote, home_number};
use folkmoot_rules::ProposalId;

use super::funds::Cause;
use super::joints::Approved;
use super::store::{Changes, Kind, Store};
use crate::books::PaymentReference;
use crate::database::Database;
use crate::error::Error;

/// The approvals for one joint group on another site. Each covers one payment.
pub struct Approvals<'a> {
    chain: &'a Model,
    remote: &'a Remote,
    unused: Vec<Approved>,
}

/// Notes whether the entry with this reference returns an approved payment. Any other payment never left this site's count
/// of the joint money, so its return must not add to that count.
pub async fn note_return(
    db: &Database,
    remote: &Remote,
    reference: &str,
    was_approved: bool,
    now: u64,
) -> Result<(), Error> {
    let proxy = remote.proxy.as_str();
    let mut changes = Changes::default();
    changes.put(Kind::Return, reference, &was_approved)?;
    Store { db, proxy }.save(changes, now).await
}

impl<'a> Approvals<'a> {
    /// Returns `None` for a group on this site, whose proxies have checked every partner's signature.
    pub async fn of(
        db: &Database,
        chain: &'a Model,
        payer: &'a Group,
    ) -> Result<Option<Self>, Error> {
        let Some(remote) = payer.remote() else {
            return Ok(None);
        };
        let proxy = remote.proxy.as_str();
        let mut unused: Vec<Approved> = Store { db, proxy }.of_kind(Kind::Approval).await?;
        unused.retain(|approved| approved.payer == payer.address());
        Ok(Some(Self {
            chain,
            remote,
            unused,
        }))
    }

    /// Uses up the approvals of the payments to federations that the treasurer has recorded there, instead of marking them.
    pub fn take_recorded(&mut self) {
        let proxy = self.chain.proxy(&self.remote.proxy);
        for request in proxy.into_iter().flat_map(|proxy| &proxy.requests) {
            if let ExecuteMsg::PartnerEntry {
                path,
                step: EntryStep::Record,
                entry,
            } = &request.message
                && let Some((payee, lower)) = path.split_last()
                && let Some(reference) = PaymentReference::parse(&entry.reference)
                && let Some(proposal) = reference.proposal
                && let Some(place) = self.unused.iter().position(|approved| {
                    approved.path == lower
                        && approved.approval.payee == *payee
                        && approved.approval.cause == Cause::Decision(proposal)
                        && approved.approval.covers(entry.amount.amount, None)
                })
            {
                self.unused.remove(place);
            }
        }
    }

    /// Uses up the approval of a decision's payment, or else of a refund. Returns false if there is neither.
    pub fn take(
        &mut self,
        proposal: ProposalId,
        payee: &str,
        amount: Uint256,
        denom: Option<&str>,
    ) -> bool {
        let decision = self.take_for(Cause::Decision(home_number(proposal)), payee, amount, denom);
        let found = decision.or_else(|| self.take_for(Cause::Refund, payee, amount, denom));
        found.is_some()
    }

    /// Whether this site's group, as the former account holder, owes its successor the joint group's `balance`. `total`
    /// adds the money that it holds for federations.
    pub fn take_handover(&mut self, successor: &str, balance: &Coin, total: Uint256) -> bool {
        let found = self.take_for(
            Cause::Handover,
            successor,
            balance.amount,
            Some(&balance.denom),
        );
        found.is_some_and(|approved| total <= balance.amount.saturating_add(approved.held.into()))
    }

    fn take_for(
        &mut self,
        cause: Cause,
        payee: &str,
        amount: Uint256,
        denom: Option<&str>,
    ) -> Option<Approved> {
        let place = self.unused.iter().position(|Approved { approval, .. }| {
            // Only a group has another address here.
            let translated = self.remote.addresses.get(&approval.payee);
            let group = translated.filter(|address| self.chain.group(address).is_some());
            approval.cause == cause
                && (approval.payee == payee || group.is_some_and(|group| group == payee))
                && approval.covers(amount, denom)
        });
        place.map(|place| self.unused.remove(place))
    }
}
