//! Sends requests to the partner.

use std::time::{Duration, Instant};

use folkmoot_chain::clock::Backoff;
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::links::proxy::statement::revocation_text;
use folkmoot_protocol::links::{
    Envelope, Head, LinkError, LinkFault, Revocation, SyncMessage, sync_path,
};
use tracing::{debug, info, warn};

use super::answering::MAX_SEQUENCE;
use super::error::{REPLAYED, UNKNOWN_LINK, UNKNOWN_SIGNER, local, one_line};
use super::keys;
use super::link::Link;
use super::outbox::{has_cargo, without_cargo};

const INTERVAL: Duration = Duration::from_secs(60);
/// The interval for a link that has ended or was given up.
const INACTIVE_INTERVAL: Duration = Duration::from_secs(3_600);
const BACKOFF: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(900));
/// The most requests in a row, so that a partner can't keep this site busy.
const MAX_ROUNDS: usize = 100;
/// The attempts at a request that another one keeps overtaking.
const MAX_ATTEMPTS: usize = 3;
/// In real time, like the hold at the partner.
const MIN_EMPTY_POLL: Duration = Duration::from_secs(1);
const MIN_POLL: Duration = Duration::from_millis(50);

impl Link {
    /// Calls the partner on every change and at intervals.
    pub(super) async fn keep_calling(&self) {
        let mut backoff = Backoff::new(BACKOFF.0, BACKOFF.1);
        let mut changed = self.changed.subscribe();
        loop {
            changed.mark_unchanged();
            let mut last = None;
            let delay = if self.shared.engine.is_leader() {
                match self.converse().await {
                    Ok(unsent) => {
                        let delay = self.delay_after(&unsent, &mut backoff);
                        last = Some(unsent);
                        delay
                    }
                    Err(_) => {
                        last = self.compose().await.ok();
                        backoff.step()
                    }
                }
            } else {
                BACKOFF.0
            };
            let mut due = self.context().clock.sleep(delay);
            loop {
                tokio::select! {
                    () = &mut due => break,
                    () = self.call_due.notified() => break,
                    _ = changed.changed() => {}
                }
                if self.shared.engine.is_leader() && self.has_news(last.as_ref()).await {
                    break;
                }
            }
        }
    }

    fn delay_after(&self, unsent: &SyncMessage, backoff: &mut Backoff) -> Duration {
        let now = self.now();
        let interval = if self.with(|state| state.is_active(now)) {
            INTERVAL
        } else {
            INACTIVE_INTERVAL
        };
        if has_cargo(unsent) {
            return backoff.step().min(interval);
        }
        backoff.reset();
        interval
    }

    async fn has_news(&self, last: Option<&SyncMessage>) -> bool {
        let Ok(next) = self.compose().await else {
            return false;
        };
        let Some(last) = last else {
            return true;
        };
        if self.with(|state| state.partner.is_some()) {
            has_new_cargo(last, &next)
        } else {
            last.sent != next.sent
        }
    }

    /// Exchanges messages for as long as that changes anything. Returns the message that would come next.
    pub(super) async fn converse(&self) -> Result<SyncMessage, LinkError> {
        let _calling = self.calling.lock().await;
        let mut request = self.compose().await?;
        for _ in 0..MAX_ROUNDS {
            // Read the state before sending: the partner may create its end and call this site before its refusal arrives.
            let now = self.now();
            let was_pairing = self.with(|state| state.is_pairing(now));
            let exchanged = self.exchange(&request).await;
            let is_hinted = exchanged
                .as_ref()
                .is_err_and(|error| self.take_position(error));
            let next = self.compose().await?;
            if !(is_hinted && has_new_cargo(&request, &next)) {
                self.note_call(exchanged.as_ref().err(), was_pairing);
                exchanged?;
            }
            if !has_new_cargo(&request, &next) && !has_new_receipts(&request, &next) {
                return Ok(next);
            }
            request = next;
        }
        self.call_due.notify_one();
        tokio::time::sleep(MIN_EMPTY_POLL).await;
        Ok(request)
    }

