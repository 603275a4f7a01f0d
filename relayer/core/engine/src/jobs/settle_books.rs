//! Counts stakes after their notice, and gives money in the books back when a member leaves or a cycle or committee ends.

use folkmoot_chain::Node;
use folkmoot_plan::Key;
use folkmoot_protocol::outages::delays_books_step;

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;
use crate::contract::next_books_step;

/// The scheduler slows down a job that keeps coming back, so one run takes many steps. A round's end has two for each funder.
const MAX_STEPS: usize = 1_000;

/// Sends each message that is due, in turn.
pub(super) struct SettleBooks {
    pub group: String,
}

impl Runnable for SettleBooks {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let Some(step) = next_books_step(context.contract(&self.group)).await? else {
            return context.already_done().await;
        };
        let mut height = context.call(key, &self.group, &step.message).await?.height;
        for _ in 1..MAX_STEPS {
            let now = context.client.status().await?.time;
            let next = next_books_step(context.contract(&self.group)).await?;
            let uptime = context.clock.uptime();
            let due = next
                .filter(|step| step.at <= now && !delays_books_step(&uptime, &self.group, step));
            let Some(step) = due else {
                break;
            };
            height = context.call(key, &self.group, &step.message).await?.height;
        }
        Ok(Done { height })
    }
}
