//! Reads groups concurrently, each in its own task, so that a slow group delays no other.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_api::limits::{MAX_BATCHED_QUERIES, MAX_PAGE};
use folkmoot_api::msg::{ProposalView, QueryMsg};
use folkmoot_chain::{ChainError, Lane};
use folkmoot_plan::Proposal;
use folkmoot_protocol::seats::SeatTable;
use folkmoot_rules::{Moment, ProposalId, SeatId};
use tokio::task::{Id, JoinError, JoinSet};
use tracing::warn;

use super::convert;
use super::convert::{GroupFacts, Structure, is_over, may_have_missed_deadline, proposal_of};
use super::events::Touched;
use super::former_seats::FormerSeats;
use super::prefetch;
use crate::context::Context;
use crate::contract::{Contract, Listed, VentureEnd};

/// The most concurrent reads, not counting slow ones.
const MAX_CONCURRENT: usize = 16;
/// The timeout for reading one group. It grows by as much for each [`MAX_CONCURRENT`] other reads, because under a rate
/// limit they all share the node, and would all time out together.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// The parts of a group that are stale.
#[derive(Debug, Clone, Default)]
pub(super) struct Stale {
    /// Whether to read the totals, the links and all unfinished proposals.
    pub everything: bool,
    /// The number of a routine check, which selects the page of seats to read again.
    pub check: Option<u64>,
    /// The parts that events have touched.
    pub touched: Touched,
}

impl Stale {
    pub(super) fn whole() -> Self {
        let mut stale = Self::except_seats();
        stale.touched.seats.all = true;
        stale
    }

    pub(super) fn except_seats() -> Self {
        Self {
            everything: true,
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, other: Self) {
        self.everything |= other.everything;
        self.check = self.check.or(other.check);
        self.touched.structure |= other.touched.structure;
        self.touched.seats.merge(other.touched.seats);
        self.touched.proposals.extend(other.touched.proposals);
    }
}

#[derive(Debug)]
pub(super) struct ReadRequest {
    pub group: String,
    pub stale: Stale,
    /// `None` for the first read.
    pub known: Option<Baseline>,
    /// Query results are from this moment or later.
    pub since: Moment,
}

/// The cached facts that reading a group depends on.
#[derive(Debug, Default)]
pub(super) struct Baseline {
    pub seats: SeatTable,
    pub former: FormerSeats,
    /// The groups that it oversees.
    pub reviewed: Vec<String>,
    /// Its unfinished proposals.
    pub proposals: Vec<ProposalId>,
    /// All proposals up to this one are finished.
    pub finished_through: ProposalId,
}

#[derive(Debug)]
pub(super) struct Found {
    /// Totals, seats and links, if they were read.
    pub structure: Option<Structure>,
    /// `None` stands for a proposal that this release can't read.
    pub proposals: BTreeMap<ProposalId, Option<Proposal>>,
    /// All proposals up to this one are finished.
    pub finished_through: ProposalId,
    /// The parts that couldn't be read, with the first error.
    pub unread: Option<(Stale, ChainError)>,
}

#[derive(Debug)]
pub(super) struct Read {
    pub group: String,
    /// The parts that were requested.
    pub stale: Stale,
    pub found: Result<Found, ChainError>,
}

/// The reads in progress. Dropping the loader aborts them.
#[derive(Default)]
pub(super) struct Loader {
    tasks: JoinSet<Result<Found, ChainError>>,
    groups: BTreeMap<Id, InFlight>,
    /// A read that has finished but hasn't been collected.
    ended: Option<Ended>,
}

type Ended = Result<(Id, Result<Found, ChainError>), JoinError>;

struct InFlight {
    group: String,
    stale: Stale,
    is_slow: bool,
}

impl Loader {
    pub(super) fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Whether a group is being read.
    pub(super) fn is_reading(&self, group: &str) -> bool {
        self.groups.values().any(|one| one.group == group)
    }

    pub(super) fn has_room(&self) -> bool {
        let quick = self.groups.values().filter(|one| !one.is_slow);
        quick.count() < MAX_CONCURRENT
    }

    /// Marks all reads in progress as slow, so that nothing waits for them.
    pub(super) fn mark_slow(&mut self) {
        for one in self.groups.values_mut() {
            one.is_slow = true;
        }
    }

    /// `waiting` is the number of groups whose reads have yet to begin.
    pub(super) fn begin(&mut self, context: &Context, request: ReadRequest, waiting: usize) {
        let rounds = 1 + (self.groups.len() + waiting) / MAX_CONCURRENT;
        let timeout = READ_TIMEOUT.saturating_mul(u32::try_from(rounds).unwrap_or(u32::MAX));
        let (group, stale) = (request.group.clone(), request.stale.clone());
        let context = context.clone();
        let task = async move {
            tokio::select! {
                found = read(&context, request) => found,
                () = context.clock.sleep(timeout) => Err(ChainError::Transport {
                    node: context.client.node_host().to_owned(),
                    reason: format!("it took more than {} s to read the group", timeout.as_secs()),
                }),
            }
        };
        let id = self.tasks.spawn(task).id();
        let in_flight = InFlight {
            group,
            stale,
            is_slow: false,
        };
        self.groups.insert(id, in_flight);
    }

