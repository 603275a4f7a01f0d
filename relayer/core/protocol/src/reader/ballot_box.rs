//! Typed queries to a ballot box.

use folkmoot_api::ballot_box::{BoxBallot, BoxQuery, CeremonyView, ElectionResult, VoteView};
use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_chain::{ChainError, Client};

/// A read-only client for one group's votes in a ballot box.
#[derive(Debug, Clone, Copy)]
pub struct BoxReader<'a> {
    client: &'a Client,
    address: &'a str,
    group: &'a str,
}

impl<'a> BoxReader<'a> {
    /// Creates a reader for the box at `address`, without contacting the node.
    pub fn new(client: &'a Client, address: &'a str, group: &'a str) -> Self {
        Self {
            client,
            address,
            group,
        }
    }

    /// Returns the state of an election, a secret ballot or a demand for one.
    pub async fn vote(&self, proposal: ProposalId) -> Result<VoteView, ChainError> {
        let group = self.group.to_owned();
        let query = BoxQuery::Vote { group, proposal };
        self.client.smart(self.address, &query).await
    }

    /// Returns each seat's latest ballot, in seat order.
    pub async fn ballots(&self, proposal: ProposalId) -> Result<Vec<BoxBallot>, ChainError> {
        self.first_ballots(proposal, usize::MAX).await
    }

    /// Like [`Self::ballots`], but stops after `count`, for a box that can't be trusted to end its list.
    pub async fn first_ballots(
        &self,
        proposal: ProposalId,
        count: usize,
    ) -> Result<Vec<BoxBallot>, ChainError> {
        let page = |last: Option<&BoxBallot>, limit| {
            self.page(proposal, last.map(|last| last.seat), limit)
        };
        let mut ballots = self.client.list(self.address, count, page).await?;
        ballots.truncate(count);
        Ok(ballots)
    }

    /// Returns a seat's latest ballot, which its delegate may have cast.
    pub async fn ballot(
        &self,
        proposal: ProposalId,
        seat: SeatId,
    ) -> Result<Option<BoxBallot>, ChainError> {
        let query = self.page(proposal, seat.0.checked_sub(1).map(SeatId), 1);
        let page: Vec<BoxBallot> = self.client.smart(self.address, &query).await?;
        Ok(page.into_iter().find(|ballot| ballot.seat == seat))
    }

    /// Returns an election's result. The box refuses this query before the count.
    pub async fn winners(&self, proposal: ProposalId) -> Result<ElectionResult, ChainError> {
        let group = self.group.to_owned();
        let query = BoxQuery::Winners { group, proposal };
        self.client.smart(self.address, &query).await
    }

    /// Returns the key ceremony of the tellers that a proposal appointed.
    pub async fn ceremony(&self, proposal: ProposalId) -> Result<CeremonyView, ChainError> {
        let group = self.group.to_owned();
        let query = BoxQuery::Ceremony { group, proposal };
        self.client.smart(self.address, &query).await
    }

    fn page(&self, proposal: ProposalId, start_after: Option<SeatId>, limit: u32) -> BoxQuery {
        BoxQuery::Ballots {
            group: self.group.to_owned(),
            proposal,
            start_after,
            limit: Some(limit),
        }
    }
}
