//! Jobs that the operator has told the relayer to skip.

use async_trait::async_trait;

use crate::StoreError;

/// Stores the keys of jobs that must not run, whether or not they have been planned.
#[async_trait]
pub trait SkipRepository: Send {
    /// Skips a job from now on. Returns false if it was already skipped.
    async fn skip(&mut self, key: &str, now: u64) -> Result<bool, StoreError>;

    /// Stops skipping a job. Returns false if it wasn't skipped.
    async fn take_up(&mut self, key: &str) -> Result<bool, StoreError>;

    /// Returns the keys of all skipped jobs, sorted.
    async fn list(&mut self) -> Result<Vec<String>, StoreError>;
}
