//! Reads a group's state from its contract.

mod ballots;
mod bylaws;
mod electorate;
pub(crate) mod former_partners;
mod governance;
mod prefetch;
mod seats;
pub(crate) mod stale;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::{NoticeView, ProposalView, Receipt, StakeView, VersionView};
use folkmoot_chain::{ChainError, Client, Node};
use folkmoot_protocol::reader::{Feature, GroupReader, Listed};
use folkmoot_rules::{Height, Moment, Phase, ProposalId, SeatId, Status, Tally};
use futures::{StreamExt, TryStreamExt, stream, try_join};
use tracing::warn;

use self::bylaws::VoteReader;
use self::electorate::ElectorateReader;
use self::stale::Stale;
use crate::model::history::History;
use crate::model::seats::Seats;
use crate::model::state::{About, Notice, Proposal, State, Treasury};
use crate::model::{Group, Model};

type Read<T> = Result<T, ChainError>;

impl Model {
    /// Adds a group straight from its contract, for callers without a journal. It has only the given proposals, and no
    /// stakes or history.
    ///
    /// # Errors
    /// The contract can't be read.
    pub async fn read(
        &mut self,
        client: &Client,
        group: &str,
        proposals: BTreeSet<ProposalId>,
    ) -> Read<Arc<Group>> {
        let status = client.status().await?;
        let state = Reader {
            contract: GroupReader::new(client, group),
            concurrency: 4,
            now: status.time,
        }
        .state(
            None,
            &Stale {
                proposals,
                ..Stale::default()
            },
        )
        .await?;
        let read = Arc::new(Group {
            state,
            history: History::default(),
        });
        self.now = Moment {
            at: status.time,
            height: Height(status.height),
        };
        self.groups.insert(group.to_owned(), Arc::clone(&read));
        Ok(read)
    }
}

/// Builds one group's state from its contract's answers.
pub(crate) struct Reader<'a> {
    pub(crate) contract: GroupReader<'a>,
    /// The most concurrent requests.
    pub(crate) concurrency: usize,
    /// The time of the last block that was read, in Unix seconds.
    pub(crate) now: u64,
}

