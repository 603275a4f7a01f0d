//! Sends the transactions that keep a link working. The contracts check each one, so a repeat does no harm.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, LinkSide};
use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{Event, Node, SimulationCheck, WriteError};
use folkmoot_protocol::links::proxy::events::{ACCEPTED, STORED};
use folkmoot_protocol::links::proxy::limits::{HEARTBEAT, RESEND_AFTER};
use folkmoot_protocol::links::proxy::msg::ProxyMsg;
use folkmoot_protocol::links::proxy::statement::Body;
use folkmoot_protocol::links::{Answer, LinkError, Stage, Subject};
use folkmoot_rules::{Outcome, ProposalId, ReviewMode, Status};
use serde::Serialize;
use tracing::{info, warn};

use super::error::local;
use super::inbox::NOT_FOUNDED;
use super::link::{LINK_FEES, Link};
use super::state::UpkeepMemory;

/// The seconds of the chain's time after which the upkeep runs again, even without an event.
const INTERVAL: u64 = 60;
const INACTIVE_INTERVAL: u64 = 3_600;
const BACKOFF: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));
/// How many of the group's latest proposals are searched for a refusal to join.
const SEARCHED_PROPOSALS: u32 = 30;
/// The number of waiting statements from which no profile is added to them.
const LONG_QUEUE: u64 = 10;

impl Link {
    pub(super) async fn keep_up(&self) {
        let mut backoff = Backoff::new(BACKOFF.0, BACKOFF.1);
        loop {
            if self.run_upkeep().await.is_ok() {
                backoff.reset();
                self.upkeep_due.notified().await;
                continue;
            }
            tokio::select! {
                () = self.upkeep_due.notified() => {}
                () = self.context().clock.sleep(backoff.step()) => {}
            }
        }
    }

    pub(super) async fn run_upkeep(&self) -> Result<(), LinkError> {
        let mut memory = self.upkeep.lock().await;
        if !self.shared.is_on_time() {
            return Err(local("the site is paused or catching up"));
        }
        let rollback = self.context().pulse.rollback();
        if memory.rollback != rollback {
            *memory = UpkeepMemory::new(rollback);
        }
        let done = self.upkeep_steps(&mut memory).await;
        let fault = done.as_ref().err().map(ToString::to_string);
        let before = self.with(|state| std::mem::replace(&mut state.faults.upkeep, fault.clone()));
        if fault.is_some() && fault != before {
            warn!(
                link = self.own().proxy,
                reason = fault,
                "the link's upkeep failed; will retry"
            );
        }
        done
    }

    async fn upkeep_steps(&self, memory: &mut UpkeepMemory) -> Result<(), LinkError> {
        let chain = self.context().client.status().await.map_err(local)?;
        if chain.height == memory.done_at && !self.needs_epoch() {
            return Ok(());
        }
        self.read_chain().await?;
        let time = chain.time;
        let now = self.now();
        let (stage, is_active) = self.with(|state| (state.stage, state.is_active(now)));
        let interval = if is_active {
            INTERVAL
        } else {
            INACTIVE_INTERVAL
        };
        self.upkeep_at
            .store(time.saturating_add(interval), Ordering::Relaxed);
        if !self.shared.engine.is_leader() {
            return Ok(());
        }
        if self.needs_epoch() {
            self.start_epoch().await?;
        }
        self.sign_new_statements(memory).await?;
        if !self.is_founded().await? {
            return Ok(());
        }
        if self.with(|state| {
            state
                .reply
                .refusal
                .take_if(|text| text == NOT_FOUNDED)
                .is_some()
        }) {
            self.call_due.notify_one();
            self.wake();
        }
        // One step that keeps failing must not hold up the other.
        let reported = match (self.side, stage) {
            (LinkSide::Below, Stage::Created) => self.report_declined(memory).await,
            (LinkSide::House, Stage::Linked) => self.clear_reviews(memory).await,
            (LinkSide::Reviewed, _) => self.follow_notices(memory, stage, time).await,
            _ => Ok(()),
        };
        let reread = self.reread(memory).await;
        let has_allowance = memory.profiles.left(time) > 0;
        if is_active
            && has_allowance
            && !self.profile_must_wait().await?
            && self.store_statement(ProxyMsg::Refresh {}).await?
        {
            memory.profiles.spend(1, time);
        }
        self.sign_new_statements(memory).await?;
        reported.and(reread)?;
        memory.done_at = chain.height;
        Ok(())
    }

