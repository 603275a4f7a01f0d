//! A gate that holds requests until a test releases them.

use std::sync::Arc;

use tokio::sync::watch;

/// Holds requests until it is opened, and counts their arrivals. Clones share the same gate.
#[derive(Debug, Clone)]
pub struct Gate(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    open: watch::Sender<bool>,
    arrived: watch::Sender<usize>,
}

impl Default for Gate {
    fn default() -> Self {
        Self(Arc::new(Inner {
            open: watch::Sender::new(false),
            arrived: watch::Sender::new(0),
        }))
    }
}

impl Gate {
    /// Releases the waiting requests, and lets all later ones through.
    pub fn open(&self) {
        self.0.open.send_replace(true);
    }

    /// Waits until a total of `requests` requests have reached the gate.
    pub async fn reached(&self, requests: usize) {
        let mut arrived = self.0.arrived.subscribe();
        // This can't fail, because `self` owns the sender.
        let _ = arrived.wait_for(|count| *count >= requests).await;
    }

    pub(crate) async fn pass(&self) {
        self.0.arrived.send_modify(|count| *count += 1);
        let mut open = self.0.open.subscribe();
        let _ = open.wait_for(|open| *open).await;
    }
}
