//! Finds out whether a broadcast transaction was included or lost.

use crate::{ChainError, Node, TxHash, TxResult};

/// The outcome of a broadcast transaction, as the blocks show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TxOutcome {
    /// The transaction is in a block. It may have failed there.
    Included(Box<TxResult>),
    /// The transaction may still be included.
    Pending,
    /// The transaction expired without being included, so its messages can safely be signed again.
    Lost,
}

/// Looks up a transaction that was signed at `from_height` and expires after `timeout_height`.
///
/// It tries the node's index first, which is fast. Only a search of the blocks themselves proves that a transaction is
/// lost.
pub async fn tx_outcome<N: Node>(
    node: &N,
    hash: TxHash,
    from_height: u64,
    timeout_height: u64,
) -> Result<TxOutcome, ChainError> {
    if let Some(found) = node.transaction(hash).await? {
        return Ok(TxOutcome::Included(Box::new(found)));
    }
    if node.status().await?.height < timeout_height {
        return Ok(TxOutcome::Pending);
    }
    let found = search(node, hash, from_height, timeout_height).await?;
    Ok(found.map_or(TxOutcome::Lost, |found| {
        TxOutcome::Included(Box::new(found))
    }))
}

/// Searches the blocks from `after + 1` to `last` for a transaction.
pub(crate) async fn search<N: Node>(
    node: &N,
    hash: TxHash,
    after: u64,
    last: u64,
) -> Result<Option<TxResult>, ChainError> {
    for height in after.saturating_add(1)..=last {
        let Some(block) = node.block(height).await? else {
            // Another node reported the height, or the block's results are still being written. The caller should
            // retry.
            return Err(ChainError::Transport {
                node: "in use".to_owned(),
                reason: format!("block {height} does not exist yet"),
            });
        };
        if let Some(found) = block.txs.into_iter().find(|tx| tx.hash == hash) {
            return Ok(Some(found));
        }
    }
    Ok(None)
}
