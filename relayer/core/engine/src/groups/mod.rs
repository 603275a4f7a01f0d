//! The cache of the followed groups' state, and which parts of it are stale.

mod ballots;
mod cached;
mod changes;
pub(crate) mod convert;
mod events;
mod failed_reads;
mod former_seats;
mod loader;
mod overdue;
mod persistence;
mod prefetch;
mod served;
mod ventures;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_chain::ChainError;
use folkmoot_plan::{Group, JobTracker, Proposal, View};
use folkmoot_protocol::seats::SeatTable;
use folkmoot_rules::{Moment, ProposalId, SeatId};
use folkmoot_store::Ballot;
use serde::{Deserialize, Serialize};
use tracing::info;

use crate::context::Context;
use crate::contract::{Contract, VentureEnd};
use crate::jobs::{JobError, Reason};
pub(crate) use ballots::pending_ballots;
pub(crate) use changes::CacheChanges;
use changes::SaveState;
use convert::GroupFacts;
use events::Touched;
pub(crate) use events::touched;
use failed_reads::{FailedReads, ReadKey};
use former_seats::FormerSeats;
use loader::{Found, Loader, Read, ReadRequest, Stale};

/// The most groups to follow. Each is read in full at startup.
const MAX_FOLLOWED: usize = 2_000;
/// Each group is reloaded once in this many blocks, or less often if there are many groups.
const RELOAD_PERIOD: usize = 100;
/// At most one block in this many triggers a reload, so an idle block costs few requests however many groups there are.
const RELOAD_SPACING: usize = 3;
/// How long planning waits for reads in progress before it continues with cached state.
const TIME_SLICE: Duration = Duration::from_secs(1);

/// The followed groups' state, as the planner needs it.
#[derive(Default)]
pub(crate) struct GroupCache {
    followed: BTreeSet<String>,
    groups: BTreeMap<String, CachedGroup>,
    stale: BTreeMap<String, Stale>,
    loader: Loader,
    ballots: BTreeSet<(String, ProposalId)>,
    /// Proposals with pending ballots, in groups that haven't been read yet.
    early: BTreeSet<(String, ProposalId)>,
    /// The pending ballots that the current planning round has read, for the jobs that it starts.
    just_read: BTreeMap<(String, ProposalId), Vec<Ballot>>,
    unread: FailedReads,
    saved: SaveState,
    /// Seats' weights in proposals. They are fixed when a proposal opens, so each is queried once.
    weights: BTreeMap<(String, ProposalId, SeatId), u64>,
}

#[derive(Default)]
pub(crate) struct Refreshed {
    /// Linked groups that the refresh discovered.
    pub found: BTreeSet<String>,
    /// Why nothing could be read, if the node or the database is unavailable.
    pub outage: Option<JobError>,
    any_read: bool,
}

/// One group's cached state.
#[derive(Debug, Serialize, Deserialize)]
struct CachedGroup {
    group: Group,
    /// Saved in rows of their own.
    #[serde(skip)]
    seats: SeatTable,
    #[serde(skip)]
    former: FormerSeats,
    /// All linked groups.
    neighbours: BTreeSet<String>,
    /// The neighbours that this group oversees.
    reviewed: Vec<String>,
    /// Whether the contract only stands in for a group on another site.
    #[serde(default)]
    is_proxy: bool,
    venture_end: Option<VentureEnd>,
    /// Proposals of a kind that this release doesn't know.
    newer: BTreeSet<ProposalId>,
    /// Finished proposals that the scheduler has yet to check for missed deadlines.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    overdue: BTreeSet<ProposalId>,
    /// All proposals up to this one are finished.
    #[serde(rename = "over")]
    finished_through: ProposalId,
}

impl GroupCache {
    /// Starts following a group. Returns false if it is already followed, or the limit is reached.
    pub(crate) fn follow(&mut self, group: &str) -> bool {
        if self.followed.contains(group) || self.followed.len() >= MAX_FOLLOWED {
            return false;
        }
        self.invalidate(group);
        true
    }

