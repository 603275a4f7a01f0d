//! Moves a chain's clock forward, or waits for it.

use std::time::Duration;

use folkmoot_chain::{Client, Node, Status};
use folkmoot_rules::Seconds;
use serde_json::{Value, json};

use crate::error::{HostError, broken};
use crate::time_scale::TimeScale;

/// The interval between polls of the chain's status.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The number of polls without a new block (one minute) after which the chain counts as halted.
const MAX_POLLS: usize = 600;
/// The JSON-RPC error code for an unknown method.
const NO_SUCH_METHOD: i64 = -32_601;

/// How a story gets to a later time on a chain.
#[derive(Debug)]
pub(super) enum ChainClock {
    /// The chain has an RPC method that moves its clock.
    Movable(reqwest::Client),
    /// The story has to wait in real time.
    RealTime,
}

impl ChainClock {
    /// Detects whether the chain's clock can be moved.
    pub(super) async fn of(client: &Client) -> Result<Self, HostError> {
        let http = folkmoot_outbound::tls::http_client()
            .build()
            .map_err(broken)?;
        match move_clock(&http, client.node_url(), Seconds::ZERO).await? {
            Ok(()) => Ok(Self::Movable(http)),
            Err(error) if error["code"] == NO_SUCH_METHOD => Ok(Self::RealTime),
            Err(error) => Err(broken(error)),
        }
    }

    /// Returns the default time scale.
    pub(super) fn scale(&self) -> TimeScale {
        match self {
            Self::Movable(_) => TimeScale::REAL,
            Self::RealTime => TimeScale::FAST,
        }
    }

    /// Advances by a duration in chain time.
    pub(super) async fn pass(&self, client: &Client, time: Seconds) -> Result<(), HostError> {
        match self {
            Self::Movable(http) => move_clock(http, client.node_url(), time)
                .await?
                .map_err(|error| HostError::Refused(error.to_string())),
            Self::RealTime => {
                let now = client.status().await.map_err(broken)?.time;
                let until = time.after(now);
                wait_until(client, &format!("time {until}"), |it| it.time >= until).await
            }
        }
    }

    /// Waits for a new block.
    pub(super) async fn next_block(&self, client: &Client) -> Result<(), HostError> {
        match self {
            Self::Movable(_) => self.pass(client, Seconds(1)).await,
            Self::RealTime => {
                let now = client.status().await.map_err(broken)?.height;
                wait_until(client, &format!("a block after {now}"), |it| {
                    it.height > now
                })
                .await
            }
        }
    }
}

/// Asks the node to move its clock. The inner error is the node's JSON-RPC error.
async fn move_clock(
    http: &reqwest::Client,
    node: &str,
    time: Seconds,
) -> Result<Result<(), Value>, HostError> {
    let call = json!({
        "jsonrpc": "2.0",
        "id": 1,
        "method": "folkmoot_advance_time",
        "params": { "seconds": time.0 },
    });
    let answer = http.post(node).json(&call).send().await.map_err(broken)?;
    let answer: Value = answer.json().await.map_err(broken)?;
    Ok(match answer.get("error") {
        None => Ok(()),
        Some(error) => Err(error.clone()),
    })
}

/// Polls until the chain's status meets a condition.
async fn wait_until(
    client: &Client,
    what: &str,
    is_reached: impl Fn(&Status) -> bool,
) -> Result<(), HostError> {
    let (mut last, mut polls) = (0, 0);
    loop {
        match client.status().await {
            Ok(status) if is_reached(&status) => return Ok(()),
            Ok(status) if status.height > last => (last, polls) = (status.height, 0),
            Ok(_) => polls += 1,
            // The next poll goes to another node.
            Err(error) if error.is_retry() => polls += 1,
            Err(error) => return Err(broken(error)),
        }
        if polls > MAX_POLLS {
            let seconds = POLL_INTERVAL.as_secs_f64() * MAX_POLLS as f64;
            let reason = format!(
                "the chain has been stuck at block {last} for {seconds} seconds while waiting for {what}"
            );
            return Err(HostError::Broken(reason));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
