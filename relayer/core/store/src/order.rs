//! Orders (signed actions) that members have submitted, and their results.

use async_trait::async_trait;
use serde::Serialize;

use crate::{BallotState, ReceiptId, SignedTx, StoreError};

/// A verified order that is ready to store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewOrder {
    /// The order's unique id.
    pub receipt: ReceiptId,
    /// The group's address.
    pub group: String,
    /// The acting seat.
    pub seat: u64,
    /// The wallets that signed the order.
    pub wallet: String,
    /// The order and its signatures, in the contract's JSON format.
    pub payload: serde_json::Value,
    /// When the order expires, in Unix seconds.
    pub expires: u64,
}

/// A stored order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Order {
    /// The row id. Pass it to [`OrderRepository::waiting`] to get the next page.
    pub mark: i64,
    /// The order's unique id.
    pub receipt: ReceiptId,
    /// The group's address.
    pub group: String,
    /// The acting seat.
    pub seat: u64,
    /// The wallets that signed the order.
    pub wallet: String,
    /// The order and its signatures, in the contract's JSON format.
    pub payload: serde_json::Value,
    /// When the order expires, in Unix seconds.
    pub expires: u64,
    /// Whether the order is pending, accepted or rejected.
    pub state: BallotState,
    /// The group's response.
    pub result: Option<String>,
    /// The last transaction signed to relay the order.
    pub tx: Option<SignedTx>,
    /// When the order was submitted, in Unix seconds.
    pub received_at: u64,
    /// When the record last changed, in Unix seconds.
    pub updated_at: u64,
}

/// The size of a group's pending orders.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Backlog {
    /// The group's address.
    pub group: String,
    /// The number of pending orders.
    pub orders: u64,
    /// The total length of their payloads.
    pub length: u64,
    /// The part of `length` that belongs to secret ballots.
    pub secret_length: u64,
}

/// Stores orders. Signing or settling an order fails with [`StoreError::Conflict`] unless it is in the received state.
#[async_trait]
pub trait OrderRepository: Send {
    /// Stores an order, unless its receipt is already stored.
    async fn receive(&mut self, order: NewOrder, now: u64) -> Result<(), StoreError>;

    /// Finds an order by its receipt.
    async fn lookup(&mut self, receipt: &ReceiptId) -> Result<Option<Order>, StoreError>;

    /// Lists pending orders in order of arrival. `after` is 0 or the previous page's last [`Order::mark`].
    async fn waiting(&mut self, after: i64, limit: u32) -> Result<Vec<Order>, StoreError>;

    /// Sums up the pending orders by group.
    async fn backlog(&mut self) -> Result<Vec<Backlog>, StoreError>;

    /// Lists a group's refused orders whose result contains this text, which must have no `%` or `_`.
    async fn refused_with(&mut self, group: &str, text: &str) -> Result<Vec<Order>, StoreError>;

    /// Records the signed transaction that relays these orders. Save this before broadcasting it.
    ///
    /// Each order's [`SignedTx::place`] is stored as its index in `receipts`, because the group reports results by that
    /// index.
    async fn signed(
        &mut self,
        receipts: &[ReceiptId],
        tx: &SignedTx,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Moves an order from received to carried or refused, and stores the group's response.
    async fn settle(
        &mut self,
        receipt: &ReceiptId,
        to: BallotState,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Like [`crate::BallotRepository::set_back`], for orders.
    async fn set_back(&mut self, height: u64, time: u64) -> Result<u64, StoreError>;

    /// Deletes up to `limit` orders that were carried or refused before `before`, and returns the number deleted.
    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError>;
}
