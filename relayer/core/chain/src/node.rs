//! The node operations that the block reader and the writer depend on.

use std::future::Future;

use crate::{Account, BlockView, ChainError, Simulation, Status, TxHash, TxResult};

/// A connection to a chain. [`crate::Client`] is the real implementation, and tests supply fakes.
pub trait Node: Send + Sync + 'static {
    /// Returns the latest block's height, hash and time.
    fn status(&self) -> impl Future<Output = Result<Status, ChainError>> + Send;

    /// Returns an account's number and sequence, or `None` if the account doesn't exist.
    fn account(
        &self,
        address: &str,
    ) -> impl Future<Output = Result<Option<Account>, ChainError>> + Send;

    /// Simulates a transaction against the current state.
    fn simulate(&self, tx: Vec<u8>) -> impl Future<Output = Result<Simulation, ChainError>> + Send;

    /// Broadcasts a transaction. Success means only that it is in the mempool, perhaps from an earlier broadcast. A
    /// rejection is [`ChainError::Refused`].
    fn broadcast(&self, tx: Vec<u8>) -> impl Future<Output = Result<TxHash, ChainError>> + Send;

    /// Looks up an included transaction. `None` proves nothing, because the node's index lags its blocks and may be
    /// disabled.
    fn transaction(
        &self,
        hash: TxHash,
    ) -> impl Future<Output = Result<Option<TxResult>, ChainError>> + Send;

    /// Returns a block with its results, or `None` if it doesn't exist yet.
    fn block(
        &self,
        height: u64,
    ) -> impl Future<Output = Result<Option<BlockView>, ChainError>> + Send;
}

impl<N: Node> Node for std::sync::Arc<N> {
    fn status(&self) -> impl Future<Output = Result<Status, ChainError>> + Send {
        N::status(self)
    }

    fn account(
        &self,
        address: &str,
    ) -> impl Future<Output = Result<Option<Account>, ChainError>> + Send {
        N::account(self, address)
    }

    fn simulate(&self, tx: Vec<u8>) -> impl Future<Output = Result<Simulation, ChainError>> + Send {
        N::simulate(self, tx)
    }

    fn broadcast(&self, tx: Vec<u8>) -> impl Future<Output = Result<TxHash, ChainError>> + Send {
        N::broadcast(self, tx)
    }

    fn transaction(
        &self,
        hash: TxHash,
    ) -> impl Future<Output = Result<Option<TxResult>, ChainError>> + Send {
        N::transaction(self, hash)
    }

    fn block(
        &self,
        height: u64,
    ) -> impl Future<Output = Result<Option<BlockView>, ChainError>> + Send {
        N::block(self, height)
    }
}
