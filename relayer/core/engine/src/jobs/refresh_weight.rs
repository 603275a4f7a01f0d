//! Updates a group seat's weight to match that group's member count.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_plan::Key;
use folkmoot_rules::SeatId;

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;

/// Running it twice is harmless.
pub(super) struct RefreshWeight {
    pub group: String,
    pub seat: SeatId,
}

impl Runnable for RefreshWeight {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let seat = context.contract(&self.group).seat(self.seat).await?;
        if seat.left_at.is_some() {
            return context.already_done().await;
        }
        let message = ExecuteMsg::RefreshWeight { seat: self.seat };
        let included = context
            .call(key, &self.group, &message)
            .await
            .map_err(JobError::final_if_refused)?;
        Ok(Done {
            height: included.height,
        })
    }
}