    /// Marks a whole group as stale, and follows it from now on.
    pub(crate) fn invalidate(&mut self, group: &str) {
        self.followed.insert(group.to_owned());
        let stale = self.stale.entry(group.to_owned()).or_default();
        stale.add(Stale::whole());
    }

    pub(crate) fn invalidate_all(&mut self) {
        for group in self.followed.clone() {
            self.invalidate(&group);
        }
    }

    /// Marks the group whose turn it is at this height as stale, if any. This finds changes that no event reported.
    pub(crate) fn invalidate_in_turn(&mut self, height: u64) {
        let period = RELOAD_PERIOD.max(self.groups.len().saturating_mul(RELOAD_SPACING));
        let position = usize::try_from(height).unwrap_or_default() % period;
        let turn = position
            .is_multiple_of(RELOAD_SPACING)
            .then_some(position / RELOAD_SPACING);
        let group = turn.and_then(|turn| self.groups.keys().nth(turn).cloned());
        if let Some(group) = group {
            self.stale.entry(group).or_default().add(Stale {
                check: Some(height / period as u64),
                ..Stale::except_seats()
            });
        }
    }

    /// Discards all cached state.
    pub(crate) fn reset(&mut self) {
        for (address, known) in std::mem::take(&mut self.groups) {
            let ballots = known.group.ballots.iter();
            let ballots = ballots.map(|one| (address.clone(), one.proposal));
            self.early.extend(ballots);
        }
        self.loader = Loader::default();
        self.saved = SaveState::default();
        self.weights.clear();
        self.invalidate_all();
    }

    /// Marks what a block touched as stale, ignoring groups that aren't followed.
    pub(crate) fn touch(&mut self, touched: BTreeMap<String, Touched>) {
        self.recheck_ventures(|end| {
            end.undecided
                .iter()
                .any(|partner| touched.contains_key(partner))
        });
        for (group, touched) in touched {
            if self.followed.contains(&group) {
                let stale = Stale {
                    touched,
                    ..Stale::default()
                };
                self.stale.entry(group).or_default().add(stale);
            }
        }
    }

    /// Whether nothing needs refreshing now. Reads that are backing off after an unreadable response don't count.
    pub(crate) fn is_fresh(&self, now: u64) -> bool {
        let groups = self.stale.keys().map(|group| (group.clone(), None));
        let ballots = self.ballots.iter();
        let ballots = ballots.map(|(group, proposal)| (group.clone(), Some(*proposal)));
        let mut reads = groups.chain(ballots);
        self.loader.is_empty() && reads.all(|read_key| self.unread.is_deferred(&read_key, now))
    }

    pub(crate) fn are_being_read(&self) -> bool {
        !self.loader.is_empty()
    }

    /// Waits for a slow read to finish.
    pub(crate) async fn slow_read_finished(&mut self) {
        self.loader.wait_for_one().await;
    }

    /// Whether every followed group has been read, or has failed to be read, since startup.
    pub(crate) fn are_complete(&self) -> bool {
        let mut followed = self.followed.iter();
        followed.all(|group| self.groups.contains_key(group) || self.is_unread(group))
    }

    fn is_unread(&self, group: &str) -> bool {
        self.unread.reason(group).is_some()
    }

    /// Returns why groups' last reads failed, by address.
    pub(crate) fn unread(&self) -> BTreeMap<String, String> {
        let unread = self.followed.iter().filter_map(|group| {
            let reason = self.unread.reason(group)?;
            Some((group.clone(), reason.to_owned()))
        });
        unread.collect()
    }

    /// Returns the proposals that this release can't read, by group.
    pub(crate) fn newer(&self) -> BTreeMap<String, BTreeSet<ProposalId>> {
        let groups = self
            .groups
            .iter()
            .filter(|(_, known)| !known.newer.is_empty());
        groups
            .map(|(group, known)| (group.clone(), known.newer.clone()))
            .collect()
    }

