//! Finds a refund and a bounced share that cancel each other, so that only the difference is transferred.

use super::transfer_steps::Target;
use crate::books::bank_transfers::types::ObligationKind;
use crate::books::common::custody::is_same;
use crate::books::obligations::obligation::Obligation;

/// Whether both run between the same two bank accounts, in opposite directions.
pub(crate) fn is_refund_of(refund: &Obligation<'_>, share: &Obligation<'_>) -> bool {
    let ([refunder, leaver], [payer, holder]) = (refund.sides.as_slice(), share.sides.as_slice())
    else {
        return false;
    };
    refund.kind == ObligationKind::Refund
        && share.payee_address() == refund.payer.address()
        && share.payer.address() == refund.payee_address()
        && is_same(refunder.bank, holder.bank)
        && is_same(leaver.bank, payer.bank)
        && !refund.is_withheld()
}

impl<'a> Target<'a> {
    /// Returns this bank account's side of the opposite debt, and the amount that both debts have in common.
    pub(crate) fn opposite_debt(self, list: &'a [Obligation<'a>]) -> Option<(Self, i64)> {
        let own = self.obligation;
        if self.side.owed() <= 0 {
            return None;
        }
        let mut opposite = list
            .iter()
            .filter(|other| is_refund_of(own, other) || is_refund_of(other, own));
        opposite.find_map(|obligation| {
            let side = obligation
                .sides
                .iter()
                .find(|side| side.role != self.side.role)?;
            let amount = side.owed().min(self.side.owed());
            (amount > 0).then_some((
                Self {
                    obligation,
                    side,
                    ..self
                },
                amount,
            ))
        })
    }
}
