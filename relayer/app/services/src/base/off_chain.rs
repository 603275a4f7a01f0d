//! The facts about decisions that the chain doesn't have.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_chain::clock::Uptime;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::ProposalId;

/// How far the treasurer has got with the payments of an executed decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PaymentState {
    AwaitingTransfer,
    Paid,
    Cancelled,
}

/// The keys are a group's address and a proposal's number.
type Payments = BTreeMap<(String, ProposalId), PaymentState>;

/// Lasts for one request, and has only the payments that its caller may know of.
#[derive(Debug, Default)]
pub struct OffChain {
    pub uptime: Uptime,
    payments: Mutex<Payments>,
}

impl OffChain {
    pub fn new(uptime: Uptime) -> Self {
        Self {
            uptime,
            payments: Mutex::default(),
        }
    }

    /// Returns `None` unless `groups::state::load` has found payments from the books for this decision.
    pub fn payment(&self, group: &Group, decision: &Proposal) -> Option<PaymentState> {
        self.payments().get(&key(group, decision)).copied()
    }

    pub(crate) fn set_payment(&self, group: &Group, decision: &Proposal, state: PaymentState) {
        self.payments().insert(key(group, decision), state);
    }

    fn payments(&self) -> MutexGuard<'_, Payments> {
        self.payments.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn key(group: &Group, decision: &Proposal) -> (String, ProposalId) {
    (group.address().to_owned(), decision.view.proposal)
}
