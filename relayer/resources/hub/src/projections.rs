//! Maintains the SQL tables that operators use for reports. The server itself never reads them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::wire::Vote;
use folkmoot_commons::{Aggregate, Body, Event, Fact, Kind, Refusal, State, Status, ValueFlows};
use folkmoot_journal::{Group, Proposal};
use prometheus_client::metrics::gauge::Gauge;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::sync::Mutex;
use uuid::Uuid;

use crate::chain::ChainReader;
use crate::database::{BulkInsert, ColumnType, DatabaseError, Service, readers};
use crate::event_store::{Entry, EventStore};
use crate::governance::{Proposals, proposal_id};
use crate::identity::Members;
use crate::metrics::Metrics;

const BOOKMARK: &str = "projections";
/// The longest that projecting a page waits for the writer to become idle.
const MAX_YIELD: Duration = Duration::from_secs(1);
const ECONOMIC_EVENTS: [(&str, ColumnType); 10] = [
    ("id", ColumnType::Uuid),
    ("event_type", ColumnType::Text),
    ("aggregate_id", ColumnType::Uuid),
    ("initiator_id", ColumnType::Uuid),
    ("participants", ColumnType::Json),
    ("event_data", ColumnType::Json),
    ("governance_status", ColumnType::Text),
    ("governance_metadata", ColumnType::Json),
    ("created_at", ColumnType::Timestamp),
    ("readers", ColumnType::Text),
];

/// How far the tables are up to date.
#[derive(Default)]
struct Progress {
    position: Option<u64>,
    /// Whether erased data is gone from the disk too. This is unknown at startup, so it starts as false.
    is_scrubbed: bool,
    /// The number of cooperatives, and the groups, that the proposals and votes reflect.
    cooperatives: usize,
    groups: BTreeMap<String, Arc<Group>>,
}

pub(crate) struct Projector {
    progress: Mutex<Progress>,
    events: Gauge,
    projection_lag: Gauge,
    chain: Arc<ChainReader>,
    store: Arc<EventStore>,
    proposals: Arc<Proposals>,
    members: Arc<Members>,
    clock: Arc<dyn Clock>,
}

impl Projector {
    pub fn new(
        metrics: &Metrics,
        chain: &Arc<ChainReader>,
        store: &Arc<EventStore>,
        proposals: &Arc<Proposals>,
        members: &Arc<Members>,
        clock: &Arc<dyn Clock>,
    ) -> Self {
        Self {
            progress: Mutex::default(),
            events: metrics.events.clone(),
            projection_lag: metrics.projection_lag.clone(),
            chain: Arc::clone(chain),
            store: Arc::clone(store),
            proposals: Arc::clone(proposals),
            members: Arc::clone(members),
            clock: Arc::clone(clock),
        }
    }

    /// Brings the tables up to date.
    pub async fn project(&self) -> Result<(), Refusal> {
        let (mut progress, end) = (self.progress.lock().await, self.store.position());
        let mut position = match progress.position {
            Some(position) => position,
            None => self.store.database().bookmark(BOOKMARK).await?,
        };
        self.events.set(end.cast_signed());
        loop {
            progress.position = Some(position);
            self.projection_lag
                .set(self.store.position().saturating_sub(position).cast_signed());
            if position >= end {
                progress.is_scrubbed =
                    progress.is_scrubbed || self.store.database().scrub().await?;
                return Ok(self.project_proposals(&mut progress).await?);
            }
            // Yield to the writer, because members wait for their commands and nobody waits for these tables.
            tokio::select! {
                () = self.store.idle() => {}
                () = self.clock.sleep(MAX_YIELD) => {}
            }
            position = self.project_page(&mut progress, position, end).await?;
        }
    }

