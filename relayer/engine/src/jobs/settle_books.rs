//! Counts stakes after their notice, and gives money in the books back when a member leaves or a cycle or committee ends.

use async_trait::async_trait;
use folkmoot_plan::Key;

use super::error::JobError;
use super::perform::{Done, Perform};
use crate::context::Context;
use crate::contract::next_books_step;

/// Sends one message. Its events make the scheduler read the next.
pub(super) struct SettleBooks {
    pub group: String,
}

#[async_trait]
impl Perform for SettleBooks {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let Some(step) = next_books_step(context.contract(&self.group)).await? else {
            return context.already().await;
        };
        let included = context.call(key, &self.group, &step.message).await?;
        Ok(Done {
            height: included.height,
        })
    }
}
