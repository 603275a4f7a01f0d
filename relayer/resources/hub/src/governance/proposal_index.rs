//! Finds a group's proposals by motion or by aggregate, so that a request doesn't scan all of them.

use std::collections::HashMap;

use folkmoot_api::action::Action;
use folkmoot_commons::Motion;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use uuid::Uuid;

use super::content::{cited, linked_hash};
use super::settlement::{SettledCost, short_hash};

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
                let key = short_hash(&hash.to_hex()).to_owned();
                index.by_hash.entry(key).or_default().push(id);
            }
            for cost in SettledCost::all_in(&one.content) {
                index.by_aggregate.entry(cost.id).or_default().push(id);
                index.by_hash.entry(cost.short_hash).or_default().push(id);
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
    pub(crate) fn citing(&self, motion: &Motion) -> &[ProposalId] {
        self.by_hash
            .get(short_hash(&motion.sha256))
            .map_or(&[], Vec::as_slice)
    }
}
