//! Typed queries to a group's contract. Lists are fetched page by page and returned whole.

mod roster;
mod version;

use folkmoot_api::msg::{
    AskView, BallotView, CharterView, ContentView, GroupView, HouseView, KeysView, NoticeView,
    ProposalId, ProposalView, QueryMsg, SeatId, SeatView, SeatVoteView, UplinkView, WeightView,
};
use folkmoot_chain::{ChainError, Client, from_value_lenient};
use serde::de::DeserializeOwned;
use serde_json::Value;

pub use roster::{Roster, Rosters};
pub use version::Mismatch;

/// An entry in a group's list of proposals.
#[derive(Debug, Clone)]
pub enum Listed {
    /// A proposal that this release can read.
    Known(Box<ProposalView>),
    /// A proposal of a newer kind, of which only the number can be read.
    Newer(ProposalId),
}

impl Listed {
    /// Returns the proposal's number.
    pub fn proposal(&self) -> ProposalId {
        match self {
            Self::Known(view) => view.proposal,
            Self::Newer(proposal) => *proposal,
        }
    }
}

/// A read-only client for one group's contract.
#[derive(Debug, Clone, Copy)]
pub struct Contract<'a> {
    client: &'a Client,
    address: &'a str,
}

impl<'a> Contract<'a> {
    /// Creates a client for the group at `address`, without contacting the node.
    pub fn new(client: &'a Client, address: &'a str) -> Self {
        Self { client, address }
    }

