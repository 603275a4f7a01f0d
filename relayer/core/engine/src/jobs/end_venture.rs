//! Gives the partners their money back when a joint venture was refused, has expired or has reached its end date.

use folkmoot_plan::Key;

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;
use crate::contract::VentureEnd;

pub(super) struct EndVenture {
    pub group: String,
}

impl Runnable for EndVenture {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let Some(end) = VentureEnd::read(&context.client, &self.group).await? else {
            return context.already_done().await;
        };
        let included = context.call(key, &self.group, &end.message).await?;
        Ok(Done {
            height: included.height,
        })
    }
}
