//! Checks each configured node, and compares it with the others.

use folkmoot_chain::{ChainError, Client, FeeMarket};
use folkmoot_daemon::config::Config;
use folkmoot_store::Store;

use crate::commands::doctor::checks::no_first_block;
use crate::commands::doctor::report::Check;
use crate::commands::relay::storage::existing_database;

/// How many blocks a node may lag behind the most advanced one.
const MAX_BEHIND: u64 = 10;

/// The status that a node reports.
struct NodeStatus {
    client: Client,
    height: u64,
    catching_up: bool,
    /// The oldest block that the node still has.
    earliest: u64,
    is_indexed: bool,
}

/// Checks the nodes, and returns a client for the most advanced one on the right chain.
pub async fn check(config: &Config, checks: &mut Vec<Check>) -> Option<Client> {
    let mut seen: Vec<NodeStatus> = Vec::new();
    let mut chain = config.chain_id.clone();
    for url in &config.nodes {
        let node = match query_status(url).await {
            Ok(node) => node,
            Err(error) => {
                let fix = "wait for it, or name another one under `nodes`";
                checks.push(Check::broken("node", error.to_string(), fix));
                continue;
            }
        };
        let id = node.client.chain_id().to_owned();
        match &chain {
            Some(expected) if *expected != id => {
                let found = format!(
                    "{} is on chain {id}, not {expected}",
                    node.client.node_host()
                );
                checks.push(Check::broken("node", found, "remove it from `nodes`"));
                continue;
            }
            _ => chain = Some(id),
        }
        seen.push(node);
    }
    let furthest = seen.iter().map(|node| node.height).max()?;
    if furthest == 0 {
        checks.push(no_first_block());
        return None;
    }
    let next = next_height(config, chain.as_deref()).await;
    for node in &seen {
        checks.push(assess(node, furthest, next));
        checks.extend(price(config, node).await);
    }
    let best = seen
        .into_iter()
        .max_by_key(|node| (!node.catching_up, node.height));
    best.map(|node| node.client)
}

/// The client's errors don't reveal an API key in the URL, so they are safe to show.
async fn query_status(url: &str) -> Result<NodeStatus, ChainError> {
    let client = Client::connect(url).await?;
    let (status, retention) = client.describe_node().await?;
    Ok(NodeStatus {
        height: status.height,
        catching_up: status.catching_up,
        earliest: retention.earliest,
        is_indexed: retention.is_indexed,
        client,
    })
}

/// Returns the next height that the relayer will read, if it has read any blocks.
async fn next_height(config: &Config, chain: Option<&str>) -> Option<u64> {
    let store = existing_database(config).await.ok()??;
    let mut repository = store.read().await.ok()?;
    let next = repository.cursor().next_height(chain?).await.ok()?;
    repository.cancel().await.ok()?;
    next
}

fn assess(node: &NodeStatus, furthest: u64, next: Option<u64>) -> Check {
    let behind = furthest.saturating_sub(node.height);
    let host = node.client.node_host();
    let found = format!(
        "{host} is at height {}, {behind} behind the most advanced node, and its earliest block is {}",
        node.height, node.earliest
    );
    if node.catching_up {
        let fix = "it is still catching up: wait for it, or list another node first";
        return Check::warning("node", found, fix);
    }
    if behind > MAX_BEHIND {
        return Check::warning("node", found, "it is lagging: list another node first");
    }
    if next.is_some_and(|next| next < node.earliest) {
        let fix = "the relayer needs older blocks, so it will read the groups' state instead: \
                   to avoid that, use a node with more history";
        return Check::warning("node", found, fix);
    }
    if !node.is_indexed {
        let fix = "it has no transaction index, so the relayer must search its blocks, which is slower: turn on `tx_index`";
        return Check::warning("node", found, fix);
    }
    Check::ok("node", found)
}

/// Checks that `max_gas_price` covers the chain's current gas price.
async fn price(config: &Config, node: &NodeStatus) -> Option<Check> {
    let (most, host) = (&config.fees.max_gas_price, node.client.node_host());
    let mut market = FeeMarket::new(node.client.clone(), most.denom());
    let asked = market.price().await.ok()??;
    let found = format!("{host} charges {asked}, and `max_gas_price` allows {most}");
    if asked.is_above(most) {
        let fix = format!("set `max_gas_price` to {asked} or more, or wait for a lower price");
        return Some(Check::broken("gas price", found, fix));
    }
    Some(Check::ok("gas price", found))
}
