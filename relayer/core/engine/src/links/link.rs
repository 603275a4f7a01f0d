//! One link: its terms, its state, and its proxy on this chain.

use std::num::NonZeroU32;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::LinkSide;
use folkmoot_chain::{Job, SimulationCheck, WriteError, execute};
use folkmoot_protocol::links::proxy::msg::{LinkView, ProxyMsg};
use folkmoot_protocol::links::proxy::terms::opposite;
use folkmoot_protocol::links::{LinkError, LinkFault, LinkStatus, Party, Terms};
use folkmoot_store::LinkRecord;
use serde::Serialize;
use tokio::sync::{Mutex as AsyncMutex, Notify, watch};

use super::error::local;
use super::proxy::ProxyReader;
use super::shared::Shared;
use super::state::{State, UpkeepMemory};
use crate::accounts::BudgetCharge;
use crate::context::Context;
use crate::rate_limit::KeyedLimit;

/// The kind under which a link's fees appear in its group's budget and in the metrics.
pub(super) const LINK_FEES: &str = "link";
const MINUTE: Duration = Duration::from_secs(60);
const REQUESTS_A_MINUTE: NonZeroU32 = NonZeroU32::new(3_000).unwrap();
/// Requests that cause a simulation, although no known key has signed them.
const STRANGERS_A_MINUTE: NonZeroU32 = NonZeroU32::new(60).unwrap();

pub(super) struct Link {
    pub shared: Arc<Shared>,
    pub id: HexBinary,
    pub terms: Terms,
    pub side: LinkSide,
    state: Mutex<State>,
    /// Fires when there may be something new to tell the partner.
    pub changed: watch::Sender<()>,
    /// Asks for a request now, even if there is nothing new.
    pub call_due: Notify,
    pub upkeep_due: Notify,
    /// The chain's time from which a block makes the upkeep due.
    pub upkeep_at: AtomicU64,
    /// Whether the partner has asked this site to keep a request waiting.
    pub polls: watch::Sender<bool>,
    /// Fires for each request that may be held, which releases the one before it.
    pub next_poll: watch::Sender<()>,
    pub requests: KeyedLimit<()>,
    /// The key names what the partner has signed in a request, so that junk can't crowd it out. It is empty for junk.
    pub strangers: KeyedLimit<String>,
    pub upkeep: AsyncMutex<UpkeepMemory>,
    pub calling: AsyncMutex<()>,
    pub receiving: AsyncMutex<()>,
    pub signing: AsyncMutex<()>,
    /// Keeps an older answer of the chain from replacing a newer one.
    reading: AsyncMutex<()>,
}

/// Marks a link's state as stale if reading it fails or is cancelled.
struct Unfinished<'a>(Option<&'a Link>);

impl Drop for Unfinished<'_> {
    fn drop(&mut self) {
        if let Some(link) = self.0 {
            link.with(|state| state.is_stale = true);
        }
    }
}

impl Link {
    /// The state of the proxy is unknown until [`Self::read_chain`].
    pub(super) fn new(shared: Arc<Shared>, view: LinkView, record: LinkRecord) -> Self {
        Self {
            shared,
            id: view.link_id,
            terms: view.terms,
            side: view.side,
            state: Mutex::new(State::new(record)),
            changed: watch::Sender::new(()),
            call_due: Notify::new(),
            upkeep_due: Notify::new(),
            upkeep_at: AtomicU64::new(0),
            polls: watch::Sender::new(false),
            next_poll: watch::Sender::new(()),
            requests: KeyedLimit::new(REQUESTS_A_MINUTE, MINUTE),
            strangers: KeyedLimit::new(STRANGERS_A_MINUTE, MINUTE),
            upkeep: AsyncMutex::new(UpkeepMemory::new(None)),
            calling: AsyncMutex::default(),
            receiving: AsyncMutex::default(),
            signing: AsyncMutex::default(),
            reading: AsyncMutex::default(),
        }
    }

    pub(super) fn own(&self) -> &Party {
        self.terms.party(self.side)
    }

    pub(super) fn partner(&self) -> &Party {
        self.terms.party(opposite(self.side))
    }

    pub(super) fn context(&self) -> &Context {
        self.shared.context()
    }

    pub(super) fn now(&self) -> u64 {
        self.context().clock.now()
    }

