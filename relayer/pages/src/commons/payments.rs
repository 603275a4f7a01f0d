//! Follows a cost after its vote. In the books, it is paid only once the payee has confirmed the bank transfer.

use std::collections::HashMap;

use folkmoot_commons::{Caller, Head, Payment, Uuid};
use folkmoot_rules::ProposalId;
use folkmoot_services::books;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// A payment's proposal, unless it was within the payer's limit, and its height.
type Approval = (Option<ProposalId>, u64);

pub(super) struct Transfers<'r> {
    req: &'r RequestContext,
    /// The payments whose transfers are unconfirmed, by payer and payee.
    unconfirmed: HashMap<(Uuid, Uuid), Vec<Approval>>,
}

impl<'r> Transfers<'r> {
    pub fn new(req: &'r RequestContext) -> Self {
        let unconfirmed = HashMap::new();
        Self { req, unconfirmed }
    }

    /// Returns an agreement's approved payments, each with whether the money has arrived.
    pub fn of(&mut self, head: &Head) -> Vec<(Payment, bool)> {
        let req = self.req;
        let payments = head.paid_with_proofs().map(|(payment, proof)| {
            let unconfirmed = self
                .unconfirmed
                .entry((payment.from, payment.to))
                .or_insert_with(|| {
                    let payee = req.group_of_cooperative(payment.to).unwrap_or_default();
                    books::unconfirmed_payments(req.services(), &proof.group, &payee)
                });
            let is_this = |(proposal, height): &Approval| match proposal {
                Some(proposal) => proposal.0 == proof.proposal,
                None => *height == proof.height,
            };
            (*payment, !unconfirmed.iter().any(is_this))
        });
        payments.collect()
    }
}

/// Links to the books of the caller's cooperative, where both sides record a transfer.
pub(super) fn own_books(req: &RequestContext, caller: &Caller) -> Option<Link> {
    let group = req.group_of_cooperative(caller.cooperative()?)?;
    Some(req.nav_link("share-open-books", paths::below(&group, "books")))
}
