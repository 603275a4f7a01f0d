//! Typed queries to a proxy.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::QueryMsg;
use folkmoot_chain::{ChainError, Client};
use folkmoot_protocol::links::proxy::limits::MAX_PAGE;
use folkmoot_protocol::links::proxy::msg::{LinkView, ProxyQuery, Received};
use folkmoot_protocol::links::proxy::statement::{Body, Declined, Statement};
use folkmoot_protocol::links::{Position, Sent, Subject};
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// How many of a partner's latest statements are searched for refusals. A quiet link has two a day.
const SEARCHED_STATEMENTS: u64 = 60;
/// How many of a partner's latest statements are searched at a start for those that an upgrade has made readable.
const REREAD_STATEMENTS: u64 = 900;

/// What a proxy reports about the group that it stands in for.
#[derive(Deserialize)]
pub(crate) struct RemoteGroup {
    pub name: String,
    pub core_seats: u64,
}

/// The part of a proxy's stored state that no query returns.
#[derive(Deserialize)]
struct StoredState {
    retired: Vec<(Vec<String>, u64)>,
}

#[derive(Clone, Copy)]
pub(crate) struct ProxyReader<'a> {
    client: &'a Client,
    address: &'a str,
}

impl<'a> ProxyReader<'a> {
    pub(crate) const fn new(client: &'a Client, address: &'a str) -> Self {
        Self { client, address }
    }

    async fn query<T: DeserializeOwned>(self, query: ProxyQuery) -> Result<T, ChainError> {
        self.client.smart(self.address, &query).await
    }

    /// Returns `None` if there is no proxy at the address.
    pub(crate) async fn find(self) -> Result<Option<LinkView>, ChainError> {
        match self.link().await {
            Err(ChainError::Refused { .. } | ChainError::Decode { .. }) => Ok(None),
            found => found.map(Some),
        }
    }

    /// Returns `None` if there is no proxy at the address.
    pub(crate) async fn remote_group(self) -> Result<Option<RemoteGroup>, ChainError> {
        if self.find().await?.is_none() {
            return Ok(None);
        }
        let group = self.client.smart(self.address, &QueryMsg::Group {}).await?;
        Ok(Some(group))
    }

    pub(super) async fn link(self) -> Result<LinkView, ChainError> {
        self.query(ProxyQuery::Link {}).await
    }

    /// Returns the sets of accounts that the partner has lately replaced, or `None` if they can't be read.
    pub(super) async fn retired_accounts(self) -> Option<Vec<Vec<String>>> {
        let stored = self.client.raw(self.address, b"state").await.ok()??;
        let state: StoredState = serde_json::from_slice(&stored).ok()?;
        let sets = state.retired.into_iter();
        Some(sets.map(|(accounts, _)| accounts).collect())
    }

    pub(super) async fn position(self) -> Result<Position, ChainError> {
        self.query(ProxyQuery::Position {}).await
    }

    /// Returns the first page of this site's statements from number `first` to number `last`.
    pub(super) async fn statements(self, first: u64, last: u64) -> Result<Vec<Sent>, ChainError> {
        let start_after = first.saturating_sub(1);
        let count = u32::try_from(last.saturating_sub(start_after)).unwrap_or(MAX_PAGE);
        if count == 0 {
            return Ok(Vec::new());
        }
        self.query(ProxyQuery::Statements {
            start_after: Some(start_after),
            limit: Some(count.min(MAX_PAGE)),
        })
        .await
    }

    pub(super) async fn statement(self, number: u64) -> Result<Option<Sent>, ChainError> {
        Ok(self.statements(number, number).await?.pop())
    }

    pub(super) async fn progress(self, subject: Subject) -> Result<Option<Sent>, ChainError> {
        self.query(ProxyQuery::Progress(subject)).await
    }

    pub(super) async fn received(self, hash: HexBinary) -> Result<Option<Received>, ChainError> {
        self.query(ProxyQuery::Received { hash }).await
    }

    /// Returns the numbers of the partner's recent statements that were refused as unknown, and can now be read.
    pub(super) async fn readable(self, last: u64) -> Result<Vec<u64>, ChainError> {
        let mut numbers = Vec::new();
        let first = last.saturating_sub(REREAD_STATEMENTS);
        for start_after in (first..last).step_by(MAX_PAGE as usize) {
            match self
                .query::<Vec<u64>>(ProxyQuery::Readable { start_after })
                .await
            {
                // On a network, a proxy keeps the code that it was created with.
                Err(ChainError::Refused { .. }) => break,
                page => numbers.extend(page?),
            }
        }
        Ok(numbers)
    }

    /// Returns the proposals to join that the partner has lately reported as turned down.
    pub(crate) async fn declined(self) -> Result<Vec<Declined>, ChainError> {
        let last = self.position().await?.accepted.number;
        let mut found = Vec::new();
        for number in last.saturating_sub(SEARCHED_STATEMENTS).saturating_add(1)..=last {
            let hash: Option<HexBinary> = self.query(ProxyQuery::AcceptedHash { number }).await?;
            let Some(hash) = hash else {
                continue;
            };
            let signed = self.received(hash).await?.and_then(|one| one.signed);
            let statement = signed.and_then(|signed| Statement::parse(&signed.statement).ok());
            if let Some(Body::Declined(declined)) = statement.and_then(|parsed| parsed.body) {
                found.push(declined);
            }
        }
        Ok(found)
    }
}
