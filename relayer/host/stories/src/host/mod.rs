//! The [`Host`] trait and its implementations. A host is a chain that runs group contracts, together with a relayer.

pub mod account;
pub mod chain_config;
mod clock;
pub mod in_process;
mod minimal_relayer;
pub mod relayer;
pub mod rpc;
mod setting;

use async_trait::async_trait;
use folkmoot_api::ballot_box::BoxQuery;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{BallotResult, ExecuteMsg, InstantiateMsg, QueryMsg, SignedBallot};
use folkmoot_chain::{Event, attribute};
use folkmoot_rules::{ProposalId, Seconds};
use serde_json::Value;

pub use self::account::Account;
pub use self::setting::Setting;
use crate::error::{Context, HostError, StoryResult};

/// One message of a transaction.
#[derive(Debug, Clone)]
pub enum Message {
    /// Calls a group.
    Call {
        /// The group's address.
        group: String,
        /// The message to execute.
        msg: Box<ExecuteMsg>,
        /// The coins to attach.
        amount: u128,
    },
    /// Sends coins.
    Send {
        /// The recipient's address.
        to: String,
        /// The number of coins.
        amount: u128,
    },
    /// Creates a group that is its own admin, at a predictable address.
    Found {
        /// The predicted address.
        address: String,
        /// The salt from which the address is derived.
        salt: Vec<u8>,
        /// The group's name, charter and seats.
        msg: Box<InstantiateMsg>,
    },
}

impl Message {
    /// Returns a call with no coins attached.
    pub fn call(group: &str, msg: ExecuteMsg) -> Self {
        Self::Call {
            group: group.to_owned(),
            msg: Box::new(msg),
            amount: 0,
        }
    }
}

/// The result of a successful transaction.
#[derive(Debug, Clone, Default)]
pub struct Outcome {
    /// The height of the block that includes the transaction.
    pub height: u64,
    /// The events that the transaction emitted.
    pub events: Vec<Event>,
    /// The response data of each message. It is empty for a message that returned none.
    pub answers: Vec<Vec<u8>>,
}

impl Outcome {
    /// Returns the first attribute with this key in a contract event. Give `kind` without the `wasm-` prefix.
    pub fn attribute(&self, kind: &str, key: &str) -> Option<&str> {
        attribute(&self.events, &format!("wasm-{kind}"), key)
    }
}

/// The result of submitting a signed ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BallotOutcome {
    /// The ballot was counted.
    Counted,
    /// The ballot was refused for this reason.
    Refused(String),
}

impl From<BallotResult> for BallotOutcome {
    fn from(result: BallotResult) -> Self {
        match result {
            BallotResult::Cast { .. } => Self::Counted,
            BallotResult::Refused { reason } => Self::Refused(reason),
        }
    }
}

/// A chain that runs group contracts, together with a relayer.
///
/// Its futures are not `Send`, because the in-memory chain isn't.
#[async_trait(?Send)]
pub trait Host {
    /// Returns the chain's parameters.
    fn setting(&self) -> &Setting;

    /// Returns a funded account that creates groups and fills their treasuries.
    fn purse(&self) -> &Account;

    /// Sends the messages in one atomic transaction, signed by `by`.
    async fn submit(&self, by: &Account, messages: Vec<Message>) -> Result<Outcome, HostError>;

    /// Queries a group contract.
    async fn query(&self, group: &str, query: &QueryMsg) -> Result<Value, HostError>;

    /// Returns an address's balance in the story's denomination.
    async fn balance(&self, address: &str) -> Result<u128, HostError>;

    /// Returns the chain's time in Unix seconds.
    async fn now(&self) -> Result<u64, HostError>;

    /// Waits until later requests will see all earlier changes. This takes a new block, because a node simulates
    /// transactions in its latest block and electorates are fixed at the start of a block.
    async fn next_block(&self) -> Result<(), HostError>;

    /// Advances the clock by a duration in chain time.
    async fn advance(&self, time: Seconds) -> Result<(), HostError>;

    /// Has the relayer operate this account for a group.
    async fn relay_for(&self, group: &str, account: &Account) -> Result<(), HostError>;

    /// Stops or restarts the relayer, which is running when a story begins.
    async fn set_relaying(&self, relaying: bool) -> Result<(), HostError>;

    /// Waits until the relayer has finished every job that is due. Does nothing while the relayer is stopped.
    async fn settle(&self) -> Result<(), HostError>;

    /// Starts the commons server for a network. Fails on a host without a real relayer.
    async fn commons(
        &self,
        _network: &str,
    ) -> Result<std::sync::Arc<folkmoot_hub::Hub>, HostError> {
        Err(HostError::Broken(
            "this story needs a server for shared resources".to_owned(),
        ))
    }

    /// Returns the address of the chain's ballot box, after deploying it if necessary.
    async fn ballot_box(&self) -> Result<String, HostError>;

    /// Queries the ballot box at an address.
    async fn query_box(&self, address: &str, query: &BoxQuery) -> Result<Value, HostError>;

    /// Submits signed ballots through the relayer, or directly while the relayer is stopped.
    async fn carry(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: Vec<SignedBallot>,
    ) -> Result<Vec<BallotOutcome>, HostError>;
}

/// Submits signed ballots directly from the account `by`, in batches that the contract accepts.
///
/// # Errors
/// Fails if a batch is refused or its response can't be parsed.
pub async fn submit_ballots(
    host: &dyn Host,
    by: &Account,
    group: &str,
    proposal: ProposalId,
    ballots: Vec<SignedBallot>,
) -> Result<Vec<BallotOutcome>, HostError> {
    let mut results = Vec::with_capacity(ballots.len());
    for batch in ballots.chunks(MAX_BATCH) {
        let ballots = batch.to_vec();
        let carried = Message::call(group, ExecuteMsg::CastBallots { proposal, ballots });
        let outcome = host.submit(by, vec![carried]).await?;
        let answer = outcome.answers.first().map_or(&[][..], Vec::as_slice);
        let read: Vec<BallotResult> = serde_json::from_slice(answer).map_err(|error| {
            HostError::Broken(format!(
                "could not read the results of a batch of votes: {error}"
            ))
        })?;
        results.extend(read.into_iter().map(BallotOutcome::from));
    }
    Ok(results)
}

/// Advances the chain's clock to a Unix time. Does nothing if that time has passed.
pub async fn advance_to(host: &dyn Host, instant: u64) -> StoryResult<()> {
    let now = host.now().await.context("reading the time")?;
    let what = format!("waiting until {instant}");
    match instant.checked_sub(now) {
        None | Some(0) => Ok(()),
        Some(time) => host.advance(Seconds(time)).await.context(what),
    }
}
