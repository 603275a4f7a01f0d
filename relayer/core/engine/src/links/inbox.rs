//! Checks a message from the partner, and acts on it.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Node, WriteError};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::links::proxy::ProxyError;
use folkmoot_protocol::links::proxy::limits::MAX_FIELD;
use folkmoot_protocol::links::proxy::msg::ProxyMsg;
use folkmoot_protocol::links::proxy::statement::{Body, Statement, hash};
use folkmoot_protocol::links::proxy::unread::has_unknown_parts;
use folkmoot_protocol::links::{
    AttachmentPage, Checkpoint, Envelope, LinkError, MAX_TIME_DIFFERENCE, SKEW_WARNING,
    SignedStatement, Stage, SyncMessage,
};
use tracing::{info, warn};

use super::error::{UNKNOWN_SIGNER, for_partner, local, one_line, refusal};
use super::keys::count_signers;
use super::link::{LINK_FEES, Link};
use super::state::Reply;
use crate::accounts::LINK_EXCESS;

/// The most statements in one transaction.
const BATCH: usize = 10;
/// Beyond this many statements a day, a link leaves part of its group's budget to members and to other links.
const USUAL_STATEMENTS: u64 = 60;
pub(super) const NOT_FOUNDED: &str = "the group hasn't been founded yet";
const SUSPENDED: &str = "the site's host has suspended this group";

/// Why a statement wasn't accepted.
enum Stop {
    /// The text is for the partner.
    Refused(String),
    Failed(LinkError),
}

impl From<LinkError> for Stop {
    fn from(error: LinkError) -> Self {
        Self::Failed(error)
    }
}

impl Link {
    /// Checks that the partner signed a message, for this proxy and lately.
    pub(super) async fn authenticate(
        &self,
        envelope: &Envelope,
        message: &SyncMessage,
    ) -> Result<(), Problem> {
        let proxy = &self.own().proxy;
        if message.to != *proxy {
            let detail = format!("the message is for {}, not {proxy}", one_line(&message.to));
            return Err(refusal("/problems/link-other-receiver", 422, detail));
        }
        let is_signed = self.is_signed(envelope)?;
        let difference = message.time.abs_diff(self.now());
        if difference > MAX_TIME_DIFFERENCE {
            let detail = format!(
                "the message's time may differ from this site's by {MAX_TIME_DIFFERENCE} seconds, not {difference}"
            );
            return Err(refusal("/problems/link-time", 422, detail));
        }
        if is_signed {
            return Ok(());
        }
        self.learn_new_keys(&message.statements)
            .await
            .map_err(|error| for_partner(&error))?;
        if self.is_signed(envelope)? {
            return Ok(());
        }
        let threshold = self.partner().threshold;
        let detail =
            format!("the message needs the signatures of {threshold} of the partner's accounts");
        let accepted = self.with(|state| serde_json::to_value(&state.position.accepted));
        Err(refusal(UNKNOWN_SIGNER, 403, detail).with("accepted", accepted.unwrap_or_default()))
    }

    fn is_signed(&self, envelope: &Envelope) -> Result<bool, Problem> {
        let partner = self.partner();
        let text = envelope.signed_text(&self.id, &partner.proxy);
        let accounts = self.with(|state| state.partner_accounts.clone());
        let signers = count_signers(&accounts, &text, &envelope.signatures)
            .map_err(|detail| Problem::new(Code::SignatureForeign, detail))?;
        Ok(signers >= usize::from(partner.threshold))
    }

    fn note_skew(&self, partner_time: u64) {
        let partner_time = i64::try_from(partner_time).unwrap_or(i64::MAX);
        let skew = partner_time.saturating_sub_unsigned(self.now());
        let before = self.with(|state| state.skew.replace(skew));
        let is_large = |skew: i64| skew.unsigned_abs() >= SKEW_WARNING;
        if is_large(skew) && !before.is_some_and(is_large) {
            warn!(
                link = self.own().proxy,
                skew, "the partner's clock differs from this site's"
            );
        }
    }

