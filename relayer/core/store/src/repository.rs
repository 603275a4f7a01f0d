//! The entry points: a [`Store`] is a database, and a [`Repository`] is a transaction on it.

use async_trait::async_trait;

use crate::{
    BallotRepository, CursorRepository, GroupRepository, JobRepository, OrderRepository,
    PaymentRepository, SkipRepository, StoreError,
};

/// A database on which transactions can be opened.
#[async_trait]
pub trait Store: Send + Sync {
    /// Opens a write transaction. Writers are serialized here, so nothing that it reads can change before it commits.
    async fn begin(&self) -> Result<Box<dyn Repository>, StoreError>;

    /// Like [`Store::begin`], for data that can be read from the chain again. The commit doesn't wait for the disk,
    /// which is ten times as fast. It survives a process crash, but a power failure may undo the last commits.
    async fn begin_light(&self) -> Result<Box<dyn Repository>, StoreError>;

    /// Opens a read-only transaction on a snapshot of the committed data. It doesn't block writers, and rejects writes.
    async fn read(&self) -> Result<Box<dyn Repository>, StoreError>;

    /// Like [`Store::read`], but each query sees the latest data and not a snapshot. That saves the
    /// statements that begin and end a transaction.
    async fn read_latest(&self) -> Result<Box<dyn Repository>, StoreError>;

    /// Checks that there is disk space for new submissions. Some is reserved, so that their results can still be
    /// recorded.
    fn check_room(&self) -> Result<(), StoreError>;

    /// Checks that the database is writable by making a test write, then checks the disk space.
    async fn probe(&self) -> Result<(), StoreError>;

    /// Binds the database to a chain on first use, and rejects any other chain afterwards.
    async fn bind(&self, chain_id: &str) -> Result<(), StoreError>;
}

/// A database transaction. Its changes take effect on [`Repository::save`], and dropping it rolls them back.
#[async_trait]
pub trait Repository: Send {
    /// Accesses the relayer's position in the chain.
    fn cursor(&mut self) -> Box<dyn CursorRepository + '_>;

    /// Accesses the queue of jobs.
    fn jobs(&mut self) -> Box<dyn JobRepository + '_>;

    /// Accesses the list of jobs that the operator has disabled.
    fn skips(&mut self) -> Box<dyn SkipRepository + '_>;

    /// Accesses the submitted ballots.
    fn ballots(&mut self) -> Box<dyn BallotRepository + '_>;

    /// Accesses the submitted orders.
    fn orders(&mut self) -> Box<dyn OrderRepository + '_>;

    /// Accesses the transaction fees.
    fn payments(&mut self) -> Box<dyn PaymentRepository + '_>;

    /// Accesses the cached group state.
    fn groups(&mut self) -> Box<dyn GroupRepository + '_>;

    /// Commits the transaction.
    async fn save(self: Box<Self>) -> Result<(), StoreError>;

    /// Rolls the transaction back.
    async fn cancel(self: Box<Self>) -> Result<(), StoreError>;
}
