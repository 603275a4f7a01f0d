//! Queries a group's contract, and explains failures in words that a user can understand.

use std::ops::Deref;

use async_trait::async_trait;
use cosmwasm_std::Coin;
use folkmoot_api::bylaws::{Bylaws, BylawsView, Formalities, Seating};
use folkmoot_api::limits::MAX_BATCHED_QUERIES;
use folkmoot_api::msg::{
    GroupView, KeysView, Origin, ProposalId, ProposalView, QueryMsg, SeatId, SeatView, TreasuryView,
};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_chain::{ChainError, Client, Lane, Node};
use folkmoot_journal::{Treasury, freezes_seat};
use folkmoot_protocol::reader::{BoxReader, GroupReader, QueryError};
use futures::future::try_join_all;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::CliError;

/// The most denominations to list that arrived only by plain transfer. It is limited because anyone can send a new one.
const MAX_TRANSFERRED: usize = 100;

#[async_trait]
impl QueryError for CliError {
    async fn from_failed_query(error: ChainError, reader: GroupReader<'_>) -> Self {
        let (client, group) = (reader.client(), reader.address());
        let log = match error {
            error if error.is_private() => {
                return Self::Private {
                    group: format!("group {group}"),
                };
            }
            ChainError::Refused { refusal, .. } => refusal.log,
            error => return Self::Chain(reader.explain(error).await),
        };
        // Either there is no contract at the address, or the contract returned an error.
        match client.contract_info(group).await {
            Ok(None) => Self::refused(format!(
                "there is no group at {} on chain {} (node {})",
                group,
                client.chain_id(),
                client.node_host()
            )),
            _ => Self::contract(format!("group {group}: "), log),
        }
    }
}

/// A [`GroupReader`] with the extra queries that commands need.
#[derive(Debug, Clone, Copy)]
pub struct Reader<'a>(GroupReader<'a, CliError>);

impl<'a> Deref for Reader<'a> {
    type Target = GroupReader<'a, CliError>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<'a> Reader<'a> {
    pub fn new(client: &'a Client, group: &'a str) -> Self {
        Self(GroupReader::new(client, group).with_error())
    }