impl Reader<'_> {
    /// Returns the current state, and reuses the parts of `before` that are not stale. Without `before` it reads
    /// everything, except for stakes and proposals that aren't marked stale.
    pub(crate) async fn state(&self, before: Option<&State>, stale: &Stale) -> Read<State> {
        let queries = prefetch::of_group(before, stale);
        let client = self.contract.prefetch(queries).await?;
        Box::pin(self.through(&client).read_state(before, stale)).await
    }

    /// Returns a reader for the same group that uses another client.
    fn through<'c>(&'c self, client: &'c Client) -> Reader<'c> {
        Reader {
            contract: GroupReader::new(client, self.contract.address()),
            concurrency: self.concurrency,
            now: self.now,
        }
    }

    async fn read_state(&self, before: Option<&State>, stale: &Stale) -> Read<State> {
        let fresh = |is_stale: bool| before.filter(|_| !is_stale);
        let about = match fresh(stale.about) {
            Some(state)
                if stale
                    .proposals
                    .iter()
                    .all(|id| id.0 <= state.about.group.proposals) =>
            {
                Arc::clone(&state.about)
            }
            Some(state) => Arc::new(About {
                group: self.contract.group_view().await?,
                ..About::clone(&state.about)
            }),
            None => Arc::new(Box::pin(self.about(before, stale)).await?),
        };
        let seats = match fresh(stale.seats) {
            Some(state) => Arc::clone(&state.seats),
            None => Arc::new(seats::read(self.contract, before, stale).await?),
        };
        // The partners' shares change together with their seats.
        let books = match fresh(stale.seats || accounts_may_differ(before, stale)) {
            Some(state) => Arc::clone(&state.books),
            None => Arc::new(Box::pin(seats::books(self.contract, &seats, before, stale)).await?),
        };
        let bylaws = bylaws::current(self.contract, before, stale).await?;
        let governance = Box::pin(governance::current(self.contract, before, stale)).await?;
        let treasury = self.current_treasury(before, stale, &seats).await?;
        let notices = match fresh(stale.notices) {
            Some(state) => Arc::clone(&state.notices),
            None => Arc::new(self.notices(&about).await?),
        };
        let wanted: Vec<_> = if stale.all {
            (1..=about.group.proposals).map(ProposalId).collect()
        } else {
            stale.proposals.iter().copied().collect()
        };
        let proposals = before
            .map(|state| state.proposals.clone())
            .unwrap_or_default();
        let mut state = State {
            about,
            seats,
            treasury,
            bylaws,
            governance,
            books,
            notices,
            proposals,
            unreadable: before
                .map(|state| Arc::clone(&state.unreadable))
                .unwrap_or_default(),
        };
        let read = Box::pin(self.proposals(&wanted, &state, stale)).await?;
        for (id, read) in wanted.into_iter().zip(read) {
            state.put(id, read);
        }
        self.read_departures(&mut state, stale.treasury).await?;
        Ok(state)
    }

    /// Reads proposals in the order given. If all are wanted, several share a batch of queries.
    async fn proposals(
        &self,
        wanted: &[ProposalId],
        state: &State,
        stale: &Stale,
    ) -> Read<Vec<Option<Proposal>>> {
        let mut listed = BTreeMap::new();
        let mut together = 1;
        if stale.all && Feature::BatchedQueries.is_in(&state.about.group.contract) {
            together = prefetch::PROPOSALS_IN_A_BATCH;
            for entry in self.contract.proposals(ProposalId(0)).await? {
                if let Listed::Known(view) = entry {
                    listed.insert(view.proposal, prefetch::of_proposal(&view, state));
                }
            }
        }
        let listed = &listed;
        let read_together = |ids: Vec<ProposalId>| async move {
            let mut queries = Vec::new();
            for id in &ids {
                queries.extend(listed.get(id).cloned().unwrap_or_default());
            }
            let client = self.contract.prefetch(queries).await?;
            let reader = self.through(&client);
            let mut read = Vec::new();
            for id in ids {
                read.push(reader.proposal_if_known(id, state, stale).await?);
            }
            Ok(read)
        };
        let batches: Vec<_> = wanted.chunks(together).map(<[_]>::to_vec).collect();
        let read = self.map_concurrently(batches, read_together).await?;
        Ok(read.into_iter().flatten().collect())
    }

    async fn current_treasury(
        &self,
        before: Option<&State>,
        stale: &Stale,
        seats: &Seats,
    ) -> Read<Arc<Treasury>> {
        Ok(match before.filter(|_| !stale.treasury) {
            Some(state) if stale.sums => {
                let sums = self.contract.treasury_view().await?.sums;
                Arc::new(Treasury {
                    sums,
                    ..Treasury::clone(&state.treasury)
                })
            }
            Some(state) => Arc::clone(&state.treasury),
            None => Arc::new(
                self.treasury(possible_stakers(before, stale, seats))
                    .await?,
            ),
        })
    }

    async fn read_departures(&self, state: &mut State, is_stale: bool) -> Read<()> {
        let (seats, known) = (state.departing_seats(), &state.seats.departures);
        if is_stale || !known.iter().map(|one| &one.seat).eq(&seats) {
            let claims = &state.treasury.claims;
            let read = seats::departures(self.contract, seats, claims).await?;
            if read != *known {
                Arc::make_mut(&mut state.seats).departures = read;
            }
        }
        Ok(())
    }

    async fn map_concurrently<I, T, F: Future<Output = Read<T>>>(
        &self,
        all: Vec<I>,
        read: impl Fn(I) -> F,
    ) -> Read<Vec<T>> {
        stream::iter(all)
            .map(read)
            .buffered(self.concurrency)
            .try_collect()
            .await
    }

    async fn about(&self, before: Option<&State>, stale: &Stale) -> Read<About> {
        let contract = self.contract;
        // Concurrent queries can share one request.
        let (
            group,
            charter,
            uplinks,
            houses,
            reviewed,
            subgroups,
            representatives,
            roles,
            documents,
        ) = try_join!(
            contract.group_view(),
            contract.charter(),
            contract.uplinks(),
            contract.houses(),
            contract.reviewed(),
            contract.subgroups(),
            contract.representatives(),
            contract.roles(),
            contract.documents(),
        )?;
        let mut earlier_charters = before
            .map(|state| state.about.earlier_charters.clone())
            .unwrap_or_default();
        for version in (1..charter.version).skip(earlier_charters.len()) {
            earlier_charters.push(self.contract.charter_version(Some(version)).await?);
        }
        let delegations = match before.filter(|_| !stale.delegations) {
            Some(state) => state.about.delegations.clone(),
            None => self.contract.delegations().await?,
        };
        Ok(About {
            group,
            charter,
            earlier_charters,
            uplinks,
            houses,
            reviewed,
            subgroups,
            representatives: representatives.iter().map(|seat| seat.seat).collect(),
            roles,
            delegations,
            documents,
        })
    }

    async fn treasury(&self, stakers: BTreeSet<SeatId>) -> Read<Treasury> {
        let sums = self.contract.treasury_view().await?.sums;
        let mut cycles = Vec::new();
        for sum in &sums {
            if sum.last_cycle.is_some() {
                cycles.extend(self.contract.cycles(&sum.balance.denom).await?);
            }
        }
        let mut stakes: BTreeMap<SeatId, Vec<StakeView>> = BTreeMap::new();
        if sums.iter().any(|sum| !sum.free_stakes.amount.is_zero())
            || cycles.iter().any(|one| !one.unsettled.amount.is_zero())
        {
            let of_seat = |seat| async move { Ok((seat, self.contract.stakes(seat).await?)) };
            stakes.extend(
                self.map_concurrently(stakers.into_iter().collect(), of_seat)
                    .await?,
            );
            stakes.retain(|_, of_seat| {
                of_seat.retain(|stake| !stake.free.is_zero() || stake.committed.is_some());
                !of_seat.is_empty()
            });
        }
        let claims = self.contract.claims().await?;
        Ok(Treasury {
            sums,
            stakes,
            cycles,
            claims,
        })
    }

    async fn notices(&self, about: &About) -> Read<Vec<Notice>> {
        let mut views = Vec::new();
        for link in &about.reviewed {
            views.extend(self.contract.notices(&link.group).await?);
        }
        let with_concerns = |view: NoticeView| async move {
            let concerns = self.contract.concerns(&view.group, view.proposal).await?;
            Ok(Notice { view, concerns })
        };
        self.map_concurrently(views, with_concerns).await
    }

    /// Returns `None` for a proposal that is too new for this program to decode, so that it doesn't block the others.
    async fn proposal_if_known(
        &self,
        id: ProposalId,
        state: &State,
        stale: &Stale,
    ) -> Read<Option<Proposal>> {
        match self.proposal(id, state, stale).await {
            Err(error @ ChainError::Decode { .. }) => {
                warn!(group = self.contract.address(), proposal = id.0, %error, "a proposal can't be decoded, and is shown as unreadable");
                Ok(None)
            }
            read => read.map(Some),
        }
    }

    async fn proposal(&self, id: ProposalId, state: &State, stale: &Stale) -> Read<Proposal> {
        let mut view = self.contract.proposal(id).await?;
        clear_unused_fallback(&mut view);
        let before = state.proposals.get(&id);
        let (content, versions) = match before.filter(|before| before.view.version == view.version)
        {
            Some(same) => (same.content.clone(), same.versions.clone()),
            None if view.version == 1 => (self.contract.content(id).await?, Vec::new()),
            None => (
                self.contract.content(id).await?,
                self.contract.versions(id).await?,
            ),
        };
        let known = before.map(Arc::as_ref);
        let ballots = ballots::read(self.contract, self.concurrency, &view, known, stale).await?;
        let vote = VoteReader {
            contract: self.contract,
            proposal: &view,
            state,
            stale,
        };
        let vote = Box::pin(vote.read(self.now)).await?;
        let electorate = match known.filter(|known| has_same_voters(known, &view)) {
            Some(before) => before.electorate.clone(),
            None => {
                let formalities = vote.as_ref().map(|vote| &vote.formalities);
                let first = match content.actions.as_slice() {
                    [Action::AmendMotion { motion, .. }] if !view.electorate_kind.is_office() => {
                        self.contract.proposal(*motion).await?
                    }
                    _ => self.first_opening(&view, &versions, formalities).await?,
                };
                let recused = formalities.and_then(|found| found.recused);
                let reader = ElectorateReader {
                    contract: self.contract,
                    concurrency: self.concurrency,
                    state,
                };
                reader.read(&first, &ballots, recused).await?
            }
        };
        let rule = governance::applied_rule(self.contract, &view, known).await?;
        let objections = match view.consent {
            Some(_) => self.contract.objections(id).await?,
            None => Vec::new(),
        };
        let asks = match view.group_electorate.seats {
            0 => Vec::new(),
            _ => self.contract.asks(id).await?,
        };
        let receipt = self.receipt(&view).await?;
        let mut proposal = Proposal {
            view,
            content,
            versions,
            electorate,
            vote,
            rule,
            ballots,
            objections,
            asks,
            receipt,
        };
        let former = former_partners::add_asks(self.contract, &state.seats, &mut proposal, known);
        Box::pin(former).await?;
        Ok(proposal)
    }

    /// Returns the proposal as of when its electorate was fixed: that of its first version, or of the election before a run-off.
    async fn first_opening(
        &self,
        view: &ProposalView,
        versions: &[VersionView],
        formalities: Option<&Formalities>,
    ) -> Read<ProposalView> {
        if let Some(election) = formalities.and_then(|found| found.runoff_of) {
            return self.contract.proposal(election).await;
        }
        let opened_at = versions.first().map_or(view.opened_at, |one| one.opened_at);
        Ok(ProposalView {
            opened_at,
            ..view.clone()
        })
    }

    async fn receipt(&self, view: &ProposalView) -> Read<Option<Receipt>> {
        if !may_have_receipt(view) {
            return Ok(None);
        }
        match self.contract.receipt(view.proposal).await {
            // The group's sunset ended the proposal before it was decided.
            Err(ChainError::Refused { .. }) if view.status == Status::Expired => Ok(None),
            read => read.map(Some),
        }
    }
}

