//! Fetches a block and its results from a node.

use tendermint::block::Height as BlockHeight;
use tendermint_rpc::endpoint::{abci_info, block, block_results};

use super::batch::Call;
use super::decode::{Abci, AbciInfo, BlockResponse, ResultsResponse};
use super::lanes::Lane;
use crate::{BlockView, ChainError, Client};

impl Client {
    /// Returns `None` if the block doesn't exist yet.
    pub(super) async fn fetch_block(
        &self,
        lane: Lane,
        height: u64,
    ) -> Result<Option<BlockView>, ChainError> {
        let asked = BlockHeight::try_from(height).map_err(|error| ChainError::Encode {
            what: format!("height {height}"),
            reason: error.to_string(),
        })?;
        let call = Call::new(block::Request::new(asked));
        let found: BlockResponse = match self.ask(lane, &call).await {
            Ok(found) => found,
            Err(error) => return missing_block(self.node_host(), height, error),
        };
        let chain = found.chain_id();
        if chain != self.chain_id() {
            return Err(ChainError::OtherChain {
                node: self.node_host().to_owned(),
                expected: self.chain_id().to_owned(),
                found: chain.to_owned(),
            });
        }
        let call = Call::new(block_results::Request::new(asked));
        let ask = || self.ask::<ResultsResponse>(lane, &call);
        let results = match ask().await {
            // Results are written before the application applies the block, so if they are still missing they won't
            // appear.
            Err(error) if error.is_without_results() && self.has_applied(lane, height).await? => {
                ask().await.map_err(|error| {
                    if error.is_without_results() {
                        ChainError::Pruned {
                            node: self.node_host().to_owned(),
                            height,
                            reason: error.to_string(),
                        }
                    } else {
                        error
                    }
                })
            }
            results => results,
        };
        let results = match results {
            Ok(results) => results,
            Err(error) => return missing_block(self.node_host(), height, error),
        };
        found.into_view(height, results).map(Some)
    }

    /// Returns whether the application has applied the block at `height`.
    async fn has_applied(&self, lane: Lane, height: u64) -> Result<bool, ChainError> {
        let info: Abci<AbciInfo> = self.ask(lane, &Call::new(abci_info::Request {})).await?;
        Ok(info.response.last_block_height.0 >= height)
    }
}

/// Interprets a failed block request: the block doesn't exist yet, it was pruned, or the request really failed.
fn missing_block(
    node: &str,
    height: u64,
    error: ChainError,
) -> Result<Option<BlockView>, ChainError> {
    if error.is_future_block() || error.is_without_results() {
        return Ok(None);
    }
    if error.is_pruned() {
        return Err(ChainError::Pruned {
            node: node.to_owned(),
            height,
            reason: error.to_string(),
        });
    }
    Err(error)
}