    pub(super) fn proxy(&self) -> ProxyReader<'_> {
        ProxyReader::new(&self.context().client, &self.own().proxy)
    }

    /// Each update leaves the state consistent, so a poisoned lock is safe to use.
    pub(super) fn with<R>(&self, act: impl FnOnce(&mut State) -> R) -> R {
        act(&mut self.state.lock().unwrap_or_else(PoisonError::into_inner))
    }

    pub(super) fn wake(&self) {
        self.changed.send_replace(());
    }

    pub(super) fn partner_url(&self) -> String {
        self.with(|state| state.record.partner_url.clone())
    }

    /// A site that renames itself stays blocked under the name in the terms.
    pub(super) fn check_allowed(&self) -> Result<(), LinkError> {
        self.shared.sites.check(&self.partner_url())?;
        self.shared.sites.check(&self.partner().url)
    }

    pub(super) fn needs_epoch(&self) -> bool {
        self.with(|state| state.record.known_restore) != self.shared.restored_at()
    }

    /// Fails while nothing may be signed or delivered. A statement in the epoch before a restore would be a conflict.
    pub(super) fn check_ready(&self) -> Result<(), LinkError> {
        self.check_allowed()?;
        if !self.shared.is_on_time() {
            return Err(local("the site is paused or catching up"));
        }
        if self.needs_epoch() {
            return Err(local(
                "the link is waiting for its new epoch after a restore",
            ));
        }
        Ok(())
    }

    pub(super) fn status(&self) -> LinkStatus {
        let host_fault = match self.check_allowed() {
            Ok(()) => None,
            Err(LinkError::SwitchedOff) => Some(LinkFault::SwitchedOff),
            Err(_) => Some(LinkFault::Blocked),
        };
        let now = self.now();
        self.with(|state| LinkStatus {
            id: self.id.clone(),
            terms: self.terms.clone(),
            side: self.side,
            stage: state.stage,
            position: state.position.clone(),
            partner_url: state.record.partner_url.clone(),
            last_heard: state.record.last_heard,
            waiting: state.waiting(),
            waiting_since: state.oldest_waiting.map(|(_, time)| time),
            skew: state.skew,
            fault: host_fault.or_else(|| state.fault(now)),
            partner_release: state.record.partner_release.clone(),
            backlog: state.backlog,
            partner_backlog: state.partner_backlog(),
            unknown_statement_at: state.unknown_statement_at(now),
        })
    }

    /// Notes that the proxy may have changed in the block at this height.
    pub(super) fn touch(&self, height: u64) {
        self.with(|state| state.is_stale |= height > state.written_at);
        self.wake();
    }

    /// Like [`Self::read_chain`], but only if a block has touched the proxy since the last read.
    pub(super) async fn read_changes(&self) -> Result<(), LinkError> {
        if self.with(|state| state.is_stale) {
            return self.read_chain().await;
        }
        // Another task may still be reading them.
        drop(self.reading.lock().await);
        Ok(())
    }

    /// Updates the state from the proxy.
    pub(super) async fn read_chain(&self) -> Result<(), LinkError> {
        let reading = self.reading.lock().await;
        self.with(|state| state.is_stale = false);
        let mut unfinished = Unfinished(Some(self));
        let position = self.proxy().position().await.map_err(local)?;
        // The stage and the keys change only together with the position.
        if self.with(|state| state.position != position || state.partner_accounts.is_empty()) {
            let view = self.proxy().link().await.map_err(local)?;
            let knows_keys = self.with(|state| {
                state.retired_accounts.is_some() && state.partner_accounts == view.partner_accounts
            });
            if !knows_keys {
                let retired = self.proxy().retired_accounts().await;
                self.with(|state| state.retired_accounts = retired);
            }
            self.with(|state| {
                state.stage = view.stage;
                state.partner_accounts = view.partner_accounts;
                state.position = position;
            });
        }
        unfinished.0 = None;
        drop(reading);
        self.find_oldest_waiting().await
    }

    /// Records that the partner has this site's statements up to this number.
    pub(super) async fn set_delivered(&self, number: u64) -> Result<(), LinkError> {
        if self.with(|state| std::mem::replace(&mut state.record.delivered, number)) == number {
            return Ok(());
        }
        self.find_oldest_waiting().await?;
        let stored = self.shared.store.set_delivered(&self.own().proxy, number);
        stored.await.map_err(local)
    }

    async fn find_oldest_waiting(&self) -> Result<(), LinkError> {
        let _reading = self.reading.lock().await;
        let (first, known) = self.with(|state| {
            let first = state.record.delivered.saturating_add(1);
            ((state.waiting() > 0).then_some(first), state.oldest_waiting)
        });
        let oldest = match (first, known) {
            (None, _) => None,
            (Some(first), Some((number, _))) if first == number => known,
            (Some(first), _) => {
                let sent = self.proxy().statement(first).await.map_err(local)?;
                let statement = sent.and_then(|sent| sent.parse().ok());
                statement.map(|statement| (first, statement.time))
            }
        };
        self.with(|state| state.oldest_waiting = oldest);
        Ok(())
    }

    /// Sends the proxy some messages in one transaction, at the group's expense. The inner error is the writer's.
    pub(super) async fn tell_proxy(
        &self,
        messages: &[ProxyMsg],
        kind: &'static str,
    ) -> Result<Result<(), WriteError>, LinkError> {
        self.write(&self.own().proxy, messages, kind, None).await
    }

    /// Like [`Self::tell_proxy`], for any contract. Sends nothing if `check` objects to the simulated events.
    pub(super) async fn write<M: Serialize + Sync>(
        &self,
        contract: &str,
        messages: &[M],
        kind: &'static str,
        check: Option<SimulationCheck>,
    ) -> Result<Result<(), WriteError>, LinkError> {
        let group = &self.own().group;
        let writer = self.context().any_writer(group).map_err(local)?;
        let mut calls = Vec::new();
        for message in messages {
            calls.push(execute(writer.address(), contract, message, Vec::new()).map_err(local)?);
        }
        let charge = BudgetCharge::new(self.context(), group, kind);
        let mut job = Job::of(calls).announced_to(Arc::new(charge));
        if let Some(check) = check {
            job = job.unless(check);
        }
        let written = writer.write(job).await;
        if let Ok(included) = &written {
            self.read_chain().await?;
            self.with(|state| state.written_at = included.height);
            self.wake();
        }
        Ok(written.map(drop))
    }
}
