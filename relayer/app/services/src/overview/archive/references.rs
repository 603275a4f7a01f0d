//! Lists the private texts that the chain refers to.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, mpsc};

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Model, PrivateTexts, Proposal};
use folkmoot_rules::{SeatId, Status};

use crate::base::register::Reference;

/// Returns the references that pages show as text, once for each place that has one.
pub(crate) fn shown_in(group: &Group) -> Vec<Reference> {
    let (sender, collected) = mpsc::channel();
    drop(Arc::new(group.on_chain().clone()).reveal(Arc::new(Collector(sender))));
    collected.try_iter().collect()
}

/// Returns the references in a group's names, proposals, ballots, invitations and books.
pub(super) fn all_in(chain: &Model, group: &Group) -> HashSet<Reference> {
    let group = group.on_chain();
    let mut all = HashSet::from_iter(shown_in(group));
    for proposal in group.proposals() {
        let ballots = group.ballots(proposal);
        let reasons = ballots.iter().map(|ballot| ballot.reason.as_str());
        all.extend(reasons.filter_map(Reference::parse));
    }
    for payee in payees(group) {
        if chain.group(payee).is_none() {
            all.extend(Reference::from_address(payee));
        }
    }
    let entries = group.history.entries().iter();
    all.extend(entries.filter_map(|recorded| Reference::parse(&recorded.entry.reference)));
    let batches = group.batches().iter();
    all.extend(batches.filter_map(|batch| Reference::from_bytes(&batch.spec.list)));
    all
}

/// Returns the addresses that the books have paid, or that a proposal would pay.
fn payees(group: &Group) -> Vec<&String> {
    let movements = group.history.movements.iter();
    let booked = movements.filter(|movement| is_booked(&movement.coin));
    let mut payees: Vec<_> = booked.map(|movement| &movement.other).collect();
    for action in group
        .proposals()
        .flat_map(|proposal| &proposal.content.actions)
    {
        if let Action::Spend { to, amount, .. } = action
            && amount.iter().all(is_booked)
        {
            payees.push(to);
        }
    }
    payees
}

/// Returns the records of payments that were proposed, but were never made and no longer can be. Each has its proposal.
pub(crate) fn failed_requests(group: &Group) -> HashMap<Reference, &Proposal> {
    let movements = group.on_chain().history.movements.iter();
    let paid = movements.filter_map(|movement| Reference::from_address(&movement.other));
    let mut needed: HashSet<Reference> = paid.collect();
    let mut failed = HashMap::new();
    for proposal in group.on_chain().proposals() {
        let status = proposal.view.status;
        let records = proposal
            .content
            .actions
            .iter()
            .filter_map(|action| match action {
                Action::Spend { to, .. } => Reference::from_address(to),
                _ => None,
            });
        if status.is_final() && status != Status::Executed {
            failed.extend(records.map(|record| (record, proposal)));
        } else {
            needed.extend(records);
        }
    }
    failed.retain(|record, _| !needed.contains(record));
    failed
}

/// Reports each reference that it is asked to resolve, and resolves none.
struct Collector(mpsc::Sender<Reference>);

impl PrivateTexts for Collector {
    fn text(&self, on_chain: &str) -> Option<String> {
        self.0.send(Reference::parse(on_chain)?).ok()?;
        None
    }

    fn name(&self, _: SeatId, on_chain: &str) -> Option<String> {
        self.text(on_chain)
    }
}