    async fn project_page(
        &self,
        progress: &mut Progress,
        after: u64,
        end: u64,
    ) -> Result<u64, Refusal> {
        // Don't run ahead of the in-memory state.
        let page: Vec<_> = self
            .store
            .log()
            .page(after)
            .await?
            .into_iter()
            .filter(|entry| entry.position <= end)
            .collect();
        let last = page.last().ok_or(DatabaseError::Shortened(end))?.position;
        let mut events = BulkInsert::replacing("economic_events", ECONOMIC_EVENTS);
        let mut touched = BTreeSet::new();
        for entry in page {
            let event = entry.event()?;
            progress.is_scrubbed &= !matches!(event.fact, Fact::MemberErased(_));
            if may_change_a_row(&event) {
                touched.insert(event.aggregate_id);
            }
            add_economic(&mut events, &entry, &event)?;
        }
        let touched = self
            .store
            .try_read(|state| Ok(with_rows(state, &touched)))?;
        // Tables are written in name order, which puts cooperatives before the rows that refer to them.
        let mut tables: BTreeMap<&'static str, Vec<Value>> = BTreeMap::new();
        for one in touched
            .iter()
            .filter(|one| one.head.status == Status::Active)
        {
            if let Some((table, row)) = self.row_of(one).await? {
                tables.entry(table).or_default().push(row);
            }
        }
        tables.insert(
            "bookmarks",
            vec![json!({ "id": BOOKMARK, "body": last.to_string() })],
        );
        let database = self.store.database();
        let mut transaction = database.begin_write(Service::Projections).await?;
        for (table, rows) in tables {
            transaction.upsert(table, &rows).await?;
        }
        transaction.insert(events).await?;
        for one in touched
            .iter()
            .filter(|one| one.head.status == Status::Withdrawn)
        {
            transaction.delete("shared_resources", one.head.id).await?;
        }
        transaction.commit().await?;
        Ok(last)
    }

    async fn row_of(&self, one: &Aggregate) -> Result<Option<(&'static str, Value)>, Refusal> {
        let head = &one.head;
        let (table, mut row) = match &one.body {
            Body::Cooperative(cooperative) => (
                "cooperatives",
                json!({
                    "legal_name": cooperative.registration.legal_name,
                    "domain": cooperative.registration.domain,
                    "governance_model": cooperative.registration.governance_model,
                }),
            ),
            Body::Member(member) => {
                let personal = self.members.decrypt_profile(one).await?;
                (
                    "members",
                    json!({ "member_id": head.title, "home_cooperative_id": head.home, "email": personal.email, "roles": member.roles, "skills": personal.skills }),
                )
            }
            Body::Resource(resource) => (
                "shared_resources",
                json!({
                    "name": resource.name,
                    "resource_type": resource.resource_type,
                    "description": resource.description,
                    "location": resource.location,
                    "availability_schedule": resource.availability_schedule,
                    "access_model": resource.access_model,
                    "cost_model": resource.cost_model,
                    "requirements": resource.requirements,
                    "owner_cooperative_id": head.home,
                }),
            ),
            _ => return Ok(None),
        };
        row["id"] = json!(head.id);
        row["created_at"] = json!(head.created_at);
        row["readers"] = json!(readers(head.public, &head.participants));
        Ok(Some((table, row)))
    }

    /// Updates the proposals and votes. The journal keeps the same `Arc` for a group or proposal until it changes.
    async fn project_proposals(&self, progress: &mut Progress) -> Result<(), DatabaseError> {
        let model = self.chain.model();
        let mut groups = model.groups.clone();
        groups.retain(|address, _| self.chain.is_in_network(address));
        let cooperatives = self.store.read(|state| state.cooperatives().count());
        // A new cooperative gives its voters ids, so all rows must be rewritten.
        let is_valid = cooperatives == progress.cooperatives;
        let mut stale = BTreeSet::new();
        for (group, number, _) in differing(&progress.groups, &groups, is_valid) {
            stale.insert(proposal_id(group.address(), number));
        }
        let (mut proposals, mut votes) = (Vec::new(), Vec::new());
        for (group, number, one) in differing(&groups, &progress.groups, is_valid) {
            let id = proposal_id(group.address(), number);
            stale.insert(id);
            let results =
                (self.store).unless_archive_fails(|| self.proposals.results_of(group, one))?;
            proposals.push(json!({
                "id": results.id,
                "title": results.title,
                "description": results.description,
                "initiator_id": results.initiator_id,
                "related_event_id": results.related_event_id,
                "voting_rules": results.voting_rules,
                "status": results.status,
                "deadline": results.deadline,
                "created_at": results.created_at,
                "stakeholders": self.store.cooperative_of(group.address()).as_slice(),
                "readers": "*",
            }));
            votes.extend(results.votes.iter().map(|vote| vote_row(id, vote)));
        }
        if !stale.is_empty() {
            let database = self.store.database();
            let mut transaction = database.begin_write(Service::Projections).await?;
            for id in stale {
                transaction.delete("proposals", id).await?;
            }
            transaction.upsert("proposals", &proposals).await?;
            transaction.upsert("votes", &votes).await?;
            transaction.commit().await?;
        }
        (progress.cooperatives, progress.groups) = (cooperatives, groups);
        Ok(())
    }
}