    /// Acts on the statements that only an earlier release couldn't read.
    async fn reread(&self, memory: &mut UpkeepMemory) -> Result<(), LinkError> {
        if memory.has_reread || self.shared.is_suspended(&self.own().group) {
            return Ok(());
        }
        let last = self.with(|state| state.position.accepted.number);
        for number in self.proxy().readable(last).await.map_err(local)? {
            self.offer(&self.own().proxy, ProxyMsg::Reread { number }, ACCEPTED)
                .await?;
        }
        memory.has_reread = true;
        Ok(())
    }

    /// Profiles that queue during an outage arrive together, and would use up a 0.1.1 partner's quota ahead of a question.
    /// Only a change of keys can't wait, because the keys that must sign it may be gone later.
    async fn profile_must_wait(&self) -> Result<bool, LinkError> {
        let (waiting, position) = self.with(|state| (state.waiting(), state.position.clone()));
        // A partner's silence is measured from an unanswered request, so there must be one.
        if waiting < LONG_QUEUE || position.unanswered_since.is_none() {
            return Ok(false);
        }
        let last = self.proxy().statement(position.sent.number).await;
        let Some(last) = last.map_err(local)? else {
            return Ok(false);
        };
        let body = last.parse().map_err(local)?.body;
        let announced = match body {
            Body::Profile(profile) => profile.accounts,
            _ => last.signers,
        };
        let group = self.context().contract(&self.own().group);
        let rules = group.charter().await.map_err(local)?;
        Ok(rules.charter.group_accounts == announced)
    }

    /// The caller holds the upkeep's lock.
    pub(super) async fn start_epoch(&self) -> Result<(), LinkError> {
        let written = self
            .tell_proxy(&[ProxyMsg::StartEpoch {}], LINK_FEES)
            .await?;
        written.map_err(local)?;
        let proxy = &self.own().proxy;
        let restored_at = self.shared.restored_at();
        let stored = self.shared.store.set_known_restore(proxy, restored_at);
        stored.await.map_err(local)?;
        let epoch = self.with(|state| {
            state.record.known_restore = restored_at;
            state.faults.has_two_histories = false;
            state.position.sent.epoch
        });
        info!(link = proxy, epoch, "started a new epoch");
        self.call_due.notify_one();
        self.wake();
        Ok(())
    }

    /// Signs at once, because the key may be gone when the partner asks. Also notes the decisions that wait for a review.
    async fn sign_new_statements(&self, memory: &mut UpkeepMemory) -> Result<(), LinkError> {
        let (head, delivered) =
            self.with(|state| (state.position.sent.clone(), state.record.delivered));
        if self.side != LinkSide::Reviewed {
            memory.read_through = memory.read_through.max(delivered);
        }
        memory.read_through = memory.read_through.min(head.number);
        loop {
            let first = memory.read_through.saturating_add(1);
            let page = self.proxy().statements(first, head.number).await;
            let page = page.map_err(local)?;
            if page.is_empty() {
                return Ok(());
            }
            for sent in page {
                if sent.number > delivered {
                    self.signed(&sent, 0, head.epoch).await?;
                }
                if let Some(ExecuteMsg::TakeNotice(notice)) = sent.message().map_err(local)? {
                    let time = sent.parse().map_err(local)?.time;
                    memory.notices.entry(notice.proposal).or_insert(time);
                }
                memory.read_through = sent.number;
            }
        }
    }

    /// Sends a message to the proxy if it would store a statement, and returns whether it did.
    async fn store_statement(&self, message: ProxyMsg) -> Result<bool, LinkError> {
        let proxy = &self.own().proxy;
        let check = Some(emits(proxy, STORED));
        match self.write(proxy, &[message], LINK_FEES, check).await? {
            Ok(()) => Ok(true),
            Err(WriteError::Foreseen(_)) => Ok(false),
            Err(error) => Err(local(error)),
        }
    }

    /// The proxy decides which of the rejected proposals were about joining.
    async fn report_declined(&self, memory: &mut UpkeepMemory) -> Result<(), LinkError> {
        let group = self.context().contract(&self.own().group);
        let latest = group.latest_proposals(SEARCHED_PROPOSALS).await;
        for view in latest.map_err(local)? {
            let proposal = view.proposal;
            let is_rejected = view.outcome == Outcome::Rejected
                || matches!(
                    view.status,
                    Status::Blocked | Status::Vetoed | Status::Rescinded
                );
            if is_rejected && !memory.reported.contains(&proposal) {
                let message = ProxyMsg::ReportDeclined { proposal };
                self.offer(&self.own().proxy, message, STORED).await?;
                memory.reported.insert(proposal);
            }
        }
        Ok(())
    }

