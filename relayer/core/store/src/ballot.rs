//! Signed ballots that members have submitted, and their results.

use std::collections::BTreeSet;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use crate::{Page, PageRequest, ReceiptId, SignedTx, StoreError};

/// The state of a submitted ballot or order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BallotState {
    /// Verified and stored, but not yet known to be on chain.
    Received,
    /// Relayed to the chain and accepted by the group.
    Carried,
    /// Rejected by the group, or no longer possible to relay.
    Refused,
}

impl BallotState {
    /// Every state, in declaration order.
    pub const ALL: [Self; 3] = [Self::Received, Self::Carried, Self::Refused];

    /// Returns the name used in the database and the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Received => "received",
            Self::Carried => "carried",
            Self::Refused => "refused",
        }
    }

    /// Parses a name returned by [`BallotState::name`].
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.name() == name)
    }
}

/// A verified ballot that is ready to store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewBallot {
    /// The ballot's unique id.
    pub receipt: ReceiptId,
    /// The group's address.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: u64,
    /// The voting seat, if it is already known.
    pub seat: Option<u64>,
    /// The wallet that signed the ballot.
    pub wallet: String,
    /// The ballot and its signature, in the contract's JSON format.
    pub payload: serde_json::Value,
}

/// A stored ballot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Ballot {
    /// The ballot's unique id.
    pub receipt: ReceiptId,
    /// The group's address.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: u64,
    /// The voting seat, if known.
    pub seat: Option<u64>,
    /// The wallet that signed the ballot.
    pub wallet: String,
    /// The ballot and its signature, in the contract's JSON format.
    pub payload: serde_json::Value,
    /// Whether the ballot is pending, accepted or rejected.
    pub state: BallotState,
    /// The group's response. On a pending ballot, this is the response from before a chain rollback.
    pub result: Option<String>,
    /// The last transaction signed to relay the ballot.
    pub tx: Option<SignedTx>,
    /// When the ballot was submitted, in Unix seconds.
    pub received_at: u64,
    /// When the record last changed, in Unix seconds.
    pub updated_at: u64,
}

/// The result of storing a ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Received {
    /// The ballot is new and was stored.
    New,
    /// The same ballot was already stored, and is unchanged.
    Known(Box<Ballot>),
}

/// A proposal that has pending ballots.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Waiting {
    /// The group's address.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: u64,
    /// The number of pending ballots.
    pub ballots: u64,
    /// When the oldest pending ballot was submitted, in Unix seconds.
    pub since: u64,
    /// The row id of the oldest pending ballot. Pass it to [`BallotRepository::waiting`] to get the next page.
    pub mark: i64,
}

/// One seat on one proposal.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct VoterKey {
    /// The group's address.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: u64,
    /// The seat's number in that group.
    pub seat: u64,
}

/// Selects the ballots to list. The default matches all of them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct BallotFilter {
    /// Matches only ballots in this state.
    pub state: Option<BallotState>,
    /// Matches only ballots for the group at this address.
    pub group: Option<String>,
    /// Matches only ballots on this proposal number.
    pub proposal: Option<u64>,
}

/// Stores ballots. Unless a method says otherwise, it changes only ballots in the received state, and fails with
/// [`StoreError::Conflict`] for others.
#[async_trait]
pub trait BallotRepository: Send {
    /// Stores a ballot, unless its receipt is already stored.
    async fn receive(&mut self, ballot: NewBallot, now: u64) -> Result<Received, StoreError>;

    /// Like [`BallotRepository::receive`] for each ballot, in order.
    async fn receive_all(&mut self, ballots: Vec<NewBallot>, now: u64) -> Result<(), StoreError>;

    /// Finds a ballot by its receipt.
    async fn lookup(&mut self, receipt: &ReceiptId) -> Result<Option<Ballot>, StoreError>;

    /// Lists the proposals with pending ballots, longest waiting first. `after` is 0 or the previous page's last
    /// [`Waiting::mark`].
    async fn waiting(&mut self, after: i64, limit: u32) -> Result<Vec<Waiting>, StoreError>;

    /// Lists a proposal's pending ballots, in order of arrival.
    async fn waiting_for(
        &mut self,
        group: &str,
        proposal: u64,
        limit: u32,
    ) -> Result<Vec<Ballot>, StoreError>;

    /// Lists one seat's pending ballots on a proposal, in order of arrival. There are few, because each has its own
    /// revision.
    async fn waiting_of_seat(
        &mut self,
        group: &str,
        proposal: u64,
        seat: u64,
    ) -> Result<Vec<Ballot>, StoreError>;

    /// Returns those of the voters who have no stored ballot in any state.
    async fn without_ballots(
        &mut self,
        voters: &[VoterKey],
    ) -> Result<BTreeSet<VoterKey>, StoreError>;

    /// Records the signed transaction that relays these ballots. Save this before broadcasting it.
    async fn signed(
        &mut self,
        receipts: &[ReceiptId],
        tx: &SignedTx,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Moves a ballot from received to carried, and stores the group's response.
    async fn carried(
        &mut self,
        receipt: &ReceiptId,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Like [`BallotRepository::carried`] for each receipt and result, but skips ballots that are unknown or have a result.
    /// Returns the number that it changed.
    async fn carried_all(
        &mut self,
        results: &[(ReceiptId, String)],
        now: u64,
    ) -> Result<u64, StoreError>;

    /// Moves a ballot from received to refused, and stores the reason.
    async fn refused(
        &mut self,
        receipt: &ReceiptId,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Moves a ballot from refused back to received, once the reason no longer applies. Fails if the ballot was ever
    /// sent.
    async fn reopen(&mut self, receipt: &ReceiptId, now: u64) -> Result<(), StoreError>;

    /// Handles a chain rollback to this height and time. Moves a carried ballot back to received if it hasn't expired,
    /// or if its transaction may have been in a later block. Returns the number moved.
    async fn set_back(&mut self, height: u64, time: u64) -> Result<u64, StoreError>;

    /// Returns one page of the ballots that match the filter.
    async fn list(
        &mut self,
        filter: &BallotFilter,
        page: PageRequest,
    ) -> Result<Page<Ballot>, StoreError>;

    /// Counts the ballots in a state.
    async fn count(&mut self, state: BallotState) -> Result<u64, StoreError>;

    /// Deletes up to `limit` ballots that were carried or refused before `before`, and returns the number deleted.
    /// Pending ballots are never deleted.
    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError>;
}
