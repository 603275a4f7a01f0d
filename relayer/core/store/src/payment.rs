//! Transaction fees, by group, kind of job and day.

use std::collections::BTreeMap;

use async_trait::async_trait;

use crate::StoreError;

/// The number of seconds in a day. Days are counted from the Unix epoch, in UTC.
pub const DAY: u64 = 24 * 60 * 60;

/// The fee that a signed transaction will pay on inclusion. If jobs share the transaction, this is one job's share.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payment {
    /// The transaction's hash, in upper-case hexadecimal.
    pub hash: String,
    /// The index of the job's first message in the transaction.
    pub place: u64,
    /// The address of the group that the fee is charged to.
    pub group: String,
    /// The job's kind, such as `roll_up`.
    pub kind: String,
    /// The account that pays: the signer, or a fee granter.
    pub payer: String,
    /// The amount, in the fee denomination's base unit.
    pub amount: u128,
    /// The last height at which the transaction can be included.
    pub timeout_height: u64,
}

/// The total spent for one group on one kind of job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Spent {
    /// The group's address.
    pub group: String,
    /// The job's kind, such as `roll_up`.
    pub kind: String,
    /// The sum of the fees, in the fee denomination's base unit.
    pub amount: u128,
}

/// Amounts in the fee denomination's base unit, by kind of job or by a counter's key.
pub type Amounts = BTreeMap<String, u128>;

/// Stores pending fees and daily totals.
#[async_trait]
pub trait PaymentRepository: Send {
    /// Records a pending fee. Save this before broadcasting the transaction.
    async fn signed(&mut self, payment: &Payment, now: u64) -> Result<(), StoreError>;

    /// Returns a group's pending fees in one transaction.
    async fn signed_in(&mut self, hash: &str, group: &str) -> Result<Amounts, StoreError>;

    /// Adds an included transaction's fees to the daily totals, and returns them. Later calls for the same hash return
    /// nothing.
    async fn paid(&mut self, hash: &str, now: u64) -> Result<Vec<Payment>, StoreError>;

    /// Returns the fees paid for a group on the UTC day that contains `time`.
    async fn on_day(&mut self, group: &str, time: u64) -> Result<Amounts, StoreError>;

    /// Adds to one of a set of counters, which start at zero each day. They are no part of any group's totals.
    async fn count(
        &mut self,
        set: &str,
        key: &str,
        amount: u128,
        now: u64,
    ) -> Result<(), StoreError>;

    /// Returns today's counters of a set.
    async fn counters(&mut self, set: &str, now: u64) -> Result<Amounts, StoreError>;

    /// Returns the all-time totals, by group and kind.
    async fn totals(&mut self) -> Result<Vec<Spent>, StoreError>;
}
