//! The fees that were paid: for which group, for what, on which day.

use async_trait::async_trait;

use crate::StoreError;

/// Seconds of a day; days are counted since 1970, in UTC.
pub const DAY: u64 = 24 * 60 * 60;

/// A fee that a signed transaction will pay, once it is in a block; where it does several things, the part for one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payment {
    /// The transaction's hash, upper-case hexadecimal.
    pub hash: String,
    /// The place of the first message in it that this is for.
    pub place: u64,
    /// The group that it is for.
    pub group: String,
    /// The kind of duty that it is for.
    pub kind: String,
    /// The account that pays: its own, or that of a fee granter.
    pub payer: String,
    /// The fee.
    pub amount: u128,
    /// The last height whose block may hold the transaction.
    pub timeout_height: u64,
}

/// What was spent for a group on one kind of duty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Spent {
    /// The group.
    pub group: String,
    /// The kind of duty.
    pub kind: String,
    /// All fees together.
    pub amount: u128,
}

/// The fees.
#[async_trait]
pub trait PaymentRepository: Send {
    /// Writes down a fee that is signed for; to be saved before the transaction is sent.
    async fn signed(&mut self, payment: &Payment, now: u64) -> Result<(), StoreError>;

    /// What is signed for a group in one transaction, and not paid yet.
    async fn signed_in(&mut self, hash: &str, group: &str) -> Result<u128, StoreError>;

    /// The transaction is in a block, so its fee is paid. Gives what it is for at the first call, and nothing after that.
    async fn paid(&mut self, hash: &str, now: u64) -> Result<Vec<Payment>, StoreError>;

    /// What was paid for a group on the day of this time.
    async fn on_day(&mut self, group: &str, time: u64) -> Result<u128, StoreError>;

    /// All that was ever paid, by group and kind.
    async fn totals(&mut self) -> Result<Vec<Spent>, StoreError>;
}
