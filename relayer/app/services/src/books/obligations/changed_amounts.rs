//! Changes the amount of a refund or a handover, because its partner's balance differs from the contract's figure.

use folkmoot_journal::Group;

use super::obligation::Obligation;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::history::amounts::units;

impl<'a> Obligation<'a> {
    pub(crate) fn change_by(&mut self, change: i64) {
        self.change = Some(change);
        if self.handover.is_some() {
            self.change_handover(change);
        } else {
            self.change_refund(change);
        }
    }

    fn change_handover(&mut self, change: i64) {
        self.amount = self.coin(units(&self.amount).saturating_add(change).max(0));
        if let Some(handover) = &mut self.handover {
            handover.amount.clone_from(&self.amount);
        }
        for side in &mut self.sides {
            side.change_due(change, false);
            if side.implied().is_some() {
                side.rows.pop();
                side.imply(self.payer, &self.key, side.due, self.at);
            }
        }
    }

    fn change_refund(&mut self, change: i64) {
        let (Some(between), [sent, received]) = (&self.between, self.sides.as_mut_slice()) else {
            return;
        };
        let due = sent.due.saturating_add(change).max(0);
        // The holder's members have checked only the contract's amount, so another site can't ask for more here.
        sent.change_due(due.min(sent.due.max(sent.paid())) - sent.due, false);
        received.change_due(due - received.due, true);
        received.booked = between.entered_with(between.waiting());
    }

    /// Returns the difference with which the new account holder has accepted a handover.
    pub(crate) fn agreed_change(&self) -> i64 {
        let mut rows = self
            .side(Role::Payee)
            .into_iter()
            .flat_map(|side| &side.rows);
        rows.rfind(|row| row.kind == TransferKind::Agreed)
            .map_or(0, |row| row.amount)
    }

    /// Returns the only side of an account holder's own balance, which needs an entry and no transfer.
    pub(crate) fn own_adjustment(&self) -> Option<&Side<'a>> {
        let is_own = self.is_balance
            && self.kind == ObligationKind::Claim
            && self.side(Role::Payer).is_none();
        self.side(Role::Payee)
            .filter(|side| is_own && side.enters_transfers)
    }

    /// Returns a group's side of a balance that a venture owes, until that side has recorded all of it.
    pub(crate) fn open_balance(&self, role: Role, group: &Group) -> Option<&Side<'a>> {
        let is_payable =
            self.is_balance && self.kind == ObligationKind::Refund && !self.is_withheld();
        let side = self.side(role)?;
        // A former account holder has no entry to sign for an arrival, so it records that as a difference.
        let is_listed = role == Role::Payer || side.enters_transfers;
        (is_payable && is_listed && side.belongs_to(group) && side.owed() > 0).then_some(side)
    }
}
