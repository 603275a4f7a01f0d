//! Replies and block notices that wait until the blocks they reveal are durable.

use std::sync::Arc;

use tokio::sync::{broadcast, oneshot};

use super::block::Block;
use super::database::FileError;
use super::render;
use crate::rpc::{Notice, RpcError};

/// Sends a reply, or the given error in its place.
type Reply = Box<dyn FnOnce(Option<&RpcError>) + Send>;

pub struct Outbox {
    replies: Vec<Reply>,
    blocks: Vec<Arc<Block>>,
    notices: broadcast::Sender<Arc<Notice>>,
}

impl Outbox {
    pub fn new(notices: broadcast::Sender<Arc<Notice>>) -> Self {
        Self {
            replies: Vec::new(),
            blocks: Vec::new(),
            notices,
        }
    }

    /// Moves everything that waits into a new outbox.
    pub fn take(&mut self) -> Self {
        std::mem::replace(self, Self::new(self.notices.clone()))
    }

    pub fn hold<T: Send + 'static>(
        &mut self,
        reply: oneshot::Sender<Result<T, RpcError>>,
        answer: Result<T, RpcError>,
    ) {
        self.replies.push(Box::new(move |failure| {
            // a client that has left needs no reply
            drop(reply.send(failure.cloned().map_or(answer, Err)));
        }));
    }

    pub fn announce(&mut self, block: Arc<Block>) {
        if self.notices.receiver_count() > 0 {
            self.blocks.push(block);
        }
    }

    pub fn release(&mut self) {
        for block in self.blocks.drain(..) {
            let notices = [render::new_block, render::new_header]
                .map(|notice| notice(Arc::clone(&block)))
                .into_iter()
                .chain(block.txs.iter().cloned().map(render::tx_notice));
            for notice in notices {
                drop(self.notices.send(Arc::new(notice)));
            }
        }
        self.replies.drain(..).for_each(|reply| reply(None));
    }

    pub fn fail(&mut self, error: &FileError) {
        let error = RpcError::internal(format!("the chain can't use its database: {error}"));
        self.blocks.clear();
        self.replies.drain(..).for_each(|reply| reply(Some(&error)));
    }
}
