//! The relayer's position in the chain.

use async_trait::async_trait;

use crate::StoreError;

/// Stores the next block height to read, for each chain.
#[async_trait]
pub trait CursorRepository: Send {
    /// Returns the next height to read, or `None` if the chain has no cursor yet.
    async fn next_height(&mut self, chain_id: &str) -> Result<Option<u64>, StoreError>;

    /// Creates the cursor at `height`. Returns false and changes nothing if it already exists.
    async fn start(&mut self, chain_id: &str, height: u64) -> Result<bool, StoreError>;

    /// Moves the cursor from `expected` to `next`. Fails with [`StoreError::Conflict`] if it is at another height.
    async fn advance(&mut self, chain_id: &str, expected: u64, next: u64)
    -> Result<(), StoreError>;

    /// Returns the hash of the last block read, which is used to detect a rollback or a replaced chain. Returns `None`
    /// if no hash was stored since the cursor last moved.
    async fn last_hash(&mut self, chain_id: &str) -> Result<Option<String>, StoreError>;

    /// Stores the hash of the last block read. Moving the cursor clears it.
    async fn keep_hash(&mut self, chain_id: &str, hash: &str) -> Result<(), StoreError>;
}
