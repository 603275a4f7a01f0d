//! Typed queries to a group's contract.
//!
//! [`GroupReader`] has a method for each query, and returns paginated lists in full. Its methods fail with a
//! [`ChainError`], or with any other type that implements [`QueryError`]. [`BoxReader`] queries a ballot box.

mod ballot_box;
mod features;
mod other_releases;
mod prefetch;
mod queries;
pub(crate) mod version;

use std::marker::PhantomData;

use async_trait::async_trait;
use folkmoot_api::msg::QueryMsg;
use folkmoot_chain::{ChainError, Client};
use serde::de::DeserializeOwned;

pub use ballot_box::BoxReader;
pub use features::Feature;
pub use prefetch::FIRST_PAGE;
pub use version::{Listed, Mismatch, is_earlier_contract};

/// An error that a [`GroupReader`] can return.
#[async_trait]
pub trait QueryError: Sized {
    /// Converts the error of a failed query. It may use `reader` to find the cause.
    async fn from_failed_query(error: ChainError, reader: GroupReader<'_>) -> Self;
}

#[async_trait]
impl QueryError for ChainError {
    async fn from_failed_query(error: ChainError, _reader: GroupReader<'_>) -> Self {
        error
    }
}

/// A read-only client for one group's contract, whose queries fail with `E`.
#[derive(Debug)]
pub struct GroupReader<'a, E = ChainError> {
    client: &'a Client,
    address: &'a str,
    error: PhantomData<fn() -> E>,
}

// Deriving these would require `E` to implement them.
impl<E> Copy for GroupReader<'_, E> {}
impl<E> Clone for GroupReader<'_, E> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<'a> GroupReader<'a> {
    /// Creates a reader for the group at `address`, without contacting the node.
    pub fn new(client: &'a Client, address: &'a str) -> Self {
        Self {
            client,
            address,
            error: PhantomData,
        }
    }
}

impl<'a, E: QueryError> GroupReader<'a, E> {
    /// Returns a reader for the same group whose queries fail with `F`.
    pub fn with_error<F>(&self) -> GroupReader<'a, F> {
        GroupReader {
            client: self.client,
            address: self.address,
            error: PhantomData,
        }
    }

    /// Returns the chain client that queries go through.
    pub fn client(&self) -> &'a Client {
        self.client
    }

    /// Returns the group's address.
    pub fn address(&self) -> &'a str {
        self.address
    }

    /// Converts the error of a failed query to `E`.
    pub async fn map_error<R>(&self, answer: Result<R, ChainError>) -> Result<R, E> {
        match answer {
            Ok(answer) => Ok(answer),
            Err(error) => Err(E::from_failed_query(error, self.with_error()).await),
        }
    }

    async fn query<R: DeserializeOwned>(&self, query: QueryMsg) -> Result<R, E> {
        let answer = self.client.smart(self.address, &query).await;
        self.map_error(answer).await
    }

    /// Fetches a whole list. `page` builds the request for a page from the last entry so far and the page size.
    async fn list<R: DeserializeOwned>(
        &self,
        page: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, E> {
        let answer = self.client.list(self.address, usize::MAX, page).await;
        self.map_error(answer).await
    }
}
