//! Finds a group's proposals by motion or by aggregate, so that a request doesn't scan all of them.

use std::collections::HashMap;

use folkmoot_api::action::Action;
use folkmoot_commons::Motion;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use uuid::Uuid;

use super::content::{cited, linked_hash};

#[derive(Default)]
pub(super) struct ProposalIndex {
    by_hash: HashMap<String, Vec<ProposalId>>,
    by_aggregate: HashMap<Uuid, Vec<ProposalId>>,
    /// Mirrors have no content of their own to index.
    pub mirrors: Vec<ProposalId>,
}

impl ProposalIndex {
    pub fn of(group: &Group) -> Self {
        let mut index = Self::default();
        for one in group.proposals() {
            let id = one.view.proposal;
            let documents = one
                .content
                .actions
                .iter()
                .filter_map(|action| match action {
                    Action::AdoptDocument(document) => Some(&document.sha256),
                    _ => None,
                });
            for hash in documents.chain(linked_hash(&one.content)) {
                index.by_hash.entry(hash.to_hex()).or_default().push(id);
            }
            if let Some((about, _)) = cited(&one.content) {
                index.by_aggregate.entry(about).or_default().push(id);
            }
            index.mirrors.extend(one.mirrors().map(|_| id));
        }
        index
    }

    /// Returns the proposals that cite an aggregate, oldest first.
    pub fn about(&self, aggregate: Uuid) -> &[ProposalId] {
        self.by_aggregate.get(&aggregate).map_or(&[], Vec::as_slice)
    }

    /// Returns the proposals that adopt or link to a motion's terms. They don't necessarily fulfil it.
    pub fn citing(&self, motion: &Motion) -> &[ProposalId] {
        self.by_hash.get(&motion.sha256).map_or(&[], Vec::as_slice)
    }
}