    /// Returns the followed groups' addresses, except groups that have only ever failed to be read.
    pub(crate) fn followed(&self) -> BTreeSet<String> {
        let is_there = |group: &&String| self.groups.contains_key(*group) || !self.is_unread(group);
        self.followed.iter().filter(is_there).cloned().collect()
    }

    /// Returns the addresses of the followed proxies.
    pub(crate) fn proxies(&self) -> BTreeSet<String> {
        let proxies = self.groups.iter().filter(|(_, known)| known.is_proxy);
        proxies.map(|(address, _)| address.clone()).collect()
    }

    /// Builds the planner's input.
    pub(crate) fn view(&self, context: &Context) -> View {
        let own = |group: &Group| context.accounts.own(&group.address).is_some();
        let groups = self.groups.values().map(|known| Group {
            own_account: own(&known.group),
            yields_roll_ups: served::yields_roll_ups(context, &known.group),
            venture_ends_at: known.venture_end.as_ref().map(|end| end.at),
            ..known.group.clone()
        });
        View {
            chain: context.client.chain_id().to_owned(),
            carrier: context.accounts.carrier().is_some(),
            groups: groups.collect(),
        }
    }

    /// Refreshes everything stale, as of `since` or later. Failed reads are retried later and slow reads continue in
    /// the background, so neither delays the others. Ballots that are being submitted are refreshed afterwards.
    pub(crate) async fn refresh(
        &mut self,
        context: &Context,
        tracker: &JobTracker,
        since: Moment,
    ) -> Refreshed {
        let now = context.clock.now();
        self.recheck_ventures(|end| end.recheck_at <= since.at);
        let mut refreshed = Refreshed::default();
        let mut slice = context.clock.sleep(TIME_SLICE);
        loop {
            self.start_reads(context, since, now);
            tokio::select! {
                biased;
                () = &mut slice => {
                    self.loader.mark_slow();
                    break;
                }
                read = self.loader.next() => match read {
                    Some(read) => self.apply_read(context, read, now, &mut refreshed),
                    None => break,
                },
            }
        }
        self.refresh_all_ballots(context, tracker, since, &mut refreshed)
            .await;
        let any_read = refreshed.any_read;
        let is_outage = |error: &JobError| !any_read || error.is_store_error();
        refreshed.outage = refreshed.outage.filter(is_outage);
        // Start the reads that the ballot refresh had no time for.
        self.start_reads(context, since, now);
        refreshed
    }

    /// Starts reading stale groups, up to the concurrency limit.
    fn start_reads(&mut self, context: &Context, since: Moment, now: u64) {
        while self.loader.has_room() {
            let mut groups = self.stale.keys().filter(|group| {
                let read_key = ((*group).clone(), None);
                !self.loader.is_reading(group) && !self.unread.waits(&read_key, now)
            });
            let Some(group) = groups.next().cloned() else {
                return;
            };
            let request = ReadRequest {
                stale: self.stale.remove(&group).unwrap_or_default(),
                known: self.groups.get(&group).map(CachedGroup::baseline),
                group,
                since,
            };
            self.loader.begin(context, request, self.stale.len());
        }
    }

    /// Stores the result of a read, and marks whatever failed as stale again.
    fn apply_read(&mut self, context: &Context, read: Read, now: u64, refreshed: &mut Refreshed) {
        let Read {
            group,
            stale,
            found,
        } = read;
        if !self.followed.contains(&group) {
            return;
        }
        let unread = match found {
            Ok(mut found) => {
                let unread = found.unread.take();
                self.learn(context, &group, found, refreshed);
                unread
            }
            Err(error) => Some((stale, error)),
        };
        let read_key: ReadKey = (group.clone(), None);
        match unread {
            None => {
                refreshed.any_read = true;
                self.unread.forget(&read_key);
            }
            Some((stale, error)) => {
                self.stale.entry(group).or_default().add(stale);
                self.defer(read_key, error.into(), now, refreshed);
            }
        }
    }

