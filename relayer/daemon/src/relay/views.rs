//! The cache of the followed groups' state, and which parts of it are stale.

mod ballots;
mod kept;
mod reading;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_chain::ChainError;
use folkmoot_group::msg::SeatView;
use folkmoot_plan::{Book, Group, Proposal, View};
use folkmoot_rules::{Moment, ProposalId, SeatId};
use serde::{Deserialize, Serialize};
use tracing::info;

use super::Contract;
use super::look::{Setting, is_over};
use super::touched::Touched;
use super::undone::observe_outcome;
use super::unread::{self, Look, Unread};
use crate::duty::{Context, DutyError, Reason};
use crate::metrics::Metrics;
use kept::Kept;
pub(super) use kept::Learnt;
use reading::{Again, Background, Errand, Found, Read, Readings};

/// The most groups to follow. Each is read in full at startup.
const MAX_FOLLOWED: usize = 2_000;
/// Each group is reloaded once in this many blocks, or less often if there are many groups.
const TURNS: usize = 100;
/// At most one block in this many triggers a reload, so an idle block costs few requests however many groups there are.
const APART: usize = 3;
/// How long planning waits for reads in progress before it continues with cached state.
const SLICE: Duration = Duration::from_secs(1);

/// The followed groups' state, as the planner needs it.
#[derive(Default)]
pub(super) struct Views {
    followed: BTreeSet<String>,
    groups: BTreeMap<String, Known>,
    again: BTreeMap<String, Again>,
    readings: Readings,
    ballots: BTreeSet<(String, ProposalId)>,
    /// Proposals with pending ballots, in groups that haven't been read yet.
    early: BTreeSet<(String, ProposalId)>,
    unread: Unread,
    kept: Kept,
    /// Seats' weights in proposals. They are fixed when a proposal opens, so each is queried once.
    weights: BTreeMap<(String, ProposalId, SeatId), u64>,
}

#[derive(Default)]
pub(super) struct Refreshed {
    /// Linked groups that the refresh discovered.
    pub found: BTreeSet<String>,
    /// Why nothing could be read, if the node or the database is unavailable.
    pub trouble: Option<DutyError>,
    any_read: bool,
}

/// One group's cached state.
#[derive(Debug, Serialize, Deserialize)]
struct Known {
    group: Group,
    left: Vec<SeatView>,
    /// All linked groups.
    neighbours: BTreeSet<String>,
    /// The neighbours that this group oversees.
    reviewed: Vec<String>,
    /// Proposals of a kind that this release doesn't know.
    newer: BTreeSet<ProposalId>,
    /// All proposals up to this one are finished.
    over: ProposalId,
}

impl Views {
    /// Starts following a group. Returns false if it is already followed, or the limit is reached.
    pub(super) fn follow(&mut self, group: &str) -> bool {
        if self.followed.contains(group) || self.followed.len() >= MAX_FOLLOWED {
            return false;
        }
        self.look_at(group);
        true
    }

    /// Marks a whole group as stale, and follows it from now on.
    pub(super) fn look_at(&mut self, group: &str) {
        self.followed.insert(group.to_owned());
        let again = self.again.entry(group.to_owned()).or_default();
        again.add(Again::whole());
    }

    pub(super) fn look_at_all(&mut self) {
        for group in self.followed.clone() {
            self.look_at(&group);
        }
    }

    /// Marks the group whose turn it is at this height as stale, if any. This finds changes that no event reported.
    pub(super) fn look_at_one(&mut self, height: u64) {
        let period = TURNS.max(self.groups.len().saturating_mul(APART));
        let place = usize::try_from(height).unwrap_or_default() % period;
        let turn = place.is_multiple_of(APART).then_some(place / APART);
        let group = turn.and_then(|turn| self.groups.keys().nth(turn).cloned());
        if let Some(group) = group {
            self.look_at(&group);
        }
    }

    /// Discards all cached state.
    pub(super) fn start_over(&mut self) {
        for (address, known) in std::mem::take(&mut self.groups) {
            let ballots = known.group.ballots.iter();
            let ballots = ballots.map(|one| (address.clone(), one.proposal));
            self.early.extend(ballots);
        }
        self.readings = Readings::default();
        self.kept = Kept::default();
        self.weights.clear();
        self.look_at_all();
    }