    /// Waits for a read to finish, which [`Self::next`] then returns. Never returns if none is in progress, or one is
    /// already uncollected.
    pub(super) async fn wait_for_one(&mut self) {
        if self.ended.is_some() || self.tasks.is_empty() {
            return std::future::pending().await;
        }
        self.ended = self.tasks.join_next_with_id().await;
    }

    /// Waits for the next read to finish. Returns `None` if only slow reads remain. This is cancel-safe.
    pub(super) async fn next(&mut self) -> Option<Read> {
        let ended = match self.ended.take() {
            Some(ended) => ended,
            None if self.groups.values().all(|one| one.is_slow) => {
                self.tasks.try_join_next_with_id()?
            }
            None => self.tasks.join_next_with_id().await?,
        };
        let (id, found) = match ended {
            Ok(ended) => ended,
            Err(broken) => {
                let error = ChainError::Decode {
                    what: "a group".to_owned(),
                    reason: broken.to_string(),
                };
                (broken.id(), Err(error))
            }
        };
        let InFlight { group, stale, .. } = self.groups.remove(&id)?;
        Some(Read {
            group,
            stale,
            found,
        })
    }
}

async fn read(context: &Context, request: ReadRequest) -> Result<Found, ChainError> {
    let ReadRequest {
        group,
        mut stale,
        known,
        since,
    } = request;
    let is_new = known.is_none();
    // An event may have made a job due. A first read or a routine check can wait.
    let is_urgent = !is_new && (stale.touched.structure || !stale.touched.proposals.is_empty());
    let client = context
        .client
        .in_lane(if is_urgent { Lane::Jobs } else { Lane::Reads });
    let mut known = known.unwrap_or_default();
    stale.everything |= is_new;
    let queries = prefetch::queries(&known, &stale);
    let client = Contract::new(&client, &group).prefetch(queries).await?;
    let contract = Contract::new(&client, &group);
    let mut wanted = stale.touched.proposals;
    let mut structure = None;
    if stale.everything || stale.touched.structure {
        if let Some(check) = stale.check {
            check_seats(contract, &mut known.seats, check).await?;
        }
        let seats = known.seats.clone();
        let changes = &stale.touched.seats;
        let mut fresh = convert::structure(contract, since.height.0, seats, changes).await?;
        if fresh.is_joint {
            fresh.venture_end = VentureEnd::read(&client, &group).await?;
        }
        known.seats.clone_from(&fresh.seats);
        known.reviewed.clone_from(&fresh.reviewed);
        wanted.extend(&known.proposals);
        structure = Some(fresh);
    }
    let mut list = List::after(known.finished_through);
    let mut unread = None;
    if stale.everything {
        let newest = structure.as_ref().map(|fresh| fresh.roster.newest);
        let listed = list.read(contract, newest, &known.reviewed, since).await;
        unread = listed.err().map(|error| (Stale::except_seats(), error));
    }
    list.open.append(&mut list.overdue);
    wanted.extend(list.open.keys().chain(&list.vetoes));
    if unread.is_none() {
        list.add_in_batches(contract, &wanted).await;
    }
    let mut found = Found {
        structure,
        proposals: list.newer.iter().map(|newer| (*newer, None)).collect(),
        finished_through: list.finished_through,
        unread,
    };
    let group_facts = GroupFacts {
        seats: &known.seats,
        former: &known.former,
        is_house: !known.reviewed.is_empty(),
        since,
    };
    found
        .read_all(contract, wanted, list.open, group_facts)
        .await;
    Ok(found)
}

/// Reads one page of a large group's seats again. Successive checks go through all pages.
async fn check_seats(
    contract: Contract<'_>,
    seats: &mut SeatTable,
    check: u64,
) -> Result<(), ChainError> {
    let last = seats.last().unwrap_or_default().0;
    // A smaller group's seats are all read with each change.
    if last >= MAX_PAGE {
        let page = u32::try_from(check % u64::from(last.div_ceil(MAX_PAGE))).unwrap_or_default();
        let after = Some(SeatId(page * MAX_PAGE));
        for seat in contract.seats_after(after, MAX_PAGE as usize).await? {
            seats.put(seat);
        }
    }
    Ok(())
}

/// A group's proposals, starting at the first that may be unfinished.
struct List {
    finished_through: ProposalId,
    open: BTreeMap<ProposalId, ProposalView>,
    /// Finished proposals with a job that may have missed its deadline.
    overdue: BTreeMap<ProposalId, ProposalView>,
    newer: BTreeSet<ProposalId>,
    /// An oversight group's proposals that may be holding up another group's decision.
    vetoes: BTreeSet<ProposalId>,
}

impl List {
    const fn after(finished_through: ProposalId) -> Self {
        Self {
            finished_through,
            open: BTreeMap::new(),
            overdue: BTreeMap::new(),
            newer: BTreeSet::new(),
            vetoes: BTreeSet::new(),
        }
    }

