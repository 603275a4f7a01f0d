//! Reads a group's bylaws, and its votes in the ballot box.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_api::ballot_box::{VoteStage, VoteView};
use folkmoot_api::bylaws::{BylawsView, Formalities};
use folkmoot_api::meetings::{MeetingsView, Motion};
use folkmoot_api::msg::ProposalView;
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::{BoxReader, GroupReader};
use folkmoot_rules::{SeatId, Status};
use tracing::debug;

use super::stale::Stale;
use crate::model::bylaws::{BoxBallotSummary, BoxVote, FormalVote, GroupBylaws, Period};
use crate::model::state::State;

type Read<T> = Result<T, ChainError>;

/// Returns the current bylaws. After the first read, only their own events cause queries.
pub(super) async fn current(
    contract: GroupReader<'_>,
    before: Option<&State>,
    stale: &Stale,
) -> Read<Option<Arc<GroupBylaws>>> {
    let is_stale = |known: Option<&GroupBylaws>| {
        stale.bylaws
            || known.is_some_and(|known| stale.box_senders.contains_key(&known.view.appointed_by))
    };
    match before.map(|state| &state.bylaws) {
        Some(known) if !is_stale(known.as_deref()) => Ok(known.clone()),
        _ => Ok(group_bylaws(contract).await?.map(Arc::new)),
    }
}

async fn group_bylaws(contract: GroupReader<'_>) -> Read<Option<GroupBylaws>> {
    let view = match contract.bylaws().await {
        Err(error) if error.is_unknown_query() => BylawsView::default(),
        view => view?,
    };
    let meetings = match contract.meetings().await {
        Err(error) if error.is_unknown_query() => None,
        meetings => Some(meetings?).filter(|found| *found != MeetingsView::default()),
    };
    let ceremony = match (&view.bylaws, &view.tellers) {
        (None, None) if meetings.is_none() => return Ok(None),
        (Some(bylaws), Some(_)) => {
            let ballot_box = box_reader(contract, &bylaws.ballot_box);
            if_readable(ballot_box.ceremony(view.appointed_by).await)?
        }
        _ => None,
    };
    Ok(Some(GroupBylaws {
        view,
        ceremony,
        meetings,
    }))
}

fn box_reader<'a>(contract: GroupReader<'a>, address: &'a str) -> BoxReader<'a> {
    BoxReader::new(contract.client(), address, contract.address())
}

/// Bylaws can name any contract as their box. The group must stay readable, so that its members can replace a broken one.
fn if_readable<T>(answer: Read<T>) -> Read<Option<T>> {
    match answer {
        Err(error @ (ChainError::Refused { .. } | ChainError::Decode { .. })) => {
            debug!(%error, "a ballot box can't be read");
            Ok(None)
        }
        answer => answer.map(Some),
    }
}

/// Reads one proposal's vote, and reuses what `state` knows about it.
pub(super) struct VoteReader<'a> {
    pub contract: GroupReader<'a>,
    pub proposal: &'a ProposalView,
    pub state: &'a State,
    pub stale: &'a Stale,
}