    /// Marks what a block touched as stale, ignoring groups that aren't followed.
    pub(super) fn touch(&mut self, touched: BTreeMap<String, Touched>) {
        for (group, touched) in touched {
            if self.followed.contains(&group) {
                let everything = false;
                let again = Again {
                    everything,
                    touched,
                };
                self.again.entry(group).or_default().add(again);
            }
        }
    }

    /// Whether nothing needs refreshing now. Reads that are backing off after an unreadable response don't count.
    pub(super) fn is_fresh(&self, now: u64) -> bool {
        let groups = self.again.keys().map(|group| (group.clone(), None));
        let ballots = self.ballots.iter();
        let ballots = ballots.map(|(group, proposal)| (group.clone(), Some(*proposal)));
        let mut looks = groups.chain(ballots);
        self.readings.is_empty() && looks.all(|look| self.unread.is_put_off(&look, now))
    }

    pub(super) fn are_being_read(&self) -> bool {
        !self.readings.is_empty()
    }

    /// Waits for a slow read to finish.
    pub(super) async fn one_is_read(&mut self) {
        self.readings.one_ends().await;
    }

    /// Whether every followed group has been read, or has failed to be read, since startup.
    pub(super) fn are_complete(&self) -> bool {
        let mut followed = self.followed.iter();
        followed.all(|group| self.groups.contains_key(group) || self.is_unread(group))
    }

    fn is_unread(&self, group: &str) -> bool {
        self.unread.reason(group).is_some()
    }

    /// Returns why groups' last reads failed, by address.
    pub(super) fn unread(&self) -> BTreeMap<String, String> {
        let unread = self.followed.iter().filter_map(|group| {
            let reason = self.unread.reason(group)?;
            Some((group.clone(), reason.to_owned()))
        });
        unread.collect()
    }

    /// Returns the proposals that this release can't read, by group.
    pub(super) fn newer(&self) -> BTreeMap<String, BTreeSet<ProposalId>> {
        let groups = self
            .groups
            .iter()
            .filter(|(_, known)| !known.newer.is_empty());
        groups
            .map(|(group, known)| (group.clone(), known.newer.clone()))
            .collect()
    }

    /// Returns the followed groups' addresses, except groups that have only ever failed to be read.
    pub(super) fn followed(&self) -> BTreeSet<String> {
        let is_there = |group: &&String| self.groups.contains_key(*group) || !self.is_unread(group);
        self.followed.iter().filter(is_there).cloned().collect()
    }

