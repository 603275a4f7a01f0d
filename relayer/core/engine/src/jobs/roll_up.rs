//! Casts a decided mirror's vote in the joint group. The contract computes the vote, and the group's own account
//! signs the transaction.

use std::sync::Arc;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Event, SimulationCheck, WriteError, Writer};
use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;

use super::error::{JobError, Reason};
use super::events::events_of;
use super::perform::{Done, Runnable};
use super::transactions::call;
use super::upstream_vote::UpstreamVote;
use crate::context::Context;
use crate::proposal_of;

/// It is retried after any failure, for as long as the vote can count.
pub(super) struct RollUp {
    pub group: String,
    pub mirror: ProposalId,
}

impl Runnable for RollUp {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let writer = self.writer(context).await?;
        let mirror = self.mirror;
        let message = call(&writer, &self.group, &ExecuteMsg::RollUp { mirror })?;
        let written = context
            .write_unless(&writer, key, vec![message], self.redundancy_check())
            .await;
        let (height, undone) = match written {
            Ok(included) => {
                let height = included.height;
                if let Some(vote) = UpstreamVote::in_own_transaction(context, key, &included.events)
                {
                    let vote = vote.signed_by(writer.address());
                    vote.report(context, key, height).await;
                    return Ok(Done { height });
                }
                (height, self.not_rolled_up_error())
            }
            Err(error @ JobError::Retry(Reason::Write(WriteError::Foreseen(_)))) => {
                (context.height().await?, error)
            }
            Err(error) => return Err(error),
        };
        let view = context.contract(&self.group).proposal(mirror).await?;
        let vote = UpstreamVote::of_mirror(&view).ok_or(undone)?;
        vote.report(context, key, height).await;
        Ok(Done { height })
    }
}

impl RollUp {
    /// If the group's account can't pay, the operator has half of the relay buffer to fix that. Then the carrier
    /// submits the vote without the group's signature.
    async fn writer(&self, context: &Context) -> Result<Writer, JobError> {
        let own = context.own_writer(&self.group)?;
        let paying = context.paying_writer(&self.group)?;
        if paying.address() == own.address() {
            return Ok(own);
        }
        let view = context.contract(&self.group).proposal(self.mirror).await?;
        let now = context.pulse.chain_time();
        let is_pressing = proposal_of(&view, 0, now).is_past_half_the_buffer(now);
        Ok(if is_pressing { paying } else { own })
    }

    fn not_rolled_up_error(&self) -> JobError {
        let what = format!("mirror {} of {} is not rolled up", self.mirror, self.group);
        Reason::InVain {
            what,
            foreseen: false,
        }
        .into()
    }

    /// A mirror that is already rolled up accepts the message and does nothing.
    fn redundancy_check(&self) -> SimulationCheck {
        let roll_up = Self {
            group: self.group.clone(),
            mirror: self.mirror,
        };
        Arc::new(move |events: &[Event]| {
            (!roll_up.is_rolled_up(events)).then(|| "the vote is already rolled up".to_owned())
        })
    }

    /// Whether the events show that the vote was rolled up.
    fn is_rolled_up(&self, events: &[Event]) -> bool {
        let mirror = self.mirror.to_string();
        events_of(events, &self.group, "rolled_up")
            .any(|event| event.attribute("mirror") == Some(&mirror))
    }
}