    /// Keeps one request waiting at the partner, for as long as the partner asks for that.
    pub(super) async fn keep_polling(&self) {
        let mut polls = self.polls.subscribe();
        while polls.wait_for(|is_asked| *is_asked).await.is_ok() {
            let started = Instant::now();
            let shortest = match self.poll().await {
                Ok(true) => MIN_POLL,
                Ok(false) => MIN_EMPTY_POLL,
                Err(error) => {
                    debug!(link = self.own().proxy, %error, "a held request failed");
                    self.polls.send_replace(false);
                    self.call_due.notify_one();
                    MIN_EMPTY_POLL
                }
            };
            tokio::time::sleep(shortest.saturating_sub(started.elapsed())).await;
        }
    }

    /// Returns whether the response brought anything.
    async fn poll(&self) -> Result<bool, LinkError> {
        if !self.shared.engine.is_leader() {
            return Err(local("another process leads"));
        }
        let before = self.compose().await?;
        let mut request = without_cargo(before.clone());
        request.wait = true;
        // A page that wasn't stored would be offered again at once. The usual requests retry it.
        request.takes_attachments &= !self.with(|state| state.has_unstored_page);
        let refusal = || self.with(|state| state.partner.as_ref()?.refusal.clone());
        let was_refused = refusal().is_some();
        self.exchange(&request).await?;
        let next = self.compose().await?;
        if has_new_cargo(&before, &next) || (was_refused && refusal().is_none()) {
            self.call_due.notify_one();
        }
        Ok(has_new_receipts(&before, &next))
    }

    /// Sends one request, and acts on its response.
    async fn exchange(&self, request: &SyncMessage) -> Result<(), LinkError> {
        let url = self.partner_url();
        let (sent, body) = self.post(&url, request.clone()).await?;
        let invalid = |reason: String| LinkError::Unreachable {
            site: url.clone(),
            reason: format!("its response is invalid: {}", one_line(&reason)),
        };
        let (envelope, response) = Envelope::parse(&body).map_err(invalid)?;
        if response.reply_to != Some(sent.hash()) {
            return Err(invalid("it answers another request".to_owned()));
        }
        self.check_ready()?;
        let authenticated = self.authenticate(&envelope, &response).await;
        authenticated.map_err(|problem| invalid(problem.detail.into()))?;
        let is_asked_to_poll = response.wait;
        self.apply_message(response).await?;
        let now = self.now();
        let is_active = self.with(|state| state.is_active(now));
        self.polls.send_replace(is_asked_to_poll && is_active);
        Ok(())
    }

    /// Returns the request as it was sent, and the body of the response.
    async fn post(
        &self,
        url: &str,
        mut request: SyncMessage,
    ) -> Result<(Envelope, Vec<u8>), LinkError> {
        let mut attempts = 1;
        loop {
            // Starting from the clock usually puts a restarted site above its earlier requests.
            let floor = self.now().saturating_mul(1_000);
            request.sequence = self.with(|state| {
                state.sequence = state.sequence.saturating_add(1).max(floor);
                state.sequence
            });
            let envelope = self.seal(&request).await?;
            let body = serde_json::to_vec(&envelope).map_err(local)?;
            let path = sync_path(&self.id);
            let error = match self.shared.post_patiently(url, &path, body).await {
                Ok(response) => return Ok((envelope, response)),
                Err(error) => error,
            };
            let replayed = problem(&error, REPLAYED);
            let latest = replayed.and_then(|problem| problem.more.get("sequence")?.as_u64());
            match latest.filter(|latest| *latest < MAX_SEQUENCE && attempts < MAX_ATTEMPTS) {
                Some(latest) => self.with(|state| state.sequence = state.sequence.max(latest)),
                None => return Err(error),
            }
            attempts += 1;
        }
    }