    /// Builds the planner's input.
    pub(super) fn view(&self, context: &Context) -> View {
        let own = |group: &Group| context.accounts.own(&group.address).is_some();
        let groups = self.groups.values().map(|known| Group {
            own_account: own(&known.group),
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
    pub(super) async fn refresh(
        &mut self,
        context: &Context,
        book: &Book,
        since: Moment,
    ) -> Refreshed {
        let now = context.clock.now();
        let mut refreshed = Refreshed::default();
        let mut slice = context.clock.sleep(SLICE);
        loop {
            self.set_off(context, since, now);
            tokio::select! {
                biased;
                () = &mut slice => {
                    self.readings.take_long();
                    break;
                }
                read = self.readings.next() => match read {
                    Some(read) => self.take_in(context, read, now, &mut refreshed),
                    None => break,
                },
            }
        }
        self.refresh_all_ballots(context, book, since, &mut refreshed)
            .await;
        let any_read = refreshed.any_read;
        let is_trouble = |error: &DutyError| !any_read || error.is_of_the_store();
        refreshed.trouble = refreshed.trouble.filter(is_trouble);
        // Start the reads that the ballot refresh had no time for.
        self.set_off(context, since, now);
        refreshed
    }

    /// Starts reading stale groups, up to the concurrency limit.
    fn set_off(&mut self, context: &Context, since: Moment, now: u64) {
        while self.readings.has_room() {
            let mut groups = self.again.keys().filter(|group| {
                let look = ((*group).clone(), None);
                !self.readings.holds(group) && !self.unread.waits(&look, now)
            });
            let Some(group) = groups.next().cloned() else {
                return;
            };
            let errand = Errand {
                again: self.again.remove(&group).unwrap_or_default(),
                known: self.groups.get(&group).map(Known::background),
                group,
                since,
            };
            self.readings.begin(context, errand);
        }
    }

    /// Stores the result of a read, and marks whatever failed as stale again.
    fn take_in(&mut self, context: &Context, read: Read, now: u64, refreshed: &mut Refreshed) {
        let Read {
            group,
            again,
            found,
        } = read;
        let unread = match found {
            Ok(mut found) => {
                let unread = found.unread.take();
                self.learn(context, &group, found, refreshed);
                unread
            }
            Err(error) => Some((again, error)),
        };
        let look: Look = (group.clone(), None);
        match unread {
            None => {
                refreshed.any_read = true;
                self.unread.forget(&look);
            }
            Some((again, error)) => {
                self.again.entry(group).or_default().add(again);
                self.put_off(look, error.into(), now, refreshed);
            }
        }
    }

    /// Schedules a retry of a failed read. If the group didn't respond at all, reports the error in `refreshed`.
    fn put_off(&mut self, look: Look, error: DutyError, now: u64, refreshed: &mut Refreshed) {
        let answered = match &error {
            DutyError::Retry(Reason::Chain(error)) | DutyError::Fail(Reason::Chain(error)) => {
                self.unread.failed(look, error, now);
                unread::is_of_the_group(error)
            }
            _ => false,
        };
        refreshed.any_read |= answered;
        if !answered {
            refreshed.trouble = Some(error);
        }
    }

    fn learn(&mut self, context: &Context, address: &str, found: Found, refreshed: &mut Refreshed) {
        if let Some(fresh) = found.structure {
            context.rolls.learn(address, fresh.roll);
            // Only follow the neighbours of groups that this relayer signs for.
            if context.accounts.own(address).is_some() {
                refreshed.found.extend(fresh.neighbours.iter().cloned());
            }
            let mut known = Known {
                group: fresh.group,
                left: fresh.left,
                neighbours: fresh.neighbours,
                reviewed: fresh.reviewed,
                newer: BTreeSet::new(),
                over: ProposalId::default(),
            };
            match self.groups.remove(address) {
                Some(before) => {
                    known.group.proposals = before.group.proposals;
                    known.group.ballots = before.group.ballots;
                    known.newer = before.newer;
                    known.over = before.over;
                }
                None => {
                    info!(group = address, "following");
                    self.take_up_early_ballots(address);
                }
            }
            self.groups.insert(address.to_owned(), known);
        }
        if let Some(known) = self.groups.get_mut(address) {
            known.over = known.over.max(found.over);
            self.kept.learn(address);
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
            context.rolls.saw(address, number);
        }
        if known.put(&context.metrics, number, proposal) {
            let is_its =
                |(group, id, _): &(String, ProposalId, SeatId)| group == address && *id == number;
            self.weights.retain(|key, _| !is_its(key));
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
        let setting = Setting {
            left: &known.left,
            is_house: !known.reviewed.is_empty(),
            since,
        };
        let contract = Contract::new(&context.client, address);
        let fresh = reading::one(contract, proposal, None, setting).await?;
        self.put(context, address, proposal, fresh);
        Ok(())
    }
}

impl Known {
    /// Returns the cached facts that the next read of the group needs.
    fn background(&self) -> Background {
        let proposals = self.group.proposals.iter();
        Background {
            left: self.left.clone(),
            reviewed: self.reviewed.clone(),
            proposals: proposals.map(|one| one.proposal).collect(),
            over: self.over,
        }
    }

    /// Replaces the cached proposal. `fresh` is `None` for a proposal that this release can't read. Returns whether the
    /// proposal is finished.
    fn put(&mut self, metrics: &Metrics, number: ProposalId, fresh: Option<Proposal>) -> bool {
        let proposals = &mut self.group.proposals;
        let place = proposals.iter().position(|one| one.proposal == number);
        let before = place.and_then(|place| proposals.get(place));
        let is_newer =
            |before: &Proposal| fresh.as_ref().is_some_and(|it| it.height < before.height);
        if before.is_some_and(is_newer) {
            // The proposal was refreshed separately while its group was being read.
            return false;
        }
        let before = place.map(|place| proposals.remove(place));
        let Some(fresh) = fresh else {
            self.newer.insert(number);
            return false;
        };
        self.newer.remove(&number);
        observe_outcome(metrics, before.as_ref(), &fresh);
        let mut ballots = self.group.ballots.iter();
        let is_waited_for = ballots.any(|one| one.proposal == number);
        let is_over = !is_waited_for && is_over(&fresh, fresh.as_of);
        if !is_over {
            proposals.push(fresh);
        }
        is_over
    }
}
