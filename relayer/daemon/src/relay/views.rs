//! What is known of the followed groups, and what of it to look at again.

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

/// Followed groups at most: each is read whole at the start.
const MAX_FOLLOWED: usize = 2_000;
/// Each group is read whole once in so many blocks, and more seldom where there are many.
const TURNS: usize = 100;
/// Of so many blocks one has a group whose turn it is: an idle block costs few requests, however many groups there are.
const APART: usize = 3;
/// How long others wait for groups that are being read; then planning goes on with what is known.
const SLICE: Duration = Duration::from_secs(1);

/// The followed groups.
#[derive(Default)]
pub(super) struct Views {
    followed: BTreeSet<String>,
    groups: BTreeMap<String, Known>,
    again: BTreeMap<String, Again>,
    readings: Readings,
    ballots: BTreeSet<(String, ProposalId)>,
    /// Proposals with waiting ballots, of groups that are not known yet.
    early: BTreeSet<(String, ProposalId)>,
    unread: Unread,
    kept: Kept,
    /// What seats weigh in proposals: frozen at their opening, so asked for once.
    weights: BTreeMap<(String, ProposalId, SeatId), u64>,
}

/// What came of looking again.
#[derive(Default)]
pub(super) struct Refreshed {
    /// Groups that were found by the way.
    pub found: BTreeSet<String>,
    /// Why nothing could be read, if so: then the node is gone, or the database.
    pub trouble: Option<DutyError>,
    any_read: bool,
}

/// What is known of a group.
#[derive(Debug, Serialize, Deserialize)]
struct Known {
    group: Group,
    left: Vec<SeatView>,
    /// The groups that it is linked with.
    neighbours: BTreeSet<String>,
    /// Those among them whose house it is.
    reviewed: Vec<String>,
    /// Proposals of a kind that nobody here has heard of.
    newer: BTreeSet<ProposalId>,
    /// All proposals up to this one are over.
    over: ProposalId,
}

impl Views {
    /// Follows a group from now on. Says `false` if it is followed already, or there are too many.
    pub(super) fn follow(&mut self, group: &str) -> bool {
        if self.followed.contains(group) || self.followed.len() >= MAX_FOLLOWED {
            return false;
        }
        self.look_at(group);
        true
    }

    /// Reads all of a group again, and follows it from now on.
    pub(super) fn look_at(&mut self, group: &str) {
        self.followed.insert(group.to_owned());
        let again = self.again.entry(group.to_owned()).or_default();
        again.add(Again::whole());
    }

    /// Reads all of all groups again.
    pub(super) fn look_at_all(&mut self) {
        for group in self.followed.clone() {
            self.look_at(&group);
        }
    }

    /// Reads all of the group again whose turn it is at a height, if it is one's: so is found out what no event told.
    pub(super) fn look_at_one(&mut self, height: u64) {
        let period = TURNS.max(self.groups.len().saturating_mul(APART));
        let place = usize::try_from(height).unwrap_or_default() % period;
        let turn = place.is_multiple_of(APART).then_some(place / APART);
        let group = turn.and_then(|turn| self.groups.keys().nth(turn).cloned());
        if let Some(group) = group {
            self.look_at(&group);
        }
    }

    /// Nothing that is known of the groups holds any more.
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

    /// Notes what a block touched; of groups that are not followed nothing is kept.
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

    /// Whether there is nothing to look at again by now: what was answered and can't be read waits for its time.
    pub(super) fn is_fresh(&self, now: u64) -> bool {
        let groups = self.again.keys().map(|group| (group.clone(), None));
        let ballots = self.ballots.iter();
        let ballots = ballots.map(|(group, proposal)| (group.clone(), Some(*proposal)));
        let mut looks = groups.chain(ballots);
        self.readings.is_empty() && looks.all(|look| self.unread.is_put_off(&look, now))
    }

    /// Whether groups are being read.
    pub(super) fn are_being_read(&self) -> bool {
        !self.readings.is_empty()
    }

    /// Until a group that took long has been read.
    pub(super) async fn one_is_read(&mut self) {
        self.readings.one_ends().await;
    }

    /// Whether every followed group was read since the start, or can't be.
    pub(super) fn are_complete(&self) -> bool {
        let mut followed = self.followed.iter();
        followed.all(|group| self.groups.contains_key(group) || self.is_unread(group))
    }

    fn is_unread(&self, group: &str) -> bool {
        self.unread.reason(group).is_some()
    }

    /// Why groups could not be read the last time, by their addresses.
    pub(super) fn unread(&self) -> BTreeMap<String, String> {
        let unread = self.followed.iter().filter_map(|group| {
            let reason = self.unread.reason(group)?;
            Some((group.clone(), reason.to_owned()))
        });
        unread.collect()
    }

    /// Proposals that are newer than this program, by their groups.
    pub(super) fn newer(&self) -> BTreeMap<String, BTreeSet<ProposalId>> {
        let groups = self
            .groups
            .iter()
            .filter(|(_, known)| !known.newer.is_empty());
        groups
            .map(|(group, known)| (group.clone(), known.newer.clone()))
            .collect()
    }

    /// The followed groups' addresses, without those that could never be read.
    pub(super) fn followed(&self) -> BTreeSet<String> {
        let is_there = |group: &&String| self.groups.contains_key(*group) || !self.is_unread(group);
        self.followed.iter().filter(is_there).cloned().collect()
    }

    /// What planning looks at.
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

    /// Looks at everything again that has to be, out of this moment's state or a later one. What fails is tried again later,
    /// and what takes long is read on, and neither keeps anything else from being read; ballots that are on their way are
    /// looked at when that is over.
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
        // what ballots had no time to ask for
        self.set_off(context, since, now);
        refreshed
    }

    /// Begins to read groups that are to be looked at, as many as there is room for.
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

    /// Takes in what was read of a group, and notes what could not be.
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

    /// Puts a failed look off. If the group did not answer at all, that is the trouble.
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
            // of a group that nobody signs for, neighbours are none of this relayer's business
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

    /// Puts a proposal as it was read in the place of what was known of it.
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
    /// What reading it again depends on.
    fn background(&self) -> Background {
        let proposals = self.group.proposals.iter();
        Background {
            left: self.left.clone(),
            reviewed: self.reviewed.clone(),
            proposals: proposals.map(|one| one.proposal).collect(),
            over: self.over,
        }
    }

    /// Puts a proposal as it was read in the place of what was known of it; nothing, if it is newer than this program. Says
    /// whether it is over.
    fn put(&mut self, metrics: &Metrics, number: ProposalId, fresh: Option<Proposal>) -> bool {
        let proposals = &mut self.group.proposals;
        let place = proposals.iter().position(|one| one.proposal == number);
        let before = place.and_then(|place| proposals.get(place));
        let is_newer =
            |before: &Proposal| fresh.as_ref().is_some_and(|it| it.height < before.height);
        if before.is_some_and(is_newer) {
            // it was looked at for itself, while its group was read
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
