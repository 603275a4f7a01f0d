//! Reads governance events from the journal, for every interface and for the topics.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_commons::wire::{
    EventQuery, GovernanceEvent, GovernanceEvents, LoggedGovernanceEvent, page_size,
};
use folkmoot_commons::{Caller, Permission, Refusal, Rule, ensure};
use folkmoot_detail::detail;
use folkmoot_journal::{Model, Store};
use uuid::Uuid;

use super::content::cited;
use super::proposals::proposal_id;
use crate::chain::ChainReader;
use crate::database::DatabaseError;
use crate::event_store::Entry;
use crate::relayer::Relayer;
use crate::time::utc;

/// Journal entries that are read at once.
const BATCH: u32 = 500;
/// The most batches that one request searches. The journal has no index by type.
const MAX_BATCHES: usize = 20;

const OUTCOMES: [&str; 2] = ["consensus_reached", "proposal_rejected"];

pub(crate) struct GovernanceLog {
    chain: Arc<ChainReader>,
    journal: Arc<dyn Store>,
    relayer: Arc<dyn Relayer>,
}

impl GovernanceLog {
    pub fn new(
        chain: &Arc<ChainReader>,
        journal: &Arc<dyn Store>,
        relayer: &Arc<dyn Relayer>,
    ) -> Self {
        Self {
            chain: Arc::clone(chain),
            journal: Arc::clone(journal),
            relayer: Arc::clone(relayer),
        }
    }

    /// Returns a page of the governance events of the network's groups.
    ///
    /// `aggregate_id` selects a proposal, or all proposals about an aggregate. Of a group that the caller may not
    /// read, they get only the outcomes of the proposals about the aggregate that they name.
    pub async fn events(
        &self,
        caller: &Caller,
        query: &EventQuery,
    ) -> Result<GovernanceEvents, Refusal> {
        Ok(self.search(caller, query).await?.0)
    }

    /// Returns a page, and the groups whose matching events were omitted because they aren't known as members.
    async fn search(
        &self,
        caller: &Caller,
        query: &EventQuery,
    ) -> Result<(GovernanceEvents, BTreeSet<String>), Refusal> {
        caller.needs(Permission::Read)?;
        let wanted = query.event_type.as_deref();
        ensure!(
            wanted.is_none() || GovernanceEvent::is_selected_by(wanted),
            Invalid,
            "type-unknown",
            name = format!("{:?}", wanted.unwrap_or_default()),
            known = GovernanceEvent::TYPES.join(", ")
        );
        let wanted = wanted.filter(|name| *name != GovernanceEvent::ANY_TYPE);
        let matches = |event: &GovernanceEvent| {
            let is_about = |id| id == event.aggregate_id || Some(id) == event.related_aggregate_id;
            wanted.is_none_or(|name| name == event.event_type)
                && query.aggregate_id.is_none_or(is_about)
        };
        let (model, limit) = (self.chain.model_with_network()?, page_size(query.limit));
        let (mut items, mut after) = (Vec::new(), query.after.unwrap_or(0));
        let mut omitted = BTreeSet::new();
        let mut readable = BTreeMap::new();
        let mut is_shown = |event: &GovernanceEvent| {
            let may_read = || self.relayer.may_read(&caller.wallet, &event.group);
            let is_named =
                query.aggregate_id.is_some() && query.aggregate_id == event.related_aggregate_id;
            *readable.entry(event.group.clone()).or_insert_with(may_read)
                || (is_named && OUTCOMES.contains(&event.event_type.as_str()))
        };
        for _ in 0..MAX_BATCHES {
            if items.len() > limit || after >= model.position {
                break;
            }
            let (batch, end) = self.read_batch(&model, after).await?;
            for one in batch.into_iter().filter(|one| matches(&one.event)) {
                if self.chain.is_in_network(&one.event.group) {
                    items.extend(is_shown(&one.event).then_some(one));
                } else {
                    omitted.insert(one.event.group);
                }
            }
            after = end;
        }
        if items.len() > limit {
            items.truncate(limit);
            after = items.last().map_or(after, |last| last.position);
        }
        let next = (after < model.position).then_some(after);
        Ok((GovernanceEvents { items, next }, omitted))
    }