    /// A partner that doesn't know this site's key says which statements it needs in order to learn it.
    fn take_position(&self, error: &LinkError) -> bool {
        let accepted = problem(error, UNKNOWN_SIGNER).and_then(|found| found.more.get("accepted"));
        let accepted = accepted.and_then(|head| serde_json::from_value::<Head>(head.clone()).ok());
        let Some(accepted) = accepted else {
            return false;
        };
        let position = SyncMessage {
            accepted,
            ..SyncMessage::default()
        };
        self.with(|state| state.partner = Some(position));
        true
    }

    /// One site always creates its end of a link first, so a partner that doesn't know the link isn't a fault during pairing.
    fn note_call(&self, error: Option<&LinkError>, was_pairing: bool) {
        let is_unknown_there = error.is_some_and(|error| problem(error, UNKNOWN_LINK).is_some());
        let is_expected = was_pairing && is_unknown_there;
        let fault = error.filter(|_| !is_expected).map(fault_of);
        let before = self.with(|state| {
            state.reaches_partner = error.is_none();
            state.polled_at = state.polled_at.filter(|_| error.is_some());
            std::mem::replace(&mut state.faults.call, fault)
        });
        let link = &self.own().proxy;
        match (before, error) {
            _ if is_expected => debug!(link, "the partner has yet to create its end of the link"),
            (None, Some(error)) => warn!(link, %error, "can't sync with the partner; will retry"),
            (Some(_), None) => info!(link, "syncing with the partner again"),
            _ => {}
        }
    }

    /// Offers the signature of each key in turn, because the partner accepts only those that it saw replaced.
    pub(super) async fn revoke(&self) -> Result<(), LinkError> {
        self.check_allowed()?;
        let text = revocation_text(&self.id, &self.own().proxy);
        let accounts = &self.context().accounts;
        let signatures = keys::sign(accounts, &self.signers(), usize::MAX, &text).await?;
        let path = format!("/api/v1/links/{}/revoke", self.id.to_hex());
        let url = self.partner_url();
        let mut last_error = LinkError::NoAccount {
            group: self.own().group.clone(),
        };
        for signatures in signatures.windows(usize::from(self.own().threshold).max(1)) {
            let signatures = signatures.to_vec();
            let body = serde_json::to_vec(&Revocation { signatures }).map_err(local)?;
            match self.shared.post_patiently(&url, &path, body).await {
                Ok(_) => return Ok(()),
                Err(error) => last_error = error,
            }
        }
        Err(last_error)
    }
}

fn has_new_cargo(before: &SyncMessage, next: &SyncMessage) -> bool {
    has_cargo(next)
        && (before.statements != next.statements
            || before.probes != next.probes
            || before.attachments != next.attachments)
}

/// Whether this site has received something since it wrote `before`.
fn has_new_receipts(before: &SyncMessage, next: &SyncMessage) -> bool {
    before.accepted != next.accepted
        || before.halted != next.halted
        || before.cursor != next.cursor
        || before.held != next.held
        || before.missing != next.missing
}

fn problem<'a>(error: &'a LinkError, code: &str) -> Option<&'a Problem> {
    let LinkError::Refused { problem, .. } = error else {
        return None;
    };
    problem
        .as_deref()
        .filter(|found| found.code.as_str() == code)
}

/// Of a refusal's body, only a well-formed code is shown.
fn fault_of(error: &LinkError) -> LinkFault {
    let reason = error.to_string();
    match error {
        LinkError::Refused {
            status: 400..=499,
            problem,
            ..
        } => {
            let is_plain = |code: &&str| {
                code.len() <= 40 && code.chars().all(|letter| matches!(letter, 'a'..='z' | '-'))
            };
            let code = problem.as_deref().map(|found| found.code.as_str());
            let code = code.and_then(|code| code.strip_prefix("/problems/"));
            let reason = match code.filter(is_plain) {
                Some(code) => format!("{reason} ({code})"),
                None => reason,
            };
            LinkFault::Refused { reason }
        }
        LinkError::Local(_) | LinkError::NoAccount { .. } => LinkFault::Local { reason },
        _ => LinkFault::Unreachable { reason },
    }
}
