//! Tracks the decisions that aggregates cite and that the journal doesn't confirm.
//!
//! A confirmed decision is forgotten. If the journal later loses any executed proposal, all snapshots are read again.

use std::collections::{BTreeMap, HashSet};
use std::hash::{BuildHasher, RandomState};

use folkmoot_commons::{Head, Proof, Refusal};
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_rules::{ProposalId, Status};
use uuid::Uuid;

use crate::event_store::{EventStore, PAGE_SIZE};
use crate::governance::sets_payment_limit;

/// Hashes a proposal's identity and content to 8 bytes. The key is random, so nobody can construct a collision.
pub(super) fn fingerprint(key: &RandomState, group: &Group, proposal: &Proposal) -> u64 {
    let view = &proposal.view;
    key.hash_one((
        group.address(),
        view.proposal.0,
        view.content_hash.as_slice(),
    ))
}

/// Whether the journal has a proof's proposal as executed, with the same content, and any payment within its limit.
pub(super) fn is_confirmed(model: &Model, proof: &Proof) -> bool {
    let Some(group) = model.group(&proof.group) else {
        return false;
    };
    group
        .proposal(ProposalId(proof.proposal))
        .is_some_and(|one| {
            let lacks_payment = proof.document_version.is_none()
                && sets_payment_limit(&one.content)
                && group
                    .paid_costs()
                    .iter()
                    .all(|cost| cost.reason != proof.sha256);
            !lacks_payment
                && one.view.status == Status::Executed
                && one.view.content_hash.to_hex() == proof.content_hash
        })
}

#[derive(Default)]
pub(super) struct Citations {
    /// For each decision and each cooperative, the place and id of the first aggregate that involves both.
    pub unconfirmed: BTreeMap<Proof, BTreeMap<Uuid, (usize, Uuid)>>,
    /// The log position up to which the snapshots have been read.
    position: u64,
    /// The fingerprints of the journal's executed proposals at the last update.
    executed: HashSet<u64>,
}

impl Citations {
    /// Catches up with the journal, and with the aggregates that have changed since the last call.
    pub async fn update(&mut self, model: &Model, store: &EventStore) -> Result<(), Refusal> {
        self.compare_with(model);
        // An aggregate that changes meanwhile moves to the end of the log, so read until a page reaches the end.
        let mut has_more = self.position < store.position();
        while has_more {
            let end = store.position();
            let until = end.min(self.position + PAGE_SIZE as u64);
            for (place, head) in store.log().heads_with_proofs(self.position, until).await? {
                self.add(model, place, &head);
            }
            (self.position, has_more) = (until, until < end);
        }
        Ok(())
    }

    fn compare_with(&mut self, model: &Model) {
        let key = self.executed.hasher();
        let mut executed = HashSet::with_hasher(key.clone());
        for group in model.groups.values() {
            let own = group
                .proposals()
                .filter(|one| one.view.status == Status::Executed);
            executed.extend(own.map(|one| fingerprint(key, group, one)));
            let costs = group.paid_costs().iter();
            executed.extend(costs.map(|cost| key.hash_one((group.address(), &cost.reason))));
        }
        if !self.executed.is_subset(&executed) {
            self.position = 0;
        }
        self.executed = executed;
        self.unconfirmed
            .retain(|proof, _| !is_confirmed(model, proof));
    }

    fn add(&mut self, model: &Model, place: usize, head: &Head) {
        for proof in head.proofs.iter().filter(|one| !is_confirmed(model, one)) {
            let cited = self.unconfirmed.entry(proof.clone()).or_default();
            for participant in &head.participants {
                let first = cited.entry(*participant).or_insert((place, head.id));
                *first = (place, head.id).min(*first);
            }
        }
    }
}
