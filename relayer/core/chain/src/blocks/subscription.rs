//! A subscription that wakes the block reader. It is only a hint: blocks are always fetched by height.

use std::convert::Infallible;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::StreamExt;
use tendermint_rpc::query::EventType;
use tokio::sync::Notify;
use tokio_util::sync::{CancellationToken, DropGuard};
use tracing::{debug, info};

use crate::Client;
use crate::clock::{Backoff, Clock};
use crate::node_url::redact_urls;
use crate::rpc::websocket::SocketError;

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

async fn subscribe(client: Client, shared: Shared, clock: Arc<dyn Clock>) {
    let mut backoff = Backoff::new(RECONNECT_DELAYS.0, RECONNECT_DELAYS.1);
    loop {
        let node = client.node_host();
        let Err(ended) = listen(&client, &shared, &mut backoff).await;
        shared.is_connected.store(false, Ordering::Relaxed);
        match ended {
            SocketError::Closed => debug!(node, "the WebSocket for new blocks closed"),
            error => {
                let error = redact_urls(&error.to_string());
                info!(
                    node,
                    error, "can't subscribe to new blocks; polling instead"
                );
            }
        }
        clock.sleep(backoff.step()).await;
    }
}

async fn listen(
    client: &Client,
    shared: &Shared,
    backoff: &mut Backoff,
) -> Result<Infallible, SocketError> {
    if let Some(node) = client.in_process() {
        let mut blocks = node.new_blocks();
        backoff.reset();
        shared.is_connected.store(true, Ordering::Relaxed);
        while blocks.next().await.is_some() {
            shared.wakeup.notify_one();
        }
        return Err(SocketError::Closed);
    }
    let mut socket = client.subscribe(EventType::NewBlock.into()).await?;
    backoff.reset();
    shared.is_connected.store(true, Ordering::Relaxed);
    loop {
        socket.next_event().await?;
        shared.wakeup.notify_one();
    }
}
