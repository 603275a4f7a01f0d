//! A websocket subscription that wakes the block reader. It is only a hint: blocks are always fetched by height.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::StreamExt;
use tendermint_rpc::query::EventType;
use tendermint_rpc::{SubscriptionClient, WebSocketClient};
use tokio::sync::Notify;
use tokio_util::sync::{CancellationToken, DropGuard};
use tracing::{debug, info};

use crate::Client;
use crate::clock::{Backoff, Clock};
use crate::node_url::{redact_urls, redacted};

/// The first and the longest delay before reconnecting.
const RECONNECT_DELAYS: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));

/// Wakes a [`crate::BlockReader`] when the node announces a block. Dropping it ends the subscription.
#[derive(Debug)]
pub struct BlockSubscription {
    shared: Shared,
    _guard: DropGuard,
}

/// State shared with the websocket task.
#[derive(Debug, Clone, Default)]
struct Shared {
    wakeup: Arc<Notify>,
    is_connected: Arc<AtomicBool>,
}

impl BlockSubscription {
    /// Subscribes to new blocks on the client's active node, and reconnects whenever the socket closes.
    pub fn subscribe(client: Client, clock: Arc<dyn Clock>) -> Self {
        let (shared, stop) = (Shared::default(), CancellationToken::new());
        let (task_shared, stopped) = (shared.clone(), stop.clone());
        tokio::spawn(async move {
            stopped
                .run_until_cancelled(subscribe(client, task_shared, clock))
                .await;
        });
        Self {
            shared,
            _guard: stop.drop_guard(),
        }
    }

    /// Creates a subscription without a socket. Notify the returned handle to wake the reader.
    pub fn by_hand() -> (Arc<Notify>, Self) {
        let shared = Shared::default();
        let wakeup = Arc::clone(&shared.wakeup);
        let subscription = Self {
            shared,
            _guard: CancellationToken::new().drop_guard(),
        };
        (wakeup, subscription)
    }

    /// Returns the wake-up signal. A notification that arrives while nobody is waiting ends the next wait.
    pub(super) fn wakeup(&self) -> Arc<Notify> {
        Arc::clone(&self.shared.wakeup)
    }

    /// Returns whether the node has accepted the subscription and the socket is still open.
    pub(super) fn is_connected(&self) -> bool {
        self.shared.is_connected.load(Ordering::Relaxed)
    }
}

/// Derives CometBFT's websocket URL from its RPC URL.
fn socket_url(rpc_url: &str) -> String {
    let base = rpc_url.trim_end_matches('/');
    let socket = match base.split_once("://") {
        Some(("https", rest)) => format!("wss://{rest}"),
        Some(("http" | "tcp", rest)) => format!("ws://{rest}"),
        _ => base.to_owned(),
    };
    if socket.ends_with("/websocket") {
        socket
    } else {
        format!("{socket}/websocket")
    }
}

async fn subscribe(client: Client, shared: Shared, clock: Arc<dyn Clock>) {
    let mut backoff = Backoff::new(RECONNECT_DELAYS.0, RECONNECT_DELAYS.1);
    loop {
        let url = socket_url(client.throttle().await);
        let node = redacted(&url);
        let ended = listen(&url, &shared, &mut backoff).await;
        shared.is_connected.store(false, Ordering::Relaxed);
        match ended {
            Ok(()) => debug!(node, "the socket for new blocks ended"),
            Err(error) => {
                let error = redact_urls(&error.detail().to_string());
                info!(node, error, "no socket for new blocks; polling goes on");
            }
        }
        clock.sleep(backoff.step()).await;
    }
}

async fn listen(
    url: &str,
    shared: &Shared,
    backoff: &mut Backoff,
) -> Result<(), tendermint_rpc::Error> {
    let (client, driver) = WebSocketClient::new(url).await?;
    let driving = driver.run();
    let listening = async {
        let mut blocks = client.subscribe(EventType::NewBlock.into()).await?;
        backoff.reset();
        shared.is_connected.store(true, Ordering::Relaxed);
        while let Some(block) = blocks.next().await {
            // An announcement that can't be decoded still means that there is a new block.
            if let Err(error) = block {
                debug!(error = %error.detail(), "an announcement that can't be read");
            }
            shared.wakeup.notify_one();
        }
        Ok(())
    };
    tokio::select! {
        ended = driving => ended,
        ended = listening => ended,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_socket_is_where_the_node_is() {
        for (node, socket) in [
            ("http://localhost:26657", "ws://localhost:26657/websocket"),
            (
                "https://rpc.example.org/",
                "wss://rpc.example.org/websocket",
            ),
            ("tcp://10.0.0.1:26657", "ws://10.0.0.1:26657/websocket"),
            ("ws://10.0.0.1/websocket", "ws://10.0.0.1/websocket"),
        ] {
            assert_eq!(socket_url(node), socket);
        }
    }
}