fn may_have_receipt(view: &ProposalView) -> bool {
    let is_taken_back =
        view.facts.ended.is_some_and(|ended| ended.is_taken_back()) && view.facts.moved.is_none();
    !is_taken_back && !matches!(view.status, Status::Open | Status::Resolving { .. })
}

/// Returns the seats whose stakes must be queried.
fn possible_stakers(before: Option<&State>, stale: &Stale, seats: &Seats) -> BTreeSet<SeatId> {
    match before {
        Some(state) => state
            .treasury
            .stakes
            .keys()
            .chain(&stale.stakers)
            .copied()
            .collect(),
        None if stale.all => seats.iter().map(|seat| seat.seat).collect(),
        None => BTreeSet::new(),
    }
}

/// A payment counts in the partners' accounts from the moment that it passes.
fn accounts_may_differ(before: Option<&State>, stale: &Stale) -> bool {
    before.is_some_and(|state| state.books.accounts.is_some()) && !stale.proposals.is_empty()
}

fn has_same_voters(known: &Proposal, view: &ProposalView) -> bool {
    known.view.electorate == view.electorate
        && !(view.electorate_kind.is_office() && known.awaits_first_ballot())
}

/// The fallback tally changes with time alone, even if that round never starts.
fn clear_unused_fallback(view: &mut ProposalView) {
    if view
        .consent
        .is_none_or(|course| course.phase != Phase::Fallback)
    {
        view.rounds.fallback = Tally::default();
    }
}