    /// Returns a page in the form that streams send, and the position up to which the journal was searched.
    ///
    /// A stream never goes back, so this fails in the same case as [`Self::after`].
    pub async fn entries(
        &self,
        caller: &Caller,
        query: &EventQuery,
    ) -> Result<(Vec<Entry>, Option<u64>), Refusal> {
        let (page, omitted) = self.search(caller, query).await?;
        self.check_not_members(omitted).await?;
        let entry = |one: LoggedGovernanceEvent| {
            Ok(Entry {
                position: one.position,
                id: one.event.event_id.to_string(),
                body: serde_json::to_string(&one.event)?,
                event_type: one.event.event_type,
                hash: one.hash,
            })
        };
        let entries: Result<_, DatabaseError> = page.items.into_iter().map(entry).collect();
        Ok((entries?, page.next))
    }

    /// Returns the next governance events to publish, and the position up to which the journal was searched.
    ///
    /// A publisher never goes back, so this fails rather than omit the events of a group that the journal doesn't know
    /// as a member yet.
    pub async fn after(&self, position: u64) -> Result<(Vec<LoggedGovernanceEvent>, u64), Refusal> {
        let model = self.chain.model_with_network()?;
        let (batch, end) = self.read_batch(&model, position).await?;
        let (events, others): (Vec<_>, Vec<_>) = batch
            .into_iter()
            .partition(|one| self.chain.is_in_network(&one.event.group));
        let omitted = others.into_iter().map(|one| one.event.group).collect();
        self.check_not_members(omitted).await?;
        Ok((events, end))
    }

    /// Fails if the chain, which may be ahead of the journal, gives any of these groups a seat in the network.
    async fn check_not_members(&self, groups: BTreeSet<String>) -> Result<(), Refusal> {
        for group in groups {
            ensure!(
                self.chain.network_seat(&group).await?.is_none(),
                Unavailable,
                "joining-not-read",
                group
            );
        }
        Ok(())
    }

    /// The governance events of all groups in one batch, and the batch's last position. Stops where the model does.
    async fn read_batch(
        &self,
        model: &Model,
        after: u64,
    ) -> Result<(Vec<LoggedGovernanceEvent>, u64), Refusal> {
        let unreadable = |error: &dyn std::fmt::Display| {
            tracing::warn!(%error, "the journal can't be read");
            Rule::Unavailable.because(detail!("journal-unreadable"))
        };
        let entries = self.journal.entries(after, BATCH).await;
        let entries = entries.map_err(|error| unreadable(&error))?;
        let (mut events, mut end) = (Vec::new(), after);
        for entry in entries.iter().filter(|one| one.position <= model.position) {
            let event = entry.event().map_err(|error| unreadable(&error))?;
            events.extend(translate(model, event).map(|event| LoggedGovernanceEvent {
                position: entry.position,
                hash: hex::encode(entry.hash),
                event,
            }));
            end = entry.position;
        }
        ensure!(
            end > after || after >= model.position,
            Unavailable,
            "journal-shortened",
            event = model.position
        );
        Ok((events, end))
    }
}

fn translate(model: &Model, event: folkmoot_journal::Event) -> Option<GovernanceEvent> {
    if !GovernanceEvent::TYPES.contains(&event.name.as_str()) {
        return None;
    }
    let number = event.proposal()?;
    let related = model.group(&event.stream).and_then(|group| {
        let (_, original) = model.original(group, group.proposal(number)?)?;
        cited(&original.content)
    });
    Some(GovernanceEvent {
        event_id: Uuid::new_v5(&Uuid::NAMESPACE_URL, event.key.as_bytes()),
        event_type: event.name,
        aggregate_id: proposal_id(&event.stream, number.0),
        related_aggregate_id: related.map(|(id, _)| id),
        timestamp: utc(event.at),
        group: event.stream,
        data: event.data,
    })
}