    /// Releases each decision whose review has ended without a veto.
    async fn clear_reviews(&self, memory: &mut UpkeepMemory) -> Result<(), LinkError> {
        let group = self.context().contract(&self.own().group);
        for notice in group.notices(&self.own().proxy).await.map_err(local)? {
            let proposal = notice.proposal;
            let is_clear = notice.mode == ReviewMode::Optimistic
                && !notice.runs
                && !notice.closed
                && notice.veto.is_none();
            if is_clear && !memory.reported.contains(&proposal) {
                self.store_statement(ProxyMsg::Clear { proposal }).await?;
                memory.reported.insert(proposal);
            }
        }
        Ok(())
    }

    /// Repeats the notices that were refused, or lets the held decisions lapse once the link has ended.
    async fn follow_notices(
        &self,
        memory: &mut UpkeepMemory,
        stage: Stage,
        time: u64,
    ) -> Result<(), LinkError> {
        let group = &self.own().group;
        for (proposal, first_sent_at) in memory.notices.clone() {
            let view = self.context().contract(group).proposal(proposal).await;
            if !matches!(view.map_err(local)?.status, Status::Referred { .. }) {
                memory.notices.remove(&proposal);
            } else if stage == Stage::Ended {
                let message = ExecuteMsg::Refer { proposal };
                self.offer(group, message, "proposal_referred").await?;
                memory.notices.remove(&proposal);
            } else if self.is_resend_due(proposal, first_sent_at, time).await? {
                self.store_statement(ProxyMsg::ResendNotice { proposal })
                    .await?;
            }
        }
        Ok(())
    }

    /// Sends nothing unless the partner counts as silent.
    pub(super) async fn report_turnout(
        &self,
        question: HexBinary,
        mirror: ProposalId,
    ) -> Result<(), LinkError> {
        let message = ProxyMsg::ReportTurnout { question, mirror };
        let check = emits(&self.own().group, "silence_changed");
        self.offer_unless(&self.own().proxy, message, check).await
    }

    /// Sends a message, unless the contract would refuse it or wouldn't emit this event.
    async fn offer<M: Serialize + Send + Sync>(
        &self,
        contract: &str,
        message: M,
        event: &str,
    ) -> Result<(), LinkError> {
        self.offer_unless(contract, message, emits(contract, event))
            .await
    }

    async fn offer_unless<M: Serialize + Send + Sync>(
        &self,
        contract: &str,
        message: M,
        check: SimulationCheck,
    ) -> Result<(), LinkError> {
        match self
            .write(contract, &[message], LINK_FEES, Some(check))
            .await?
        {
            Ok(()) | Err(WriteError::Foreseen(_)) => Ok(()),
            Err(error @ WriteError::Simulated(_)) if !error.is_retry() => Ok(()),
            Err(error) => Err(local(error)),
        }
    }

    /// The pause doubles up to a day, because each notice counts towards the partner's quota.
    async fn is_resend_due(
        &self,
        proposal: ProposalId,
        first_sent_at: u64,
        time: u64,
    ) -> Result<bool, LinkError> {
        let latest = self.proxy().progress(Subject::Question(proposal)).await;
        let Some(latest) = latest.map_err(local)? else {
            return Ok(false);
        };
        let sent_at = latest.parse().map_err(local)?.time;
        let pause = sent_at.saturating_sub(first_sent_at);
        let due_at = sent_at.saturating_add(pause.clamp(RESEND_AFTER.0, HEARTBEAT.0));
        Ok(latest.answer.as_ref().is_some_and(Answer::is_refusal) && time >= due_at)
    }
}

/// Objects to a transaction in which this contract doesn't emit this event.
fn emits(contract: &str, kind: &str) -> SimulationCheck {
    let contract = contract.to_owned();
    let kind = format!("wasm-{kind}");
    Arc::new(move |events: &[Event]| {
        let is_wanted = |event: &Event| {
            event.kind == kind && event.attribute("_contract_address") == Some(contract.as_str())
        };
        (!events.iter().any(is_wanted)).then(|| "it would change nothing".to_owned())
    })
}
