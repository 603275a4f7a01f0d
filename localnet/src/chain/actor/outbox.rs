//! Holds back replies and notifications until the blocks that they reveal are durable.

use std::sync::Arc;

use tokio::sync::{broadcast, oneshot, watch};

use crate::chain::block::Block;
use crate::chain::persistence::database::FileError;
use crate::chain::render;
use crate::rpc::{Notification, RpcError};

/// Sends a reply, or the given error in its place.
type Reply = Box<dyn FnOnce(Option<&RpcError>) + Send>;

/// The latest durable block, or `None` while the chain can't use its database.
pub type Head = Option<Arc<Block>>;

pub struct Outbox {
    held_head: Head,
    head: watch::Sender<Head>,
    replies: Vec<Reply>,
    blocks: Vec<Arc<Block>>,
    notifications: broadcast::Sender<Arc<Notification>>,
}

impl Outbox {
    pub fn new(
        notifications: broadcast::Sender<Arc<Notification>>,
        head: watch::Sender<Head>,
    ) -> Self {
        Self {
            held_head: None,
            head,
            replies: Vec::new(),
            blocks: Vec::new(),
            notifications,
        }
    }

    /// Moves the contents into a new outbox.
    pub fn take(&mut self) -> Self {
        std::mem::replace(
            self,
            Self::new(self.notifications.clone(), self.head.clone()),
        )
    }

    pub fn hold<T: Send + 'static>(
        &mut self,
        reply: oneshot::Sender<Result<T, RpcError>>,
        answer: Result<T, RpcError>,
    ) {
        self.replies.push(Box::new(move |failure| {
            // The client may have disconnected.
            drop(reply.send(failure.cloned().map_or(answer, Err)));
        }));
    }

    pub fn announce(&mut self, block: Arc<Block>) {
        if self.notifications.receiver_count() > 0 {
            self.blocks.push(block);
        }
    }

    pub(crate) fn hold_head(&mut self, head: Head) {
        self.held_head = head;
    }

    pub fn release(&mut self) {
        // This comes first, so that a client that has a reply can also see its block.
        if let Some(latest) = self.held_head.take() {
            self.head.send_if_modified(|head| {
                let hash = latest.hash;
                head.replace(latest)
                    .is_none_or(|before| before.hash != hash)
            });
        }
        for block in self.blocks.drain(..) {
            let notifications = [render::new_block, render::new_header]
                .map(|notification| notification(Arc::clone(&block)))
                .into_iter()
                .chain(block.txs.iter().cloned().map(render::tx_event));
            for notification in notifications {
                drop(self.notifications.send(Arc::new(notification)));
            }
        }
        self.replies.drain(..).for_each(|reply| reply(None));
    }

    pub fn fail(&mut self, error: &FileError) {
        let error = RpcError::internal(format!("the chain can't use its database: {error}"));
        self.blocks.clear();
        self.held_head = None;
        self.head.send_if_modified(|head| head.take().is_some());
        self.replies.drain(..).for_each(|reply| reply(Some(&error)));
    }
}