    /// Returns the chain client that queries go through.
    pub fn client(&self) -> &'a Client {
        self.client
    }

    /// Returns the group's address.
    pub fn address(&self) -> &'a str {
        self.address
    }

    async fn ask<R: DeserializeOwned>(&self, query: &QueryMsg) -> Result<R, ChainError> {
        self.client.smart(self.address, query).await
    }

    /// Queries the group. Fails if its contract is too old: such a group answers this query, but its proposals can't be
    /// read.
    pub async fn group(&self) -> Result<GroupView, ChainError> {
        let answer: Value = self.ask(&QueryMsg::Group {}).await?;
        let reason = match (Mismatch::of(&answer), from_value_lenient(answer)) {
            (Some(older @ Mismatch::Older { .. }), _) => format!("{older}: {}", older.remedy()),
            (_, Ok(view)) => return Ok(view),
            (Some(newer), Err(error)) => format!("{error}; {newer}: {}", newer.remedy()),
            (None, Err(error)) => error.to_string(),
        };
        let what = format!("the query `group` of {}", self.address);
        Err(ChainError::Decode { what, reason })
    }

    /// Compares the contract's version with those that this release can read. Returns `None` too if the group doesn't answer.
    pub async fn mismatch(&self) -> Option<Mismatch> {
        let answer = self.client.smart(self.address, &QueryMsg::Group {}).await;
        Mismatch::of(&answer.ok()?)
    }

    /// Adds the cause and the remedy to the error for an unreadable answer, if the contract's version explains it.
    pub async fn explain(&self, error: ChainError) -> ChainError {
        let ChainError::Decode { what, mut reason } = error else {
            return error;
        };
        if let Some(mismatch) = self.mismatch().await {
            reason = format!("{reason}; {mismatch}: {}", mismatch.remedy());
        }
        ChainError::Decode { what, reason }
    }

    /// Queries the current charter.
    pub async fn charter(&self) -> Result<CharterView, ChainError> {
        self.ask(&QueryMsg::Charter { version: None }).await
    }

    /// Queries all seats, including those that have left.
    pub async fn seats(&self) -> Result<Vec<SeatView>, ChainError> {
        self.all(|last: Option<&SeatView>, limit| QueryMsg::Seats {
            start_after: last.map(|seat| seat.seat),
            limit: Some(limit),
        })
        .await
    }

    /// Queries the links to the joint groups above this one.
    pub async fn uplinks(&self) -> Result<Vec<UplinkView>, ChainError> {
        self.all(|last: Option<&UplinkView>, limit| QueryMsg::Uplinks {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Queries the oversight groups that review this group's decisions.
    pub async fn houses(&self) -> Result<Vec<HouseView>, ChainError> {
        self.ask(&QueryMsg::Houses {}).await
    }

    /// Queries the groups that this group oversees.
    pub async fn reviewed(&self) -> Result<Vec<HouseView>, ChainError> {
        self.all(|last: Option<&HouseView>, limit| QueryMsg::Reviewed {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Returns a seat's recovery plan and pending changes, or `None` if it never had any.
    pub async fn keys_of(&self, seat: SeatId) -> Result<Option<KeysView>, ChainError> {
        let query = QueryMsg::Keys {
            start_after: Some(SeatId(seat.0.saturating_sub(1))),
            limit: Some(1),
        };
        let next: Vec<KeysView> = self.ask(&query).await?;
        Ok(next.into_iter().find(|keys| keys.seat == seat))
    }

    /// Checks whether the contract accepts orders in the payment format, which came with the `keys` query.
    ///
    /// The stored version can't tell: the embedded chain runs today's code for groups of earlier releases too.
    pub async fn takes_payment_format(&self) -> Result<bool, ChainError> {
        match self.keys_of(SeatId(1)).await {
            Err(error) if error.is_unknown_query() => Ok(false),
            answer => answer.map(|_| true),
        }
    }

    /// Queries this oversight group's vetoes of `group`'s decisions that have been neither delivered nor reported as
    /// failed.
    pub async fn vetoes_about(&self, group: &str) -> Result<Vec<ProposalId>, ChainError> {
        let notices = self.all(|last: Option<&NoticeView>, limit| QueryMsg::Notices {
            group: group.to_owned(),
            start_after: last.map(|notice| notice.proposal),
            limit: Some(limit),
        });
        let open = notices.await?.into_iter().filter(|notice| !notice.closed);
        Ok(open.filter_map(|notice| notice.veto).collect())
    }

    /// Checks whether a proposal of this oversight group is a veto that has been neither delivered nor reported as
    /// failed.
    pub async fn holds_by_veto(&self, proposal: ProposalId) -> Result<bool, ChainError> {
        let content: ContentView = self.ask(&QueryMsg::Content { proposal }).await?;
        let Some((group, about)) = content.veto() else {
            return Ok(false);
        };
        let notice = self.notice(group, about).await?;
        Ok(notice.is_some_and(|notice| notice.is_held_by(proposal)))
    }

    /// Queries the notice of an overseen group's decision. Returns `None` if none was received.
    pub async fn notice(
        &self,
        group: &str,
        proposal: ProposalId,
    ) -> Result<Option<NoticeView>, ChainError> {
        let group = group.to_owned();
        self.ask(&QueryMsg::Notice { group, proposal }).await
    }

    /// Queries all proposals after `after`. A proposal of a kind that this release doesn't know is listed by number
    /// only.
    pub async fn proposals(&self, after: ProposalId) -> Result<Vec<Listed>, ChainError> {
        let number = |value: &Value| value.get("proposal").and_then(Value::as_u64);
        let query = |last: Option<&Value>, limit| QueryMsg::Proposals {
            // If the last entry has no number, ask for an empty page to end the list.
            start_after: Some(
                last.map_or(after, |value| ProposalId(number(value).unwrap_or(u64::MAX))),
            ),
            limit: Some(limit),
            newest_first: false,
        };
        let found = self.all(query).await?;
        let listed = found.into_iter().map(|value| {
            let proposal = number(&value);
            match (from_value_lenient(value), proposal) {
                (Ok(view), _) => Ok(Listed::Known(Box::new(view))),
                (Err(_), Some(proposal)) => Ok(Listed::Newer(ProposalId(proposal))),
                (Err(error), None) => Err(ChainError::Decode {
                    what: format!("the proposals of {}", self.address),
                    reason: error.to_string(),
                }),
            }
        });
        listed.collect()
    }

    /// Queries one proposal.
    pub async fn proposal(&self, proposal: ProposalId) -> Result<ProposalView, ChainError> {
        self.ask(&QueryMsg::ProposalView { proposal }).await
    }

    /// Queries the fan-out state of each group seat in a proposal.
    pub async fn asks(&self, proposal: ProposalId) -> Result<Vec<AskView>, ChainError> {
        self.all(|last: Option<&AskView>, limit| QueryMsg::Asks {
            proposal,
            start_after: last.map(|ask| ask.seat),
            limit: Some(limit),
        })
        .await
    }

    /// Queries one seat.
    pub async fn seat(&self, seat: SeatId) -> Result<SeatView, ChainError> {
        self.ask(&QueryMsg::Seat { seat }).await
    }

    /// Queries the seat that a wallet or contract holds.
    pub async fn seat_of(&self, holder: &str) -> Result<Option<SeatView>, ChainError> {
        let holder = holder.to_owned();
        self.ask(&QueryMsg::SeatOf { holder }).await
    }

    /// Queries a seat's weight in a proposal's electorate.
    pub async fn weight(&self, proposal: ProposalId, seat: SeatId) -> Result<u64, ChainError> {
        let query = QueryMsg::Weight { proposal, seat };
        Ok(self.ask::<WeightView>(&query).await?.weight)
    }

    /// Queries a seat's latest ballot on a proposal.
    pub async fn ballot(
        &self,
        proposal: ProposalId,
        seat: SeatId,
    ) -> Result<Option<BallotView>, ChainError> {
        self.ask(&QueryMsg::Ballot { proposal, seat }).await
    }

    /// The weights and ballots of up to 100 seats, in the order given. Contracts before version 0.4.0 refuse this query.
    pub async fn seat_votes(
        &self,
        proposal: ProposalId,
        seats: Vec<SeatId>,
    ) -> Result<Vec<SeatVoteView>, ChainError> {
        self.ask(&QueryMsg::SeatVotes { proposal, seats }).await
    }

    /// Queries all ballots on a proposal.
    pub async fn ballots(&self, proposal: ProposalId) -> Result<Vec<BallotView>, ChainError> {
        self.all(|last: Option<&BallotView>, limit| QueryMsg::Ballots {
            proposal,
            start_after: last.map(|ballot| ballot.seat),
            limit: Some(limit),
        })
        .await
    }

    /// Queries this group's mirror of another group's proposal.
    pub async fn mirror_of(
        &self,
        group: &str,
        proposal: ProposalId,
    ) -> Result<Option<ProposalView>, ChainError> {
        let group = group.to_owned();
        self.ask(&QueryMsg::MirrorOf { group, proposal }).await
    }

    /// Fetches a whole list. `query` builds the request for a page from the last entry so far and the page size.
    async fn all<R: DeserializeOwned>(
        &self,
        query: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, ChainError> {
        self.client.list(self.address, usize::MAX, query).await
    }
}