    /// A partner that has lost its former key introduces the next one with statements that the former key had signed.
    async fn learn_new_keys(&self, statements: &[SignedStatement]) -> Result<(), LinkError> {
        let (key, statements) = self
            .signed_news(statements)
            .unwrap_or((String::new(), statements));
        if self.strangers.take(&key, 1).is_err() {
            return Ok(());
        }
        let _receiving = self.receiving.lock().await;
        self.read_chain().await?;
        let statements = self.without_repeats(statements).await?;
        // The proxy checks each statement's own signatures, and a refusal is free.
        match self.deliver(statements).await {
            Ok(()) | Err(Stop::Refused(_)) => Ok(()),
            Err(Stop::Failed(error)) => Err(error),
        }
    }

    /// Returns the statements beyond the last accepted one, and the place of the first, if the partner has signed it.
    fn signed_news<'a>(
        &self,
        statements: &'a [SignedStatement],
    ) -> Option<(String, &'a [SignedStatement])> {
        let accepted = self.with(|state| state.position.accepted.clone());
        let (index, number) = statements.iter().enumerate().find_map(|(index, signed)| {
            let number = Statement::parse(&signed.statement).ok()?.number;
            ((signed.epoch, number) > (accepted.epoch, accepted.number)).then_some((index, number))
        })?;
        let first = &statements[index];
        let partner = self.partner();
        let text = first.signed_text(&self.id, &partner.proxy);
        let accounts = self.with(|state| state.partner_accounts.clone());
        let signers = count_signers(&accounts, &text, &first.signatures).ok()?;
        let place = format!("{}/{number}", first.epoch);
        (signers >= usize::from(partner.threshold)).then_some((place, &statements[index..]))
    }

    /// Acts on an authenticated message. Returns a remark if all its statements had been accepted before.
    pub(super) async fn apply_message(
        &self,
        mut message: SyncMessage,
    ) -> Result<Option<String>, LinkError> {
        let statements = std::mem::take(&mut message.statements);
        let probes = std::mem::take(&mut message.probes);
        let page = message.attachments.take();
        message.refusal = message.refusal.as_deref().map(one_line);
        self.note_skew(message.time);
        let url = message.url.clone();
        let release = message.release.as_deref().map(one_line);
        let partner_sent = message.sent.clone();
        self.with(|state| {
            state.partner = Some(message);
            if partner_sent.hash == state.position.accepted.hash {
                state.reply = Reply::default();
                state.faults.delivery = None;
            }
        });
        self.record_contact(&url, release).await?;
        if statements.is_empty() && probes.is_empty() && page.is_none() {
            return Ok(None);
        }

        let _receiving = self.receiving.lock().await;
        let new = self.without_repeats(&statements).await?;
        if !new.is_empty() {
            self.note_unknown(new).await?;
            let delivered = self.deliver(new).await;
            self.note_delivery(delivered);
        }
        if !probes.is_empty() {
            let reply = self.answer_probes(probes).await?;
            self.with(|state| state.reply = reply);
        }
        if let Some(page) = page {
            self.store_attachments(page).await;
        }
        let is_replay = new.is_empty() && !statements.is_empty();
        Ok(is_replay.then(|| "these statements were accepted before".to_owned()))
    }

    /// Also follows a renaming, unless this site may not connect to the new address.
    async fn record_contact(
        &self,
        announced: &str,
        release: Option<String>,
    ) -> Result<(), LinkError> {
        let now = self.now();
        let proxy = &self.own().proxy;
        let is_renamed = announced != self.partner_url()
            && announced.len() <= MAX_FIELD
            && !announced.chars().any(char::is_control)
            && self.shared.client.check(announced).is_ok();
        if is_renamed {
            let stored = self.shared.store.set_partner_url(proxy, announced);
            stored.await.map_err(local)?;
            self.move_partner(announced);
        }
        let has_changed = self.with(|state| {
            let record = &mut state.record;
            let has_changed = record.last_heard != Some(now) || record.partner_release != release;
            record.last_heard = Some(now);
            record.partner_release.clone_from(&release);
            has_changed
        });
        if has_changed {
            let stored = self.shared.store.heard(proxy, release.as_deref(), now);
            stored.await.map_err(local)?;
        }
        Ok(())
    }

    /// Calls the partner at this address from now on.
    pub(super) fn move_partner(&self, url: &str) {
        let before =
            self.with(|state| std::mem::replace(&mut state.record.partner_url, url.to_owned()));
        if before != url {
            info!(
                link = self.own().proxy,
                url, "the partner has a new address"
            );
            self.call_due.notify_one();
        }
    }

    /// Records for members and the host that this release can't read all of a statement.
    async fn note_unknown(&self, statements: &[SignedStatement]) -> Result<(), LinkError> {
        let are_known = !statements
            .iter()
            .any(|signed| has_unknown_parts(&signed.statement));
        let now = self.now();
        if are_known || self.with(|state| state.unknown_statement_at(now).is_some()) {
            return Ok(());
        }
        self.with(|state| state.record.unknown_statement_at = Some(now));
        let stored = self
            .shared
            .store
            .note_unknown_statement(&self.own().proxy, now);
        stored.await.map_err(local)
    }

    async fn without_repeats<'a>(
        &self,
        mut statements: &'a [SignedStatement],
    ) -> Result<&'a [SignedStatement], LinkError> {
        while let Some((first, rest)) = statements.split_first() {
            if self.is_next(first) {
                break;
            }
            let received = self.proxy().received(hash(&first.statement)).await;
            if received.map_err(local)?.is_none() {
                break;
            }
            statements = rest;
        }
        Ok(statements)
    }

    /// Whether a statement follows the last accepted one, and so can't be a repeat.
    fn is_next(&self, signed: &SignedStatement) -> bool {
        let Ok(statement) = Statement::parse(&signed.statement) else {
            return false;
        };
        self.with(|state| !state.is_stale && state.position.accepted.hash == statement.previous)
    }

    fn note_delivery(&self, delivered: Result<(), Stop>) {
        let (refusal, fault) = match delivered {
            Ok(()) => (None, None),
            Err(Stop::Refused(reason)) if reason == NOT_FOUNDED => (Some(reason), None),
            Err(Stop::Refused(reason)) => {
                let fault = format!("the partner's next statement was refused: {reason}");
                (Some(reason), Some(fault))
            }
            Err(Stop::Failed(error)) => (
                Some(for_partner(&error).detail.into()),
                Some(error.to_string()),
            ),
        };
        let before = self.with(|state| {
            state.reply = Reply {
                refusal,
                ..Reply::default()
            };
            std::mem::replace(&mut state.faults.delivery, fault.clone())
        });
        if fault.is_some() && fault != before {
            warn!(
                link = self.own().proxy,
                reason = fault,
                "can't deliver a statement"
            );
        }
    }

    /// Delivers statements in order, up to the first that fails. The proxy refuses a bad one in a simulation, for free.
    async fn deliver(&self, mut statements: &[SignedStatement]) -> Result<(), Stop> {
        let mut batch = BATCH;
        let mut has_waited = false;
        while !statements.is_empty() {
            let (count, kind) = self
                .admit(&statements[..batch.min(statements.len())])
                .await?;
            let (next, rest) = statements.split_at(count);
            let messages: Vec<ProxyMsg> = next.iter().cloned().map(ProxyMsg::Deliver).collect();
            match self.tell_proxy(&messages, kind).await? {
                Ok(()) => {
                    let now = self.now();
                    self.with(|state| state.statements.spend(count as u64, now));
                    statements = rest;
                }
                Err(_) if count > 1 => batch = 1,
                Err(error) if needs_next_block(&error) && !has_waited => {
                    has_waited = true;
                    self.wait_for_next_block().await?;
                }
                Err(error) => {
                    return Err(match error.refusal().filter(|_| !error.is_retry()) {
                        Some(refusal) => Stop::Refused(one_line(&refusal.log)),
                        None => local(&error).into(),
                    });
                }
            }
        }
        Ok(())
    }

    /// Returns how many of these statements may be delivered now, which is at least one, and the kind of their fee.
    async fn admit(&self, statements: &[SignedStatement]) -> Result<(usize, &'static str), Stop> {
        let now = self.now();
        let (used, left) =
            self.with(|state| (state.statements.used(now), state.statements.left(now)));
        if left == 0 {
            let reason = format!("the link has used up its {used} statements a day");
            return Err(Stop::Refused(reason));
        }
        let mut count = 0;
        for signed in statements
            .iter()
            .take(usize::try_from(left).unwrap_or(BATCH))
        {
            let parsed = Statement::parse(&signed.statement).map_err(|error| error.to_string());
            let refusal = match parsed.map(|statement| statement.body.and_then(Body::into_message))
            {
                Err(error) => Some(one_line(&error)),
                Ok(Some(message)) if self.waits_for_resumption(&message) => {
                    Some(SUSPENDED.to_owned())
                }
                // An unfounded group would refuse the message, and a refusal is final.
                Ok(Some(_)) => (!self.is_founded().await?).then(|| NOT_FOUNDED.to_owned()),
                Ok(None) => None,
            };
            match refusal {
                Some(reason) if count == 0 => return Err(Stop::Refused(reason)),
                Some(_) => break,
                None => count += 1,
            }
        }
        let kind = if used < USUAL_STATEMENTS {
            LINK_FEES
        } else {
            LINK_EXCESS
        };
        Ok((count, kind))
    }

    /// Whether a message is a new action in a suspended group. The partner sends it again until it is accepted.
    fn waits_for_resumption(&self, message: &ExecuteMsg) -> bool {
        let is_action = matches!(
            message,
            ExecuteMsg::Propose { .. } | ExecuteMsg::Amend { .. } | ExecuteMsg::PartnerEntry { .. }
        );
        is_action && self.shared.is_suspended(&self.own().group)
    }

    pub(super) async fn is_founded(&self) -> Result<bool, LinkError> {
        if self.with(|state| state.stage) != Stage::Created {
            return Ok(true);
        }
        match self.context().contract(&self.own().group).group().await {
            Ok(group) => Ok(group.founded_at.is_some()),
            Err(error) if error.refusal().is_some() => Ok(false),
            Err(error) => Err(local(error)),
        }
    }

    async fn wait_for_next_block(&self) -> Result<(), LinkError> {
        let client = &self.context().client;
        let next = client
            .status()
            .await
            .map_err(local)?
            .height
            .saturating_add(1);
        client.wait_for_block(next).await.map(drop).map_err(local)
    }

    async fn answer_probes(&self, probes: Vec<Checkpoint>) -> Result<Reply, LinkError> {
        let mut reply = Reply::default();
        for probe in probes.into_iter().rev() {
            let received = self.proxy().received(probe.hash.clone()).await;
            if received.map_err(local)?.is_some() {
                reply.held = Some(probe);
                break;
            }
            reply.missing = Some(probe);
        }
        Ok(reply)
    }

    /// Ignores a page that doesn't continue from the stored cursor, such as a repeat.
    async fn store_attachments(&self, page: AttachmentPage) {
        let now = self.now();
        let has_room = self.with(|state| state.attachment_bytes.left(now) > 0);
        let Some(attachments) = self.shared.attachments().filter(|_| has_room) else {
            return;
        };
        let status = self.status();
        let bytes = serde_json::to_vec(&page).map_or(0, |json| json.len() as u64);
        let storing = async {
            let before = attachments.cursor(&status).await?;
            if before != page.after {
                return Ok(None);
            }
            attachments.accept(&status, page).await?;
            Ok::<_, String>(Some(attachments.cursor(&status).await? != before))
        };
        let stored = storing.await;
        match stored {
            Ok(None) => return,
            Ok(Some(true)) => self.with(|state| state.attachment_bytes.spend(bytes, now)),
            Ok(Some(false)) | Err(_) => {}
        }
        self.with(|state| state.has_unstored_page = stored != Ok(Some(true)));
        let fault = stored.err().as_deref().map(one_line);
        if let Some(error) = &fault {
            warn!(link = self.own().proxy, %error, "can't store the partner's attachments");
        }
        self.with(|state| state.faults.storing_attachments = fault);
    }
}

/// A public chain simulates in its latest block, which may be the one that completed the link.
fn needs_next_block(error: &WriteError) -> bool {
    let refusal = error.refusal();
    refusal.is_some_and(|refusal| refusal.log.contains(&ProxyError::NextBlock.to_string()))
}
