//! Opens mirrors in the member groups that haven't been asked about a proposal yet.

use std::sync::Arc;

use folkmoot_api::events::Attention;
use folkmoot_api::limits::MAX_ASKED_A_CALL;
use folkmoot_api::msg::{AskState, AskView, ExecuteMsg, Origin, ProposalView};
use folkmoot_chain::{Event, SimulationCheck, WriteError};
use folkmoot_plan::Key;
use folkmoot_rules::{ProposalId, SeatId, Status};
use tracing::warn;

use super::error::{JobError, Reason};
use super::events::{attention_reason, events_of};
use super::perform::{Done, Runnable};
use crate::accounts::{Claim, Ledger, Priority, Unpaid, priority_of};
use crate::context::Context;

/// The budget is checked once for all seats, so that none is favoured by its number. Until the time for asking ends,
/// seats that failed are retried whenever a simulation predicts that one of them will succeed.
pub(super) struct FanOut {
    pub group: String,
    pub proposal: ProposalId,
}

impl Runnable for FanOut {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let (view, asks) = self.remaining_asks(context).await?;
        match self.approve(context, key, &view, asks.len()).await {
            Ok(()) => {}
            Err(Unpaid::Short(shortfall)) => return Err(Reason::NotDone(shortfall.detail).into()),
            Err(Unpaid::Store(error)) => warn!(%error, "can't read the budget; asking anyway"),
        }
        // Seats that failed before come last, so that they don't hold up the others.
        let (failed, waiting): (Vec<_>, Vec<_>) = asks.into_iter().partition(is_failed);
        let (mut done, mut any_paid) = (None, false);
        for (asks, on_record) in [(waiting, false), (failed, true)] {
            for part in asks.chunks(context.sharing.batch_size(MAX_ASKED_A_CALL)) {
                match self.ask(context, key, part, on_record).await {
                    Ok(height) => (done, any_paid) = (Some(Done { height }), true),
                    Err(JobError::Retry(Reason::Write(WriteError::Foreseen(_)))) => {}
                    Err(error) => return Err(error),
                }
            }
        }
        let (_, remaining) = self.remaining_asks(context).await?;
        match (remaining.is_empty(), done) {
            (true, Some(done)) => Ok(done),
            (true, None) => context.already_done().await,
            (false, _) if any_paid => Err(Reason::InVain {
                what: self.describe_failure(&remaining),
                foreseen: true,
            }
            .into()),
            (false, _) => Err(WriteError::Foreseen(self.describe_failure(&remaining)).into()),
        }
    }
}

impl FanOut {
    /// Returns the proposal, and the seats that can still be asked.
    async fn remaining_asks(
        &self,
        context: &Context,
    ) -> Result<(ProposalView, Vec<AskView>), JobError> {
        let contract = context.contract(&self.group);
        let view = contract.proposal(self.proposal).await?;
        if view.status != Status::Open {
            return Ok((view, Vec::new()));
        }
        let mut asks = contract.asks(self.proposal).await?;
        asks.retain(|ask| ask.state.may_be_asked());
        Ok((view, asks))
    }

    /// Charges the fee for this many seats to the proposer's share of the budget.
    async fn approve(
        &self,
        context: &Context,
        key: &Key,
        view: &ProposalView,
        seats: usize,
    ) -> Result<(), Unpaid> {
        let tariff = context.accounts.tariff_at_any_price();
        let (member, priority) = match &view.origin {
            Origin::Own { seat } => (seat.to_string(), Priority::Order),
            Origin::Outside { .. } => ("outsiders".to_owned(), Priority::Order),
            Origin::Mirror { group, .. } | Origin::Review { group, .. } => {
                (group.clone(), Priority::Vote)
            }
        };
        let claim = Claim {
            group: self.group.clone(),
            member,
            priority: match priority_of(context.accounts.kind_of_job(key)) {
                Priority::Reserve => Priority::Reserve,
                Priority::Order | Priority::Vote => priority,
            },
            fee: tariff.fan_out(seats),
        };
        if claim.fee == 0 {
            return Ok(());
        }
        let round = format!(
            "{}/{}/{}/{}",
            self.group, self.proposal, view.version, view.ask_until
        );
        let mut store = context.store.begin_light().await?;
        let mut ledger = Ledger::read(context, tariff, store.as_mut()).await?;
        ledger.begin_fan_out(store.as_mut(), &claim, &round).await?;
        Ok(store.save().await?)
    }

    /// Returns the height of the transaction.
    async fn ask(
        &self,
        context: &Context,
        key: &Key,
        asks: &[AskView],
        on_record: bool,
    ) -> Result<u64, JobError> {
        let seats: Vec<SeatId> = asks.iter().map(|ask| ask.seat).collect();
        let message = ExecuteMsg::FanOut {
            proposal: self.proposal,
            seats: Some(seats),
        };
        let asked = context.send_with_failure_check(
            key,
            &self.group,
            &message,
            on_record,
            self.all_failed_check(),
        );
        Ok(asked.await?.0.height)
    }

    fn all_failed_check(&self) -> SimulationCheck {
        let (group, proposal) = (self.group.clone(), self.proposal);
        Arc::new(move |events: &[Event]| {
            let failure = attention_reason(events, &group, proposal, Attention::AskFailed)?;
            let failures = events_of(events, &group, "attention_needed").count();
            let asked = events_of(events, &group, "seat_asked").count();
            (failures >= asked).then_some(failure)
        })
    }

    fn describe_failure(&self, remaining: &[AskView]) -> String {
        let seats: Vec<String> = remaining.iter().map(|ask| ask.seat.to_string()).collect();
        let reason = remaining.iter().find_map(|ask| match &ask.state {
            AskState::Failed { reason } => Some(reason.as_str()),
            _ => None,
        });
        format!(
            "seats {} of {} could not be asked about proposal {}: {}",
            seats.join(", "),
            self.group,
            self.proposal,
            reason.unwrap_or("their turn has not come")
        )
    }
}

fn is_failed(ask: &AskView) -> bool {
    matches!(ask.state, AskState::Failed { .. })
}