/// Whether an event may be about an aggregate that has a table, as far as the event alone shows.
fn may_change_a_row(event: &Event) -> bool {
    event.version > 1
        || matches!(
            event.fact,
            Fact::CooperativeProposed(_) | Fact::MemberRegistered(_) | Fact::ResourceRegistered(_)
        )
}

/// Returns those of the aggregates whose kind has a table, in the order of their ids.
fn with_rows(state: &State, ids: &BTreeSet<Uuid>) -> Vec<Aggregate> {
    let mut all = state.read_uncached(ids.iter().copied());
    all.retain(|one| {
        matches!(
            one.kind(),
            Kind::Cooperative | Kind::Member | Kind::Resource
        )
    });
    all.sort_unstable_by_key(|one| one.head.id);
    all
}

/// Returns the proposals of `groups` that `others` lacks or has in another version, each with its group and number. Returns
/// them all unless `compares` is set.
fn differing<'g>(
    groups: &'g BTreeMap<String, Arc<Group>>,
    others: &BTreeMap<String, Arc<Group>>,
    compares: bool,
) -> Vec<(&'g Arc<Group>, u64, &'g Arc<Proposal>)> {
    let mut found = Vec::new();
    for (address, group) in groups {
        let other = others.get(address).filter(|_| compares);
        if other.is_some_and(|other| Arc::ptr_eq(other, group)) {
            continue;
        }
        for (number, one) in &group.state.proposals {
            let kept = other.and_then(|other| other.state.proposals.get(number));
            if !kept.is_some_and(|kept| Arc::ptr_eq(kept, one)) {
                found.push((group, number.0, one));
            }
        }
    }
    found
}

fn vote_row(proposal: Uuid, vote: &Vote) -> Value {
    json!({
        "voter_id": vote.voter_id,
        "vote_type": vote.vote_type,
        "reasoning": vote.reasoning,
        "vote_weight": vote.vote_weight,
        "cast_at": vote.cast_at,
        "id": Uuid::new_v5(&proposal, &vote.seat.to_be_bytes()),
        "proposal_id": proposal,
        "readers": "*",
    })
}

/// Adds an event's row, unless it is about an agent or a resource. Its JSON is copied from the log verbatim.
fn add_economic(
    rows: &mut BulkInsert<10>,
    entry: &Entry,
    event: &Event,
) -> Result<(), DatabaseError> {
    #[derive(serde::Deserialize)]
    struct Parts<'a> {
        timestamp: &'a str,
        data: &'a RawValue,
        participants: &'a RawValue,
        governance_approval: &'a RawValue,
    }
    let status = match (event.valueflows, event.unproven()) {
        (ValueFlows::Agent | ValueFlows::Resource, _) => return Ok(()),
        (_, None) => "approved",
        _ if event.participants.len() > 1 => "pending",
        _ => "not_required",
    };
    let parts: Parts<'_> = serde_json::from_slice(entry.body.as_bytes())?;
    let member = event.initiator.member.map(|id| id.to_string());
    rows.push([
        &entry.id,
        &entry.event_type,
        &event.aggregate_id,
        &member.unwrap_or_default(),
        &parts.participants,
        &parts.data,
        &status,
        &parts.governance_approval,
        &parts.timestamp,
        &readers(event.public, &event.participants),
    ]);
    Ok(())
}