    /// Lists proposals up to the newest, and the open vetoes concerning overseen groups.
    async fn read(
        &mut self,
        contract: Contract<'_>,
        newest: Option<ProposalId>,
        reviewed: &[String],
        since: Moment,
    ) -> Result<(), ChainError> {
        let listed = if newest > Some(self.finished_through) {
            contract.proposals(self.finished_through).await?
        } else {
            Vec::new()
        };
        for listed in listed {
            let number = listed.proposal();
            match listed {
                Listed::Known(view) => {
                    let proposal = proposal_of(&view, since.height.0, since.at);
                    if !is_over(&proposal, since.at) {
                        self.open.insert(number, *view);
                    } else if may_have_missed_deadline(&view, &proposal) {
                        self.overdue.insert(number, *view);
                    }
                }
                Listed::Newer(_) => {
                    warn!(group = contract.address(), proposal = %number, "skipping a proposal that needs a newer version of Folkmoot");
                    self.newer.insert(number);
                }
            }
            if self.open.is_empty() && self.newer.is_empty() {
                self.finished_through = number;
            }
        }
        for group in reviewed {
            self.vetoes.extend(contract.vetoes_about(group).await?);
        }
        Ok(())
    }

    /// Adds the `wanted` proposals that aren't listed yet. If a batch fails, as it does on a contract before 0.5.0, the
    /// rest are left to single queries, which also report any error.
    async fn add_in_batches(&mut self, contract: Contract<'_>, wanted: &BTreeSet<ProposalId>) {
        let mut missing: Vec<ProposalId> = wanted.iter().copied().collect();
        missing.retain(|number| !self.open.contains_key(number) && !self.newer.contains(number));
        if missing.len() < 2 {
            return;
        }
        for chunk in missing.chunks(MAX_BATCHED_QUERIES) {
            let queries = chunk
                .iter()
                .map(|&proposal| QueryMsg::ProposalView { proposal });
            let batch = QueryMsg::Batch {
                queries: queries.collect(),
            };
            let answer: Result<Vec<ProposalView>, _> =
                contract.client().smart(contract.address(), &batch).await;
            let Ok(views) = answer else {
                return;
            };
            self.open
                .extend(views.into_iter().map(|view| (view.proposal, view)));
        }
    }
}

impl Found {
    /// Reads proposals, reusing their list entries. An unreadable proposal doesn't stop the others from being read.
    async fn read_all(
        &mut self,
        contract: Contract<'_>,
        wanted: BTreeSet<ProposalId>,
        mut listed: BTreeMap<ProposalId, ProposalView>,
        group_facts: GroupFacts<'_>,
    ) {
        let is_node_error = |error: &ChainError| !error.is_contract_error();
        // Once the node has failed, send it no more queries.
        let mut is_gone = matches!(&self.unread, Some((_, error)) if is_node_error(error));
        for number in wanted {
            if self.proposals.contains_key(&number) {
                continue;
            }
            let view = listed.remove(&number);
            let error = if is_gone {
                None
            } else {
                match read_proposal(contract, number, view, group_facts).await {
                    Ok(found) => {
                        self.proposals.insert(number, found);
                        continue;
                    }
                    Err(error) => Some(error),
                }
            };
            is_gone |= error.as_ref().is_some_and(is_node_error);
            if let Some(error) = error
                && self.unread.is_none()
            {
                self.unread = Some((Stale::default(), error));
            }
            if let Some((stale, _)) = &mut self.unread {
                stale.touched.proposals.insert(number);
            }
        }
    }
}

/// Reads a proposal. Returns `None` if it is of a kind that this release doesn't know.
pub(super) async fn read_proposal(
    contract: Contract<'_>,
    proposal: ProposalId,
    listed: Option<ProposalView>,
    group_facts: GroupFacts<'_>,
) -> Result<Option<Proposal>, ChainError> {
    match convert::proposal(contract, proposal, listed, group_facts).await {
        // Nothing is planned for this proposal, and the others continue.
        Err(error @ ChainError::Decode { .. }) => {
            // Fail instead if the whole group is unreadable.
            contract.group().await?;
            warn!(group = contract.address(), %proposal, %error, "skipping an unreadable proposal");
            Ok(None)
        }
        found => found.map(Some),
    }
}
