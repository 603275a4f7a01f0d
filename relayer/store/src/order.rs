//! Signed orders that were handed in, and what became of them.

use async_trait::async_trait;
use serde::Serialize;

use crate::{BallotState, ReceiptId, SignedTx, StoreError};

/// An order as handed in, already checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewOrder {
    /// Its receipt.
    pub receipt: ReceiptId,
    /// The group it is for.
    pub group: String,
    /// The seat that acts.
    pub seat: u64,
    /// The wallets that signed it.
    pub wallet: String,
    /// The order with its signatures, as the contract takes it.
    pub payload: serde_json::Value,
    /// Until when it may be carried, unix seconds.
    pub expires: u64,
}

/// An order in the book.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Order {
    /// Its place in the book.
    pub mark: i64,
    /// Its receipt.
    pub receipt: ReceiptId,
    /// The group it is for.
    pub group: String,
    /// The seat that acts.
    pub seat: u64,
    /// The wallets that signed it.
    pub wallet: String,
    /// The order with its signatures, as the contract takes it.
    pub payload: serde_json::Value,
    /// Until when it may be carried, unix seconds.
    pub expires: u64,
    /// What became of it.
    pub state: BallotState,
    /// What the group said to it.
    pub result: Option<String>,
    /// The last transaction signed to carry it.
    pub tx: Option<SignedTx>,
    /// When it was handed in.
    pub received_at: u64,
    /// When it last changed.
    pub updated_at: u64,
}

/// The orders. Changes of state are refused with a conflict unless the order is received.
#[async_trait]
pub trait OrderRepository: Send {
    /// Keeps an order, unless the very same is kept already.
    async fn receive(&mut self, order: NewOrder, now: u64) -> Result<(), StoreError>;

    /// An order by its receipt.
    async fn lookup(&mut self, receipt: &ReceiptId) -> Result<Option<Order>, StoreError>;

    /// Orders that wait behind this mark, in the order of arrival. The first mark is 0.
    async fn waiting(&mut self, after: i64, limit: u32) -> Result<Vec<Order>, StoreError>;

    /// Writes down the signed transaction that carries these; to be saved before it is sent. The place that is kept with
    /// each is its own among them, by which the group tells what became of it.
    async fn signed(
        &mut self,
        receipts: &[ReceiptId],
        tx: &SignedTx,
        now: u64,
    ) -> Result<(), StoreError>;

    /// received → carried or refused, with what the group said.
    async fn settle(
        &mut self,
        receipt: &ReceiptId,
        to: BallotState,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError>;

    /// As [`crate::BallotRepository::set_back`].
    async fn set_back(&mut self, height: u64, time: u64) -> Result<u64, StoreError>;

    /// Forgets orders that were carried or refused before `before`, at most so many. Says how many.
    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError>;
}
