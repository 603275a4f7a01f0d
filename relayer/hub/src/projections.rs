//! The tables of the ICN document, for reports in SQL. The server itself reads none of them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use folkmoot_commons::{Aggregate, Body, Event, Fact, Kind, Refusal, Status, ValueFlows};
use folkmoot_journal::Proposal;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::bulk::Bulk;
use crate::database::{DatabaseError, Service, Type, readers};
use crate::{Entry, Hub, proposal_id};

const BOOKMARK: &str = "projections";
/// How long a page waits at most for the writer to have nothing to do.
const GIVING_WAY: Duration = Duration::from_secs(1);
const ECONOMIC_EVENTS: [(&str, Type); 10] = [
    ("id", Type::Uuid),
    ("event_type", Type::Text),
    ("aggregate_id", Type::Uuid),
    ("initiator_id", Type::Uuid),
    ("participants", Type::Json),
    ("event_data", Type::Json),
    ("governance_status", Type::Text),
    ("governance_metadata", Type::Json),
    ("created_at", Type::Timestamp),
    ("readers", Type::Text),
];

/// What the tables have.
#[derive(Default)]
pub(crate) struct Projected {
    position: Option<u64>,
    /// Whether what was erased is gone from the disk too. After a start nobody knows.
    is_scrubbed: bool,
    /// The chain's height, the journal's position and the number of cooperatives.
    moment: (u64, u64, usize),
    proposals: BTreeMap<Uuid, Arc<Proposal>>,
}

impl Hub {
    /// Brings the tables up to date.
    pub(crate) async fn project(&self) -> Result<(), Refusal> {
        let (mut done, end) = (self.projected.lock().await, self.position());
        let mut position = match done.position {
            Some(position) => position,
            None => self.database.bookmark(BOOKMARK).await?,
        };
        self.metrics.events.set(end.cast_signed());
        loop {
            done.position = Some(position);
            self.metrics
                .projection_lag
                .set(self.position().saturating_sub(position).cast_signed());
            if position >= end {
                done.is_scrubbed = done.is_scrubbed || self.database.scrub().await?;
                return Ok(self.project_proposals(&mut done).await?);
            }
            // members wait for their commands, and nobody for these tables
            tokio::select! {
                () = self.book.idle() => {}
                () = self.clock.sleep(GIVING_WAY) => {}
            }
            position = self.project_page(&mut done, position, end).await?;
        }
    }

    async fn project_page(
        &self,
        done: &mut Projected,
        after: u64,
        end: u64,
    ) -> Result<u64, Refusal> {
        // no further than the state has come
        let page: Vec<_> = self
            .database
            .page(after)
            .await?
            .into_iter()
            .filter(|entry| entry.position <= end)
            .collect();
        let last = page.last().ok_or(DatabaseError::Shortened(end))?.position;
        let mut events = Bulk::replacing("economic_events", ECONOMIC_EVENTS);
        let mut touched = BTreeSet::new();
        for entry in page {
            let event = entry.event()?;
            done.is_scrubbed &= !matches!(event.fact, Fact::MemberErased(_));
            touched.insert(event.aggregate_id);
            add_economic(&mut events, &entry, &event)?;
        }
        let has_table = |one: &&Aggregate| {
            matches!(
                one.kind(),
                Kind::Cooperative | Kind::Member | Kind::Resource
            )
        };
        let touched: Vec<Aggregate> = self.read(|state| {
            touched
                .iter()
                .filter_map(|id| state.get(*id))
                .filter(has_table)
                .cloned()
                .collect()
        });
        // by name, cooperatives come before what refers to them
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
        let mut writing = self.database.write(Service::Projections).await?;
        for (table, rows) in tables {
            writing.upsert(table, &rows).await?;
        }
        writing.insert(events).await?;
        for one in touched
            .iter()
            .filter(|one| one.head.status == Status::Withdrawn)
        {
            writing.delete("shared_resources", one.head.id).await?;
        }
        writing.commit().await?;
        Ok(last)
    }