impl VoteReader<'_> {
    /// Returns `None` if the proposal opened without bylaws.
    pub(super) async fn read(&self, now: u64) -> Read<Option<Box<FormalVote>>> {
        let Some(formalities) = self.formalities().await? else {
            return Ok(None);
        };
        let in_box = match formalities.ballot_box.as_str() {
            "" => None,
            address => if_readable(self.box_vote(box_reader(self.contract, address)).await)?,
        };
        let period = Period::at(now, self.proposal, &formalities);
        let motion = self.motion().await?;
        Ok(Some(Box::new(FormalVote {
            formalities,
            period,
            in_box,
            motion,
        })))
    }

    fn has_motions(&self) -> bool {
        let bylaws = self.state.bylaws.as_ref();
        let meetings = bylaws.and_then(|bylaws| bylaws.meetings);
        meetings.is_some_and(|meetings| meetings.has_motions)
    }

    async fn motion(&self) -> Read<Option<Motion>> {
        let id = self.proposal.proposal;
        let before = self.state.proposals.get(&id);
        if self.has_motions() && before.is_none_or(|before| before.motion().is_some()) {
            self.contract.motion(id).await
        } else {
            Ok(None)
        }
    }

    async fn formalities(&self) -> Read<Option<Formalities>> {
        let id = self.proposal.proposal;
        let before = self.state.proposals.get(&id);
        let can_change = before.is_some_and(|before| before.awaits_first_ballot());
        match before.and_then(|before| before.formalities()) {
            Some(known) if !can_change => Ok(Some(known.clone())),
            None if self.state.bylaws.is_none() => Ok(None),
            _ => self.contract.formalities(id).await,
        }
    }

    async fn box_vote(&self, ballot_box: BoxReader<'_>) -> Read<BoxVote> {
        let id = self.proposal.proposal;
        let before = self.state.proposals.get(&id).and_then(|one| one.in_box());
        let view = ballot_box.vote(id).await?;
        let formalities = &view.formalities;
        let mut tellers = before
            .filter(|before| {
                before.view.formalities.tellers == formalities.tellers && formalities.secret
            })
            .and_then(|before| before.tellers.clone());
        if let (None, true, Some(appointed_by)) =
            (&tellers, formalities.secret, formalities.tellers)
        {
            tellers = Some(ballot_box.ceremony(appointed_by).await?.tellers);
        }
        let result = if formalities.election.is_some() && view.stage == VoteStage::Counted {
            // A large count can exceed the node's gas limit for queries.
            if_readable(ballot_box.winners(id).await)?
        } else {
            None
        };
        let ballots = self.ballots(ballot_box, &view, before).await?;
        let seating = if formalities.election.is_some() && self.proposal.status == Status::Executed
        {
            if_readable(self.contract.seating(id).await)?.flatten()
        } else {
            None
        };
        Ok(BoxVote {
            view,
            ballots,
            result,
            tellers,
            seating,
        })
    }

    /// While voting is open, reads only the ballots that may have changed. All are read once more when it closes.
    async fn ballots(
        &self,
        ballot_box: BoxReader<'_>,
        view: &VoteView,
        before: Option<&BoxVote>,
    ) -> Read<Vec<BoxBallotSummary>> {
        let is_closed =
            |view: &VoteView| !matches!(view.stage, VoteStage::Notice | VoteStage::Voting);
        match before {
            _ if view.turnout == 0 => return Ok(Vec::new()),
            Some(before) if is_closed(&before.view) => return Ok(before.ballots.clone()),
            // `about` has the delegations. If one has just ended, it no longer shows whom a delegate voted for.
            Some(before)
                if !is_closed(view) && !before.ballots.is_empty() && !self.stale.delegations =>
            {
                return self.update(ballot_box, &before.ballots).await;
            }
            _ => {}
        }
        let (id, voters) = (self.proposal.proposal, self.proposal.electorate.seats);
        let all = ballot_box.first_ballots(id, voters as usize).await?;
        Ok(all.into_iter().map(Into::into).collect())
    }

    async fn update(
        &self,
        ballot_box: BoxReader<'_>,
        known: &[BoxBallotSummary],
    ) -> Read<Vec<BoxBallotSummary>> {
        let mut all = known.to_vec();
        for seat in self.possible_voters() {
            if let Some(ballot) = ballot_box.ballot(self.proposal.proposal, seat).await? {
                match all.binary_search_by_key(&seat, |known| known.seat) {
                    Ok(place) => all[place] = ballot.into(),
                    Err(place) => all.insert(place, ballot.into()),
                }
            }
        }
        Ok(all)
    }

    /// An event names the sender of a ballot, who may have cast it as a delegate.
    fn possible_voters(&self) -> BTreeSet<SeatId> {
        let Some(senders) = self.stale.box_senders.get(&self.proposal.proposal) else {
            return BTreeSet::new();
        };
        let delegations = self.state.about.delegations.iter();
        let represented = delegations.filter(|one| senders.contains(&one.to));
        represented
            .map(|one| one.seat)
            .chain(senders.iter().copied())
            .collect()
    }
}
