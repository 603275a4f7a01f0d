//! Fair shares for clients: each address has one request worked on at a time, so a flood delays only its sender.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_detail::{Detail, detail};
use tokio::sync::{Mutex as Queue, OwnedMutexGuard};

use crate::client_addr::KnownMember;

/// Requests of one address that may be queued. This is half of the default `max_requests_at_once`.
pub const MAX_QUEUED: usize = 100;

/// An address, and the signed-in member at that address if there is one.
type Client = (IpAddr, Option<KnownMember>);

/// A first-in, first-out queue for each client address.
#[derive(Debug, Default)]
pub struct ClientQueues(Mutex<HashMap<Client, Weak<Queue<()>>>>);

/// Keeps the address's other requests waiting until it is dropped.
#[derive(Debug)]
pub struct ClientTurn {
    _guard: Option<OwnedMutexGuard<()>>,
}

/// An address has too many requests waiting.
#[derive(Debug)]
pub struct QueueFull(IpAddr);

impl From<QueueFull> for Detail {
    fn from(full: QueueFull) -> Self {
        detail!("queue-full", address = full.0, limit = MAX_QUEUED)
    }
}

impl ClientQueues {
    /// Waits for the address's earlier requests. Clients without an address don't wait, because they can't be told apart.
    pub async fn enter(&self, address: Option<IpAddr>) -> Result<ClientTurn, QueueFull> {
        self.enter_as(address, None).await
    }

    /// Like [`Self::enter`], but a signed-in member has a queue of their own, because a meeting may share one address.
    pub async fn enter_as(
        &self,
        address: Option<IpAddr>,
        member: Option<KnownMember>,
    ) -> Result<ClientTurn, QueueFull> {
        let _guard = match address {
            Some(address) => Some(self.queue_of((address, member))?.lock_owned().await),
            None => None,
        };
        Ok(ClientTurn { _guard })
    }

    fn queue_of(&self, client: Client) -> Result<Arc<Queue<()>>, QueueFull> {
        let mut queues = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        queues.retain(|_, queue| queue.strong_count() > 0);
        let known = queues.entry(client).or_default();
        if known.strong_count() >= MAX_QUEUED {
            return Err(QueueFull(client.0));
        }
        let queue = known.upgrade().unwrap_or_default();
        *known = Arc::downgrade(&queue);
        Ok(queue)
    }
}