    /// Schedules a retry of a failed read. If the group didn't respond at all, reports the error in `refreshed`.
    fn defer(&mut self, read_key: ReadKey, error: JobError, now: u64, refreshed: &mut Refreshed) {
        let answered = match &error {
            JobError::Retry(Reason::Chain(error)) | JobError::Fail(Reason::Chain(error)) => {
                self.unread.failed(read_key, error, now);
                error.is_contract_error()
            }
            _ => false,
        };
        refreshed.any_read |= answered;
        if !answered {
            refreshed.outage = Some(error);
        }
    }

    fn learn(&mut self, context: &Context, address: &str, found: Found, refreshed: &mut Refreshed) {
        if let Some(fresh) = found.structure {
            context.rolls.insert(address, fresh.roster);
            let is_house = !fresh.reviewed.is_empty();
            (context.accounts).note_links(address, &fresh.neighbours, is_house);
            // Only follow the neighbours of groups that this relayer signs for.
            if context.accounts.own(address).is_some() {
                refreshed.found.extend(fresh.neighbours.iter().cloned());
            }
            let mut known = CachedGroup {
                group: fresh.group,
                seats: fresh.seats,
                former: FormerSeats::default(),
                neighbours: fresh.neighbours,
                reviewed: fresh.reviewed,
                is_proxy: fresh.is_proxy,
                venture_end: fresh.venture_end,
                newer: BTreeSet::new(),
                overdue: BTreeSet::new(),
                finished_through: ProposalId::default(),
            };
            match self.groups.remove(address) {
                Some(before) => {
                    known.group.proposals = before.group.proposals;
                    known.group.ballots = before.group.ballots;
                    known.former = before.former;
                    known.newer = before.newer;
                    known.overdue = before.overdue;
                    known.finished_through = before.finished_through;
                }
                None => {
                    info!(group = address, "following");
                    self.requeue_early_ballots(address);
                }
            }
            self.groups.insert(address.to_owned(), known);
        }
        if let Some(known) = self.groups.get_mut(address) {
            known.finished_through = known.finished_through.max(found.finished_through);
            self.saved.learn(address);
        }
        for (number, proposal) in found.proposals {
            self.put(context, address, number, proposal);
        }
    }

    /// Replaces the cached proposal with a freshly read one.
    fn put(
        &mut self,
        context: &Context,
        address: &str,
        number: ProposalId,
        proposal: Option<Proposal>,
    ) {
        let Some(known) = self.groups.get_mut(address) else {
            return;
        };
        if proposal.is_some() {
            context.rolls.note_proposal(address, number);
        }
        let has_deposit = proposal.as_ref().is_some_and(Proposal::is_from_outsider);
        if known.put(&context.metrics, number, proposal) {
            known.former.forget(number);
            let is_its =
                |(group, id, _): &(String, ProposalId, SeatId)| group == address && *id == number;
            self.weights.retain(|key, _| !is_its(key));
            if has_deposit {
                self.recheck_timed_job(address);
            }
        }
    }

    async fn refresh_proposal(
        &mut self,
        context: &Context,
        address: &str,
        proposal: ProposalId,
        since: Moment,
    ) -> Result<(), ChainError> {
        let Some(known) = self.groups.get(address) else {
            return Ok(());
        };
        let group_facts = GroupFacts {
            seats: &known.seats,
            former: &known.former,
            is_house: !known.reviewed.is_empty(),
            since,
        };
        let contract = Contract::new(&context.client, address);
        let fresh = loader::read_proposal(contract, proposal, None, group_facts).await?;
        self.put(context, address, proposal, fresh);
        Ok(())
    }
}