    /// Returns a reader for another group on the same chain.
    pub fn of<'b>(&self, group: &'b str) -> Reader<'b>
    where
        'a: 'b,
    {
        Reader::new(self.client(), group)
    }

    /// Returns the time of the latest block, which is the time that the contract uses.
    pub async fn now(&self) -> Result<u64, CliError> {
        Ok(self.client().status().await?.time)
    }

    /// Returns the group without rejecting a contract that is too old, as [`GroupReader::group`] would.
    pub async fn group(&self) -> Result<GroupView, CliError> {
        self.group_view().await
    }

    /// Returns the group's name. Unlike [`Self::group`], this also works for the proxy of a group on another site.
    pub async fn name(&self) -> Result<String, CliError> {
        #[derive(Deserialize)]
        struct Named {
            name: String,
        }

        let query = QueryMsg::Group {};
        match self.client().smart(self.address(), &query).await {
            Ok(Named { name }) => Ok(name),
            Err(error) => Err(CliError::from_failed_query(error, self.with_error()).await),
        }
    }

    /// Returns the answers to many queries of one kind, in their order, with few requests.
    pub async fn query_all<R: DeserializeOwned>(
        &self,
        queries: Vec<QueryMsg>,
    ) -> Result<Vec<R>, CliError> {
        let mut answers = Vec::with_capacity(queries.len());
        for chunk in queries.chunks(MAX_BATCHED_QUERIES) {
            let batch = self
                .with_error::<ChainError>()
                .prefetch(chunk.to_vec())
                .await;
            let client = self.map_error(batch).await?;
            let found = query_each(&client, chunk, async |client, query| {
                self.map_error(client.smart(self.address(), query).await)
                    .await
            });
            answers.extend(found.await?);
        }
        Ok(answers)
    }

    /// Like [`GroupReader::seat_of`], but fails if there is no seat.
    pub async fn require_seat(&self, wallet: &str) -> Result<SeatView, CliError> {
        match self.seat_of(wallet).await? {
            Some(seat) => Ok(seat),
            None => Err(CliError::NotAMember {
                wallet: wallet.to_owned(),
                group: self.group().await?.name,
            }),
        }
    }

    /// A seat's recovery plan and pending changes, or `None` if it never had any.
    pub async fn keys(&self, seat: SeatId) -> Result<Option<KeysView>, CliError> {
        let answer = self.with_error::<ChainError>().keys_of(seat).await;
        self.needs_upgrade_for("recovery", answer).await
    }

    /// Like [`GroupReader::bylaws`], with advice for a contract that is too old.
    pub async fn bylaws(&self) -> Result<BylawsView, CliError> {
        let answer = self.with_error::<ChainError>().bylaws().await;
        self.needs_upgrade_for("bylaws", answer).await
    }

    /// Returns the election rules, or `None` if the group has none or its contract is too old for them.
    pub async fn adopted_bylaws(&self) -> Result<Option<Bylaws>, CliError> {
        match self.with_error::<ChainError>().bylaws().await {
            Err(error) if error.is_unknown_query() => Ok(None),
            answer => Ok(self.map_error(answer).await?.bylaws),
        }
    }

    /// Like [`GroupReader::special_rules`], but empty for a contract that is too old for them.
    pub async fn special_rules(&self) -> Result<SpecialRules, CliError> {
        match self.with_error::<ChainError>().special_rules().await {
            Err(error) if error.is_unknown_query() => Ok(SpecialRules::default()),
            answer => self.map_error(answer).await,
        }
    }

    pub async fn require_bylaws(&self) -> Result<(), CliError> {
        let found = self.bylaws().await?.bylaws.map(drop);
        found.ok_or_else(|| {
            CliError::refused("the group has no bylaws: adopt some with `folkmoot bylaws propose`")
        })
    }

    /// Like [`GroupReader::formalities`], but `None` for a contract that is too old to have any.
    pub async fn formalities(&self, proposal: ProposalId) -> Result<Option<Formalities>, CliError> {
        match self.with_error::<ChainError>().formalities(proposal).await {
            Err(error) if error.is_unknown_query() => Ok(None),
            answer => self.map_error(answer).await,
        }
    }

    /// Like [`GroupReader::seating`], but `None` for a contract that is too old to record it.
    pub async fn seating(&self, proposal: ProposalId) -> Result<Option<Seating>, CliError> {
        match self.with_error::<ChainError>().seating(proposal).await {
            Err(error) if error.is_unknown_query() => Ok(None),
            answer => self.map_error(answer).await,
        }
    }

    /// Returns a reader for this group's votes in a ballot box.
    pub fn ballot_box<'b>(&'b self, address: &'b str) -> BoxReader<'b> {
        BoxReader::new(self.client(), address, self.address())
    }

    /// Explains the answer of a contract that is too old to have a feature.
    pub async fn needs_upgrade_for<T>(
        &self,
        feature: &str,
        answer: Result<T, ChainError>,
    ) -> Result<T, CliError> {
        match answer {
            Err(error) if error.is_unknown_query() => Err(CliError::refused(format!(
                "group {} runs a contract older than 0.4.0, which has no {feature}: propose `folkmoot group upgrade` first",
                self.address()
            ))),
            answer => self.map_error(answer).await,
        }
    }

    /// Whether a recovery keeps a seat from moving its money. Contracts before version 0.4.0 freeze nothing.
    pub async fn is_frozen(&self, seat: SeatId) -> Result<bool, CliError> {
        let keys = match self.with_error::<ChainError>().keys_of(seat).await {
            Err(error) if error.is_unknown_query() => None,
            answer => self.map_error(answer).await?,
        };
        let Some(recovery) = keys.and_then(|keys| keys.recovery) else {
            return Ok(false);
        };
        let (group, now) = (self.group().await?, self.now().await?);
        let sunset = self.charter().await?.charter.sunset;
        Ok(freezes_seat(&recovery, &group, sunset, now))
    }

    /// Returns the treasury's totals, including denominations that arrived only by plain transfer.
    pub async fn treasury(&self) -> Result<TreasuryView, CliError> {
        let mut treasury = self.treasury_view().await?;
        if treasury.more {
            return Ok(treasury);
        }
        // The contract isn't told about plain transfers, so only the bank knows their denominations.
        let mut balances = self.client().balances(self.address()).await?;
        balances.retain(|(denom, _)| treasury.sums.iter().all(|sum| sum.balance.denom != *denom));
        let balances = balances
            .into_iter()
            .map(|(denom, amount)| Coin::new(amount, denom));
        treasury
            .sums
            .extend(balances.take(MAX_TRANSFERRED).map(Treasury::transferred));
        Ok(treasury)
    }

    /// Returns the proposals, newest first. Unless `all` is set, only those that can still change.
    pub async fn proposals(&self, all: bool) -> Result<Vec<ProposalView>, CliError> {
        let mut found = self.proposals_newest_first().await?;
        found.retain(|view| all || is_live(view));
        Ok(found)
    }
}

/// Runs `query` for each item at once, so that the client joins the calls into JSON-RPC batches.
pub async fn query_each<T, R>(
    client: &Client,
    items: &[T],
    query: impl AsyncFn(&Client, &T) -> Result<R, CliError>,
) -> Result<Vec<R>, CliError> {
    let client = client.in_lane(Lane::Background);
    try_join_all(items.iter().map(|item| query(&client, item))).await
}

/// Returns every group that runs a code.
pub async fn groups_of_code(client: &Client, code: u64) -> Result<Vec<GroupView>, CliError> {
    let addresses = client.contracts_by_code(code).await?;
    query_each(client, &addresses, async |client, address| {
        Reader::new(client, address).group().await
    })
    .await
}

/// Whether a site has a contract at the address, and doesn't let the user read it. It then withholds the label too.
pub async fn is_hidden(client: &Client, address: &str) -> bool {
    let info = client.contract_info(address).await;
    info.is_ok_and(|info| info.is_some_and(|info| info.label.is_empty()))
}

/// Whether a proposal can still change. A mirror can until its result is rolled up or it is superseded.
fn is_live(view: &ProposalView) -> bool {
    match view.origin {
        Origin::Mirror { .. } | Origin::Review { .. } => {
            view.roll_up.is_none() && view.status.as_str() != "superseded"
        }
        Origin::Own { .. } | Origin::Outside { .. } => !view.status.is_final(),
    }
}