    async fn row_of(&self, one: &Aggregate) -> Result<Option<(&'static str, Value)>, Refusal> {
        let head = &one.head;
        let (table, mut row) = match &one.body {
            Body::Cooperative(cooperative) => (
                "cooperatives",
                columns(
                    &cooperative.registration,
                    "legal_name domain governance_model",
                ),
            ),
            Body::Member(member) => {
                let personal = self.opened(one).await?;
                (
                    "members",
                    json!({ "member_id": head.title, "home_cooperative_id": head.home, "email": personal.email, "roles": member.roles, "skills": personal.skills }),
                )
            }
            Body::Resource(resource) => {
                let mut row = columns(
                    resource,
                    "name resource_type description location availability_schedule access_model cost_model requirements",
                );
                row["owner_cooperative_id"] = json!(head.home);
                ("shared_resources", row)
            }
            _ => return Ok(None),
        };
        row["id"] = json!(head.id);
        row["created_at"] = json!(head.created_at);
        row["readers"] = json!(readers(head.public, &head.participants));
        Ok(Some((table, row)))
    }

    /// From the journal, which shares a proposal between its models until that changes.
    async fn project_proposals(&self, done: &mut Projected) -> Result<(), DatabaseError> {
        let model = self.model();
        let moment = (
            model.now.height.0,
            model.position,
            self.read(|state| state.cooperatives().count()),
        );
        if moment == done.moment {
            return Ok(());
        }
        let (mut all, mut proposals, mut votes) = (BTreeMap::new(), Vec::new(), Vec::new());
        // a new cooperative gives ids to voters who had none
        let is_kept = |id: &Uuid, one: &Arc<Proposal>| {
            moment.2 == done.moment.2
                && done
                    .proposals
                    .get(id)
                    .is_some_and(|kept| Arc::ptr_eq(kept, one))
        };
        for group in model
            .groups
            .values()
            .filter(|group| self.is_of_the_network(group.address()))
        {
            for (number, one) in &group.state.proposals {
                let id = proposal_id(group.address(), number.0);
                all.insert(id, Arc::clone(one));
                if is_kept(&id, one) {
                    continue;
                }
                let results = self.results_of(group, one);
                let mut row = columns(
                    &results,
                    "id title description initiator_id related_event_id voting_rules status deadline created_at",
                );
                (row["stakeholders"], row["readers"]) = (
                    json!(self.cooperative_of(group.address()).as_slice()),
                    json!("*"),
                );
                proposals.push(row);
                votes.extend(results.votes.iter().map(|vote| {
                    let mut row = columns(vote, "voter_id vote_type reasoning vote_weight cast_at");
                    (row["id"], row["proposal_id"], row["readers"]) = (
                        json!(Uuid::new_v5(&id, &vote.seat.to_be_bytes())),
                        json!(id),
                        json!("*"),
                    );
                    row
                }));
            }
        }
        let stale: BTreeSet<Uuid> = all
            .keys()
            .chain(done.proposals.keys())
            .copied()
            .filter(|id| !all.get(id).is_some_and(|one| is_kept(id, one)))
            .collect();
        if !stale.is_empty() {
            let mut writing = self.database.write(Service::Projections).await?;
            for id in stale {
                writing.delete("proposals", id).await?;
            }
            writing.upsert("proposals", &proposals).await?;
            writing.upsert("votes", &votes).await?;
            writing.commit().await?;
        }
        (done.moment, done.proposals) = (moment, all);
        Ok(())
    }
}

/// The fields of these names.
fn columns(of: &impl serde::Serialize, names: &str) -> Value {
    let mut all = json!(of);
    names
        .split(' ')
        .map(|name| (name, all[name].take()))
        .collect()
}

/// Adds an event's row, unless it is about an agent or a resource. Its JSON is copied from the log as it stands.
fn add_economic(rows: &mut Bulk<10>, entry: &Entry, event: &Event) -> Result<(), DatabaseError> {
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
    let parts: Parts<'_> = serde_json::from_str(&entry.body)?;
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
