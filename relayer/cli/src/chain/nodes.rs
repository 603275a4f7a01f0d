//! The requests that come before a command: it chooses among a relayer's nodes, and learns the names of coins.

use std::time::Duration;

use folkmoot_chain::{Client, Node, Status};
use folkmoot_daemon::coin_names;
use folkmoot_daemon::config::Config;
use folkmoot_words::Denomination;

/// How long a node may take to answer.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Returns the first node that answers for the right chain and isn't catching up. If there is none, it returns the first
/// in the list, so that the command reports that node's error.
pub async fn choose(config: &Config) -> Option<String> {
    if config.nodes.len() > 1 {
        for node in &config.nodes {
            if status(config, node)
                .await
                .is_some_and(|status| !status.catching_up)
            {
                return Some(node.clone());
            }
        }
    }
    config.nodes.first().cloned()
}

/// Whether a node is listed in the configuration, or answers for its chain.
pub async fn is_on_network(config: &Config, node: &str) -> bool {
    config.nodes.iter().any(|listed| listed == node)
        || (config.chain_id.is_some() && status(config, node).await.is_some())
}

/// Adds the chain's names for its coins to `configured`. A failure is left for the command itself to report.
pub async fn coin_names(node: &str, configured: &[Denomination]) -> Option<Vec<Denomination>> {
    let request = async {
        let client = Client::connect(node).await.ok()?;
        coin_names::read(&client, configured).await.ok()
    };
    tokio::time::timeout(TIMEOUT, request).await.ok()?
}

/// Returns `None` if the node doesn't answer, or is on another chain.
async fn status(config: &Config, node: &str) -> Option<Status> {
    let request = async { Client::connect(node).await.ok()?.status().await.ok() };
    let status = tokio::time::timeout(TIMEOUT, request).await.ok()??;
    let expected = config.chain_id.as_ref();
    expected
        .is_none_or(|id| *id == status.chain_id)
        .then_some(status)
}
